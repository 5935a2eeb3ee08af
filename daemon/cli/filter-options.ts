// Command-line options that filter a history by printer and by day.
import type { Argv } from "yargs";
import { dateOf } from "../runtime/clock.ts";
import { type Language, say } from "../words/index.ts";
import { type Context, UsageError } from "./context.ts";

/** Adds the options `--printer` and `--day` to a command. */
export const withPrinterAndDay = <T>(y: Argv<T>, language: Language) =>
  y
    .option("printer", {
      type: "string",
      requiresArg: true,
      describe: say(language, "cli.option.of-printer"),
    })
    .option("day", { type: "string", requiresArg: true, describe: say(language, "cli.option.day") });

interface FilterOptions {
  readonly printer?: string | undefined;
  readonly day?: string | undefined;
}

/** Converts `--printer` and `--day` to an API query. The day is in this machine's time zone. */
export function toPrinterAndDayQuery(
  { language }: Context,
  { printer, day }: FilterOptions,
): { printer?: string; from?: number; to?: number } {
  const printerFilter = printer === undefined ? {} : { printer };
  if (day === undefined) return printerFilter;
  const [year = 0, month = 0, date = 0] = /^\d{4}-\d\d-\d\d$/.test(day) ? day.split("-").map(Number) : [];
  const begin = dateOf(0);
  begin.setFullYear(year, month - 1, date);
  const from = begin.setHours(0, 0, 0, 0);
  if (begin.getMonth() !== month - 1 || begin.getDate() !== date)
    throw new UsageError(say(language, "cli.usage.day", { day }));
  return { ...printerFilter, from, to: begin.setDate(date + 1) };
}
