// Reads from ledger rows what went to the suspense account.
import { isMoneyRow, type Row } from "#domain/money/ledger.ts";
import { suspendedAmountOf } from "#domain/money/suspense.ts";
import { sumBy } from "#domain/sum.ts";

/** Lists why amounts went to suspense, and which journal entries could not be booked. */
export const listSuspenseAlarms = (rows: readonly Row[]): string[] =>
  rows.flatMap((row) => (row.kind === "audit" && row.act === "in suspense" ? [row.detail ?? ""] : []));

export const suspenseBalanceOf = (rows: readonly Row[]): number =>
  sumBy(rows.filter(isMoneyRow), ({ legs }) => suspendedAmountOf(legs));
