// The `privacy` commands: set retention periods, and export or erase a person's data.
import { writeFile } from "node:fs/promises";
import { withLogin } from "../../cli/arguments.ts";
import { type Cli, type Context, type RunCommand, UsageError } from "../../cli/context.ts";
import { formatPairs } from "../../cli/text-columns.ts";
import { retentionKinds } from "../../domain/people/personal-data-retention.ts";
import { type Language, say } from "../../words/index.ts";
import type { PrivacyView } from "./routes/privacy.ts";

export const privacyCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command("privacy", say(language, "cli.help.privacy"), (privacy) =>
    addPrivacySubcommands(privacy, run, language),
  );

const addPrivacySubcommands = (privacy: Cli, run: RunCommand, language: Language): Cli =>
  privacy
    .command(
      "show",
      say(language, "cli.help.privacy.show"),
      (y) => y,
      run(async (context) =>
        formatPrivacySettings(context, await context.client.call("GET /api/v1/privacy", {})),
      ),
    )
    .command(
      "keep <kind> <days>",
      say(language, "cli.help.privacy.keep"),
      (y) =>
        y
          .positional("kind", { choices: retentionKinds, demandOption: true })
          .positional("days", { type: "string", demandOption: true }),
      run(async (context, { kind, days }) =>
        formatPrivacySettings(
          context,
          await context.client.call("PATCH /api/v1/privacy", { body: { [kind]: Number(days) } }),
        ),
      ),
    )
    .command(
      "export <login> <file>",
      say(language, "cli.help.privacy.export"),
      (y) => withLogin(y).positional("file", { type: "string", demandOption: true }),
      run(async (context, { login: userLogin, file }) => {
        const lines: string[] = [];
        for await (const line of context.client.rawLines("GET /api/v1/users/{login}/data", {
          params: { login: userLogin },
        }))
          lines.push(line);
        await writeNewFile(context, file, lines);
        return {
          value: { login: userLogin, file },
          lines: [say(context.language, "cli.privacy.exported", { login: userLogin, file })],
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
        await writeNewFile(context, file, lines);
        return { value: { paper, file }, lines: [file] };
      }),
    )
    .command(
      "erase <login>",
      say(language, "cli.help.privacy.erase"),
      (y) => withLogin(y).option("yes", { type: "boolean", describe: say(language, "cli.option.yes") }),
      run(async (context, { login: userLogin, yes }) => {
        if (!yes) throw new UsageError(say(context.language, "cli.usage.erase", { login: userLogin }));
        const erased = await context.client.call("DELETE /api/v1/users/{login}/data", {
          params: { login: userLogin },
        });
        return {
          value: erased,
          lines: [say(context.language, "privacy.erased", { day: context.date(erased.backupsEnd) })],
        };
      }),
    )
    .demandCommand(1, say(language, "cli.usage.verb"));

/** Writes the lines to a new file. Fails if the file exists. */
const writeNewFile = (context: Context, file: string, lines: readonly string[]): Promise<void> =>
  writeFile(file, `${lines.join("\n")}\n`, { mode: 0o600, flag: "wx" }).catch(
    (error: NodeJS.ErrnoException) => {
      throw error.code === "EEXIST"
        ? new UsageError(say(context.language, "cli.usage.exists", { file }))
        : error;
    },
  );

function formatPrivacySettings(context: Context, privacy: PrivacyView) {
  const { language } = context;
  const { rows, last } = privacy.clear;
  const retentionRows = retentionKinds.map((kind): [string, string] => [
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
  return { value: privacy, lines: [...formatPairs(retentionRows), ...(rows > 0 ? clear : [])] };
}
