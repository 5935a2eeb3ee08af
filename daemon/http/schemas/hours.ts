// Times of day on some days of the week, for rules and for opening hours of printers.
import { z } from "zod";
import { timePattern } from "../../domain/hours.ts";

const timeOfDay = z.string().regex(timePattern);
export const hours = z.strictObject({
  from: timeOfDay,
  to: timeOfDay,
  days: z.array(z.int().min(1).max(7)).min(1).max(7).exactOptional(),
});
