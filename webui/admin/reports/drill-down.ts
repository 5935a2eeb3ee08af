// Builds the link from a figure in a report to the jobs, ledger entries or faults that it sums up.

import type { ReportView } from "#features/reports/routes/reports.ts";
import { defined } from "../../../daemon/words/defined.ts";
import { reportJobsUrl } from "../parts/urls.ts";
import { reportUrl } from "./report-address.ts";

type Row = ReportView["rows"][number];
type Column = ReportView["columns"][number];

/** Job attributes that may be missing. Filtering such an attribute on "" finds the jobs that lack it. */
const optionalAttributes: ReadonlySet<string> = new Set([
  "department",
  "activity",
  "group",
  "format",
  "source",
]);
const filterNames = ["site", "department", "printer", "activity", "group", "user"] as const;

/**
 * Returns the URL of the list of jobs, ledger entries or faults that make up a report figure, or undefined if
 * no list matches the figure exactly. `query` holds the report's filters.
 */
export function buildDrillDownUrl(
  { by, from, to, total, trend }: Pick<ReportView, "by" | "from" | "to" | "total" | "trend">,
  query: Readonly<Record<string, string>>,
  row: Row,
  { saved, cause }: Pick<Column, "saved" | "cause"> = {},
): string | undefined {
  const isTotal = row === total;
  if (by === "entry" || by === "payment" || by === "alert" || by === "meter" || by === "size" || row.isRest)
    return undefined;
  if (by === "device") {
    const [kind = "", ...name] = row.key.split(" ");
    const device = isTotal ? {} : { [kind]: name.join(" ") };
    return reportUrl("alerts", { ...query, ...device, ...defined({ cause }), from, to });
  }
  if (by === "transaction") {
    const [kind = ""] = row.key.split(" ");
    return isTotal || "site" in query
      ? undefined
      : `/admin/ledger?${new URLSearchParams({ kind, from, to })}`;
  }
  if (!isTotal && row.key === "" && !optionalAttributes.has(by)) return undefined;
  const filters = Object.fromEntries(
    filterNames.flatMap((filterName) =>
      query[filterName] === undefined ? [] : [[filterName, query[filterName]]],
    ),
  );
  const { department, ...others }: Record<string, string> = {
    ...filters,
    ...(isTotal ? {} : { [by]: row.key }),
  };
  // Only the report of costs has a trend. Its departments are those that paid.
  const unit = trend && by === "department" ? { paidBy: department } : { department };
  return reportJobsUrl({ ...others, ...defined({ ...unit, saved }) }, { from, to });
}
