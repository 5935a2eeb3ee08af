// Commands `backup` and `restore`.

import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { ProblemAnswer } from "../../../cli/client.ts";
import { type Cli, type Context, type Output, type RunCommand, UsageError } from "../../../cli/context.ts";
import { promptLine } from "../../../cli/input.ts";
import type { RestoredBackup } from "../../../domain/boxes/backup.ts";
import { defined } from "../../../domain/defined.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import { Fault, isFault } from "../../../runtime/faults.ts";
import { formatBytes } from "../../../words/format.ts";
import { type Language, say } from "../../../words/index.ts";
import { refusalHttpStatus } from "../../../words/refusals.ts";
import { refusalSentence } from "../../../words/refusal-sentence.ts";

export const backupCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli
    .command(
      "backup <file>",
      say(language, "cli.help.backup"),
      (y) =>
        withFileArgument(y).option("passphrase", {
          type: "boolean",
          describe: say(language, "cli.option.passphrase"),
        }),
      run((context, args) => writeBackup(context, resolve(args.file), args.passphrase === true)),
    )
    .command(
      "restore <file>",
      say(language, "cli.help.restore"),
      (y) =>
        withFileArgument(y).option("authority", {
          type: "string",
          requiresArg: true,
          describe: say(language, "cli.option.authority"),
        }),
      run((context, args) => restoreBackup(context, resolve(args.file), args.authority)),
    );

const withFileArgument = (y: Cli) => y.positional("file", { type: "string", demandOption: true });

async function writeBackup(context: Context, file: string, asksPassphrase: boolean): Promise<Output> {
  const { language } = context;
  if (!context.local) throw new UsageError(say(language, "cli.usage.backup"));
  if (existsSync(file)) throw new UsageError(say(language, "cli.usage.exists", { file }));
  const passphraseField = asksPassphrase
    ? { passphrase: await promptLine(context, say(language, "cli.passphrase-ask")) }
    : {};
  const written = await context.client.call("POST /api/v1/backups", { body: { file, ...passphraseField } });
  const { bytes, key, authority } = written;
  return {
    value: written,
    lines: [
      say(language, "cli.backed-up", { file, size: formatBytes(language, bytes) }),
      ...(key === undefined ? [] : [say(language, "cli.backed-up.key", { key })]),
      say(language, "cli.backed-up.authority", { authority }),
    ],
  };
}

/** Restores a backup. The box must be stopped, because a running one would overwrite the restored files. */
async function restoreBackup(context: Context, file: string, authority: string | undefined): Promise<Output> {
  if (!context.local) throw new UsageError(say(context.language, "cli.usage.backup"));
  if (!existsSync(file)) throw new UsageError(say(context.language, "cli.usage.no-file", { file }));
  await assertBoxStopped(context);
  const restored = await context.io.restore(file, context.data, {
    passphrase: () =>
      promptLine(context, say(context.language, "cli.passphrase-of", { file })).catch(() => undefined),
    ...defined({ authority }),
  });
  if (isRefusal(restored)) {
    const detail = refusalSentence(context.language, restored, "");
    throw new ProblemAnswer({
      status: refusalHttpStatus(restored.refused),
      code: restored.refused,
      detail,
      kind: "refusal",
    });
  }
  return {
    value: { file, data: context.data, ...restored },
    lines: formatRestoreResult(context, file, restored),
  };
}

function formatRestoreResult(
  context: Context,
  file: string,
  { madeAt, lastAt, authority, awaited, lost }: RestoredBackup,
): string[] {
  const { language, data } = context;
  return [
    say(language, "cli.restored", { file, data }),
    ...(authority === undefined ? [] : [say(language, "cli.backed-up.authority", { authority })]),
    ...(madeAt === undefined
      ? []
      : [
          say(language, "cli.restored.lost", {
            at: context.date(madeAt),
            last: context.date(lastAt ?? madeAt),
          }),
        ]),
    ...(lost === undefined
      ? []
      : [
          say(language, "cli.restored.kept", {
            n: lost.rows,
            command: `quoin ledger dump --data ${lost.in} | tail -n ${lost.rows}`,
          }),
        ]),
    ...(awaited.length === 0 ? [] : [say(language, "cli.restored.awaited", { names: awaited.join(", ") })]),
  ];
}

/**
 * How long to wait for the box to answer. A box that times out may be slow or hung, so it still counts as
 * running.
 */
const answerTimeoutMs = 3_000;

async function assertBoxStopped(context: Context): Promise<void> {
  try {
    await context.clientWithin(answerTimeoutMs).call("GET /api/v1/status", {});
  } catch (error) {
    if (isFault(error, "not-running")) return;
  }
  throw new Fault("data-in-use", "a box runs on this data", { retry: "later" });
}
