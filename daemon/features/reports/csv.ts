// Writes a report as CSV, with the separator and decimal sign of the reader's language and with formulas
// neutralised.

import { dateOf } from "#runtime/clock.ts";
import { escapeCsvCell } from "#runtime/sheets/csv-cell.ts";
import { hasDecimalComma } from "#words/format.ts";
import { localeOf } from "#words/languages.ts";
import type { Language } from "#words/say.ts";
import type { ColumnKind } from "./job-report-definitions.ts";
import type { ReportTableColumn, Sheet, SheetRow } from "./table.ts";

/** Without this mark, spreadsheets read UTF-8 as a legacy encoding. */
const byteOrderMark = "\uFEFF";

/** The start of the file: a byte-order mark and the header row. */
export const formatCsvHeader = ({ columns }: Sheet, language: Language): Uint8Array =>
  Buffer.from(
    byteOrderMark +
      joinCsvCells(
        columns.map(({ head }) => escapeCsvCell(head)),
        language,
      ),
  );

/** Formats a batch of rows, so that a long report can be streamed. */
export const formatCsvRows = (
  { columns }: Sheet,
  rows: readonly SheetRow[],
  language: Language,
): Uint8Array =>
  Buffer.from(
    rows
      .map(({ name, csvName = name, values, texts = [] }) =>
        joinCsvCells(
          [
            escapeCsvCell(csvName),
            ...values.map((value, i) =>
              typeof value === "string"
                ? escapeCsvCell(value)
                : formatNumber(value, columns[i + 1], language),
            ),
            ...texts.map((text) => escapeCsvCell(text)),
          ],
          language,
        ),
      )
      .join(""),
  );

/** Joins cells that are already escaped into one line. */
export const joinCsvCells = (cells: readonly string[], language: Language): string =>
  `${cells.join(hasDecimalComma(language) ? ";" : ",")}\r\n`;

const decimals: Readonly<Record<ColumnKind, number>> = {
  text: 0,
  count: 0,
  date: 0,
  time: 0,
  decimal: 2,
  money: 2,
  percent: 4,
};

function formatNumber(
  value: number | null,
  column: ReportTableColumn | undefined,
  language: Language,
): string {
  const { kind = "count", isExact } = column ?? {};
  if (value === null) return "";
  if (kind === "date") return dateOf(value).toISOString().slice(0, 10);
  if (kind === "time") return dateOf(value).toISOString().slice(0, 16).replace("T", " ");
  const digits = decimals[kind];
  const scaled = kind === "money" ? value / 10_000 : value;
  return scaled.toLocaleString(localeOf(language), {
    useGrouping: false,
    minimumFractionDigits: digits,
    maximumFractionDigits: isExact ? 4 : digits,
  });
}
