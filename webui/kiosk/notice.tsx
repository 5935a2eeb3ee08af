// Screens in between: jobs are being looked for, a message of the box, or a failure.
import { Loader } from "@mantine/core";
import { IconArrowRight, IconCheck, IconClock, IconInfoCircle } from "@tabler/icons-react";
import { ask } from "../shared/api.ts";
import { Act, Body, Heading, Rail, Trouble } from "./act.tsx";
import css from "./kiosk.module.css";
import { PrinterStates } from "./printers.tsx";
import type { ScreenOf } from "./screens.ts";
import { useJobWording } from "./job-wording.ts";
import { legible, useWording } from "./wording.ts";

/** Screen shown while a user's jobs are looked for. */
export function Opening({ screen }: { readonly screen: ScreenOf<"opening"> }) {
  const { say } = useWording();
  return (
    <Body center>
      <Loader aria-hidden color="var(--k-strong)" size="xl" />
      <Heading>{say("screen.opening", { person: legible(screen.person) })}</Heading>
    </Body>
  );
}

/** Screen that shows a problem, with a button to go on. */
export function Notice({ screen }: { readonly screen: ScreenOf<"notice"> }) {
  const { say, problem } = useJobWording();
  return (
    <>
      <Trouble>{problem(screen.problem)}</Trouble>
      <Rail>
        <PrinterStates />
        <Act keys="*" kind="main" icon={IconArrowRight} label={say("kiosk.on")} />
      </Rail>
    </>
  );
}

/** Messages of the box, one after the other; one that needs a confirmation returns until it has it. */
export function MessageToRead({ screen }: { readonly screen: ScreenOf<"told"> }) {
  const { say, told } = useJobWording();
  const { message, place, of } = screen;
  // A message that the box could not note comes again.
  const read = (): void =>
    void ask("POST /api/v1/kiosk/read", { body: { message: message.id } }).catch(() => undefined);
  const confirm = message.notice === "confirm";
  return (
    <>
      <Body center>
        <IconInfoCircle aria-hidden className={css.emblem} data-tone="card" />
        {of > 1 && <p className={css.text}>{say("told.of", { place, of })}</p>}
        <Heading key={message.id} quiet>
          {told(message)}
        </Heading>
      </Body>
      <Rail>
        {confirm && <Act keys="*" icon={IconClock} label={say("told.later")} />}
        <Act
          keys={confirm ? "#" : "*"}
          act={read}
          kind="main"
          icon={confirm ? IconCheck : IconArrowRight}
          label={say(confirm ? "told.confirm" : "kiosk.on")}
        />
      </Rail>
    </>
  );
}
