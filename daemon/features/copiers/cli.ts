// Command `copier`: copiers beside terminals, whose copies, scans and faxes are counted.
import {
  type Column,
  type Context,
  choice,
  command,
  flag,
  noun,
  type Output,
  type Say,
  text,
  usageError,
} from "#cli/declare.ts";
import { formatSkippedInput, readFileArgument } from "#cli/list-files.ts";
import { findNamedBox } from "#domain/boxes/box-names.ts";
import type { BoxId } from "#domain/ids.ts";
import { codeResets, copierInterfaces, counterFeatures, type TrialPart } from "#domain/printers/copier.ts";
import { isRefusal } from "#domain/refusal.ts";
import {
  comparedParts,
  controlKeyOf,
  describeTrial,
  hasColorLock,
  listFurtherParts,
} from "#words/printing/copier-trial.ts";
import { panelCommands } from "./cli/panel.ts";
import type { CopierView } from "./routes.ts";

export const copierCommands = noun("copier", [
  command("list", {
    route: "GET /api/v1/copiers",
    show: ({ say, list }, { copiers }) =>
      list(copiers, "cli.no-copiers", [
        ["thing.copier", "name"],
        ["copier.address", "address"],
        ["thing.terminal", "terminal"],
        ["copier.control", (copier) => say(controlKeyOf(copier))],
        ...supportColumns(say),
      ]),
  }),
  command("profiles", {
    route: "GET /api/v1/copiers",
    json: ({ profiles }) => ({ profiles }),
    show: ({ say, table }, { profiles }) =>
      table(profiles, [
        ["copier.profile", "name"],
        ["copier.interface", "interface"],
        ["copier.brands", ({ title, brands }) => [title, ...brands]],
        ...supportColumns(say),
      ]),
  }),
  panelCommands,
  command("set <name>", {
    options: {
      address: text("cli.option.copier.address"),
      terminal: text("cli.option.copier.terminal"),
      printer: text("cli.option.copier.printer"),
      interface: choice(copierInterfaces, "cli.option.copier.interface"),
      profile: text("cli.option.copier.profile"),
      module: text("cli.option.copier.module"),
      price: text("cli.option.copier.price"),
      title: text("cli.option.copier.title"),
      "ignore-scans": flag("cli.option.copier.ignore-scans"),
      "site-pays-run-on": flag("admin.copier.site-pays-run-on"),
      "counted-by": text("cli.option.copier.box").parse(findBoxId).as("box"),
    },
    route: "PUT /api/v1/copiers/{copier}",
    show: ({ say }, { control }, { name }) =>
      say("cli.copier-set", { name, control: say(`copier.control.${control}`) }),
  }),
  command("try <name>", {
    options: {
      part: choice(comparedParts, "cli.option.copier.part"),
      lock: flag("cli.option.copier.lock").default(false),
    },
    run: (context, { name, lock, part = "counted" }) =>
      runTrial(context, name, lock ? "stopped" : part, part === "color"),
  }),
  command("codes <name> <file>", {
    options: {
      read: flag("cli.option.copier.read").default(false),
      reset: choice(codeResets, "cli.option.copier.reset"),
    },
    async run({ client, say }, { name, file, read, reset }) {
      const params = { copier: name };
      if (!read && reset === undefined) {
        await client.save("GET /api/v1/copiers/{copier}/codes", { params }, file);
        return { value: { file }, lines: say("cli.voucher.written", { file }) };
      }
      const request = { params, query: { reset }, document: await readFileArgument(file) };
      const value = await client.call("POST /api/v1/copiers/{copier}/codes", request);
      const { repeat, pages, unknown, unreadColumns } = value;
      const lines = [
        repeat ? say("admin.copier.codes.repeat") : say("admin.copier.codes.done", { n: pages }),
        unknown.length > 0 &&
          say("admin.copier.codes.unknown", { n: unknown.length, codes: unknown.join(", ") }),
        unreadColumns && say("admin.copier.codes.unreadColumns", { list: unreadColumns.join(", ") }),
        formatSkippedInput(say, value),
      ];
      return { value, lines };
    },
  }),
  command("remove <name>", {
    route: "DELETE /api/v1/copiers/{copier}",
    rehearsable: true,
    done: "cli.removed",
  }),
]);

async function findBoxId(name: string, { client }: Context): Promise<BoxId> {
  const { boxes } = await client.call("GET /api/v1/copiers");
  const box = findNamedBox(boxes, name);
  if (isRefusal(box))
    throw usageError("cli.usage.copier-box", { boxes: boxes.map((each) => each.name).join(", ") });
  return box.id as BoxId;
}

/** How well a copier's profile has been verified, and which counters it cannot read. */
const supportColumns = (say: Say): Column<Pick<CopierView, "proof" | "counters">>[] => [
  ["copier.proof", ({ proof }) => say(`copier.proof.${proof}`)],
  [
    "copier.unknown",
    ({ counters }) =>
      counterFeatures
        .filter((each) => counters[each] === "unknown")
        .map((each) => say(`copier.feature.${each}`)),
  ],
];

/**
 * Runs one part of a copier's trial (a test of its counters with real copies), and lists the parts that have
 * not been run yet.
 */
async function runTrial(context: Context, name: string, part: TrialPart, isColor: boolean): Promise<Output> {
  const { client, say } = context;
  const lockRequest = isColor ? "admin.copier.lock.color.now" : "admin.copier.lock.now";
  context.print(say(part === "stopped" ? lockRequest : `copier.trial.now.${part}`));
  const pageCount = { counted: 3, stopped: 10, color: 1, scan: 1, a3: 1 }[part];
  const value = await client.call("POST /api/v1/copiers/{copier}/trial", {
    params: { copier: name },
    body: { part, made: pageCount },
  });
  const { trial } = value;
  const compared = part === "stopped" ? "counted" : part;
  const result = compared === "counted" ? trial : trial?.[compared];
  const text = result ? describeTrial(say, compared, result).text : "";
  const untried: string[] = listFurtherParts(value).filter((each) => !trial?.[each]);
  if (hasColorLock(value) && trial?.colorLocked === undefined) untried.push("color --lock");
  const next = untried.map((each) => say("cli.copier-untried", { name, part: each }));
  return {
    value,
    lines: [
      `${text} ${say(controlKeyOf(value))}.`,
      trial?.colorLocked === false && say("admin.copier.lock.color.wrong"),
      ...next,
    ],
  };
}
