// Options that narrow what happened to one printer and one day.
import type { Argv } from "yargs";
import { dateOf } from "../runtime/clock.ts";
import { type Language, say } from "../words/index.ts";
import { type Context, Usage } from "./context.ts";

/** Adds the options `--printer` and `--day` to a command. */
export const narrowed = <T>(y: Argv<T>, language: Language) =>
  y
    .option("printer", {
      type: "string",
      requiresArg: true,
      describe: say(language, "cli.option.of-printer"),
    })
    .option("day", { type: "string", requiresArg: true, describe: say(language, "cli.option.day") });

interface Narrow {
  readonly printer?: string | undefined;
  readonly day?: string | undefined;
}

/** Query of the API for these options. The day is in the time zone of this machine. */
export function narrowing(
  { language }: Context,
  { printer, day }: Narrow,
): { printer?: string; from?: number; to?: number } {
  const at = printer === undefined ? {} : { printer };
  if (day === undefined) return at;
  const [year = 0, month = 0, date = 0] = /^\d{4}-\d\d-\d\d$/.test(day) ? day.split("-").map(Number) : [];
  const begin = dateOf(0);
  begin.setFullYear(year, month - 1, date);
  const from = begin.setHours(0, 0, 0, 0);
  if (begin.getMonth() !== month - 1 || begin.getDate() !== date)
    throw new Usage(say(language, "cli.usage.day", { day }));
  return { ...at, from, to: begin.setDate(date + 1) };
}
