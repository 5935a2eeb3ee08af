// Narrows a report to one site, by the scope of that site's administrator. The reader's own scope still applies.
import { nobody } from "#domain/ids.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import type { ReportName } from "#domain/reports/report.ts";
import { findSiteReach, restrictToReach } from "#http/operator-scope.ts";
import type { ReportSources } from "./report-sources.ts";

export function narrowToSite(
  context: ReportSources,
  report: ReportName,
  site: string,
): ReportSources | Refusal {
  const reach = findSiteReach(context, site);
  if (isRefusal(reach)) return reach;
  const narrowed = restrictToReach(context, { operator: nobody, reach, permission: "reports.see" });
  // A printer is in use also if those who print there come from other sites.
  return report === "rarely-used" ? { ...narrowed, books: context.books } : narrowed;
}
