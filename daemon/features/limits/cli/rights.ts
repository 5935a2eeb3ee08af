// Command `right`: what the people of a group may do at printers.

import type { Cli, RunCommand } from "../../../cli/context.ts";
import { formatTable } from "../../../cli/text-columns.ts";
import { printerFunctions } from "../../../domain/access-right.ts";
import { defined } from "../../../domain/defined.ts";
import { type Language, say } from "../../../words/index.ts";

export const rightCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command("right", say(language, "cli.help.right"), (right) => rightVerbs(right, run, language));

const rightVerbs = (right: Cli, run: RunCommand, language: Language): Cli =>
  right
    .command(
      "set <group> <function> <tick>",
      say(language, "cli.help.right.set"),
      (y) =>
        y
          .positional("group", {
            type: "string",
            demandOption: true,
            describe: say(language, "cli.option.right-group"),
          })
          .positional("function", { choices: printerFunctions, demandOption: true })
          .positional("tick", { choices: ["yes", "no", "none"] as const, demandOption: true })
          .option("printer", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.right-printer"),
          })
          .option("printer-group", {
            type: "string",
            requiresArg: true,
            conflicts: "printer",
            describe: say(language, "cli.option.right-printer-group"),
          }),
      run(
        async (
          context,
          { group, function: printerFunction, tick, printer, "printer-group": printerGroup },
        ) => {
          const ticks = { [printerFunction]: tick === "none" ? null : tick === "yes" };
          const body = { ticks, ...defined({ printer, printerGroup }) };
          const value = await context.client.call("PUT /api/v1/rights/{group}", { params: { group }, body });
          return { value, lines: [say(context.language, "cli.right-set", { name: group })] };
        },
      ),
    )
    .command(
      "show <login>",
      say(language, "cli.help.right.show"),
      (y) =>
        y.positional("login", { type: "string", demandOption: true }).option("printer", {
          type: "string",
          requiresArg: true,
          describe: say(language, "cli.option.right-printer"),
        }),
      run(async (context, { login, printer }) => {
        const query = printer === undefined ? {} : { printer };
        const value = await context.client.call("GET /api/v1/users/{login}/rights", {
          params: { login },
          query,
        });
        const rows = value.rights.map(({ function: name, allowed, group = "" }) => [
          name,
          say(context.language, allowed ? "cli.yes" : "cli.no"),
          group,
        ]);
        return { value, lines: formatTable(["", "", say(context.language, "right.group")], rows) };
      }),
    )
    .command(
      "list",
      say(language, "cli.help.right.list"),
      (y) => y,
      run(async (context) => {
        const { rights } = await context.client.call("GET /api/v1/rights", {});
        const rows = rights.flatMap(({ group, all, printerGroups = {}, printers }) =>
          [["", all] as const, ...Object.entries(printerGroups), ...Object.entries(printers)].map(
            ([printer, ticks]) => [
              group,
              printer,
              Object.entries(ticks)
                .map(([name, tick]) => `${name} ${say(context.language, tick ? "cli.yes" : "cli.no")}`)
                .join(", "),
            ],
          ),
        );
        const head = [say(context.language, "quota.head.who"), say(context.language, "thing.printer"), ""];
        return {
          value: { rights },
          lines: rows.length === 0 ? [say(context.language, "cli.no-rights")] : formatTable(head, rows),
        };
      }),
    )
    .demandCommand(1, say(language, "cli.usage.verb"));
