// Decides nightly backups: administrators set the plan, and one box claims each run.

import {
  type BackupFailure,
  type BackupFile,
  type BackupPlan,
  type BackupSecrets,
  backupDueSince,
  isBackupRunningElsewhere,
  maxBackupsKept,
  type NightlyBackup,
} from "#domain/boxes/nightly-backup.ts";
import { defined } from "#domain/defined.ts";
import type { BoxId } from "#domain/ids.ts";
import { folderPathPattern, serverOf } from "#domain/jobs/scans/scan.ts";
import { timePattern } from "#domain/limits/opening-hours.ts";
import { badInput, type Refusal, refuse } from "#domain/refusal.ts";
import { nightlyBackupFields } from "#state/fields/establishment.ts";
import { withoutEdited } from "#state/fields/field-facts.ts";
import { keys } from "#state/storage/keys.ts";
import type { SeenVersion } from "#state/storage/seen-version.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import { isStale, nextVersion } from "../optimistic-locking.ts";
import { appendAuditRow } from "../reports/audit.ts";

export interface BackupCommands {
  /**
   * Replaces the whole backup plan; omitted secrets are kept. If the folder changes, the backups in the old
   * one are no longer managed.
   */
  "set-nightly-backup": {
    input: { plan: BackupPlan; secrets: Partial<BackupSecrets> } & SeenVersion;
    answer: NightlyBackup;
  };
  "remove-nightly-backup": { input: object; answer: Done };
  /** A box claims the backup that is due, or with `asked` one that a user requested now. */
  "begin-nightly-backup": { input: { box: BoxId; asked?: true }; answer: { mine: boolean } };
  /** A box reports its backup's result. `gone` lists the old backups that it deleted. */
  "end-nightly-backup": {
    input: {
      box: BoxId;
      folder: string;
      file?: Omit<BackupFile, "box">;
      failure?: Pick<BackupFailure, "problem" | "told">;
      gone?: readonly string[];
    };
    answer: Done;
  };
}

export const backupCommands: CommandTable<BackupCommands> = {
  "set-nightly-backup": { decide: setNightlyBackup, ...usualRules.operator("settings.change") },
  "remove-nightly-backup": {
    decide: removeNightlyBackup,
    ...usualRules.operator("settings.change"),
  },
  "begin-nightly-backup": { decide: beginNightlyBackup, ...usualRules.voter("administrator") },
  "end-nightly-backup": { decide: endNightlyBackup, ...usualRules.voter("administrator") },
};

type Command<N extends keyof BackupCommands> = CommandOf<BackupCommands, N>;

/** Whether a path is an absolute local folder or a folder on a file server. */
const isFolder = (path: string): boolean =>
  path.startsWith("//") ? folderPathPattern.test(path) : /^\/[^\0]+$/.test(path);

function setNightlyBackup(command: Command<"set-nightly-backup">, view: View): NightlyBackup | Refusal {
  const before = view.get(keys.nightlyBackup);
  if (isStale(command, before)) return refuse("changed-meanwhile");
  const { plan, secrets } = command;
  if (!isFolder(plan.folder)) return badInput("folder", "backup-folder");
  if (!timePattern.test(plan.at)) return badInput("at", "time");
  if (plan.keep < 1 || plan.keep > maxBackupsKept) return badInput("keep", "too-many", { n: maxBackupsKept });
  const saved = view.get(keys.backupSecrets);
  const passphrase = secrets.passphrase ?? saved?.passphrase;
  if (passphrase === undefined) return badInput("passphrase", "missing");
  // A box that has taken over has the plan without its secrets.
  if (before && !saved && plan.user && secrets.password === undefined) return badInput("password", "missing");
  const {
    failure: _mended,
    lacksSecrets: _entered,
    ...rest
  } = { since: view.at, files: [], ...withoutEdited(before, nightlyBackupFields) };
  const isSamePlace = before?.folder === plan.folder;
  const place = isSamePlace ? {} : { since: view.at, files: [] };
  const needsBackup = secrets.passphrase !== undefined || plan.otherDisk !== before?.otherDisk;
  const since = needsBackup ? view.at : rest.since;
  const after: NightlyBackup = { ...rest, ...plan, since, ...place, version: nextVersion(before) };
  view.put(keys.nightlyBackup, after);
  // A file server's password is deleted when backups go elsewhere, so that no later server gets it.
  const isSameServer = before?.folder.startsWith("//") && serverOf(before.folder) === serverOf(plan.folder);
  view.put(keys.backupSecrets, { ...(isSameServer && saved), ...secrets, passphrase });
  appendAuditRow(view, command, "nightly backup set", plan.folder, `${plan.at}, ${plan.keep}`);
  return after;
}

function removeNightlyBackup(command: Command<"remove-nightly-backup">, view: View): Done {
  const before = view.get(keys.nightlyBackup);
  if (!before) return done;
  view.delete(keys.nightlyBackup);
  view.deleteExisting(keys.backupSecrets);
  appendAuditRow(view, command, "nightly backup removed", before.folder);
  return done;
}

/** If `mine` is true, the box must make the backup and report the result. */
function beginNightlyBackup({ box, asked }: Command<"begin-nightly-backup">, view: View): { mine: boolean } {
  const plan = view.get(keys.nightlyBackup);
  if (!plan || isBackupRunningElsewhere(plan, box, view.at)) return { mine: false };
  if (!asked && backupDueSince(plan, box, view.at) === undefined) return { mine: false };
  view.put(keys.nightlyBackup, { ...plan, running: { box, at: view.at } });
  return { mine: true };
}

function endNightlyBackup(command: Command<"end-nightly-backup">, view: View): Done {
  const { box, folder, file, failure, gone = [] } = command;
  const plan = view.get(keys.nightlyBackup);
  if (!plan) return done;
  const { running, failure: before, ...rest } = plan;
  const others = running?.box === box ? undefined : running;
  // The folder was changed during the backup, so its result does not apply to the new plan.
  if (plan.folder !== folder) {
    view.put(keys.nightlyBackup, { ...rest, ...defined({ running: others, failure: before }) });
    return done;
  }
  const files = [
    ...(file ? [{ ...file, box }] : []),
    ...plan.files.filter(({ name }) => name !== file?.name && !gone.includes(name)),
  ];
  const lastFailure = failure ? { ...failure, at: view.at, box } : file ? undefined : before;
  view.put(keys.nightlyBackup, { ...rest, files, ...defined({ running: others, failure: lastFailure }) });
  return done;
}
