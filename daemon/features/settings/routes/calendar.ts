// The fields of the establishment's routes that hold its calendar and its opening hours.
import { z } from "zod";
import { maxClosures, maxTerms } from "#domain/boxes/place-calendar.ts";
import { holidayRegions } from "#domain/closures.ts";
import { hours } from "#http/schemas/hours.ts";

const day = z.string().max(10);
const unitName = z.string().trim().min(1).max(100);
/** A morning and an afternoon for each day, at ten sites. */
const maxHours = 140;

const publicFields = {
  yearStarts: day.describe("The first day of the year, as MM-DD."),
  terms: z.array(day).min(1).max(maxTerms).readonly().describe("The first day of each term, as MM-DD."),
  closures: z
    .array(z.strictObject({ from: day, to: day }))
    .max(maxClosures)
    .readonly()
    .describe("First and last days: dates, or MM-DD for every year."),
  holidays: z.enum(holidayRegions),
  hours: z
    .array(hours.extend({ site: unitName.exactOptional() }))
    .max(maxHours)
    .readonly(),
};

export const whenClosed = z
  .union([z.literal("everybody"), z.array(unitName).max(20).readonly()])
  .describe("Who may print and copy while the establishment is closed: everybody, or these groups.");

const dates = z.array(day).readonly().exactOptional();

export const calendarView = z.object({
  ...publicFields,
  closures: publicFields.closures
    .exactOptional()
    .describe(
      "First and last days: dates, or MM-DD for every year. Absent until the establishment has listed them.",
    ),
  fixedStarts: z
    .object({ term: dates, year: dates })
    .exactOptional()
    .describe("The dates on which periods begin around a change of calendar."),
});
export type CalendarView = z.output<typeof calendarView>;

export const calendarChange = z.object({
  yearStarts: publicFields.yearStarts.exactOptional(),
  terms: publicFields.terms.exactOptional(),
  closures: publicFields.closures.exactOptional(),
  holidays: publicFields.holidays.exactOptional(),
  hours: publicFields.hours.exactOptional(),
  whenClosed: whenClosed.exactOptional(),
});
