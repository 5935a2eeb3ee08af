// Addresses of the reports in the console.
import type { ReportName } from "../../../daemon/features/reports/routes/reports.ts";

export type { ReportName };

const folder = "/admin/reports/";

/** Reports about printers and boxes, which technicians see. */
export const isAboutDevices = (name: ReportName): boolean => name === "operations" || name === "alerts";

/** Returns the address of a report; the report `users` is at `people`. */
export const reportAt = (name: ReportName): string => `${folder}${name === "users" ? "people" : name}`;

/** Returns the report at an address: the reverse of {@link reportAt}. */
export const reportOf = (address: string): ReportName => {
  const last = address.slice(folder.length);
  return last === "people" ? "users" : (last as ReportName);
};
