// What a user must read before the green key, and the key that leads on where the green one cannot.

import { exceedOfferTogether } from "#words/money/offered-pages.ts";
import { hintSentences } from "#words/printing/document-hints.ts";
import { missingSentence } from "#words/printing/photocopy-sentences.ts";
import { whereToPaySentence } from "#words/printing/release-steps.ts";
import { AmountDue } from "../money/amounts.tsx";
import type { ListRow, Order, ScreenOf } from "../screens.ts";
import tiles from "../tiles.module.css";
import { Tile } from "../tiles.tsx";
import { type JobWording, useJobWording } from "./job-wording.ts";

type OrderScreen = ScreenOf<"list" | "basket" | "job" | "choices">;

/** Lists the warnings about what would print. Those that keep it from printing come first. */
export function listWarnings(screen: OrderScreen, wording: JobWording): string[] {
  const { say, money, listObstacles, title, offer, language } = wording;
  if (!screen.order) return [];
  const { missing, count, total, repriced } = screen.order;
  const rows = screen.order.rows.map((row) => ({ ...row, title: title(row.title) }));
  const ways =
    screen.state === "job" && !screen.cards && !screen.slot && !screen.takesCoins ? (screen.ways ?? []) : [];
  // The list names a cheaper printer in the document's own row.
  const withoutHint = ({ nearest, ...row }: ListRow): ListRow =>
    nearest && (screen.state !== "list" || row.stopped || row.refusal) ? { ...row, nearest } : row;
  const warnings = [
    ...hintSentences(wording, rows, listObstacles),
    missing !== undefined && missingSentence(wording, screen, missing),
    missing !== undefined &&
      count > 0 &&
      say("screen.covered", { n: count, of: rows.length, total: money(total) }),
    ...ways.map(({ change }) => change.way === "add-credit" && whereToPaySentence(language, change)),
    repriced && missing === undefined && count > 0 && say("screen.repriced", { total: money(total) }),
    "takesCard" in screen && say("screen.card-again"),
    exceedOfferTogether(rows) && say("offer.together"),
    ...hintSentences(wording, rows, (row) => wording.listWarnings(withoutHint(row))),
    ...(rows.some((row) => row.offer?.beyond) ? offer(...rows) : []),
    rows.some(({ checking }) => checking) && say("screen.examining.hint"),
  ];
  return [...new Set(warnings.filter((text) => typeof text === "string"))];
}

interface OrderNoticesProps {
  readonly screen: OrderScreen;
  /** Sentences that only inform. */
  readonly remarks?: readonly string[];
  /** Shows the remedies of a document that does not print. */
  readonly showRemedies?: () => void;
}

export function OrderNotices({ screen, remarks = [], showRemedies }: OrderNoticesProps) {
  const warnings = listWarnings(screen, useJobWording());
  const { slot, order, cards, credit = 0 } = screen;
  const hasRoom = screen.state === "list" && screen.jobs === 1 && warnings.length === 1;
  if (slot && order?.missing && hasRoom)
    return (
      <AmountDue missing={order.missing} credit={credit} slot={slot} takesPhones={screen.takesPhones}>
        {cards && <NextStep order={order} takesCards showRemedies={showRemedies} />}
      </AmountDue>
    );
  const sentences = [...new Set([...warnings, ...remarks])];
  return (
    <div className={tiles.notices} role="status">
      {sentences.length > 0 && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reached by keyboard
        <div className={tiles.told} data-calm={warnings.length === 0} tabIndex={0}>
          <div>
            {sentences.map((text) => (
              <p key={text}>{text}</p>
            ))}
          </div>
        </div>
      )}
      {warnings.length > 0 && screen.order && (
        <NextStep order={screen.order} takesCards={screen.cards === true} showRemedies={showRemedies} />
      )}
    </div>
  );
}

interface NextStepProps {
  readonly order: Order;
  readonly takesCards: boolean;
  readonly showRemedies: (() => void) | undefined;
}

function NextStep({ order: { rows, count, total, missing }, takesCards, showRemedies }: NextStepProps) {
  const { say, money } = useJobWording();
  const [first] = rows;
  if (rows.some(({ rest }) => rest?.suggested))
    return <Tile act={{ on: "print", total }} badge="#" label={say("rest.choose")} />;
  if (!first || first.checking) return null;
  if (missing !== undefined && takesCards)
    return (
      <Tile
        act={{ on: "bank-card" }}
        {...(count === 0 && { badge: "#" })}
        label={say("kiosk.by-card")}
        note={money(missing)}
      />
    );
  if (count > 0) return null;
  return <Tile act={showRemedies ?? { on: "options", job: first.job }} label={say("kiosk.remedies")} />;
}
