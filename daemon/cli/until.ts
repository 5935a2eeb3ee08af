// Parses the expiry time of an account or a card as people type it, in this machine's time zone.
import { dateOf } from "../runtime/clock.ts";
import type { Context } from "./context.ts";
import { text } from "./options.ts";
import { usageError } from "./usage-error.ts";

/** The end of an account, a card or a key. */
export const untilOption = text("cli.option.until").parse(parseUntil).as("endsAt");

const untilPattern = /^(?:(\d{4})-(\d\d)-(\d\d))?(?:^|[T ]|$)(?:(\d\d?):(\d\d))?$/;

/** Parses an expiry time: `18:00` (today), `2027-01-31` (the end of that day), or a date and a time. */
export function parseUntil(text: string, { io }: Context): number {
  const [whole, year, month, day, hour, minute] = untilPattern.exec(text.trim()) ?? [];
  if (!whole) throw usageError("cli.usage.until", { text });
  const end = dateOf(io.clock.now());
  if (year !== undefined) end.setFullYear(Number(year), Number(month) - 1, Number(day));
  if (hour === undefined) end.setHours(24, 0, 0, 0);
  else end.setHours(Number(hour), Number(minute), 0, 0);
  return end.getTime();
}
