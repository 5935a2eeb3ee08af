// The fields of the establishment's routes that hold its calendar and its opening hours.
import { z } from "zod";
import { maxClosures, maxTerms } from "#domain/boxes/place-calendar.ts";
import { holidayRegions } from "#domain/closures.ts";
import { note } from "#http/route.ts";
import { hours } from "#http/schemas/hours.ts";

const day = z.string().max(10);
const unitName = z.string().trim().min(1).max(100);
/** A morning and an afternoon for each day, at ten sites. */
const maxHours = 140;

const publicFields = {
  yearStarts: day.meta(
    note("The first day of the year, as MM-DD", "Le premier jour de l'année, sous la forme MM-JJ"),
  ),
  terms: z
    .array(day)
    .min(1)
    .max(maxTerms)
    .readonly()
    .meta(
      note("The first day of each term, as MM-DD", "Le premier jour de chaque période, sous la forme MM-JJ"),
    ),
  closures: z
    .array(z.strictObject({ from: day, to: day }))
    .max(maxClosures)
    .readonly()
    .meta(
      note(
        "First and last days: dates, or MM-DD for every year",
        "Premier et dernier jours, en dates ou en MM-JJ pour chaque année",
      ),
    ),
  holidays: z.enum(holidayRegions),
  hours: z
    .array(hours.extend({ site: unitName.exactOptional() }))
    .max(maxHours)
    .readonly(),
};

/** Who may print and copy while the place is closed: everybody, or these groups. */
export const whenClosed = z.union([z.literal("everybody"), z.array(unitName).max(20).readonly()]);

const dates = z.array(day).readonly().exactOptional();

export const calendarView = z.object({
  ...publicFields,
  /** Absent until the place has listed them. */
  closures: publicFields.closures.exactOptional(),
  /** The dates on which periods begin around a change of calendar. */
  fixedStarts: z.object({ term: dates, year: dates }).exactOptional(),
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
