// Schemas that all imports share: the columns of a list, and what was left out of it.
import { z } from "zod";
import { note } from "../route.ts";

export const refusedRow = z.object({
  /** Row number in the spreadsheet, or 0 for somebody who is not in it. */
  row: z.int(),
  /** Why the row was refused, as a sentence. */
  why: z.string(),
});

const ignored = z
  .array(z.string())
  .meta(
    note(
      "Non-empty columns that are ignored, by header or number",
      "Colonnes remplies qui sont ignorées, par en-tête ou numéro",
    ),
  );

export const unusedSentences = z
  .array(z.string())
  .meta(
    note(
      "Sentences that name the sheets, columns and rows of the file that are not used",
      "Phrases qui nomment les feuilles, colonnes et lignes du fichier qui ne sont pas utilisées",
    ),
  );

export const unusedFields = { ignored, unused: unusedSentences };

/** Set in a preview if the import will wait for a second administrator. */
export const needsApproval = z.literal(true).exactOptional();

export const listColumns = <Field extends z.ZodEnum>(field: Field) =>
  z.array(z.object({ head: z.string(), field: field.exactOptional(), example: z.string() }));

/** Names the field of each column, in order, such as `login,name,,card`. Without it, the headers decide. */
export const columnChoice = <Field extends string>(
  fields: readonly Field[],
  form = /^[A-Za-z0-9]*(,[A-Za-z0-9]*)*$/,
) =>
  z
    .string()
    .max(1000)
    .regex(form)
    .transform((text) => text.split(",").map((name) => fields.find((field) => field === name)))
    .exactOptional();
