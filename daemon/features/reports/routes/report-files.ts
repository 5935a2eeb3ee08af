// Files of reports that are made in the background: the user who asked for one can go on, and takes it when it is ready.
import { z } from "zod";
import { reportFormats, reportNames } from "../../../domain/report.ts";
import { reportQuery } from "./reports.ts";
import { defineRoutes } from "../../../http/route.ts";
import { time } from "../../../http/schemas/shapes.ts";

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

export const reportFileRoutes = defineRoutes({
  "GET /api/v1/report-files": {
    summary: {
      en: "Files of reports that I asked for, newest first; each is kept for a day",
      fr: "Les fichiers de rapports que j'ai demandés, le dernier d'abord ; chacun est gardé un jour",
    },
    subject: "books",
    who: "operator",
    permission: "reports.see",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: z.object({ files: z.array(reportFileView) }),
  },
  "POST /api/v1/report-files": {
    summary: {
      en: "Make the file of a report in the background",
      fr: "Préparer le fichier d'un rapport en arrière-plan",
    },
    subject: "books",
    who: "operator",
    permission: "reports.see",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    body: z.strictObject({
      report: z.enum(reportNames),
      as: z.enum(reportFormats),
      query: z.strictObject(reportQuery).exactOptional(),
    }),
    answer: reportFileView,
  },
  "GET /api/v1/report-files/{file}": {
    summary: { en: "One of these files", fr: "Un de ces fichiers" },
    subject: "books",
    who: "operator",
    permission: "reports.see",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params,
    answer: z.any(),
    file: true,
  },
});
