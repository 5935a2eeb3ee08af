// The schema of time ranges on chosen days of the week. Rules and the opening hours of printers use it.

import { z } from "zod";
import type { Hours } from "#domain/limits/opening-hours.ts";
import { timePattern } from "#domain/limits/opening-hours.ts";
import type { ShapeOf } from "./shape-of.ts";

const timeOfDay = z.string().regex(timePattern).describe("The time of day, as HH:MM.");
export const hours = z.strictObject({
  from: timeOfDay,
  to: timeOfDay,
  days: z
    .array(z.int().min(1).max(7))
    .min(1)
    .max(7)
    .exactOptional()
    .describe("Weekdays from 1 (Monday) to 7 (Sunday); every day if absent."),
} satisfies ShapeOf<Hours>);
