// Breaks a user's credit down into own money, debt and free credit, and phrases the reasons shown in their
// account statement.
import { firstDayOfPreviousSpan } from "#domain/calendar.ts";
import { suspenseAccount } from "#domain/ids.ts";
import { creditOf, type UsableAmount } from "#domain/money/account.ts";
import { purposeOf, unpaidOriginOf } from "#domain/money/credit-origin.ts";
import { type MoneyRow, movementOfRow } from "#domain/money/ledger.ts";
import type { PersonCredit } from "#state/queries/money/credit.ts";
import { type Language, say } from "#words/index.ts";
import { describeStoredReason } from "#words/stored-reason.ts";

/** The reason that the console proposes for a gift only repeats the label of its line. */
const isUsualGiftReason = (reason: string | undefined): boolean =>
  reason === say("en", "gift.reason") || reason === say("fr", "gift.reason");

/**
 * Returns the reason to show for a money movement in the ledger. That is the reason that somebody typed, or
 * the title of the printed document. Write-offs, regular grants of free credit and expired grants get a
 * standard text.
 */
export function describeMovementReason(language: Language, row: MoneyRow): string | undefined {
  const { title, reason = title, kind, grants, legs } = row;
  const [own] = legs;
  if (movementOfRow(row) === "write-off" && own?.account !== suspenseAccount)
    return (own?.amount ?? 0) < 0
      ? say(language, "entry.write-off-undone")
      : say(language, "entry.written-off", { reason: reason ?? "" });
  if (purposeOf(row) === "card-sale") return `${say(language, "entry.card-sale")} · ${reason ?? ""}`;
  if (movementOfRow(row) === "voucher-pay-out") return `${say(language, "entry.voucher")} · ${reason ?? ""}`;
  if (unpaidOriginOf(row) === "offered" && isUsualGiftReason(row.reason)) return undefined;
  if (row.reason !== undefined) return describeStoredReason(language, row.reason);
  if (reason !== undefined || kind !== "adjustment" || !grants) return reason;
  return say(language, (own?.amount ?? 0) < 0 ? "entry.grant-ended" : "entry.grant");
}

/** Breaks a user's credit down into own money, debt and grants, for their own page and the console. */
export function buildCreditBreakdown(credit: PersonCredit | undefined): CreditPartsView {
  const { own = 0, debt = 0, reservedAtCopier = 0, grants = [], coming, usable } = credit ?? {};
  return {
    credit: credit ? creditOf(credit) : 0,
    ...(usable ? { usable } : {}),
    own,
    ...(reservedAtCopier > 0 ? { reservedAtCopier } : {}),
    ...(debt > 0 ? { debt } : {}),
    grants: grants.map(({ amount, next }) => ({ amount, until: firstDayOfPreviousSpan("day", next) })),
    ...(coming ? { nextGrant: coming } : {}),
  };
}

interface CreditPartsView {
  readonly credit: number;
  readonly usable?: UsableAmount;
  readonly own: number;
  readonly debt?: number;
  readonly reservedAtCopier?: number;
  readonly grants: { amount: number; until: string }[];
  readonly nextGrant?: { amount: number; day: string };
}
