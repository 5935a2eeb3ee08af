// API routes for custom fields on jobs, such as an order number.

import { z } from "zod";
import { namePattern } from "#domain/ids.ts";
import { maxFieldValueLength, maxJobFieldChoices, maxJobFields } from "#domain/jobs/job-field.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { text } from "#http/schemas/shapes.ts";

const name = z.string().regex(namePattern).max(32);
const value = z.string().trim().max(maxFieldValueLength);

export const jobFieldValues = z.record(name, value);

export const jobField = z
  .object({
    name: name.describe("The field's key, used as its column heading in exported files. It never changes."),
    title: text,
    required: z.boolean().describe("Jobs print only once this field is filled in."),
    choices: z
      .array(value.min(1))
      .min(1)
      .max(maxJobFieldChoices)
      .exactOptional()
      .describe("Only these values; absent: any text."),
  })
  .meta({ id: "JobField" });
export type JobFieldView = z.output<typeof jobField>;

const fields = z.object({ fields: z.array(jobField).max(maxJobFields) });

export const jobFieldRoutes = defineRoutes("jobs", {
  "GET /api/v1/job-fields": {
    summary: {
      en: "The custom job fields that users fill in before printing",
      fr: "Les champs personnalisés à remplir avant d'imprimer",
    },
    permission: "jobs.see",
    answer: fields,
  },
  "PUT /api/v1/job-fields": {
    summary: {
      en: "Replace the ordered list of custom job fields",
      fr: "Remplacer la liste ordonnée des champs personnalisés",
    },
    permission: "settings.change",
    ...usualSafeguards,
    body: fields,
    answer: fields,
  },
});
