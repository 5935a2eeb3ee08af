// Computes the charge for a print, from what the printer reported and the prices fixed in the reservation.
// The box that received the printer's report computes the charge, and other boxes book it unchanged.

import { defined } from "#domain/defined.ts";
import type { AccountId } from "#domain/ids.ts";
import {
  chooseOfferedSides,
  deductOffered,
  listSides,
  reservedRoomOf,
  type SideSequence,
  toPrintSequence,
} from "#domain/limits/offered-pages.ts";
import { noUse, type QuotaUse, quotaUseOf, toOfferedField } from "#domain/limits/quota-usage.ts";
import { type Money, money } from "#domain/money/money.ts";
import { sumBy } from "#domain/sum.ts";
import { copiesOf, countKind, sidesOf } from "../document.ts";
import { findInterruption, type Interruption } from "../job-rest.ts";
import { hasBlankBacks, toBilledFacts } from "../options/blank-backs.ts";
import { splitIntoBatches } from "../options/output-order.ts";
import { isLarge } from "../paper/paper-size.ts";
import { findTicketAsPrinted } from "./ignored-options.ts";
import { maxExplainedCount } from "./overrun.ts";
import {
  type CountingProfile,
  type Evidence,
  type ExpectedPages,
  judgeEvidence,
  markDoubtfulZero,
  type Verdict,
} from "./page-count-evidence.ts";
import {
  type PriceLine,
  type Quote,
  quoteCheapestImpressions,
  quoteDocument,
  quoteFirstImpressions,
} from "./price.ts";
import type { QuotaHold, Reservation } from "./reservation.ts";

export interface Settlement extends Verdict {
  readonly evidence: Evidence;
  readonly impressionsColor: number;
  readonly sheets: number;
  readonly lines: readonly PriceLine[];
  /** The printed sides that quotas offered, and their value at list price. */
  readonly offered?: QuotaUse;
  /**
   * The charge for each account on which money was reserved for the print. An amount of 0 writes no ledger
   * row.
   */
  readonly charges: readonly { readonly account: AccountId; readonly amount: Money }[];
  /** How much the print used of each quota in which an amount was reserved for it. */
  readonly used?: readonly { readonly account: AccountId; readonly amount: Money }[];
  /** True if fewer sides were printed than reserved, or the printer did not complete the job. */
  readonly stopped: boolean;
  /**
   * The printer's page count. Set only if the printer got the driver's file unconverted and counted more
   * pages than were reserved.
   */
  readonly overrun?: number;
  /** Present if the rest of the job waits to be finished. */
  readonly interruption?: Interruption;
}

/** What came out, as accounts and quotas count it. `use` is at list price, and absent if nothing came out. */
export type Bill = Pick<Settlement, "lines" | "offered" | "charges" | "used"> & { readonly use?: QuotaUse };

/** Shares what came out among the accounts that were held for it. None bears more than it holds. */
export const splitAmongHolds = (
  { holds, quotas }: Pick<Reservation, "holds" | "quotas">,
  use: QuotaUse,
  offered: QuotaUse = noUse,
): Pick<Settlement, "offered" | "charges" | "used"> => ({
  ...toOfferedField(offered),
  charges: holds.map(({ account, amount }) => ({
    account,
    amount: money(Math.min(amount, use.amount - offered.amount)),
  })),
  ...(quotas ? { used: computeQuotaUse(quotas, use, offered) } : {}),
});

/** Returns the pages that should come out of the printer for a print whose price has been reserved. */
export function expectedPagesOf({ facts, ticket, quote }: Reservation): ExpectedPages {
  return {
    impressions: quote.impressions,
    copies: copiesOf(toBilledFacts(facts, ticket), ticket),
    duplex: sidesOf(facts, ticket) !== "one-sided",
    ...defined({ large: largeSidesOf(quote.lines) || undefined }),
    ...(hasBlankBacks(facts, ticket) ? { drawnBacks: true } : {}),
  };
}

/** Says whether the printer keeps the job until its owner types a PIN there. */
export const isLockedPrint = ({ original, facts }: Reservation): boolean =>
  original !== undefined && facts.driver?.options?.includes("locked-print") === true;

/**
 * Returns the printer's page count if the printer got the driver's file unconverted and counted more pages
 * than the job can account for.
 */
function overrunOf(
  reservation: Reservation,
  { impressions, sheets }: Evidence,
  expected: ExpectedPages,
): number | undefined {
  const counted = impressions || sheets || 0;
  const isCounted = reservation.original !== undefined && !reservation.facts.original?.uncounted;
  return isCounted && counted > maxExplainedCount(expected) ? counted : undefined;
}

/**
 * Decides how many sides to charge, from what the printer reported. Two kinds of job are charged as reserved,
 * without verification: those that the printer holds for a PIN and so prints later, and those whose pages
 * could not be counted.
 */
function verdictOf(
  reservation: Reservation,
  evidence: Evidence,
  counting: CountingProfile | undefined,
): Verdict {
  const expected = expectedPagesOf(reservation);
  const isUnverifiable = isLockedPrint(reservation) || reservation.facts.original?.uncounted;
  if (
    isUnverifiable &&
    evidence.sent &&
    evidence.final === "completed" &&
    overrunOf(reservation, evidence, expected) === undefined
  )
    return { impressions: expected.impressions, verified: false, none: false };
  // The printer sees copies that the driver rendered into the file as a single copy.
  const isOneCopy = expected.drawnBacks && reservation.ticket.copies === 1;
  return judgeEvidence(
    evidence,
    expected,
    isOneCopy && typeof counting === "object" ? { ...counting, perCopy: false } : counting,
  );
}

