// The `queue` commands: add, list and remove queues, show their DNS zone, and create personal queue
// addresses.
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { type Arguments, choice, command, flag, noun, text, usageError } from "#cli/declare.ts";
import { splitList } from "#cli/input.ts";
import { defined } from "#domain/defined.ts";
import { identityStrengths } from "#domain/jobs/job.ts";
import { heldJobReports, type queueModes } from "#domain/printers/printing.ts";
import { lacksTrust } from "#words/printing/queue-trust.ts";
import { formatQueueDefaults, parseQueueDefaults } from "./print-options.ts";

const driverLanguages = {
  postscript: "application/postscript",
  pdf: "application/pdf",
  pcl: "application/vnd.hp-PCL",
  pclxl: "application/vnd.hp-PCLXL",
} as const;

const modeOptions = {
  printer: text("cli.option.queue-printers"),
  direct: flag("cli.option.direct"),
  tracked: flag("cli.option.tracked"),
  pull: text("cli.option.pull"),
};

export const queueCommands = noun("queue", [
  // An overrun is a job that printed more than was reserved for it.
  command("overruns", {
    route: "GET /api/v1/overruns",
    show: ({ list }, { overruns }) =>
      list(overruns, "cli.no-overruns", [
        ["cli.head.overrun.job", "job"],
        ["thing.user", "login"],
        ["thing.printer", "printer"],
        ["cli.head.overrun.counted", "counted"],
        ["cli.head.overrun.reserved", "reserved"],
      ]),
  }),
  command("forgive <job>", { route: "DELETE /api/v1/overruns/{job}", done: "cli.overrun-cleared" }),
  command("add <name>", {
    options: {
      ...modeOptions,
      least: choice(identityStrengths, "cli.option.least"),
      trust: text("cli.option.trust").parse(splitList).as("trustedComputers"),
      title: text("cli.option.title"),
      release: choice(["manual", "automatic"], "cli.option.queue-release"),
      tell: choice(heldJobReports, "cli.option.tell"),
      options: text("cli.option.queue-defaults").parse(parseQueueDefaults).as("defaults"),
      default: flag("cli.option.default").as("makeDefault"),
      driver: text("cli.option.queue-driver").bare(),
      "driver-language": choice(["postscript", "pdf", "pcl", "pclxl"], "cli.option.queue-language")
        .bare()
        .default("postscript"),
      raw: flag("cli.option.queue-raw"),
    },
    // Users often put the printer's name after --direct or --tracked, which take no value.
    extraWord: "cli.usage.queue-printer",
    route: "PUT /api/v1/queues/{queue}",
    input: ({ printer, direct, tracked, pull, driver, driverLanguage, ...queue }) => ({
      ...queue,
      ...parseQueueMode({ printer, direct, tracked, pull }),
      makeDefault: queue.makeDefault ?? false,
      driver:
        driver === undefined
          ? undefined
          : driver !== "" && { name: driver, language: driverLanguages[driverLanguage] },
    }),
    show: (context, queue) => [
      context.say("cli.queue-added", { uri: queue.secureUri ?? queue.uri }),
      lacksTrust(queue) ? context.say("cli.queue-untrusting") : [],
      formatQueueDefaults(context, [queue]),
    ],
  }),
  command("list", {
    route: "GET /api/v1/queues",
    show: (context, { queues }) => [
      context.list(queues, "cli.no-queues", [
        ["thing.queue", (queue) => (queue.default ? `${queue.name} *` : queue.name)],
        ["cli.head.title", "title"],
        ["cli.head.mode", ({ mode }) => context.say(`mode.${mode}`)],
        ["cli.head.printers", ({ printers }) => printers.join(" ")],
        ["cli.head.least", ({ least }) => context.say(`least.${least}`)],
        ["cli.head.trusted", ({ trustedComputers }) => trustedComputers.join(" ")],
        ["cli.head.address", ({ secureUri, uri }) => secureUri ?? uri],
      ]),
      formatQueueDefaults(context, queues),
    ],
  }),
  command("remove <name>", {
    options: { successor: text("cli.option.queue.successor") },
    route: "DELETE /api/v1/queues/{queue}",
    rehearsable: true,
    done: "cli.removed",
  }),
  command("zone", {
    options: { check: text("cli.help.queue.zone.check").bare() },
    async run({ client }, { check: domain }) {
      if (domain !== undefined) {
        const value = await client.call("POST /api/v1/queues/zone/check", { body: { domain } });
        return { value, lines: value.lines.map(({ sentence }) => sentence) };
      }
      const value = await client.call("GET /api/v1/queues/zone");
      return { value, lines: value.zone.trimEnd() };
    },
  }),
  command("scripts <name> <folder>", {
    options: { host: text("cli.option.scripts-host") },
    async run({ client, say }, { name, folder, host }) {
      const { uri, scripts, smallWindow, lacks } = await client.call(
        "GET /api/v1/queues/{queue}/windows-scripts",
        {
          params: { queue: name },
          query: defined({ host }),
        },
      );
      const saved = [...scripts, ...(smallWindow?.files ?? [])];
      try {
        await mkdir(folder, { recursive: true });
        for (const script of saved) await writeFile(join(folder, script.file), script.text);
      } catch {
        throw usageError("cli.usage.scripts-folder", { folder });
      }
      const files = saved.map(({ file }) => join(folder, file));
      const warning = lacks ? [say(`deploy.lacks.${lacks}`)] : [];
      return { value: { uri, files }, lines: [say("cli.scripts-written", { uri }), files, ...warning] };
    },
  }),
  command("token <login> <queue>", {
    route: "POST /api/v1/users/{login}/queue-tokens",
    done: "cli.queue-token",
    show: (_, { uri }) => uri,
  }),
]);

/**
 * Derives the queue's mode and printers. `--printer P` makes a direct queue, or a tracked one with
 * `--tracked`. `--pull` lists the printers at which users can release jobs.
 */
function parseQueueMode({ printer, direct, tracked, pull }: Arguments<typeof modeOptions>): {
  mode: (typeof queueModes)[number];
  printers: string[];
} {
  if ((printer === undefined) === (pull === undefined)) throw usageError("cli.usage.queue");
  if ((direct && tracked) || (pull !== undefined && (direct || tracked))) throw usageError("cli.usage.queue");
  if (printer !== undefined) return { mode: tracked ? "tracked" : "direct", printers: splitList(printer) };
  return { mode: "pull", printers: splitList(pull ?? "") };
}
