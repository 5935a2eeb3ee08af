// Commands `privacy`: how long personal data is kept; a person's own data, and its end.
import { writeFile } from "node:fs/promises";
import { retentionKinds } from "../../domain/retention.ts";
import { type Language, say } from "../../words/index.ts";
import type { PrivacyView } from "./routes/privacy.ts";
import { type Cli, type Context, type RunCommand, Usage } from "../../cli/context.ts";
import { facts } from "../../cli/table.ts";
import { login } from "../../cli/arguments.ts";

export const privacyCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command("privacy", say(language, "cli.help.privacy"), (privacy) => verbs(privacy, run, language));

const verbs = (privacy: Cli, run: RunCommand, language: Language): Cli =>
  privacy
    .command(
      "show",
      say(language, "cli.help.privacy.show"),
      (y) => y,
      run(async (context) => shown(context, await context.client.call("GET /api/v1/privacy", {}))),
    )
    .command(
      "keep <kind> <days>",
      say(language, "cli.help.privacy.keep"),
      (y) =>
        y
          .positional("kind", { choices: retentionKinds, demandOption: true })
          .positional("days", { type: "string", demandOption: true }),
      run(async (context, { kind, days }) =>
        shown(
          context,
          await context.client.call("PATCH /api/v1/privacy", { body: { [kind]: Number(days) } }),
        ),
      ),
    )
    .command(
      "export <login> <file>",
      say(language, "cli.help.privacy.export"),
      (y) => login(y).positional("file", { type: "string", demandOption: true }),
      run(async (context, { login: who, file }) => {
        const lines: string[] = [];
        for await (const line of context.client.rawLines("GET /api/v1/users/{login}/data", {
          params: { login: who },
        }))
          lines.push(line);
        await writeNew(context, file, lines);
        return {
          value: { login: who, file },
          lines: [say(context.language, "cli.privacy.exported", { login: who, file })],
        };
      }),
    )
    .command(
      "paper <paper> <file>",
      say(language, "cli.help.privacy.paper"),
      (y) =>
        y
          .positional("paper", {
            choices: ["accessibility", "privacy-register"] as const,
            demandOption: true,
          })
          .positional("file", { type: "string", demandOption: true }),
      run(async (context, { paper, file }) => {
        const lines: string[] = [];
        for await (const line of context.client.rawLines("GET /api/v1/papers/{paper}", { params: { paper } }))
          lines.push(line);
        await writeNew(context, file, lines);
        return { value: { paper, file }, lines: [file] };
      }),
    )
    .command(
      "erase <login>",
      say(language, "cli.help.privacy.erase"),
      (y) => login(y).option("yes", { type: "boolean", describe: say(language, "cli.option.yes") }),
      run(async (context, { login: who, yes }) => {
        if (!yes) throw new Usage(say(context.language, "cli.usage.erase", { login: who }));
        const erased = await context.client.call("DELETE /api/v1/users/{login}/data", {
          params: { login: who },
        });
        return {
          value: erased,
          lines: [say(context.language, "privacy.erased", { day: context.date(erased.backupsEnd) })],
        };
      }),
    )
    .demandCommand(1, say(language, "cli.usage.verb"));

/** Overwrites nothing. */
const writeNew = (context: Context, file: string, lines: readonly string[]): Promise<void> =>
  writeFile(file, `${lines.join("\n")}\n`, { mode: 0o600, flag: "wx" }).catch(
    (error: NodeJS.ErrnoException) => {
      throw error.code === "EEXIST" ? new Usage(say(context.language, "cli.usage.exists", { file })) : error;
    },
  );

function shown(context: Context, privacy: PrivacyView) {
  const { language } = context;
  const { rows, last } = privacy.clear;
  const kept = retentionKinds.map((kind): [string, string] => [
    `${kind}  ${say(language, `privacy.${kind}`)}`,
    say(language, "privacy.for-days", { n: privacy[kind] }),
  ]);
  const clear =
    last === undefined
      ? []
      : [
          "",
          say(language, "privacy.clear.hint", { day: context.date(last) }),
          say(language, "privacy.clear.way"),
        ];
  return { value: privacy, lines: [...facts(kept), ...(rows > 0 ? clear : [])] };
}
