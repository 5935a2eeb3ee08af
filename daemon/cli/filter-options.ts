// Command-line options that filter a history by printer and by day.
import { addDays, isDate } from "#domain/calendar.ts";
import { beginningOf } from "#runtime/days.ts";
import type { Context } from "./context.ts";
import { text } from "./options.ts";
import { usageError } from "./usage-error.ts";

export const printerAndDayOptions = {
  printer: text("cli.option.of-printer"),
  day: text("cli.option.day").parse(parseDayRange),
};

/** Returns the start and the end of a day in the place's time zone. */
async function parseDayRange(day: string, { client }: Context): Promise<{ from: number; to: number }> {
  if (!isDate(day)) throw usageError("cli.usage.day", { day });
  const zone = await client.fetchZone();
  return { from: beginningOf(day, zone), to: beginningOf(addDays(day, 1), zone) };
}
