// The settlement of one release: judged by its evidence, and priced as it was reserved. The box with the evidence calculates it; others
// book it unchanged.
import { billedFacts, hasBlankBacks } from "./blank-backs.ts";
import { defined } from "./defined.ts";
import { copiesOf, sidesOf } from "./document.ts";
import {
  type CountingProfile,
  type Evidence,
  type ExpectedPages,
  judge,
  type ReviewReason,
  type Verdict,
} from "./evidence.ts";
import type { AccountId } from "./ids.ts";
import { type Money, money } from "./money.ts";
import { maxExplainedCount } from "./overrun.ts";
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
  /** The printer's count, where it got an original and counted more than was reserved. */
  readonly overrun?: number;
}

/** The pages that a reservation expects to come out. */
export function expectedPagesOf({ facts, ticket, quote }: Reservation): ExpectedPages {
  return {
    impressions: quote.impressions,
    copies: copiesOf(billedFacts(facts, ticket), ticket),
    duplex: sidesOf(facts, ticket) !== "one-sided",
    ...defined({ large: largeSidesOf(quote.lines) || undefined }),
    ...(hasBlankBacks(facts, ticket) ? { drawnBacks: true } : {}),
  };
}

/** Says whether the printer keeps the job until its owner types a PIN there. */
export const isLockedPrint = ({ original, facts }: Reservation): boolean =>
  original !== undefined && facts.driver?.options?.includes("locked-print") === true;

/** Count of a printer that got an original and reports more than it can explain. */
function overrunOf(
  reservation: Reservation,
  { impressions, sheets }: Evidence,
  expected: ExpectedPages,
): number | undefined {
  const counted = impressions || sheets || 0;
  const isCounted = reservation.original !== undefined && !reservation.facts.original?.uncounted;
  return isCounted && counted > maxExplainedCount(expected) ? counted : undefined;
}

/** A locked print comes out later, and nothing counts an uncounted document: both are charged as the box counted them, unverified. */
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
  // Copies that the driver drew are one copy to the printer.
  const isOneCopy = expected.drawnBacks && reservation.ticket.copies === 1;
  return judge(
    evidence,
    expected,
    isOneCopy && typeof counting === "object" ? { ...counting, perCopy: false } : counting,
  );
}

/** Number of sides of A3 and larger paper. */
export const largeSidesOf = (lines: readonly PriceLine[]): number =>
  lines.reduce((sum, line) => sum + (isLarge(line.size) ? line.impressions : 0), 0);

/** `counting`: of that printer. */
export function settlementOf(
  reservation: Reservation,
  evidence: Evidence,
  counting: CountingProfile | undefined,
): Settlement {
  const { facts, ticket } = reservation;
  const expected = expectedPagesOf(reservation);
  const { large = 0 } = expected;
  const verdict = verdictOf(reservation, evidence, counting);
  // Collation of copies and the counting of A3 are not known: then the first k sides may be any k, and the user pays for the
  // cheapest.
  const orderKnown = expected.copies === 1 && (verdict.verified || large === 0);
  const priceOf = orderKnown ? quoteFirst : quoteCheapest;
  const { total, lines, impressionsColor, sheets } = priceOf(
    facts,
    ticket,
    reservation.profile,
    verdict.impressions,
  );
  return {
    evidence,
    impressions: verdict.impressions,
    impressionsColor,
    sheets,
    lines,
    charges: reservation.holds.map(({ account, amount }) => ({
      account,
      amount: money(Math.min(amount, total)),
    })),
    ...(reservation.quotas
      ? {
          used: usedOfQuotas(reservation.quotas, {
            impressions: verdict.impressions,
            impressionsColor,
            sheets,
            total,
          }),
        }
      : {}),
    verified: verdict.verified && !facts.estimated,
    none: verdict.none,
    stopped: evidence.final !== "completed" || verdict.impressions < expected.impressions,
    ...(verdict.review ? { review: verdict.review } : {}),
    ...defined({ overrun: overrunOf(reservation, evidence, expected) }),
  };
}

const usedOfQuotas = (quotas: readonly QuotaHold[], use: PrintUse): NonNullable<Settlement["used"]> =>
  quotas.map(({ account, amount, counts }) => ({
    account,
    amount: money(Math.min(amount, usedOf(counts, use))),
  }));
