// Formats a report's numbers for display.
import { money } from "#domain/money/money.ts";
import { sumBy } from "#domain/sum.ts";
import { formatCount, formatDecimal, formatMoney, formatWhen } from "#words/format.ts";
import { localeOf } from "#words/languages.ts";
import type { Language } from "#words/say.ts";
import type { ColumnKind } from "./job-report-definitions.ts";
import type { ReportTable, ReportTableRow, SheetRow } from "./table.ts";

/** Formats a value according to its column's kind and the reader's language. `null` gives an empty cell. */
export function formatReportCell(
  language: Language,
  value: number | null,
  kind: ColumnKind | undefined,
  currency: string,
): string {
  if (value === null) return "";
  if (kind === "money") return formatMoney(language, money(Math.round(value)), currency);
  if (kind === "percent")
    return value.toLocaleString(localeOf(language), {
      style: "percent",
      minimumFractionDigits: 2,
      maximumFractionDigits: 2,
    });
  if (kind === "date")
    return new Intl.DateTimeFormat(localeOf(language), { dateStyle: "medium", timeZone: "UTC" }).format(
      value,
    );
  if (kind === "time") return formatWhen(language, value, "UTC");
  return kind === "decimal" ? formatDecimal(language, value, 2) : formatCount(language, value);
}

/** Formats a row's name and values. */
export const formatReportRow = (
  language: Language,
  { columns, currency }: Pick<ReportTable, "columns" | "currency">,
  { name, values, texts = [] }: SheetRow,
): string[] => [
  name,
  ...values.map((value, i) =>
    typeof value === "string" ? value : formatReportCell(language, value, columns[i + 1]?.kind, currency),
  ),
  ...texts,
];

/**
 * Returns the length of a report row's bar in the chart: the sum of the columns that are stacked in the bar.
 */
export const barLengthOf = ({ bars }: ReportTable, { values }: ReportTableRow): number =>
  sumBy(bars, (at) => values[at] ?? 0);
