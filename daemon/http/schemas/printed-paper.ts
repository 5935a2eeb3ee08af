// Schema of the pages that came out on one kind of paper.
import { z } from "zod";
import { priceLine } from "./price-line.ts";

export const printedPaper = z
  .object({ size: z.string(), millimetres: priceLine.shape.millimetres, color: z.boolean(), pages: z.int() })
  .meta({ id: "PrintedPaper" });
