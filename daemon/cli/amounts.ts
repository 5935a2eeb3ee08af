// Reads amounts of money from the arguments of a command.
import type { Money } from "../domain/money.ts";
import { clearAmounts, readAmount } from "../words/format.ts";
import { say } from "../words/index.ts";
import { type Context, Usage } from "./context.ts";

/** "5.00" or "5,00 €". What is no amount, or could be two, is asked for again. */
export function amountOf({ language }: Pick<Context, "language">, text: string): Money {
  const amount = readAmount(text);
  if (amount !== undefined) return amount;
  const clear = clearAmounts(language, text);
  throw new Usage(
    clear
      ? say(language, "cli.usage.amount.unclear", { text, ...clear })
      : say(language, "cli.usage.amount", { text }),
  );
}
