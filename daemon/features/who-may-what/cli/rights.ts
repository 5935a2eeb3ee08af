// Command `right`: what the people of a group may do at printers.

import type { Cli, Context, Output, RunCommand } from "../../../cli/context.ts";
import { formatTable } from "../../../cli/text-columns.ts";
import {
  listTicks,
  type PrinterFunction,
  printerFunctions,
  type Tick,
} from "../../../domain/limits/access-right.ts";
import { defined } from "../../../domain/defined.ts";
import { type Language, say } from "../../../words/index.ts";
import { readRightsRow } from "../rights-row.ts";
import type { RightsRow } from "../routes/rights.ts";
import { hintAtDepartment } from "./class-hint.ts";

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
          .positional("tick", { choices: ["yes", "no", "never", "none"] as const, demandOption: true })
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
      run((context, { group, function: name, tick, printer, "printer-group": printerGroup }) =>
        setRight(context, { group, name, tick: ticksByWord[tick], ...defined({ printer, printerGroup }) }),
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
        const rows = value.rights.map(({ function: name, allowed, never, group = "" }) => [
          name,
          formatTick(context.language, never ? "never" : allowed),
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
        const rows = rights.flatMap((row) => {
          const { all, printerGroups, printers } = readRightsRow(row);
          return [["", all] as const, ...Object.entries(printerGroups), ...Object.entries(printers)].map(
            ([printer, ticks]) => [
              row.group,
              printer,
              Object.entries(ticks)
                .map(([name, tick]) => `${name} ${formatTick(context.language, tick)}`)
                .join(", "),
            ],
          );
        });
        const head = [say(context.language, "quota.head.who"), say(context.language, "thing.printer"), ""];
        return {
          value: { rights },
          lines: rows.length === 0 ? [say(context.language, "cli.no-rights")] : formatTable(head, rows),
        };
      }),
    )
    .demandCommand(1, say(language, "cli.usage.verb"));

const ticksByWord = { yes: true, no: false, never: "never", none: null } as const;

const formatTick = (language: Language, tick: Tick): string =>
  say(language, tick === "never" ? "cli.right-never" : tick ? "cli.yes" : "cli.no");

interface RightChange {
  readonly group: string;
  readonly name: PrinterFunction;
  readonly tick: Tick | null;
  readonly printer?: string;
  readonly printerGroup?: string;
}

/** Sets one right, and says so if it replaces a `never` or if a `never` for all printers still wins. */
async function setRight(context: Context, { group, name, tick, ...where }: RightChange): Promise<Output> {
  const { client, language } = context;
  const before = (await client.call("GET /api/v1/rights", {})).rights.find((row) => row.group === group);
  const lifts = before?.never ? { liftsNever: true } : {};
  const body = { ticks: { [name]: tick }, ...where, ...lifts };
  const value = await client.call("PUT /api/v1/rights/{group}", { params: { group }, body });
  const countNever = (row: RightsRow | undefined): number =>
    row ? listTicks(readRightsRow(row)).filter((each) => each === "never").length : 0;
  return {
    value,
    lines: [
      say(language, "cli.right-set", { name: group }),
      ...(countNever(value) < countNever(before) ? [say(language, "cli.right-never.lifted")] : []),
      ...(tick === true && value.never?.all.includes(name) ? [say(language, "cli.right-never.wins")] : []),
      ...(await hintAtDepartment(context, group)),
    ],
  };
}
