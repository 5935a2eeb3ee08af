// The tabs of the reports, and the address of each report on its tab.
import type { ReportKey, ReportName } from "../../../daemon/features/reports/routes/reports.ts";

export type { ReportName };

export const basePath = "/admin/reports/";

interface ReportTabSpec {
  /** What the tab's report of costs is grouped by, such as the department or the printer. */
  readonly by: ReportKey;
  /** The tab opens on the first of these that its reader may see. */
  readonly reports: readonly ReportName[];
}

export const reportTabs = {
  departments: {
    by: "department",
    reports: ["costs", "departments", "comparison", "formats", "sources", "transactions"],
  },
  printers: {
    by: "printer",
    reports: ["costs", "printers", "rarely-used", "operations", "alerts", "meters"],
  },
  people: { by: "user", reports: ["costs", "users", "largest-users", "groups", "statement"] },
  activities: { by: "activity", reports: ["costs", "activities"] },
  takings: { by: "department", reports: ["takings"] },
  savings: { by: "department", reports: ["savings", "environment"] },
} as const satisfies Readonly<Record<string, ReportTabSpec>>;
export type ReportTab = keyof typeof reportTabs;
export const tabNames = Object.keys(reportTabs) as readonly ReportTab[];

export const listReportsOf = (tab: ReportTab): readonly ReportName[] => reportTabs[tab].reports;

/** Says whether a report is about printers and boxes, which technicians may see. */
export const isAboutDevices = (name: ReportName): boolean =>
  name === "operations" || name === "alerts" || name === "meters";

/** Returns the address of a report with these filters. */
export function reportUrl(name: ReportName, query: Readonly<Record<string, string>> = {}): string {
  const tab = tabNames.find((each) => listReportsOf(each).includes(name)) ?? "departments";
  return `${basePath}${tab}?${new URLSearchParams({ ...query, report: name })}`;
}

export const scheduledMailsUrl = `${basePath}mails`;
