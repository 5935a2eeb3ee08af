// Result screen: what was printed, its price, any refund, and the seconds until the session ends.
import { IconList } from "@tabler/icons-react";
import { withPrice } from "#words/money/offered-pages.ts";
import { restOfferSentences } from "#words/printing/rest.ts";
import { visitorRestSentences } from "#words/printing/visitor-rest.ts";
import { Heading, ScreenBody, WarningEmblem } from "../controls.tsx";
import look from "../countdown.module.css";
import { Goodbye, PhotocopyKey } from "../countdown.tsx";
import css from "../kiosk.module.css";
import parts from "../parts.module.css";
import type { EndedJob, ScreenOf } from "../screens.ts";
import tiles from "../tiles.module.css";
import { Tile } from "../tiles.tsx";
import { useWording } from "../wording.ts";
import { isOutcomeUnknown, useJobWording } from "./job-wording.ts";

type ResultState = ScreenOf<"result">;

const isComplete = ({ problem, waits, impressions = 0, expected }: EndedJob): boolean =>
  !problem && !waits && impressions >= expected;

const isAsAsked = (ended: EndedJob): boolean => isComplete(ended) && !ended.reasons?.length;

export function ResultScreen({ screen }: { readonly screen: ResultState }) {
  const wording = useWording();
  const { say } = wording;
  const rest = visitorRestSentences(wording, screen).join(" ");
  const { waiting, copier, sealed, ended, seconds } = screen;
  const isPlain = ended.every(isAsAsked) && !sealed;
  return (
    <div className={tiles.body}>
      {isPlain ? (
        <Goodbye screen={screen} seconds={seconds}>
          <PrintedPages screen={screen} className={look.printed} />
          {waiting > 0 && <p>{say("screen.result.waiting", { n: waiting })}</p>}
          {rest && <p className={css.good}>{rest}</p>}
        </Goodbye>
      ) : (
        <ScreenBody>
          <WarningEmblem />
          <ResultSummary screen={screen} />
          {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reached by keyboard */}
          <ul className={parts.list} tabIndex={0} aria-label={say("kiosk.list")}>
            {ended.map((each, index) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: two documents may have one title
              <ResultRow key={index} ended={each} />
            ))}
          </ul>
          {rest && <p className={css.good}>{rest}</p>}
          {sealed && <p className={css.text}>{say("screen.result.sealed")}</p>}
        </ScreenBody>
      )}
      {!sealed && (
        <div className={tiles.actions}>
          <PhotocopyKey screen={screen} badge={waiting === 0 ? "#" : copier?.key} />
          <Tile
            act={{ on: "stay" }}
            badge={waiting > 0 ? "#" : undefined}
            lead={<IconList aria-hidden />}
            label={say("kiosk.result.list")}
            note={!isPlain && say("pad.countdown.1", { n: seconds })}
          />
        </div>
      )}
    </div>
  );
}

function PrintedPages({
  screen,
  className,
}: {
  readonly screen: ResultState;
  readonly className: string | undefined;
}) {
  const { say, priceText } = useWording();
  return (
    <p className={className}>
      {withPrice(
        say("kiosk.result.pages", { n: screen.impressions }),
        screen.offered ? say("offer.price") : priceText(screen.charged),
      )}
    </p>
  );
}

function ResultSummary({ screen }: { readonly screen: ResultState }) {
  const { say, money } = useWording();
  const { impressions, charged, ended } = screen;
  const unknownCount = ended.filter(isOutcomeUnknown).length;
  // Count a refund only for pages that are known not to have printed. A job that went back to waiting was
  // never charged, so it has no refund.
  const refunded = ended.reduce(
    (sum, each) =>
      sum + (each.waits || isOutcomeUnknown(each) || isComplete(each) ? 0 : (each.refunded ?? 0)),
    0,
  );
  const isUncounted = ended.some(({ reasons }) => reasons?.includes("printer-printed-nothing"));
  const otherwiseKey = isUncounted ? "kiosk.result.uncounted" : "kiosk.result.otherwise";
  const completeKey = ended.every(isAsAsked) ? "kiosk.result" : otherwiseKey;
  const printedNothing = impressions === 0 && charged === 0;
  return (
    <>
      <Heading>
        {printedNothing
          ? say(unknownCount > 0 ? "screen.result.unknown" : "screen.result.none", { n: unknownCount })
          : say(ended.every(isComplete) ? completeKey : "kiosk.result.not")}
      </Heading>
      {!printedNothing && <PrintedPages screen={screen} className={css.figure} />}
      {refunded > 0 && (
        <p className={css.good}>{say("screen.result.refunded", { refunded: money(refunded) })}</p>
      )}
    </>
  );
}

function ResultRow({ ended }: { readonly ended: EndedJob }) {
  const wording = useJobWording();
  const { say, title, priceText, problem, causes, review, count } = wording;
  const { waits, impressions, expected, charged } = ended;
  const outcome = waits
    ? say(impressions === undefined ? "screen.result.kept" : "screen.result.waits")
    : isOutcomeUnknown(ended)
      ? say("screen.result.unsure")
      : say("screen.result.partly", { out: count(impressions ?? 0), n: expected });
  const details = ended.problem
    ? problem(ended.problem)
    : [outcome, causes(ended), restOfferSentences(wording, ended.rest).join(" ") || review(ended)]
        .filter((text) => text !== "")
        .join(" · ");
  return (
    <li className={parts.line}>
      <span className={parts.name} dir="auto">
        {title(ended.title)}
      </span>
      <span className={parts.price}>{charged === undefined ? "" : priceText(charged)}</span>
      <span className={parts.facts}>{details}</span>
    </li>
  );
}
