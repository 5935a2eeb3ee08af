// Schemas for the part of an import's response that reports which spreadsheet rows and columns were left out.
import { z } from "zod";
import { note } from "../route.ts";

export const refusedRow = z.object({
  /** Row number in the spreadsheet. */
  row: z.int(),
  /** Why the row was refused, as a sentence. */
  why: z.string(),
});

export const ignoredColumns = z
  .array(z.string())
  .meta(
    note(
      "Non-empty columns that are ignored, by header or number",
      "Colonnes remplies qui sont ignorées, par en-tête ou numéro",
    ),
  );
