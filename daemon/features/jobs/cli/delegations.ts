// Commands `delegation`, which let one user release another user's held jobs.

import { withLogin } from "../../../cli/arguments.ts";
import type { Cli, Context, Output, RunCommand } from "../../../cli/context.ts";
import { formatTable } from "../../../cli/text-columns.ts";
import { type Language, say } from "../../../words/index.ts";
import type { DelegationsView } from "../routes/delegations.ts";

export const delegationCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command("delegation", say(language, "cli.help.delegation"), (delegation) =>
    delegationVerbs(delegation, run, language),
  );

const withAssistant = (y: Cli) => withLogin(y).positional("to", { type: "string", demandOption: true });

const delegationVerbs = (delegation: Cli, run: RunCommand, language: Language): Cli =>
  delegation
    .command(
      "add <login> <to>",
      say(language, "cli.help.delegation.add"),
      (y) =>
        withAssistant(y).option("until", {
          type: "string",
          requiresArg: true,
          demandOption: true,
          describe: say(language, "cli.option.delegation.until"),
        }),
      run(async (context, { login, to, until }) =>
        formatDelegations(
          context,
          await context.client.call("PUT /api/v1/users/{login}/delegations/{to}", {
            params: { login, to },
            body: { until },
          }),
        ),
      ),
    )
    .command(
      "list <login>",
      say(language, "cli.help.delegation.list"),
      withLogin,
      run(async (context, { login }) =>
        formatDelegations(
          context,
          await context.client.call("GET /api/v1/users/{login}/delegations", { params: { login } }),
        ),
      ),
    )
    .command(
      "remove <login> <to>",
      say(language, "cli.help.delegation.remove"),
      withAssistant,
      run(async (context, { login, to }) => {
        const value = await context.client.call("DELETE /api/v1/users/{login}/delegations/{to}", {
          params: { login, to },
        });
        return { value, lines: [say(context.language, "cli.delegation.removed", { login, to })] };
      }),
    )
    .demandCommand(1, say(language, "cli.usage.verb"));

function formatDelegations(context: Context, value: DelegationsView): Output {
  const { language } = context;
  const { given, received } = value;
  if (given.length + received.length === 0) return { value, lines: [say(language, "delegation.none")] };
  const rows = [
    ...given.map(({ login, until }) => [say(language, "delegation.given"), login, context.date(until)]),
    ...received.map(({ login, until }) => [say(language, "delegation.received"), login, context.date(until)]),
  ];
  const heads = ["", say(language, "cli.head.login"), say(language, "delegation.until")];
  return { value, lines: formatTable(heads, rows, ["left", "left", "left"]) };
}
