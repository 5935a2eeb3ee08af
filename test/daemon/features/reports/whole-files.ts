// Writes a whole report at once, with the writers that the box feeds batch by batch.
import { formatCsvHeader, formatCsvRows } from "#features/reports/csv.ts";
import type { ReportTable } from "#features/reports/table.ts";
import { XlsxFile } from "#features/reports/xlsx.ts";
import type { Language } from "#words/say.ts";

/** Writes a whole report as CSV: header, rows and total. */
export const reportToCsv = (table: ReportTable, language: Language): string =>
  Buffer.concat([
    formatCsvHeader(table, language),
    formatCsvRows(table, [...table.rows, table.total], language),
  ]).toString();

/** Writes a whole report as an XLSX file, at once. */
export function reportToXlsx(table: ReportTable): Uint8Array {
  const file = new XlsxFile(table);
  return Buffer.concat([file.add(table.rows), file.end()]);
}
