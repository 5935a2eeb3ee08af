// A report as a file for spreadsheets: the reader's own separator and decimal sign, and nothing that a spreadsheet would run.
import { type Language, locales } from "../../words/say.ts";
import { dateOf } from "../../runtime/clock.ts";
import type { ColumnKind } from "./definitions.ts";
import type { ReportTable, ReportTableRow } from "./table.ts";
import { csvCell } from "../../runtime/sheets/csv-cell.ts";

const separators: Readonly<Record<Language, string>> = { fr: ";", en: "," };
/** Without it a spreadsheet takes UTF-8 for something older. */
const byteOrderMark = "\uFEFF";

/** Writes a whole report as CSV: its heads, its rows and its total. */
export const csvOf = (table: ReportTable, language: Language): string =>
  Buffer.concat([
    csvHead(table, language),
    csvRows(table, [...table.rows, table.total], language),
  ]).toString();

/** First line of the file: a byte order mark and the heads of the columns. */
export const csvHead = ({ columns }: ReportTable, language: Language): Uint8Array =>
  Buffer.from(
    byteOrderMark +
      line(
        columns.map(({ head }) => csvCell(head)),
        language,
      ),
  );

/** Lines of the file for some rows, so that a long report is written in parts. */
export const csvRows = (
  { columns }: ReportTable,
  rows: readonly ReportTableRow[],
  language: Language,
): Uint8Array =>
  Buffer.from(
    rows
      .map(({ name, values }) =>
        line(
          [csvCell(name), ...values.map((value, i) => figure(value, columns[i + 1]?.kind, language))],
          language,
        ),
      )
      .join(""),
  );

const line = (cells: readonly string[], language: Language): string =>
  `${cells.join(separators[language])}\r\n`;

const decimals: Readonly<Record<ColumnKind, number>> = {
  text: 0,
  count: 0,
  date: 0,
  time: 0,
  decimal: 2,
  money: 2,
  percent: 4,
};

function figure(value: number | null, kind: ColumnKind = "count", language: Language): string {
  if (value === null) return "";
  if (kind === "date") return dateOf(value).toISOString().slice(0, 10);
  if (kind === "time") return dateOf(value).toISOString().slice(0, 16).replace("T", " ");
  const digits = decimals[kind];
  const shown = kind === "money" ? value / 10_000 : value;
  return shown.toLocaleString(locales[language], {
    useGrouping: false,
    minimumFractionDigits: digits,
    maximumFractionDigits: digits,
  });
}
