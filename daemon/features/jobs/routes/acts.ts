// API routes for bulk actions on jobs and users. Each item succeeds or fails on its own, and the response
// lists the failures.
import { z } from "zod";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { actResult, maxActTargets } from "#http/schemas/bulk-actions.ts";
import { consequencesView } from "#http/schemas/consequences.ts";
import { jobId, printerName, queueName, text, typedLogin, undoSeconds } from "#http/schemas/shapes.ts";

const assign = z.strictObject({ act: z.literal("assign"), login: typedLogin, reason: text });
const move = z.strictObject({ act: z.literal("move"), queue: queueName });
const jobs = z.array(jobId).min(1).max(maxActTargets);

const jobAct = z.discriminatedUnion("act", [
  z.strictObject({
    act: z.literal("delete"),
    reason: text.exactOptional(),
    undo: undoSeconds.exactOptional(),
  }),
  z.strictObject({ act: z.literal("keep") }).describe("Undoes a pending deletion."),
  z.strictObject({ act: z.literal("release"), printer: printerName }),
  assign,
  move,
]);
export type JobAct = z.output<typeof jobAct>;

const actPreview = z.object({ consequences: consequencesView, failed: actResult.shape.failed });
export type JobActPreview = z.output<typeof actPreview>;

export const actRoutes = defineRoutes("jobs", {
  "POST /api/v1/jobs/acts": {
    summary: {
      en: "Delete, release, assign or move several waiting jobs",
      fr: "Supprimer, libérer, réallouer ou déplacer plusieurs impressions en attente",
    },
    permission: "jobs.release",
    reauthentication: "never",
    approval: "never",
    repeat: "by-key",
    body: z.strictObject({ jobs, what: jobAct }),
    answer: actResult,
  },
  "POST /api/v1/jobs/acts/preview": {
    summary: {
      en: "Preview the effect of assigning or moving several waiting jobs",
      fr: "Prévisualiser l'effet de la réallocation ou du déplacement de plusieurs impressions en attente",
    },
    permission: "jobs.release",
    ...usualSafeguards,
    body: z.strictObject({ jobs, what: z.discriminatedUnion("act", [assign, move]) }),
    answer: actPreview,
  },
});
