// Reads the amounts in a list, also those of refused rows, and adds up what became of them.
import { parseAmountCell } from "#runtime/sheets/cells.ts";
import type { SheetRow } from "#runtime/sheets/sheet.ts";
import { cellsOfField, type ImportTable } from "#runtime/sheets/table.ts";

/** In ten-thousandths of the currency unit. `listed = booked + already + refused`, and `after = before + booked`. */
export interface CreditSums {
  readonly listed: number;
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
  refused: sums.listed - sums.booked - sums.already,
  after: sums.before + sums.booked,
});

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
