// Parses the expiry time of an account or a card as people type it, in the place's time zone.
import { dateAt, isDate } from "#domain/calendar.ts";
import { parseTimestamp } from "#runtime/clock.ts";
import { momentOf } from "#runtime/days.ts";
import type { Context } from "./context.ts";
import { text } from "./options.ts";
import { usageError } from "./usage-error.ts";

/** The end of an account, a card or a key. */
export const untilOption = text("cli.option.until").parse(parseUntil).as("endsAt");

const untilPattern = /^(\d{4}-\d\d-\d\d)?(?:^|[T ]|$)((?:[01]?\d|2[0-3]):[0-5]\d|24:00)?$/;

/** Parses an expiry time: `18:00` (today), `2027-01-31` (the end of that day), or a date and a time. */
export async function parseUntil(text: string, { io, client }: Context): Promise<number> {
  const [whole, date, time = "24:00"] = untilPattern.exec(text.trim()) ?? [];
  if (!whole || (date !== undefined && !isDate(date))) throw usageError("cli.usage.until", { text });
  const zone = await client.fetchZone();
  return momentOf(parseTimestamp(`${date ?? dateAt(io.clock.now(), zone)}T${time.padStart(5, "0")}Z`), zone);
}
