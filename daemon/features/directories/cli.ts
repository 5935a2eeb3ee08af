// Commands `sources`: the directories and list files from which users are synchronised.

import {
  type Context,
  choice,
  command,
  dryRunOption,
  noun,
  type Output,
  text,
  upload,
} from "#cli/declare.ts";
import { warnOfSkippedRows } from "#cli/list-files.ts";
import { previewRequest } from "#cli/previews.ts";
import { creditOrigins } from "#domain/money/credit-origin.ts";
import { readingOptions } from "#features/lists/cli.ts";
import { mentionUnaskedActivities } from "#features/people/cli.ts";
import { cloudVerbs } from "./cli/cloud-sources.ts";
import { addDirectoryVerb } from "./cli/ldap-sources.ts";
import type { SourceView } from "./routes/sources.ts";

export { findSource, mappingOptions } from "./cli/cloud-sources.ts";

export const sourceCommands = noun({ name: "sources", alias: "directory", help: "cli.help.source" }, [
  addDirectoryVerb,
  ...cloudVerbs,
  command("list", {
    help: "cli.help.source.list",
    route: "GET /api/v1/sources",
    show: ({ say, date, list }, { sources }) =>
      list(sources, "cli.source.none", [
        ["thing.source", "name"],
        [
          "source.address",
          ({ directory, list, cloud, scim }) =>
            directory?.address ??
            list?.file ??
            (cloud ? say(`source.cloud.${cloud.preset}`) : scim && "SCIM"),
        ],
        ["source.last", ({ run }) => date(run?.startedAt) ?? say("source.state.never")],
        ["", ({ run }) => run?.problem?.sentence ?? (run?.counts && say("source.counts", run.counts))],
      ]),
  }),
  command("file <name> <file>", {
    help: "cli.help.source.file",
    options: {
      file: upload("cli.option.list"),
      holds: choice(["activities"] as const, "cli.option.list-holds"),
      ...readingOptions,
      group: text("cli.option.list-group"),
      "credit-as": choice(creditOrigins, "cli.option.credit-as"),
    },
    async run(context, { name, document, ...query }) {
      const request = { params: { source: name }, query, document };
      return waitForRun(context, await context.client.call("POST /api/v1/sources/{source}/file", request));
    },
  }),
  command("run <name>", {
    help: "cli.help.source.run",
    options: {
      "dry-run": dryRunOption,
      leavers: text("cli.option.leavers").parse(Number),
      same: text("cli.option.is-same"),
      other: text("cli.option.is-other"),
    },
    async run(context, { name, dryRun, same, other, ...body }) {
      const doubt = await findDoubt(context, name, same ?? other);
      const answer = doubt && { answer: { ...doubt, isSame: same !== undefined } };
      const request = { params: { source: name }, body: { ...body, ...answer } };
      if (dryRun)
        return answer
          ? previewRequest(context, "POST /api/v1/sources/{source}/runs", request)
          : preview(context, name);
      return waitForRun(context, await context.client.call("POST /api/v1/sources/{source}/runs", request));
    },
  }),
  command("remove <name>", {
    help: "cli.help.source.remove",
    route: "DELETE /api/v1/sources/{source}",
    rehearsable: true,
    done: "cli.removed",
  }),
]);

/** Finds a doubt by a unit's name or a person's login. The box refuses one that it has not asked about. */
async function findDoubt({ client }: Context, source: string, name: string | undefined) {
  if (name === undefined) return undefined;
  const { run } = (await client.call("GET /api/v1/sources/{source}", { params: { source } })).source;
  const doubt = run?.doubts?.find((each) => each.name === name || each.entry?.login === name);
  return { kind: doubt?.kind ?? "department", name: doubt?.name ?? name } as const;
}

async function preview({ client, say }: Context, name: string): Promise<Output> {
  const value = await client.call("POST /api/v1/sources/{source}/preview", { params: { source: name } });
  const { problem, added, changed, renamed, left, refused } = value;
  if (problem) return { value, lines: problem.sentence, code: 1 };
  const lines = [
    say("cli.source.would", { added: added.n, changed: changed.n, left: left.n }),
    value.unused,
    ...added.names.map((each) => `+ ${each}`),
    renamed?.names.map((each) => `~ ${each}`),
    ...left.names.map((each) => `- ${each}`),
    left.n > 0 && say("source.closing"),
    ...refused.map(({ row, why }) => `${row} · ${why}`),
  ];
  return { value, lines };
}

const pollIntervalMs = 300;

/** Polls until the synchronisation of a user source has ended, and reports its result. */
async function waitForRun(context: Context, source: SourceView): Promise<Output> {
  const { client, io, say } = context;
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
    warnOfSkippedRows(context, run.counts?.refused ?? 0);
    const lines = [
      say("cli.source.done", { read, added, changed, left }),
      left > 0 && say("source.closing"),
      awaits !== undefined && say("cli.source.awaits", { n: awaits, name: source.name }),
      run.doubts?.map(({ name: unit, title, now, entry }) =>
        entry
          ? say("cli.source.doubt.person", { title, now, login: entry.login, newLogin: entry.newLogin })
          : say("cli.source.doubt", { unit, now }),
      ),
      run.unused,
      ...rows,
      await mentionUnaskedActivities(context),
    ];
    return { value, lines };
  }
}
