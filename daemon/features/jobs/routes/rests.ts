// API routes that get the rest of a stopped job ready. It is then released like any held job.
import { z } from "zod";
import { maxDocumentPages, maxTicketCopies } from "#domain/jobs/document.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { jobRef, printerName } from "#http/schemas/shapes.ts";
import { jobView } from "./jobs.ts";

const params = z.object({ job: jobRef });

const resumePoint = {
  page: z
    .int()
    .min(1)
    .max(maxDocumentPages)
    .exactOptional()
    .describe("The first missing page of the document. The rest begins with the sheet that has it."),
  copy: z
    .int()
    .min(1)
    .max(maxTicketCopies)
    .exactOptional()
    .describe("The copy in which that page is missing."),
};

export const restRoutes = defineRoutes("jobs", {
  "POST /api/v1/jobs/{job}/rest": {
    summary: {
      en: "Get the unprinted remainder of a stopped job, to release it on another printer. Cancels the job at its printer if needed",
      fr: "Obtenir la suite d'une impression arrêtée, pour la libérer sur une autre imprimante. Encore en cours, elle est d'abord annulée",
    },
    permission: "jobs.change",
    ifOrdered: "orders.handle",
    ...usualSafeguards,
    params,
    body: z.strictObject({
      ...resumePoint,
      printer: printerName
        .exactOptional()
        .describe(
          "The printer for which the rest is priced. If its queue does not print there, it moves to one that does.",
        ),
    }),
    answer: jobView,
  },
  "POST /api/v1/me/jobs/{job}/rest": {
    summary: {
      en: "Get the unprinted remainder of one of my stopped jobs, or choose its first page",
      fr: "Obtenir la suite d'une de mes impressions arrêtées, ou choisir la page où elle reprend",
    },
    subject: "me",
    who: "person",
    ...usualSafeguards,
    params,
    body: z.strictObject(resumePoint),
    answer: jobView.pick({ id: true, impressions: true, rest: true }),
  },
});
