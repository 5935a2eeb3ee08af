// The `privacy` commands: set retention periods, and export or erase a person's data.
import { writeFile } from "node:fs/promises";
import {
  type Context,
  choice,
  command,
  type Fields,
  flag,
  type Lines,
  noun,
  type Pair,
  usageError,
} from "#cli/declare.ts";
import { retentionKinds } from "#domain/people/personal-data-retention.ts";
import type { PrivacyView } from "./routes.ts";

export const privacyCommands = noun("privacy", [
  command("show", { route: "GET /api/v1/privacy", show: formatSettings }),
  command("keep <kind> <days>", {
    options: { kind: choice(retentionKinds) },
    route: "PATCH /api/v1/privacy",
    input: ({ kind, days }): Fields<"PATCH /api/v1/privacy"> => ({ [kind]: Number(days) }),
    show: formatSettings,
  }),
  command("export <login> <file>", {
    async run({ client, say }, { login, file }) {
      await writeNewFile(file, client.rawLines("GET /api/v1/users/{login}/data", { params: { login } }));
      return { value: { login, file }, lines: say("cli.privacy.exported", { login, file }) };
    },
  }),
  command("erase <login>", {
    options: { yes: flag("cli.option.yes") },
    route: "DELETE /api/v1/users/{login}/data",
    input({ login, yes }) {
      if (!yes) throw usageError("cli.usage.erase", { login });
      return {};
    },
    show: ({ say, date }, { backupsEnd }) => say("privacy.erased", { day: date(backupsEnd) }),
  }),
]);

/** Writes the lines to a new file. Fails if the file exists. */
export async function writeNewFile(file: string, response: AsyncIterable<string>): Promise<void> {
  const lines: string[] = [];
  for await (const line of response) lines.push(line);
  await writeFile(file, `${lines.join("\n")}\n`, { mode: 0o600, flag: "wx" }).catch(
    (error: NodeJS.ErrnoException) => {
      throw error.code === "EEXIST" ? usageError("cli.usage.exists", { file }) : error;
    },
  );
}

function formatSettings({ say, date, pairs }: Context, privacy: PrivacyView): Lines {
  const { rows, last } = privacy.clear;
  const periods = retentionKinds.map(
    (kind): Pair => [
      { text: `${kind}  ${say(`privacy.${kind}`)}` },
      say("privacy.for-days", { n: privacy[kind] }),
    ],
  );
  return [
    pairs(periods),
    rows > 0 &&
      last !== undefined && ["", say("privacy.clear.hint", { day: date(last) }), say("privacy.clear.way")],
  ];
}
