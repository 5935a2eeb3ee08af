// Command `nightly-backup`: the backups that the box makes by itself.
import { resolve } from "node:path";
import type { NightlyBackupView } from "../routes/nightly-backup.ts";
import { defined } from "../../../domain/defined.ts";
import { formatBytes } from "../../../words/format.ts";
import { type Language, say } from "../../../words/index.ts";
import type { Cli, Context, Output, RunCommand } from "../../../cli/context.ts";
import { firstLineOfInput } from "../../../cli/input.ts";

export const nightlyBackupCommand = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command("nightly-backup", say(language, "cli.help.nightly-backup"), (backup) =>
    actVerbs(setVerb(backup, run, language), run, language).demandCommand(1, say(language, "cli.usage.verb")),
  );

const setVerb = (backup: Cli, run: RunCommand, language: Language): Cli =>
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
    run(async (context, { folder, at, keep, user, passphrase: asks }) => {
      const ask = (key: "backup.nightly.password" | "backup.nightly.passphrase") =>
        firstLineOfInput(context, `${say(context.language, key)}: `);
      const password = user === undefined ? undefined : await ask("backup.nightly.password");
      const passphrase = asks ? await ask("backup.nightly.passphrase") : undefined;
      const body = defined({
        folder: folder && pathOf(context, folder),
        at,
        keep,
        user,
        password,
        passphrase,
      });
      const value = await context.client.call("PUT /api/v1/nightly-backup", { body });
      const key =
        value.key === undefined ? [] : [say(context.language, "cli.nightly-backup.key", { key: value.key })];
      return { value, lines: [...linesOf(context, value), ...key] };
    }),
  );

const actVerbs = (backup: Cli, run: RunCommand, language: Language): Cli =>
  backup
    .command(
      "show",
      say(language, "cli.help.nightly-backup.show"),
      (y) => y,
      run(async (context) => shown(context, await context.client.call("GET /api/v1/nightly-backup", {}))),
    )
    .command(
      "run",
      say(language, "cli.help.nightly-backup.run"),
      (y) => y,
      run(async (context) =>
        shown(context, await context.client.call("POST /api/v1/nightly-backup/run", {})),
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

/** Whole path of a folder of this machine. */
const pathOf = ({ local }: Context, folder: string): string =>
  local && !/^[/\\]{2}/.test(folder) ? resolve(folder) : folder;

const shown = (context: Context, value: NightlyBackupView): Output => ({
  value,
  lines: linesOf(context, value),
});

function linesOf(context: Context, { plan, running, last, failure }: NightlyBackupView): string[] {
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
