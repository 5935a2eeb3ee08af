// Compares the lines of a provider's statement with the payments that were credited here. Pure.
import { dateAt } from "#domain/calendar.ts";
import { defined } from "#domain/defined.ts";
import { type Money, money } from "#domain/money/money.ts";
import type { differenceKinds, Payment } from "#domain/money/payment.ts";

export interface StatementDifference {
  readonly kind: (typeof differenceKinds)[number];
  readonly payment: string;
  readonly here?: Money;
  readonly there?: Money;
}

export interface StatementLine {
  readonly payment: string;
  /** The amount paid. Absent if the statement lists only a refund for this payment. */
  readonly amount?: Money;
  readonly refunded?: Money;
  /** Set if one of this payment's rows could not be parsed. */
  readonly isUnclear?: true;
}

type CreditedPayment = Pick<Payment, "id" | "amount" | "at" | "reversed">;

/**
 * Lists the differences between a statement and `credited`, the payments credited under the same contract.
 */
export function compareStatement(
  lines: readonly StatementLine[],
  credited: readonly CreditedPayment[],
  zone: string,
): readonly StatementDifference[] {
  const creditedById = new Map(credited.map((payment) => [payment.id as string, payment]));
  const linesById = new Map(lines.map((line) => [line.payment, line]));
  // Work out which days the provider's statement covers. Use only the payments in it, not the refunds,
  // because a refund can appear in a later statement than the payment it refunds.
  const days = new Set(
    credited.filter(({ id }) => linesById.get(id)?.amount !== undefined).map(({ at }) => dateAt(at, zone)),
  );
  const found = lines.flatMap((line) => differenceOf(line, creditedById.get(line.payment)) ?? []);
  const missing = credited
    .filter(({ id, at }) => !linesById.has(id) && days.has(dateAt(at, zone)))
    .map(({ id, amount }): StatementDifference => ({ kind: "not-there", payment: id, here: amount }));
  return [...found, ...missing];
}

/**
 * Compares one payment in the provider's statement with our record of it. A reversal booked after the
 * statement was made does not count as a difference.
 */
function differenceOf(
  line: StatementLine,
  known: CreditedPayment | undefined,
): StatementDifference | undefined {
  const { payment, amount, refunded = 0, isUnclear } = line;
  if (!known) return { kind: "not-here", payment, ...defined({ there: amount }) };
  const { amount: here, reversed = 0 } = known;
  if (isUnclear || (amount !== undefined && amount !== here))
    return { kind: "amount", payment, here, ...defined({ there: amount }) };
  return refunded > reversed
    ? { kind: "amount", payment, here: money(here - reversed), there: money(here - refunded) }
    : undefined;
}
