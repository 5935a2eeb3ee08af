// Sums the VAT of a year by month and rate.

import type { Core } from "#core.ts";
import type { MoneyRow } from "#domain/money/ledger.ts";
import { addVat, listVat, type VatTotal } from "#domain/money/vat.ts";
import { findDayStart } from "#runtime/days.ts";
import { yieldToEventLoop } from "#runtime/event-loop.ts";
import type { VatMonthView } from "./routes/receipts.ts";

const twoDigits = (n: number): string => String(n).padStart(2, "0");

/**
 * Adds the VAT of a ledger row to the totals, together with any later correction of that VAT. A correction
 * thus counts in the month of the row that it corrects.
 */
function addRow(totals: Map<number, VatTotal>, row: MoneyRow, books: Core["books"]): void {
  for (const vat of listVat(row)) addVat(totals, vat);
  const lacksReceipt = !row.vat && (row.kind === "top-up" || row.kind === "charge");
  for (const vat of books.correctedVat(row.id)) addVat(totals, vat, lacksReceipt && vat.net > 0);
}

/**
 * Sums a year's VAT by month from the ledger, yielding to the event loop as it reads. Months without VAT are
 * left out.
 */
export async function sumVatByMonth(
  { accounting, books, zone }: Core,
  year: number,
  signal: AbortSignal,
): Promise<VatMonthView[]> {
  const calendar = accounting.query({ name: "calendar" });
  const begins = Array.from(
    { length: 13 },
    (_, i) => findDayStart(`${year + Math.floor(i / 12)}-${twoDigits((i % 12) + 1)}-01`, zone, calendar).at,
  );
  const months = Array.from({ length: 12 }, () => new Map<number, VatTotal>());
  for (const entry of books.entries({ from: begins[0] ?? 0, to: begins[12] ?? 0 })) {
    if (signal.aborted) break;
    if (entry === undefined) await yieldToEventLoop();
    else
      addRow(months[begins.findLastIndex((begin) => begin <= entry.row.at)] ?? new Map(), entry.row, books);
  }
  return months.flatMap((totals, i): VatMonthView[] =>
    [...totals.values()]
      .filter(({ receipts, net }) => receipts > 0 || net !== 0)
      .sort((a, b) => a.permille - b.permille)
      .map((total) => ({ month: `${year}-${twoDigits(i + 1)}`, ...total })),
  );
}
