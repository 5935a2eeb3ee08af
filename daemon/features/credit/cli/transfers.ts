// Command `transfer`: lets users give credit to each other, or stops it.
import type { Cli, RunCommand } from "../../../cli/context.ts";
import { type Language, say } from "../../../words/index.ts";

export const transferCommand = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command(
    "transfer <state>",
    say(language, "cli.help.transfer"),
    (y) => y.positional("state", { type: "string", choices: ["on", "off"], demandOption: true }),
    run(async (context, { state }) => {
      const open = state === "on";
      await context.client.call("PUT /api/v1/transfers", { body: { open } });
      return {
        value: { open },
        lines: [say(context.language, open ? "cli.transfers-on" : "cli.transfers-off")],
      };
    }),
  );
