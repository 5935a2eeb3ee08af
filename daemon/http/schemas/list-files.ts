// Schemas that all imports share: the columns of a list, and what was left out of it.
import { z } from "zod";

export const refusedRow = z.object({
  row: z.int().describe("Row number in the spreadsheet, or 0 for somebody who is not in it."),
  why: z.string().describe("Why the row was refused, as a sentence."),
});

const ignored = z.array(z.string()).describe("Non-empty columns that are ignored, by header or number.");

export const unusedSentences = z
  .array(z.string())
  .describe("Sentences that name the sheets, columns and rows of the file that are not used.");

export const unusedFields = { ignored, unused: unusedSentences };

export const needsApproval = z
  .literal(true)
  .exactOptional()
  .describe("Set in a preview if the import will wait for a second administrator.");

export const listColumns = <Field extends z.ZodEnum>(field: Field) =>
  z.array(
    z.object({
      head: z.string().describe("The column's heading."),
      field: field.exactOptional(),
      example: z.string(),
    }),
  );

export const columnChoice = <Field extends string>(
  fields: readonly Field[],
  form = /^[A-Za-z0-9]*(,[A-Za-z0-9]*)*$/,
) =>
  z
    .string()
    .max(1000)
    .regex(form)
    .transform((text) => text.split(",").map((name) => fields.find((field) => field === name)))
    .exactOptional()
    .describe(
      "Names the field of each column, in order, such as `login,name,,card`. Without it, the headers decide.",
    );
