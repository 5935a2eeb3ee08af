// Result screen: what was printed, its price, any refund, and the jobs still waiting.
import { IconCircleCheck, IconCopy, IconList } from "@tabler/icons-react";
import { restOfferSentences } from "../../daemon/words/rest.ts";
import { ButtonBar, Heading, KeyButton, ScreenBody, WarningEmblem } from "./controls.tsx";
import { isOutcomeUnknown, useJobWording } from "./job-wording.ts";
import css from "./kiosk.module.css";
import parts from "./parts.module.css";
import type { EndedJob, ScreenOf } from "./screens.ts";
import { useWording } from "./wording.ts";

type ResultState = ScreenOf<"result">;

const isComplete = ({ problem, waits, impressions = 0, expected }: EndedJob): boolean =>
  !problem && !waits && impressions >= expected;

export function ResultScreen({ screen }: { readonly screen: ResultState }) {
  const { say } = useWording();
  const { waiting, copies, sealed, ended } = screen;
  const areAllComplete = ended.every(isComplete);
  const isCopierOpen = copies && screen.copied;
  const hasRoom = !isCopierOpen || waiting === 0;
  return (
    <>
      <ScreenBody center>
        {!areAllComplete && <WarningEmblem />}
        {areAllComplete && hasRoom && (
          <IconCircleCheck aria-hidden className={css.emblem} data-tone="ready" />
        )}
        <ResultSummary screen={screen} whole={areAllComplete} />
        {!areAllComplete && (
          // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reached by keyboard
          <ul className={parts.list} tabIndex={0} aria-label={say("kiosk.list")}>
            {ended.map((each, index) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: two documents may have one title
              <ResultRow key={index} ended={each} />
            ))}
          </ul>
        )}
        {sealed && <p className={css.text}>{say("screen.result.sealed")}</p>}
        {waiting > 0 && <p className={css.text}>{say("screen.result.waiting", { n: waiting })}</p>}
        {isCopierOpen && areAllComplete && <p>{say("kiosk.result.leave")}</p>}
      </ScreenBody>
      <ButtonBar>
        {waiting > 0 && <KeyButton keys="#" icon={IconList} label={say("kiosk.result.list")} />}
        {waiting === 0 && copies && <KeyButton keys="#" icon={IconCopy} label={say("kiosk.copies.make")} />}
      </ButtonBar>
    </>
  );
}

function ResultSummary({ screen, whole }: { readonly screen: ResultState; readonly whole: boolean }) {
  const { say, money } = useWording();
  const { impressions, charged, ended } = screen;
  const unknownCount = ended.filter(isOutcomeUnknown).length;
  // Count a refund only for pages that are known not to have printed. A job that went back to waiting was
  // never charged, so it has no refund.
  const refunded = ended.reduce(
    (sum, each) => sum + (each.waits || isOutcomeUnknown(each) ? 0 : (each.refunded ?? 0)),
    0,
  );
  const printedNothing = impressions === 0 && charged === 0;
  return (
    <>
      <Heading>
        {printedNothing
          ? say(unknownCount > 0 ? "screen.result.unknown" : "screen.result.none", { n: unknownCount })
          : say(whole ? "kiosk.result" : "kiosk.result.not")}
      </Heading>
      {!printedNothing && (
        <p className={css.figure}>
          {say("kiosk.result.pages", { n: impressions })} ·{" "}
          {screen.offered ? say("offer.price") : money(charged)}
        </p>
      )}
      {refunded > 0 && (
        <p className={css.good}>{say("screen.result.refunded", { refunded: money(refunded) })}</p>
      )}
    </>
  );
}

function ResultRow({ ended }: { readonly ended: EndedJob }) {
  const wording = useJobWording();
  const { say, title, money, problem, review, count } = wording;
  const { waits, impressions, expected, charged } = ended;
  const outcome = waits
    ? say(impressions === undefined ? "screen.result.kept" : "screen.result.waits")
    : isOutcomeUnknown(ended)
      ? say("screen.result.unsure")
      : say("screen.result.partly", { out: count(impressions ?? 0), n: expected });
  const details = ended.problem
    ? problem(ended.problem)
    : [outcome, restOfferSentences(wording, ended.rest).join(" ") || review(ended)]
        .filter((text) => text !== "")
        .join(" · ");
  return (
    <li className={parts.line}>
      <span className={parts.name} dir="auto">
        {title(ended.title)}
      </span>
      <span className={parts.price}>{charged === undefined ? "" : money(charged)}</span>
      <span className={parts.facts}>{details}</span>
    </li>
  );
}
