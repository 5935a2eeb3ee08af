// Declares and parses the options that the `lease` commands share.
import { type Context, type Help, type Option, text, usageError } from "#cli/declare.ts";
import { parseDateCell } from "#runtime/sheets/cells.ts";
import { readClickPrice } from "../words/clicks.ts";

/** An option whose usage error shows the expected form. */
export const figure = <Value>(
  help: Help,
  read: (typed: string, context: Context) => Value | undefined,
  example: string,
): Option<Value> =>
  text(help).parse<Value>((typed, context) => {
    const value = read(typed, context);
    if (value === undefined) throw usageError("cli.usage.lease", { text: typed, example });
    return value;
  });

function readDay(typed: string, { language }: Context): string | undefined {
  const read = parseDateCell(typed, language === "fr" ? "day-first" : undefined);
  return read === "either" ? undefined : read;
}

export const day = (help: Help): Option<string> => figure(help, readDay, "2027-03-31");
export const blackPrice = figure("lease.price.black", readClickPrice, "0.00385").as("blackPerThousand");
export const colorPrice = figure("lease.price.color", readClickPrice, "0.0385").as("colorPerThousand");
