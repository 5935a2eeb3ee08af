// Command-line options that filter a history by printer and by day.
import { dateOf } from "../runtime/clock.ts";
import { text } from "./options.ts";
import { usageError } from "./usage-error.ts";

export const printerAndDayOptions = {
  printer: text("cli.option.of-printer"),
  day: text("cli.option.day").parse(parseDayRange),
};

/** Returns the start and the end of a day in this machine's time zone. */
function parseDayRange(day: string): { from: number; to: number } {
  const [year = 0, month = 0, date = 0] = /^\d{4}-\d\d-\d\d$/.test(day) ? day.split("-").map(Number) : [];
  const begin = dateOf(0);
  begin.setFullYear(year, month - 1, date);
  const from = begin.setHours(0, 0, 0, 0);
  if (begin.getMonth() !== month - 1 || begin.getDate() !== date) throw usageError("cli.usage.day", { day });
  return { from, to: begin.setDate(date + 1) };
}
