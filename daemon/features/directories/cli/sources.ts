// Commands `sources` (alias `directory`): the LDAP directories and list files from which users are
// synchronised.
import type { Cli, Context, Output, RunCommand } from "../../../cli/context.ts";
import { readFileArgument } from "../../../cli/list-files.ts";
import { formatTable } from "../../../cli/text-columns.ts";
import { defined } from "../../../domain/defined.ts";
import { creditOrigins } from "../../../domain/money/credit-origin.ts";
import { type Language, say } from "../../../words/index.ts";
import type { SourceView } from "../routes/sources.ts";
import { addDirectory, withDirectoryOptions } from "./ldap-sources.ts";
import { addEntra, addGoogle, withEntraOptions, withGoogleOptions } from "./cloud-sources.ts";
import { parseReadingOptions, withReadingOptions } from "../../lists/cli.ts";
import { setUpScim, withScimOptions } from "./scim-sources.ts";

export const sourceCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command(["sources", "directory"], say(language, "cli.help.source"), (source) =>
    sourceVerbs(source, run, language),
  );

const withName = (y: Cli) => y.positional("name", { type: "string", demandOption: true });

const sourceVerbs = (source: Cli, run: RunCommand, language: Language): Cli =>
  source
    .command(
      "add <name>",
      say(language, "cli.help.source.add"),
      (y) => withDirectoryOptions(withName(y), language),
      run(addDirectory),
    )
    .command(
      "entra <name>",
      say(language, "cli.help.source.entra"),
      (y) => withEntraOptions(withName(y), language),
      run(addEntra),
    )
    .command(
      "google <name>",
      say(language, "cli.help.source.google"),
      (y) => withGoogleOptions(withName(y), language),
      run(addGoogle),
    )
    .command(
      "scim <name>",
      say(language, "cli.help.source.scim"),
      (y) => withScimOptions(withName(y), language),
      run(setUpScim),
    )
    .command(
      "list",
      say(language, "cli.help.source.list"),
      (y) => y,
      run(async (context) => {
        const value = await context.client.call("GET /api/v1/sources", {});
        return { value, lines: formatSources(context, value.sources) };
      }),
    )
    .command(
      "file <name> <file>",
      say(language, "cli.help.source.file"),
      (y) =>
        withReadingOptions(withName(y), language)
          .option("group", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.list-group"),
          })
          .positional("file", {
            type: "string",
            demandOption: true,
            describe: say(language, "cli.option.list"),
          })
          .option("credit-as", {
            choices: creditOrigins,
            requiresArg: true,
            describe: say(language, "cli.option.credit-as"),
          }),
      run(async (context, { name, file, "credit-as": creditAs, group, ...args }) => {
        const document = await readFileArgument(context, file);
        return waitForRun(
          context,
          await context.client.call("POST /api/v1/sources/{source}/file", {
            params: { source: name },
            query: { ...defined({ creditAs, group }), ...parseReadingOptions(args) },
            document,
          }),
        );
      }),
    )
    .command(
      "run <name>",
      say(language, "cli.help.source.run"),
      (y) =>
        withName(y)
          .option("dry-run", { type: "boolean", describe: say(language, "cli.option.dry-run") })
          .option("leavers", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.leavers"),
          }),
      run(async (context, { name, "dry-run": dryRun = false, leavers }) => {
        if (dryRun) return preview(context, name);
        const body = leavers === undefined ? {} : { leavers: Number(leavers) };
        return waitForRun(
          context,
          await context.client.call("POST /api/v1/sources/{source}/runs", { params: { source: name }, body }),
        );
      }),
    )
    .command(
      "remove <name>",
      say(language, "cli.help.source.remove"),
      withName,
      run(async (context, { name }) => {
        const value = await context.client.call("DELETE /api/v1/sources/{source}", {
          params: { source: name },
        });
        return { value, lines: [say(context.language, "cli.removed", { name })] };
      }),
    )
    .demandCommand(1, say(language, "cli.usage.verb"));

async function preview({ client, language }: Context, name: string): Promise<Output> {
  const value = await client.call("POST /api/v1/sources/{source}/preview", { params: { source: name } });
  const { problem, added, changed, left, refused } = value;
  if (problem) return { value, lines: [problem.sentence], code: 1 };
  const lines = [
    say(language, "cli.source.would", { added: added.n, changed: changed.n, left: left.n }),
    ...(value.unreadSheets ? [value.unreadSheets] : []),
    ...added.names.map((each) => `+ ${each}`),
    ...left.names.map((each) => `- ${each}`),
    ...refused.map(({ row, why }) => `${row} · ${why}`),
  ];
  return { value, lines };
}

const pollIntervalMs = 300;

/** Polls until the synchronisation of a user source has ended, and reports its result. */
async function waitForRun(context: Context, source: SourceView): Promise<Output> {
  const { client, language, io } = context;
  for (;;) {
    const value = await client.call("GET /api/v1/sources/{source}", { params: { source: source.name } });
    const { run } = value.source;
    if (run?.endedAt === undefined) {
      await io.clock.sleep(pollIntervalMs);
      continue;
    }
    const { counts = { read: 0, added: 0, changed: 0, left: 0 }, problem, awaits } = run;
    const rows = value.refused.map(({ row, why }) => `${row} · ${why}`);
    // Only a run that has read rows has replaced those of the run before.
    if (problem)
      return { value, lines: [problem.sentence, ...(problem.code === "nobody-found" ? rows : [])], code: 1 };
    const { read, added, changed, left } = counts;
    const lines = [
      say(language, "cli.source.done", { read, added, changed, left }),
      ...(awaits === undefined ? [] : [say(language, "cli.source.awaits", { n: awaits, name: source.name })]),
      ...(run.unreadSheets ? [run.unreadSheets] : []),
      ...rows,
    ];
    return { value, lines };
  }
}

const formatSources = (context: Context, sources: readonly SourceView[]): string[] => {
  const { language } = context;
  if (sources.length === 0) return [say(language, "cli.source.none")];
  const head = [
    say(language, "thing.source"),
    say(language, "source.address"),
    say(language, "source.last"),
    "",
  ];
  const rows = sources.map(({ name, directory, cloud, list, scim, run }) => [
    name,
    directory?.address ??
      list?.file ??
      (cloud ? say(language, `source.cloud.${cloud.preset}`) : scim ? "SCIM" : ""),
    run ? context.date(run.startedAt) : say(language, "source.state.never"),
    run?.problem?.sentence ?? (run?.counts ? say(language, "source.counts", run.counts) : ""),
  ]);
  return formatTable(head, rows);
};
