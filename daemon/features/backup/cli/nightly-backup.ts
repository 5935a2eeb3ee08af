// Command `nightly-backup`: the backups that the box makes by itself.
import { resolve } from "node:path";
import type { Cli, Context, Output, RunCommand } from "../../../cli/context.ts";
import { promptLine } from "../../../cli/input.ts";
import { defined } from "../../../domain/defined.ts";
import { formatBytes } from "../../../words/format.ts";
import { type Language, say } from "../../../words/index.ts";
import type { NightlyBackupView } from "../routes/nightly-backup.ts";

export const nightlyBackupCommand = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command("nightly-backup", say(language, "cli.help.nightly-backup"), (backup) =>
    addActionVerbs(addSetVerb(backup, run, language), run, language).demandCommand(
      1,
      say(language, "cli.usage.verb"),
    ),
  );

const addSetVerb = (backup: Cli, run: RunCommand, language: Language): Cli =>
  backup.command(
    "set [folder]",
    say(language, "cli.help.nightly-backup.set"),
    (y) =>
      y
        .positional("folder", { type: "string" })
        .option("at", { type: "string", requiresArg: true, describe: say(language, "cli.option.backup-at") })
        .option("keep", {
          type: "number",
          requiresArg: true,
          describe: say(language, "cli.option.backup-keep"),
        })
        .option("user", {
          type: "string",
          requiresArg: true,
          describe: say(language, "cli.option.backup-user"),
        })
        .option("passphrase", { type: "boolean", describe: say(language, "cli.option.backup-passphrase") }),
    run(async (context, { folder, at, keep, user, passphrase: wantsPassphrase }) => {
      const prompt = (key: "backup.nightly.password" | "backup.nightly.passphrase") =>
        promptLine(context, `${say(context.language, key)}: `);
      const password = user === undefined ? undefined : await prompt("backup.nightly.password");
      const passphrase = wantsPassphrase ? await prompt("backup.nightly.passphrase") : undefined;
      const body = defined({
        folder: folder && resolveFolder(context, folder),
        at,
        keep,
        user,
        password,
        passphrase,
      });
      const value = await context.client.call("PUT /api/v1/nightly-backup", { body });
      const key =
        value.key === undefined ? [] : [say(context.language, "cli.nightly-backup.key", { key: value.key })];
      return { value, lines: [...formatNightlyBackup(context, value), ...key] };
    }),
  );

const addActionVerbs = (backup: Cli, run: RunCommand, language: Language): Cli =>
  backup
    .command(
      "show",
      say(language, "cli.help.nightly-backup.show"),
      (y) => y,
      run(async (context) => toOutput(context, await context.client.call("GET /api/v1/nightly-backup", {}))),
    )
    .command(
      "run",
      say(language, "cli.help.nightly-backup.run"),
      (y) => y,
      run(async (context) =>
        toOutput(context, await context.client.call("POST /api/v1/nightly-backup/run", {})),
      ),
    )
    .command(
      "stop",
      say(language, "cli.help.nightly-backup.stop"),
      (y) => y,
      run(async (context) => {
        const value = await context.client.call("DELETE /api/v1/nightly-backup", {});
        return { value, lines: [say(context.language, "cli.nightly-backup.stopped")] };
      }),
    );

/**
 * Makes a backup folder's path absolute if the command talks to a box on this machine. Paths of network
 * shares are left unchanged.
 */
const resolveFolder = ({ local }: Context, folder: string): string =>
  local && !/^[/\\]{2}/.test(folder) ? resolve(folder) : folder;

const toOutput = (context: Context, value: NightlyBackupView): Output => ({
  value,
  lines: formatNightlyBackup(context, value),
});

function formatNightlyBackup(
  context: Context,
  { plan, running, last, failure }: NightlyBackupView,
): string[] {
  const { language } = context;
  if (!plan) return [say(language, "cli.nightly-backup.none")];
  const { at, folder, paused, sameDisk } = plan;
  const size = formatBytes(language, last?.bytes ?? 0);
  return [
    say(language, "cli.nightly-backup", { at, folder }),
    ...(sameDisk ? [say(language, "backup.nightly.same-disk")] : []),
    ...(paused ? [say(language, "backup.nightly.paused")] : []),
    ...(running ? [say(language, "backup.nightly.running")] : []),
    ...(last
      ? [
          say(language, "backup.nightly.last", { at: context.date(last.at) }),
          say(language, "backup.nightly.last.file", { name: last.name, size, n: last.files, folder }),
        ]
      : []),
    ...(failure ? [`${context.date(failure.at)}  ${failure.sentence} ${failure.remedy}`] : []),
  ];
}
