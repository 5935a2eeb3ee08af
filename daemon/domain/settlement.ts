// The settlement of one release: judged by its evidence, and priced as it was reserved. The box with the evidence calculates it; others
// book it unchanged.
import { copiesOf, sidesOf } from "./document.ts";
import { type CountingProfile, type Evidence, judge, type ReviewReason } from "./evidence.ts";
import type { AccountId } from "./ids.ts";
import { type Money, money } from "./money.ts";
import { isLarge } from "./paper.ts";
import { type PriceLine, quoteCheapest, quoteFirst } from "./price.ts";
import { type PrintUse, usedOf } from "./quota.ts";
import type { QuotaHold, Reservation } from "./reservation.ts";

export interface Settlement {
  readonly evidence: Evidence;
  readonly impressions: number;
  readonly impressionsColor: number;
  readonly sheets: number;
  readonly lines: readonly PriceLine[];
  /** Amount for each account of the reservation; 0 needs no row. */
  readonly charges: readonly { readonly account: AccountId; readonly amount: Money }[];
  /** Use of each quota of the reservation. */
  readonly used?: readonly { readonly account: AccountId; readonly amount: Money }[];
  readonly verified: boolean;
  /** Nothing came out, and the job waits again. */
  readonly none: boolean;
  /** Fewer sides than were reserved, or not to the printer's own end. */
  readonly stopped: boolean;
  readonly review?: ReviewReason;
}

/** Number of sides of A3 and larger paper. */
export const largeSidesOf = (lines: readonly PriceLine[]): number =>
  lines.reduce((sum, line) => sum + (isLarge(line.size) ? line.impressions : 0), 0);

/** `counting`: of that printer. */
export function settlementOf(reservation: Reservation, evidence: Evidence, counting: CountingProfile | undefined): Settlement {
  const { facts, ticket } = reservation;
  const large = largeSidesOf(reservation.quote.lines);
  const expected = {
    impressions: reservation.quote.impressions,
    copies: copiesOf(facts, ticket),
    duplex: sidesOf(facts, ticket) !== "one-sided",
    large,
  };
  const verdict = judge(evidence, expected, counting);
  // Collation of copies and the counting of A3 are not known: then the first k sides may be any k, and the user pays for the
  // cheapest.
  const orderKnown = expected.copies === 1 && (verdict.verified || large === 0);
  const priceOf = orderKnown ? quoteFirst : quoteCheapest;
  const { total, lines, impressionsColor, sheets } = priceOf(facts, ticket, reservation.profile, verdict.impressions);
  return {
    evidence,
    impressions: verdict.impressions,
    impressionsColor,
    sheets,
    lines,
    charges: reservation.holds.map(({ account, amount }) => ({ account, amount: money(Math.min(amount, total)) })),
    ...(reservation.quotas
      ? { used: usedOfQuotas(reservation.quotas, { impressions: verdict.impressions, impressionsColor, sheets, total }) }
      : {}),
    verified: verdict.verified && !facts.estimated,
    none: verdict.none,
    stopped: evidence.final !== "completed" || verdict.impressions < expected.impressions,
    ...(verdict.review ? { review: verdict.review } : {}),
  };
}

const usedOfQuotas = (quotas: readonly QuotaHold[], use: PrintUse): NonNullable<Settlement["used"]> =>
  quotas.map(({ account, amount, counts }) => ({ account, amount: money(Math.min(amount, usedOf(counts, use))) }));
