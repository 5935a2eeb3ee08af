// Reads amounts of money from the arguments of a command.
import type { Money } from "../domain/money/money.ts";
import { disambiguateAmount, readAmount } from "../words/format.ts";
import { say } from "../words/index.ts";
import { type Context, UsageError } from "./context.ts";

/** Parses an amount such as "5.00" or "5,00 €". Throws a usage error if it is invalid or ambiguous. */
export function parseAmountArgument({ language }: Pick<Context, "language">, text: string): Money {
  const amount = readAmount(text);
  if (amount !== undefined) return amount;
  const readings = disambiguateAmount(language, text);
  throw new UsageError(
    readings
      ? say(language, "cli.usage.amount.unclear", { text, ...readings })
      : say(language, "cli.usage.amount", { text }),
  );
}
