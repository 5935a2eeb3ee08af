// Reads the amounts in a list, also those of refused rows, and adds up what became of them.
import { sumBy } from "#domain/sum.ts";
import { parseAmountCell } from "#runtime/sheets/cells.ts";
import type { SheetRow } from "#runtime/sheets/sheet.ts";
import { cellsOfField, type ImportTable } from "#runtime/sheets/table.ts";

/** The parts of a list's sum. The last two are negative. */
export interface ListedParts {
  readonly credits: number;
  readonly debts: number;
  /** What accounts without a limit have printed. Nobody owes it, so it is not booked. */
  readonly runningTotals: number;
}

/**
 * In ten-thousandths of the currency unit. `listed = booked + already + refused + parts.runningTotals`, and
 * `after = before + booked`.
 */
export interface CreditSums {
  readonly listed: number;
  /** Absent if no amount is negative. */
  readonly parts?: ListedParts;
  readonly booked: number;
  /** What an earlier import has booked. */
  readonly already: number;
  readonly refused: number;
  /** The number of rows whose amount cannot be read, and is therefore in no sum. */
  readonly unreadable: number;
  readonly before: number;
  readonly after: number;
}

export const completeSums = (sums: Omit<CreditSums, "refused" | "after">): CreditSums => ({
  ...sums,
  refused: sums.listed - sums.booked - sums.already - (sums.parts?.runningTotals ?? 0),
  after: sums.before + sums.booked,
});

/** An account without a limit needs no credit, so its balance only counts its prints, downwards from zero. */
export const isRunningTotal = (amount: number, limited: boolean): boolean => amount < 0 && !limited;

/** Adds up a list's amounts, of which the unreadable ones are undefined. `runningTotals` is a part of them. */
export function sumListed(
  amounts: readonly (number | undefined)[],
  runningTotals: number,
): Pick<CreditSums, "listed" | "parts" | "unreadable"> {
  const listed = sumBy(amounts, (amount = 0) => amount);
  const credits = sumBy(amounts, (amount = 0) => Math.max(0, amount));
  return {
    listed,
    unreadable: amounts.filter((amount) => amount === undefined).length,
    ...(credits > listed && { parts: { credits, debts: listed - credits - runningTotals, runningTotals } }),
  };
}

/**
 * Returns the amount of a row, or undefined if it cannot be read. `problem` says why the row was refused, if it
 * was. An empty cell, a total and a repeated header count as 0.
 */
export function readRowAmount(
  table: ImportTable<string>,
  row: SheetRow,
  currency: string,
  problem: string | undefined,
): number | undefined {
  const [cell] = cellsOfField(table, row, "credit");
  if (cell === undefined || problem === "total" || problem === "header" || problem === "no-person") return 0;
  const isUnclear = problem === "extra-cells" || problem === "two-values" || problem === "bad-credit";
  return isUnclear ? undefined : parseAmountCell(cell, currency);
}