/** Lists the prints that a printer gets for a reservation: one, or for the rest of a stopped job up to two. */
export function listBatches(reservation: Reservation): readonly Reservation[] {
  const { facts, ticket: whole, profile, quote } = reservation;
  if (!whole.resumeAt) return [reservation];
  return splitIntoBatches(facts, whole).map((ticket) => ({
    ...reservation,
    ticket,
    quote: { ...quote, ...quoteDocument(facts, ticket, profile) },
  }));
}

/** Judges each batch by its own report. A print whose second batch was never sent counts as aborted. */
function judgeBatches(
  reservation: Reservation,
  evidence: Evidence,
  counting: CountingProfile | undefined,
): { readonly verdict: Verdict; readonly evidence: Evidence } {
  const [first = reservation, second] = listBatches(reservation);
  const verdict = verdictOf(first, evidence.firstBatch ?? evidence, counting);
  if (!second) return { verdict, evidence };
  if (!evidence.firstBatch)
    return {
      verdict,
      evidence: evidence.final === "completed" ? { ...evidence, final: "aborted" } : evidence,
    };
  const last = verdictOf(second, evidence, counting);
  return {
    evidence: evidence.sent ? evidence : { ...evidence, final: "aborted", sent: true },
    verdict: {
      impressions: verdict.impressions + last.impressions,
      verified: verdict.verified && last.verified,
      none: false,
      ...defined({ review: last.review ?? verdict.review }),
    },
  };
}

/** Number of sides of A3 and larger paper. */
export const largeSidesOf = (lines: readonly PriceLine[]): number =>
  sumBy(lines, (line) => (isLarge(line.size) ? line.impressions : 0));

/**
 * Computes the final charge for a reserved print from what the printer reported. `counting` says how that
 * printer counts pages.
 */
export function computeSettlement(
  reservation: Reservation,
  reported: Evidence,
  counting: CountingProfile | undefined,
): Settlement {
  const { facts } = reservation;
  const ticket = findTicketAsPrinted(reservation, reported);
  const asPrinted = ticket ? { ...reservation, ticket } : reservation;
  const expected = expectedPagesOf(asPrinted);
  const { large = 0 } = expected;
  const { verdict: counted, evidence: judged } = judgeBatches(asPrinted, reported, counting);
  const evidence = isLockedPrint(reservation) ? judged : markDoubtfulZero(judged, counting);
  const interruption = findInterruption(reservation, evidence, counted);
  // A sheet that lacks its back is printed again with the rest, and is paid then.
  const verdict = { ...counted, impressions: interruption?.printed ?? counted.impressions };
  // Unless that is proven, it is unknown which sides were printed if the job has several copies, or if it has
  // A3 sides and the printer's count is unverified. The user then pays as if the cheapest sides had been printed.
  const orderKnown = interruption?.isProven || (expected.copies === 1 && (verdict.verified || large === 0));
  const printed = pricePrintedSides(asPrinted, verdict.impressions, orderKnown);
  const shown = ticket ? pricePrintedSides(reservation, verdict.impressions, orderKnown) : printed;
  // What came out is paid, but never above the price that its owner had accepted.
  const { quote, offered } = printed.quote.total <= shown.quote.total ? printed : shown;
  const { total, lines } = quote;
  const { impressionsColor, sheets } = printed.quote;
  const listed = money(total + offered.amount);
  const use = quotaUseOf({ impressions: verdict.impressions, impressionsColor, sheets, total: listed });
  return {
    evidence,
    impressions: verdict.impressions,
    impressionsColor,
    sheets,
    lines,
    ...splitAmongHolds(reservation, use, offered),
    verified: verdict.verified && !facts.estimated,
    none: verdict.none,
    stopped: evidence.final !== "completed" || verdict.impressions < expected.impressions,
    ...(verdict.review ? { review: verdict.review } : {}),
    ...defined({ overrun: overrunOf(reservation, evidence, expected), interruption }),
  };
}

interface PricedSides {
  /** The price of the sides, less what is offered. */
  readonly quote: Quote;
  readonly offered: QuotaUse;
}

/**
 * Prices the `count` sides that came out. The first of them are the offered ones. If the printer's order is
 * unknown, the user pays for the first or for the cheapest sides, whichever leaves less to pay.
 */
export function pricePrintedSides(
  { facts, ticket, profile, quote: { offered: offer } }: Reservation,
  count: number,
  isOrderKnown: boolean,
): PricedSides {
  const listed = (isOrderKnown ? quoteFirstImpressions : quoteCheapestImpressions)(
    facts,
    ticket,
    profile,
    count,
  );
  if (!offer) return { quote: listed, offered: noUse };
  const deduct = (quote: Quote, sequence: SideSequence): PricedSides => {
    const sides = chooseOfferedSides(sequence, reservedRoomOf(offer));
    return { quote: deductOffered(quote, sides), offered: sides.use };
  };
  const whole = toPrintSequence(facts, ticket, profile);
  const first = deduct(quoteFirstImpressions(facts, ticket, profile, count), { ...whole, count });
  if (isOrderKnown || count === whole.count) return first;
  const cheapest = deduct(listed, {
    sidesPerSheet: whole.sidesPerSheet,
    sides: listSides(listed.lines.map((line) => countKind(line, line.impressions))),
    count,
    priceOf: (part) =>
      part.finished > 0 ? listed.total : money(Math.min(listed.total, whole.priceOf(part))),
  });
  return first.quote.total < cheapest.quote.total ? first : cheapest;
}

const computeQuotaUse = (
  quotas: readonly QuotaHold[],
  use: QuotaUse,
  offered: QuotaUse,
): NonNullable<Settlement["used"]> =>
  quotas.map(({ account, amount, counts, offers }) => ({
    account,
    amount: money(Math.min(amount, (offers ? offered : use)[counts])),
  }));
