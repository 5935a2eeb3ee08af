// Declares and parses the options that the `lease` commands share.
import { type Cli, type Context, UsageError } from "../../../cli/context.ts";
import { parseDateCell } from "../../../runtime/sheets/cells.ts";
import { fill, type Key, type Language, say } from "../../../words/index.ts";

export const withPrinter = (y: Cli) => y.positional("printer", { type: "string", demandOption: true });

export const textOption = (language: Language, key: Key) =>
  ({ type: "string", requiresArg: true, describe: fill(language, key, {}) }) as const;

/** Parses an option, if it was given. Throws a usage error that shows the expected form. */
export function parseOption<Value>(
  { language }: Context,
  text: string | undefined,
  read: (text: string) => Value | undefined,
  example: string,
): Value | undefined {
  if (text === undefined) return undefined;
  const value = read(text);
  if (value === undefined) throw new UsageError(say(language, "cli.usage.lease", { text, example }));
  return value;
}

export function parseDayOption(context: Context, text: string | undefined): string | undefined {
  const readDay = (typed: string): string | undefined => {
    const day = parseDateCell(typed, context.language === "fr" ? "day-first" : undefined);
    return day === "either" ? undefined : day;
  };
  return parseOption(context, text, readDay, "2027-03-31");
}
