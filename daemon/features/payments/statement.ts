// Compares the lines of a provider's statement with the payments that were credited here. Pure.
import { dateAt } from "../../domain/calendar.ts";
import { defined } from "../../domain/defined.ts";
import { type Money, money } from "../../domain/money.ts";
import type { differenceKinds, Payment } from "../../domain/payment.ts";

export interface StatementDifference {
  readonly kind: (typeof differenceKinds)[number];
  readonly payment: string;
  readonly here?: Money;
  readonly there?: Money;
}

export interface StatementLine {
  readonly payment: string;
  /** Absent: the statement has only a refund of it. */
  readonly amount?: Money;
  readonly refunded?: Money;
  /** A row of it was not understood. */
  readonly isUnclear?: true;
}

type CreditedPayment = Pick<Payment, "id" | "amount" | "at" | "reversed">;

/** `credited`: of the statement's contract. */
export function compareStatement(
  lines: readonly StatementLine[],
  credited: readonly CreditedPayment[],
  zone: string,
): readonly StatementDifference[] {
  const here = new Map(credited.map((payment) => [payment.id as string, payment]));
  const there = new Map(lines.map((line) => [line.payment, line]));
  // A refund stands in the statement of a later day than its payment.
  const days = new Set(
    credited.filter(({ id }) => there.get(id)?.amount !== undefined).map(({ at }) => dateAt(at, zone)),
  );
  const found = lines.flatMap((line) => differenceOf(line, here.get(line.payment)) ?? []);
  const missing = credited
    .filter(({ id, at }) => !there.has(id) && days.has(dateAt(at, zone)))
    .map(({ id, amount }): StatementDifference => ({ kind: "not-there", payment: id, here: amount }));
  return [...found, ...missing];
}

/** Money that went back after the statement was made is no difference. */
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
