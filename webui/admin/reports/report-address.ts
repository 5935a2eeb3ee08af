// The reports by the question that each answers, their addresses, and who may read them.
import type { ReportName } from "#features/reports/routes/reports.ts";

export type { ReportName };

export const reportListUrl = "/admin/reports";
export const scheduledMailsUrl = `${reportListUrl}/mails`;
export const reportPath = `${reportListUrl}/show/`;

export const reportsByQuestion = {
  cost: ["costs", "comparison"],
  saved: ["savings", "environment"],
  money: ["takings", "owed", "transactions", "statement"],
  who: ["departments", "groups", "users", "activities", "largest-users"],
  where: ["printers", "sizes", "formats", "sources", "rarely-used"],
  devices: ["operations", "alerts", "meters"],
} as const satisfies Readonly<Record<string, readonly ReportName[]>>;
export type Question = keyof typeof reportsByQuestion;
type ListedReport = (typeof reportsByQuestion)[Question][number];

export const allReports: readonly ReportName[] = Object.values(reportsByQuestion).flat();

/** A report that is missing from `reportsByQuestion` does not compile here. */
export const answers = (name: ReportName, question: Question): boolean =>
  reportsByQuestion[question].some((each) => each === (name satisfies ListedReport));

/** Technicians read the reports on devices. A place that shows no money has no report on it. */
export function mayReadReport(
  name: ReportName,
  may: (permission: "reports.see" | "reports.devices" | "money.shown") => boolean,
): boolean {
  if (answers(name, "devices")) return may("reports.devices");
  return may("reports.see") && (!answers(name, "money") || may("money.shown"));
}

/** Returns the address of a report with these filters. */
export function reportUrl(name: ReportName, query: Readonly<Record<string, string>> = {}): string {
  const search = `${new URLSearchParams(query)}`;
  return `${reportPath}${name}${search && `?${search}`}`;
}

/** The parameters of a report's address that its scheduled mail keeps. */
export const mailedChoices = ["by", "site", "printer", "department", "activity", "group"] as const;
