// Commands `backup` and `restore`, and `nightly-backup` for the backups that the box makes by itself.
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { ProblemAnswer } from "#cli/client.ts";
import {
  type Context,
  command,
  flag,
  type Lines,
  noun,
  numeric,
  type Output,
  text,
  usageError,
} from "#cli/declare.ts";
import { promptLine } from "#cli/input.ts";
import type { RestoredBackup } from "#domain/boxes/backup.ts";
import { defined } from "#domain/defined.ts";
import { isRefusal } from "#domain/refusal.ts";
import { Fault, isFault } from "#runtime/faults.ts";
import { formatBytes } from "#words/format.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";
import { refusalHttpStatus } from "#words/problems/refusals.ts";
import type { NightlyBackupView } from "./routes/nightly-backup.ts";

export const backupCommands = [
  command("backup <file>", {
    options: { file: text().parse((file) => resolve(file)), passphrase: flag("cli.option.passphrase") },
    route: "POST /api/v1/backups",
    async input({ file, passphrase }, context) {
      if (!context.local) throw usageError("cli.usage.backup");
      if (existsSync(file)) throw usageError("cli.usage.exists", { file });
      return {
        file,
        passphrase: passphrase ? await promptLine(context, context.say("cli.passphrase-ask")) : undefined,
      };
    },
    show: ({ say, language }, { bytes, key, authority }, { file }) => [
      say("cli.backed-up", { file, size: formatBytes(language, bytes) }),
      !existsSync(file) && say("cli.backed-up.unseen"),
      key !== undefined && say("cli.backed-up.key", { key }),
      say("cli.backed-up.authority", { authority }),
    ],
  }),
  command("restore <file>", {
    options: { authority: text("cli.option.authority") },
    run: (context, { file, authority }) => restoreBackup(context, resolve(file), authority),
  }),
];

/** Restores a backup. The box must be stopped, because a running one would overwrite the restored files. */
async function restoreBackup(context: Context, file: string, authority: string | undefined): Promise<Output> {
  if (!context.local) throw usageError("cli.usage.backup");
  if (!existsSync(file)) throw usageError("cli.usage.no-file", { file });
  await assertBoxStopped(context);
  const restored = await context.io.restore(file, context.data, {
    passphrase: () => promptLine(context, context.say("cli.passphrase-of", { file })).catch(() => undefined),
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

const formatRestoreResult = (
  { say, date, data }: Context,
  file: string,
  { madeAt, lastAt, authority, awaited, replaces, lost }: RestoredBackup,
): Lines => [
  say("cli.restored", { file, data }),
  authority !== undefined && say("cli.backed-up.authority", { authority }),
  madeAt !== undefined && say("cli.restored.lost", { at: date(madeAt), last: date(lastAt ?? madeAt) }),
  lost &&
    say("cli.restored.kept", {
      n: lost.rows,
      command: `quoin ledger dump --data ${lost.in} | tail -n ${lost.rows}`,
    }),
  replaces !== undefined && say("restore.replaces", { name: replaces }),
  awaited.length > 0 && say("cli.restored.awaited", { names: awaited.join(", ") }),
];

/**
 * How long to wait for the box to answer. A box that times out may be slow or hung, so it still counts as
 * running.
 */
const answerTimeoutMs = 3_000;

async function assertBoxStopped(context: Context): Promise<void> {
  try {
    await context.clientWithin(answerTimeoutMs).call("GET /api/v1/status");
  } catch (error) {
    if (isFault(error, "not-running")) return;
  }
  throw new Fault("data-in-use", "a box runs on this data", { retry: "later" });
}

export const nightlyBackupCommand = noun("nightly-backup", [
  command("set [folder]", {
    options: {
      folder: text().parse(resolveFolder),
      at: text("cli.option.backup-at"),
      keep: numeric("cli.option.backup-keep"),
      user: text("cli.option.backup-user"),
      passphrase: flag("cli.option.backup-passphrase"),
    },
    route: "PUT /api/v1/nightly-backup",
    async input(plan, context) {
      const prompt = (secret: "password" | "passphrase") =>
        promptLine(context, `${context.say(`backup.nightly.${secret}`)}: `);
      const password = plan.user === undefined ? undefined : await prompt("password");
      return { ...plan, password, passphrase: plan.passphrase ? await prompt("passphrase") : undefined };
    },
    show: (context, { key, ...backup }) => [
      formatBackup(context, backup),
      key !== undefined && context.say("cli.nightly-backup.key", { key }),
    ],
  }),
  command("show", { route: "GET /api/v1/nightly-backup", show: formatBackup }),
  command("run", { route: "POST /api/v1/nightly-backup/run", show: formatBackup }),
  command("stop", { route: "DELETE /api/v1/nightly-backup", done: "cli.nightly-backup.stopped" }),
]);

/**
 * Makes a backup folder's path absolute if the command talks to a box on this machine. Paths of network
 * shares are left unchanged.
 */
function resolveFolder(folder: string, { local }: Context): string {
  return folder && local && !/^[/\\]{2}/.test(folder) ? resolve(folder) : folder;
}

function formatBackup(
  { say, date, language }: Context,
  { plan, running, last, failure }: NightlyBackupView,
): Lines {
  if (!plan) return say("cli.nightly-backup.none");
  const { at, folder, paused, sameDisk } = plan;
  const size = formatBytes(language, last?.bytes ?? 0);
  return [
    say("cli.nightly-backup", { at, folder }),
    sameDisk && say("backup.nightly.same-disk"),
    paused && say("backup.nightly.paused"),
    running && say("backup.nightly.running"),
    last && say("backup.nightly.last", { at: date(last.at) }),
    last && say("backup.nightly.last.file", { name: last.name, size, folder }),
    failure && `${date(failure.at)}  ${failure.sentence} ${failure.remedy}`,
  ];
}
