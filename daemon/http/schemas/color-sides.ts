// The schema of the sides that were charged as colour, in an ended job and in its ledger row.
import { z } from "zod";

export const colorSides = z
  .object({
    ranges: z.string().describe("Sides of one copy, numbered as in the preview, such as `2, 5-7`."),
    unlisted: z.int().exactOptional().describe("The number of further sides, after the last range."),
  })
  .exactOptional()
  .describe(
    "The sides of an ended print that were charged as colour. Absent if none were, or it is not known which.",
  );
