// Builds the drill-down link of a report figure: to its jobs, its ledger entries or its faults.
import type { ReportView } from "../../../daemon/features/reports/routes/reports.ts";
import { omitUndefined } from "../../shared/omit-undefined.ts";
import { reportJobsUrl } from "../parts/urls.ts";
import { reportUrl } from "./report-address.ts";

type Row = ReportView["rows"][number];
type Column = ReportView["columns"][number];

/** Attributes that a job may lack. Filtering on "" finds the jobs without one. */
const optionalAttributes: ReadonlySet<string> = new Set([
  "department",
  "activity",
  "group",
  "format",
  "source",
]);
const filterNames = ["department", "printer", "activity", "group", "user"] as const;

/**
 * Returns the URL of the list behind a figure, or undefined if no list matches it exactly. `query` holds the
 * report's filters.
 */
export function buildDrillDownUrl(
  { by, from, to, total }: Pick<ReportView, "by" | "from" | "to" | "total">,
  query: Readonly<Record<string, string>>,
  row: Row,
  { saved, cause }: Pick<Column, "saved" | "cause"> = {},
): string | undefined {
  const isTotal = row === total;
  if (by === "entry" || by === "alert" || row.isRest) return undefined;
  if (by === "device") {
    const [kind = "", ...name] = row.key.split(" ");
    const device = isTotal ? {} : { [kind]: name.join(" ") };
    return `${reportUrl("alerts")}?${new URLSearchParams({ ...query, ...device, ...omitUndefined({ cause }), from, to })}`;
  }
  if (by === "transaction") {
    const [kind = ""] = row.key.split(" ");
    return isTotal ? undefined : `/admin/ledger?${new URLSearchParams({ kind, from, to })}`;
  }
  if (!isTotal && row.key === "" && !optionalAttributes.has(by)) return undefined;
  const filters = Object.fromEntries(
    filterNames.flatMap((filterName) =>
      query[filterName] === undefined ? [] : [[filterName, query[filterName]]],
    ),
  );
  return reportJobsUrl(
    { ...filters, ...(isTotal ? {} : { [by]: row.key }), ...omitUndefined({ saved }) },
    { from, to },
  );
}
