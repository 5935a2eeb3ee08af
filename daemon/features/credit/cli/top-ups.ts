// Commands that book money on one account, such as `topup` and `adjust`. Each run uses one idempotency key,
// so retries book only once.

import { parseAmountArgument } from "../../../cli/amounts.ts";
import type { Cli, RunCommand } from "../../../cli/context.ts";
import type { RouteName } from "../../../contract.ts";
import type { MovementWith } from "../../../domain/money/movement.ts";
import { type Key, type Language, say } from "../../../words/index.ts";

interface ManualCommand {
  readonly command: string;
  /** A route that takes a login, an amount and a reason, and returns the new balance. */
  readonly route: RouteName;
  readonly help: Key;
  readonly done: Key;
}

const manualMovements = {
  "top-up": {
    command: "topup",
    route: "POST /api/v1/users/{login}/top-ups",
    help: "cli.help.topup",
    done: "cli.topped-up",
  },
  correction: {
    command: "adjust",
    route: "POST /api/v1/users/{login}/adjustments",
    help: "cli.help.adjust",
    done: "cli.adjusted",
  },
} as const satisfies Record<MovementWith<{ manual: true }>, ManualCommand>;

/** Adds one command for each kind of change of credit that an operator enters by hand, such as a top-up. */
export const moneyCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  Object.values(manualMovements).reduce(
    (parser, { command, route, help, done }) =>
      parser.command(
        `${command} <login> <amount>`,
        say(language, help),
        (y) => withMovementOptions(y, language),
        run(async (context, { login, amount: typed, reason, key }) => {
          const amount = parseAmountArgument(context, typed);
          const answer = await context.client.call(route, {
            params: { login },
            // A key that was typed may be typed at another box too.
            body: { amount, reason, ...(command === "topup" && key === undefined ? { onlyHere: true } : {}) },
            once: key ?? context.newKey(),
          });
          const { balance } = answer;
          const alone = "alone" in answer && answer.alone;
          const deferred = "deferred" in answer && answer.deferred;
          return {
            value: { login, amount, balance, ...(alone ? { alone } : {}), ...(deferred ? { deferred } : {}) },
            lines: [
              say(context.language, done, {
                login,
                amount: context.money(amount),
                balance: context.money(balance),
              }),
              ...(alone
                ? [say(context.language, deferred ? "cluster.paid-in-deferred" : "cluster.paid-in-alone")]
                : []),
            ],
          };
        }),
      ),
    cli,
  );

/** Adds the arguments of a command that moves money: login, amount, `--reason` and `--key`. */
export const withMovementOptions = (y: Cli, language: Language) =>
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
