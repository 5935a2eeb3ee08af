// Command `copier`: copiers beside terminals, whose copies, scans and faxes are counted.
import { readFile } from "node:fs/promises";
import { type Cli, type Context, type Output, type RunCommand, UsageError } from "../../cli/context.ts";
import { formatTable } from "../../cli/text-columns.ts";
import {
  codeResets,
  copierInterfaces,
  counterFeatures,
  type TrialPart,
} from "../../domain/printers/copier.ts";
import { defined } from "../../domain/defined.ts";
import type { BoxId } from "../../domain/ids.ts";
import { comparedParts, describeTrial } from "../../words/copier-trial.ts";
import { type Language, say } from "../../words/index.ts";
import { panelVerbs } from "./cli/panel.ts";
import type { CopierView } from "./routes.ts";

export const copierCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command("copier", say(language, "cli.help.copier"), (copier) => copierVerbs(copier, run, language));

const withName = (y: Cli) => y.positional("name", { type: "string", demandOption: true });

async function findBoxId({ client, language }: Context, name: string): Promise<BoxId> {
  const { boxes } = await client.call("GET /api/v1/copiers", {});
  const box = boxes.find((each) => each.name === name);
  if (!box)
    throw new UsageError(
      say(language, "cli.usage.copier-box", { boxes: boxes.map((each) => each.name).join(", ") }),
    );
  return box.id as BoxId;
}

/**
 * Returns two table cells for a copier profile: how well it has been verified, and which counters it cannot
 * read.
 */
const supportCells = (
  language: Language,
  { proof, counters }: Pick<CopierView, "proof" | "counters">,
): readonly string[] => [
  say(language, `copier.proof.${proof}`),
  counterFeatures
    .flatMap((each) => (counters[each] === "unknown" ? [say(language, `copier.feature.${each}`)] : []))
    .join(", "),
];

async function listProfiles({ client, language }: Context): Promise<Output> {
  const { profiles } = await client.call("GET /api/v1/copiers", {});
  const head = (
    ["copier.profile", "copier.interface", "copier.brands", "copier.proof", "copier.unknown"] as const
  ).map((key) => say(language, key));
  const rows = profiles.map((each) => [
    each.name,
    each.interface,
    [each.title, ...each.brands].join(", "),
    ...supportCells(language, each),
  ]);
  return { value: { profiles }, lines: formatTable(head, rows) };
}

/**
 * Runs one part of a copier's trial (a test of its counters with real copies), and lists the parts that have
 * not been run yet.
 */
async function runTrial(context: Context, name: string, part: TrialPart): Promise<Output> {
  const { client, language } = context;
  context.print(say(language, part === "stopped" ? "admin.copier.lock.now" : `copier.trial.now.${part}`));
  const pageCount = { counted: 3, stopped: 10, color: 1, scan: 1, a3: 1 }[part];
  const value = await client.call("POST /api/v1/copiers/{copier}/trial", {
    params: { copier: name },
    body: { part, made: pageCount },
  });
  const { trial, counters } = value;
  const compared = part === "stopped" ? "counted" : part;
  const result = compared === "counted" ? trial : trial?.[compared];
  const text = result
    ? describeTrial((key, ...values) => say(language, key, ...values), compared, result).text
    : "";
  const features = { color: counters.color, scan: counters.scans, a3: counters.sizes };
  const untried = (["color", "scan", "a3"] as const).filter(
    (each) => features[each] !== "unknown" && !trial?.[each],
  );
  const next = untried.map((each) => say(language, "cli.copier-untried", { name, part: each }));
  return { value, lines: [`${text} ${say(language, `copier.control.${value.control}`)}.`, ...next] };
}

