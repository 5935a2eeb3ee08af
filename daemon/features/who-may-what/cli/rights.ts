// Command `right`: what the people of a group may do at printers.
import { choice, command, noun, type Say, text } from "#cli/declare.ts";
import { listTicks, printerFunctions, type Tick } from "#domain/limits/access-right.ts";
import { readRightsRow } from "../rights-row.ts";
import type { RightsRow } from "../routes/rights.ts";
import { hintAtDepartment } from "./class-hint.ts";

const ticksByWord = { yes: true, no: false, never: "never", none: null } as const;

export const rightCommands = noun("right", [
  command("set <group> <function> <tick>", {
    options: {
      group: text("cli.option.right-group"),
      function: choice(printerFunctions).as("name"),
      tick: choice(["yes", "no", "never", "none"]),
      printer: text("cli.option.right-printer"),
      "printer-group": text("cli.option.right-printer-group").with({ conflicts: "printer" }),
    },
    // Says so if the right replaces a `never`, or if a `never` for all printers still wins.
    async run(context, { group, name, tick, ...where }) {
      const { client, say } = context;
      const before = (await client.call("GET /api/v1/rights")).rights.find((row) => row.group === group);
      const body = { ticks: { [name]: ticksByWord[tick] }, ...where, liftsNever: before?.never && true };
      const value = await client.call("PUT /api/v1/rights/{group}", { params: { group }, body });
      const lines = [
        say("cli.right-set", { name: group }),
        countNever(value) < countNever(before) && say("cli.right-never.lifted"),
        tick === "yes" && value.never?.all.includes(name) && say("cli.right-never.wins"),
        await hintAtDepartment(context, group),
      ];
      return { value, lines };
    },
  }),
  command("show <login>", {
    options: { printer: text("cli.option.right-printer") },
    route: "GET /api/v1/users/{login}/rights",
    show: ({ say, table }, { rights }) =>
      table(rights, [
        ["", "function"],
        ["", ({ never, allowed }) => formatTick(say, never ? "never" : allowed)],
        ["right.group", "group"],
      ]),
  }),
  command("list", {
    route: "GET /api/v1/rights",
    show({ say, list }, { rights }) {
      const rows = rights.flatMap((row) => {
        const { all, printerGroups, printers } = readRightsRow(row);
        const places = [["", all] as const, ...Object.entries(printerGroups), ...Object.entries(printers)];
        return places.map(([printer, ticks]) => ({ group: row.group, printer, ticks }));
      });
      return list(rows, "cli.no-rights", [
        ["quota.head.who", "group"],
        ["thing.printer", "printer"],
        ["", ({ ticks }) => Object.entries(ticks).map(([name, tick]) => `${name} ${formatTick(say, tick)}`)],
      ]);
    },
  }),
]);

const formatTick = (say: Say, tick: Tick): string =>
  say(tick === "never" ? "cli.right-never" : tick ? "cli.yes" : "cli.no");

const countNever = (row: RightsRow | undefined): number =>
  row ? listTicks(readRightsRow(row)).filter((each) => each === "never").length : 0;
