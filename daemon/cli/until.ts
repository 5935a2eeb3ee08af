// Reads the end of an account or a card as people type it, in the time zone of this machine.
import { dateOf } from "../runtime/clock.ts";
import { say } from "../words/index.ts";
import { type Context, Usage } from "./context.ts";

const forms = /^(?:(\d{4})-(\d\d)-(\d\d))?(?:^|[T ]|$)(?:(\d\d?):(\d\d))?$/;

/** Reads an end: `18:00` today, `2027-01-31` to its midnight, or both. */
export function untilOf({ io, language }: Pick<Context, "io" | "language">, text: string): number {
  const [whole, year, month, day, hour, minute] = forms.exec(text.trim()) ?? [];
  if (!whole) throw new Usage(say(language, "cli.usage.until", { text }));
  const end = dateOf(io.clock.now());
  if (year !== undefined) end.setFullYear(Number(year), Number(month) - 1, Number(day));
  if (hour === undefined) end.setHours(24, 0, 0, 0);
  else end.setHours(Number(hour), Number(minute), 0, 0);
  return end.getTime();
}
