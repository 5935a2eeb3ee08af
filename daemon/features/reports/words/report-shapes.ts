// What the console needs to know of a report's definition. Pages may import only this folder of the feature.
import { isJobReport, type ReportName } from "#domain/reports/report.ts";
import { jobReportDefinitions } from "../job-report-definitions.ts";

/** Whether the reader may choose what the report's rows stand for. */
export const canRegroup = (name: ReportName): boolean =>
  name === "costs" || (isJobReport(name) && jobReportDefinitions[name].byAny === true);

/** Lists the keys of the columns that a report on jobs always has. Other reports give none. */
export const listColumnKeys = (name: ReportName): readonly string[] =>
  isJobReport(name)
    ? jobReportDefinitions[name].columns.map(({ head }) => head.replace("report.column.", ""))
    : [];
