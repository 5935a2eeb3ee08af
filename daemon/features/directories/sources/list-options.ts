// Options of a list that is read again and again: its file in the box's folder of lists, and what its columns hold. Pure.
import { z } from "zod";
import { importFields } from "../import/columns.ts";

export const listOptions = z.strictObject({
  /** Box whose folder holds the file: no other one reads it. */
  box: z.string().max(64).exactOptional(),
  /** Name of the file, without a folder. */
  file: z
    .string()
    .trim()
    .max(120)
    .regex(/^[\p{L}\p{N}_][\p{L}\p{M}\p{N} ._()+-]*$/u),
  /** Contents of the columns, from the first. Absent: by their heads. */
  columns: z
    .array(z.union([z.enum(importFields), z.literal("")]))
    .max(100)
    .exactOptional(),
});
export type ListOptions = z.output<typeof listOptions>;
