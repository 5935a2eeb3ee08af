// Commands `topup` and `adjust`. Each run is one act under one key, however often it has to be sent.
import type { Money } from "../../../domain/money.ts";
import { clearAmounts, readAmount } from "../../../words/format.ts";
import { type Language, say } from "../../../words/index.ts";
import { type Cli, type Context, type RunCommand, Usage } from "../../../cli/context.ts";

/** Adds the commands `topup` and `adjust` to the parser. */
export const moneyCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli
    .command(
      "topup <login> <amount>",
      say(language, "cli.help.topup"),
      (y) => withReason(y, language),
      run(async (context, { login, amount, reason, key }) => {
        const paid = amountOf(context, amount);
        const { balance, alone } = await context.client.call("POST /api/v1/users/{login}/top-ups", {
          params: { login },
          body: { amount: paid, reason },
          once: key ?? context.newKey(),
        });
        return {
          value: { login, amount: paid, balance, ...(alone ? { alone } : {}) },
          lines: [
            say(context.language, "cli.topped-up", {
              login,
              amount: context.money(paid),
              balance: context.money(balance),
            }),
            ...(alone ? [say(context.language, "cluster.paid-in-alone")] : []),
          ],
        };
      }),
    )
    .command(
      "adjust <login> <amount>",
      say(language, "cli.help.adjust"),
      (y) => withReason(y, language),
      run(async (context, { login, amount, reason, key }) => {
        const moved = amountOf(context, amount);
        const { balance } = await context.client.call("POST /api/v1/users/{login}/adjustments", {
          params: { login },
          body: { amount: moved, reason },
          once: key ?? context.newKey(),
        });
        return {
          value: { login, amount: moved, balance },
          lines: [
            say(context.language, "cli.adjusted", {
              login,
              amount: context.money(moved),
              balance: context.money(balance),
            }),
          ],
        };
      }),
    );

/** Adds the arguments of a command that moves money: login, amount, `--reason` and `--key`. */
export const withReason = (y: Cli, language: Language) =>
  y
    .positional("login", { type: "string", demandOption: true })
    .positional("amount", { type: "string", demandOption: true })
    .option("reason", {
      type: "string",
      demandOption: true,
      requiresArg: true,
      describe: say(language, "cli.option.reason"),
    })
    .option("key", { type: "string", requiresArg: true, describe: say(language, "cli.option.key") });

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
