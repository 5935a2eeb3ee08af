// URLs of the reports in the console.
import type { ReportName } from "../../../daemon/features/reports/routes/reports.ts";

export type { ReportName };

const basePath = "/admin/reports/";

/** Says whether a report is about printers and boxes, which technicians may see. */
export const isAboutDevices = (name: ReportName): boolean => name === "operations" || name === "alerts";

/** Returns a report's URL. The report `users` has the path `people`. */
export const reportUrl = (name: ReportName): string => `${basePath}${name === "users" ? "people" : name}`;

/** Returns the name of the report at a URL; the inverse of {@link reportUrl}. */
export const reportNameOf = (address: string): ReportName => {
  const last = address.slice(basePath.length);
  return last === "people" ? "users" : (last as ReportName);
};
