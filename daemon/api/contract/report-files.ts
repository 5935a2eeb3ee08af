// Files of reports that are made in the background: the user who asked for one can go on, and takes it when it is ready.
import { z } from "zod";
import { reportFormats, reportNames } from "../../domain/report.ts";
import { reportQuery } from "./reports.ts";
import { routes } from "./route.ts";
import { time } from "./shapes.ts";

const operator = { who: "operator" as const };
const params = z.object({ file: z.string().max(100) });

const reportFileView = z
  .object({
    id: z.string(),
    name: z.string(),
    title: z.string(),
    at: time,
    /** Part that is done, from 0 to 1. */
    part: z.number(),
    isReady: z.boolean(),
    /** Reason why it was not made. */
    sentence: z.string().exactOptional(),
  })
  .meta({ id: "ReportFile" });
export type ReportFileView = z.output<typeof reportFileView>;

export const reportFileRoutes = routes({
  "GET /api/v1/report-files": {
    ...operator,
    summary: "Files of reports that I asked for, newest first; each is kept for a day",
    answer: z.object({ files: z.array(reportFileView) }),
  },
  "POST /api/v1/report-files": {
    ...operator,
    summary: "Make the file of a report in the background",
    body: z.strictObject({
      report: z.enum(reportNames),
      as: z.enum(reportFormats),
      query: z.strictObject(reportQuery).exactOptional(),
    }),
    answer: reportFileView,
  },
  "GET /api/v1/report-files/{file}": {
    ...operator,
    summary: "One of these files",
    params,
    answer: z.any(),
    file: true,
  },
});
