// Command `api-key`: keys that open the API to other programs.

import type { Cli, RunCommand } from "../../../cli/context.ts";
import { formatTable } from "../../../cli/text-columns.ts";
import { parseUntil } from "../../../cli/until.ts";
import { keyScopes } from "../../../domain/access/api-key.ts";
import { type Language, say } from "../../../words/index.ts";
import { parseChoices } from "./arguments.ts";

const withName = (y: Cli) => y.positional("name", { type: "string", demandOption: true });

const keyCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli
    .command(
      "add <name>",
      say(language, "cli.help.api-key.add"),
      (y) =>
        withName(y)
          .option("scopes", {
            type: "string",
            requiresArg: true,
            default: "read",
            describe: say(language, "cli.option.scopes", { scopes: keyScopes.join(", ") }),
          })
          .option("until", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.until"),
          }),
      run(async (context, { name: key, scopes, until }) => {
        const end = until === undefined ? {} : { endsAt: parseUntil(context, until) };
        const value = await context.client.call("POST /api/v1/api-keys", {
          body: { name: key, scopes: parseChoices(context, scopes, keyScopes), ...end },
        });
        return { value, lines: [value.token] };
      }),
    )
    .command(
      "list",
      say(language, "cli.help.api-key.list"),
      (y) => y,
      run(async (context) => {
        const value = await context.client.call("GET /api/v1/api-keys", {});
        const rows = value.keys.map(({ name: key, scopes, seenAt, endsAt, maker = "", state }) => [
          key,
          scopes.join(", "),
          seenAt === undefined ? say(context.language, "key.never") : context.date(seenAt),
          endsAt === undefined ? "" : context.date(endsAt),
          state === "works" ? maker : say(context.language, `key.state.${state}`),
        ]);
        const heads = (["key.name", "key.scopes", "key.seen", "key.end", "key.maker"] as const).map((key) =>
          say(context.language, key),
        );
        return { value, lines: formatTable(heads, rows) };
      }),
    )
    .command(
      "take-over <name>",
      say(language, "cli.help.api-key.take-over"),
      withName,
      run(async (context, { name: key }) => {
        const value = await context.client.call("POST /api/v1/api-keys/{key}/takeover", { params: { key } });
        return { value, lines: [say(context.language, "key.taken-over", { name: key })] };
      }),
    )
    .command(
      "end <name>",
      say(language, "cli.help.api-key.end"),
      withName,
      run(async (context, { name: key }) => {
        const value = await context.client.call("DELETE /api/v1/api-keys/{key}", { params: { key } });
        return { value, lines: [say(context.language, "cli.removed", { name: key })] };
      }),
    )
    .demandCommand(1, say(language, "cli.usage.verb"));

/** Adds the command `api-key` to the parser. */
export const apiKeyCommand = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command("api-key", say(language, "cli.help.api-key"), (y) => keyCommands(y, run, language));
