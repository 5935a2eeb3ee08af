// The `sim` commands, which simulate presenting a card, pressing keypad keys and inserting coins. They work
// only if the settings enable simulated devices.

import { parseAmountArgument } from "../../../cli/amounts.ts";
import type { Cli, RunCommand } from "../../../cli/context.ts";
import { type Language, say } from "../../../words/index.ts";

export const simCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command("sim", say(language, "cli.help.sim"), (sim) =>
    sim
      .command(
        "card <number>",
        say(language, "cli.help.sim.card"),
        (y) => withTerminalOption(y, language).positional("number", { type: "string", demandOption: true }),
        run(async (context, { number, terminal }) => {
          const screen = await context.client.call("POST /api/v1/terminals/{terminal}/card", {
            params: { terminal },
            body: { number },
          });
          return { value: screen, lines: screen.lines };
        }),
      )
      .command(
        "key <keys>",
        say(language, "cli.help.sim.key"),
        (y) => withTerminalOption(y, language).positional("keys", { type: "string", demandOption: true }),
        run(async (context, { keys, terminal }) => {
          const screen = await context.client.call("POST /api/v1/terminals/{terminal}/keys", {
            params: { terminal },
            body: { keys },
          });
          return { value: screen, lines: screen.lines };
        }),
      )
      .command(
        "coin <amount>",
        say(language, "cli.help.sim.coin"),
        (y) => withTerminalOption(y, language).positional("amount", { type: "string", demandOption: true }),
        run(async (context, { amount: amountText, terminal }) => {
          const amount = parseAmountArgument(context, amountText);
          const value = await context.client.call("POST /api/v1/terminals/{terminal}/coins", {
            params: { terminal },
            body: { amount },
          });
          return { value, lines: [say(context.language, "cli.sim.coin", { amount: context.money(amount) })] };
        }),
      )
      .demandCommand(1, say(language, "cli.usage.verb")),
  );

const withTerminalOption = (y: Cli, language: Language) =>
  y.option("terminal", {
    type: "string",
    demandOption: true,
    requiresArg: true,
    describe: say(language, "cli.option.terminal"),
  });
