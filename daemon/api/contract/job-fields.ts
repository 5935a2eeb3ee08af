// Extra fields on jobs, such as an order number.
import { z } from "zod";
import { namePattern } from "../../domain/ids.ts";
import { longestFieldValue, mostChoices, mostJobFields } from "../../domain/job-field.ts";
import { routes } from "./route.ts";
import { text } from "./shapes.ts";

const operator = { who: "operator" as const };
const name = z.string().regex(namePattern).max(32);
const value = z.string().trim().max(longestFieldValue);

export const jobFieldValues = z.record(name, value);

export const jobField = z
  .object({
    /** Head of its column in files. It never changes. */
    name,
    title: text,
    required: z.boolean().describe("Jobs print only with a value"),
    choices: z
      .array(value.min(1))
      .min(1)
      .max(mostChoices)
      .exactOptional()
      .describe("Only these values; absent: any text"),
  })
  .meta({ id: "JobField" });
export type JobFieldView = z.output<typeof jobField>;

const fields = z.object({ fields: z.array(jobField).max(mostJobFields) });

export const jobFieldRoutes = routes({
  "GET /api/v1/job-fields": {
    ...operator,
    summary: "Extra fields that people fill in before they print",
    answer: fields,
  },
  "PUT /api/v1/job-fields": {
    ...operator,
    summary: "Set all extra fields, in their order",
    body: fields,
    answer: fields,
  },
});
