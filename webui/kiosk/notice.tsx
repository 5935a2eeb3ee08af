// Transitional kiosk screens: loading the user's jobs, a message from the box, or an error.
import {
  IconArrowRight,
  IconCheck,
  IconClock,
  IconCopy,
  IconCreditCard,
  IconInfoCircle,
} from "@tabler/icons-react";
import { callApi } from "#shared/api.ts";
import { insertSentence } from "#words/printing/photocopy-sentences.ts";
import {
  ButtonBar,
  ContinueButton,
  Heading,
  KeyButton,
  ProblemBody,
  ScreenBody,
  Spinner,
} from "./controls.tsx";
import { useJobWording } from "./jobs/job-wording.ts";
import css from "./kiosk.module.css";
import type { ScreenOf } from "./screens.ts";
import { sanitizeText, useWording } from "./wording.ts";

/** Screen shown while a user's jobs are being fetched. */
export function OpeningScreen({ screen }: { readonly screen: ScreenOf<"opening"> }) {
  const { say } = useWording();
  return (
    <ScreenBody>
      <Spinner />
      <Heading>{say("screen.opening", { person: sanitizeText(screen.person) })}</Heading>
    </ScreenBody>
  );
}

/** Screen that shows a problem, with a button to continue. */
export function NoticeScreen({ screen }: { readonly screen: ScreenOf<"notice"> }) {
  const wording = useJobWording();
  return (
    <>
      <ProblemBody>{insertSentence(wording, screen) ?? wording.problem(screen.problem)}</ProblemBody>
      <ButtonBar>
        <ContinueButton />
      </ButtonBar>
    </>
  );
}

/**
 * Shows the user's messages one at a time. A message that needs confirming reappears until it is confirmed.
 */
export function MessageScreen({ screen }: { readonly screen: ScreenOf<"told"> }) {
  const { say, describeMessage } = useJobWording();
  const { message, place, of } = screen;
  // Ignore a failure: the box will simply show the message again.
  const markRead = (): void =>
    void callApi("POST /api/v1/kiosk/read", { body: { message: message.id } }).catch(() => undefined);
  const oldCards = Number(message.facts?.["replaces"] ?? 0);
  const needsConfirmation = message.notice === "confirm";
  return (
    <>
      <ScreenBody>
        <IconInfoCircle aria-hidden className={css.emblem} data-tone="card" />
        {of > 1 && <p className={css.text}>{say("told.of", { place, of })}</p>}
        <Heading key={message.id} quiet>
          {describeMessage(message)}
        </Heading>
      </ScreenBody>
      <ButtonBar>
        {needsConfirmation && <KeyButton keys="*" icon={IconClock} label={say("told.later")} />}
        {oldCards > 0 && (
          <KeyButton keys="#" icon={IconCreditCard} label={say("told.keep-cards", { n: oldCards })} />
        )}
        {screen.copier?.key && !needsConfirmation && oldCards === 0 && (
          <KeyButton keys={screen.copier.key} icon={IconCopy} label={say("photocopy.title")} />
        )}
        <KeyButton
          keys={needsConfirmation ? "#" : "*"}
          act={markRead}
          kind="main"
          icon={needsConfirmation ? IconCheck : IconArrowRight}
          label={say(needsConfirmation ? "told.confirm" : "kiosk.on")}
        />
      </ButtonBar>
    </>
  );
}