const copierVerbs = (copier: Cli, run: RunCommand, language: Language): Cli =>
  copier
    .command(
      "list",
      say(language, "cli.help.copier.list"),
      (y) => y,
      run(async (context) => {
        const value = await context.client.call("GET /api/v1/copiers", {});
        const head = (
          [
            "thing.copier",
            "copier.address",
            "thing.terminal",
            "copier.control",
            "copier.proof",
            "copier.unknown",
          ] as const
        ).map((key) => say(context.language, key));
        const rows = value.copiers.map((each) => [
          each.name,
          each.address,
          each.terminal ?? "",
          say(context.language, `copier.control.${each.control}`),
          ...supportCells(context.language, each),
        ]);
        return {
          value,
          lines: rows.length === 0 ? [say(context.language, "cli.no-copiers")] : formatTable(head, rows),
        };
      }),
    )
    .command("profiles", say(language, "cli.help.copier.profiles"), (y) => y, run(listProfiles))
    .command("panel", say(language, "cli.help.copier.panel"), (panel) => panelVerbs(panel, run, language))
    .command(
      "set <name>",
      say(language, "cli.help.copier.set"),
      (y) => {
        const text = (
          key: "address" | "terminal" | "printer" | "profile" | "module" | "price" | "title" | "box",
        ) =>
          ({
            type: "string",
            requiresArg: true,
            describe: say(language, `cli.option.copier.${key}`),
          }) as const;
        return withName(y)
          .option("address", text("address"))
          .option("terminal", text("terminal"))
          .option("printer", text("printer"))
          .option("interface", {
            choices: copierInterfaces,
            requiresArg: true,
            describe: say(language, "cli.option.copier.interface"),
          })
          .option("profile", text("profile"))
          .option("module", text("module"))
          .option("price", text("price"))
          .option("title", text("title"))
          .option("ignore-scans", {
            type: "boolean",
            describe: say(language, "cli.option.copier.ignore-scans"),
          })
          .option("counted-by", text("box"));
      },
      run(async (context, options) => {
        const {
          name,
          address,
          terminal,
          printer,
          interface: copierInterface,
          profile,
          module,
          price,
          title,
        } = options;
        const { "counted-by": box, "ignore-scans": ignoreScans } = options;
        const id = box === undefined ? undefined : await findBoxId(context, box);
        const body = defined({
          address,
          terminal,
          printer,
          interface: copierInterface,
          profile,
          module,
          price,
          title,
          ignoreScans,
          box: id,
        });
        const value = await context.client.call("PUT /api/v1/copiers/{copier}", {
          params: { copier: name },
          body,
        });
        return {
          value,
          lines: [
            say(context.language, `cli.copier-set`, {
              name,
              control: say(context.language, `copier.control.${value.control}`),
            }),
          ],
        };
      }),
    )
    .command(
      "try <name>",
      say(language, "cli.help.copier.try"),
      (y) =>
        withName(y)
          .option("part", {
            choices: comparedParts,
            requiresArg: true,
            describe: say(language, "cli.option.copier.part"),
          })
          .option("lock", {
            type: "boolean",
            default: false,
            describe: say(language, "cli.option.copier.lock"),
          }),
      run((context, { name, lock, part = "counted" }) => runTrial(context, name, lock ? "stopped" : part)),
    )
    .command(
      "codes <name> <file>",
      say(language, "cli.help.copier.codes"),
      (y) =>
        withName(y)
          .positional("file", { type: "string", demandOption: true })
          .option("read", {
            type: "boolean",
            default: false,
            describe: say(language, "cli.option.copier.read"),
          })
          .option("reset", {
            choices: codeResets,
            requiresArg: true,
            describe: say(language, "cli.option.copier.reset"),
          }),
      run(async (context, { name, file, read, reset }) => {
        const params = { copier: name };
        if (!read && reset === undefined) {
          await context.client.save("GET /api/v1/copiers/{copier}/codes", { params }, file);
          return { value: { file }, lines: [say(context.language, "cli.voucher.written", { file })] };
        }
        const document = await readFile(file).catch(() => {
          throw new UsageError(say(context.language, "cli.usage.file", { file }));
        });
        const value = await context.client.call("POST /api/v1/copiers/{copier}/codes", {
          params,
          query: defined({ reset }),
          document,
        });
        const { pages: n, unknown } = value;
        const unknownCodesLine = say(context.language, "admin.copier.codes.unknown", {
          n: unknown.length,
          codes: unknown.join(", "),
        });
        const done = value.repeat
          ? say(context.language, "admin.copier.codes.repeat")
          : say(context.language, "admin.copier.codes.done", { n });
        const unread = (["unreadColumns", "unreadCodes"] as const).flatMap((kind) =>
          value[kind]
            ? [say(context.language, `admin.copier.codes.${kind}`, { list: value[kind].join(", ") })]
            : [],
        );
        return { value, lines: [done, ...(unknown.length > 0 ? [unknownCodesLine] : []), ...unread] };
      }),
    )
    .command(
      "remove <name>",
      say(language, "cli.help.copier.remove"),
      withName,
      run(async (context, { name }) => {
        const value = await context.client.call("DELETE /api/v1/copiers/{copier}", {
          params: { copier: name },
        });
        return { value, lines: [say(context.language, "cli.removed", { name })] };
      }),
    )
    .demandCommand(1, say(language, "cli.usage.verb"));
