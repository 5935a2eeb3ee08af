// Nightly backups: set up by administrators, and each made by the one box that begins it.
import { defined } from "../../domain/defined.ts";
import { timePattern } from "../../domain/hours.ts";
import type { BoxId } from "../../domain/ids.ts";
import {
  type BackupFailure,
  type BackupFile,
  type BackupPlan,
  type BackupSecrets,
  dueSince,
  isElsewhere,
  mostKept,
  type NightlyBackup,
} from "../../domain/nightly-backup.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import { folderPath } from "../../domain/scan.ts";
import { keys } from "../keys.ts";
import type { SeenVersion } from "../seen-version.ts";
import type { View } from "../view.ts";
import { audit } from "./audit.ts";
import type { CommandOf, CommandTable } from "./command-table.ts";
import { isStale, nextVersion } from "./versions.ts";

export interface BackupCommands {
  /** Sets the plan as a whole. Secrets that are absent stay. Backups in another folder than before are not looked after any more. */
  "set-nightly-backup": {
    input: { plan: BackupPlan; secrets: Partial<BackupSecrets> } & SeenVersion;
    answer: NightlyBackup;
  };
  "remove-nightly-backup": { input: object; answer: { done: true } };
  /** A box is about to make the backup that is due, or `asked`: one that a person wants now. */
  "begin-nightly-backup": { input: { box: BoxId; asked?: true }; answer: { mine: boolean } };
  /** The box has made one, or could not; `gone`: names of backups that were deleted. */
  "end-nightly-backup": {
    input: {
      box: BoxId;
      folder: string;
      file?: Omit<BackupFile, "box">;
      failure?: Pick<BackupFailure, "problem" | "told">;
      gone?: readonly string[];
    };
    answer: { done: true };
  };
}

export const backupCommands: CommandTable<BackupCommands> = {
  "set-nightly-backup": {
    decide: setNightlyBackup,
    level: 2,
    observer: "administrator",
    permission: "settings.change",
    offline: "never",
    repeat: "by-id",
  },
  "remove-nightly-backup": {
    decide: removeNightlyBackup,
    level: 2,
    observer: "administrator",
    permission: "settings.change",
    offline: "never",
    repeat: "by-id",
  },
  "begin-nightly-backup": {
    decide: beginNightlyBackup,
    level: 2,
    observer: "voter",
    permission: "administrator",
    offline: "never",
    repeat: "by-id",
  },
  "end-nightly-backup": {
    decide: endNightlyBackup,
    level: 2,
    observer: "voter",
    permission: "administrator",
    offline: "never",
    repeat: "by-id",
  },
};

type Command<N extends keyof BackupCommands> = CommandOf<BackupCommands, N>;

/** A folder of the machine by its whole path, or one on a file server. */
const isFolder = (path: string): boolean =>
  path.startsWith("//") ? folderPath.test(path) : /^\/[^\0]+$/.test(path);

/** Sets the plan of nightly backups, which needs a passphrase. Another folder begins a new list of files. */
function setNightlyBackup(command: Command<"set-nightly-backup">, view: View): NightlyBackup | Refusal {
  const before = view.get(keys.nightlyBackup);
  if (isStale(command, before)) return refuse("changed-meanwhile");
  const { plan, secrets } = command;
  if (!isFolder(plan.folder)) return refuse("bad-input", { field: "folder", detail: "backup-folder" });
  if (!timePattern.test(plan.at)) return refuse("bad-input", { field: "at", detail: "time" });
  if (plan.keep < 1 || plan.keep > mostKept)
    return refuse("bad-input", { field: "keep", detail: "too-many", n: mostKept });
  const passphrase = secrets.passphrase ?? view.get(keys.backupSecrets)?.passphrase;
  if (passphrase === undefined) return refuse("bad-input", { field: "passphrase", detail: "missing" });
  const {
    failure: _mended,
    paused: _confirmed,
    user: _user,
    otherDisk: _disk,
    ...kept
  } = before ?? { since: view.at, files: [] };
  const isSamePlace = before?.folder === plan.folder;
  const place = isSamePlace ? {} : { since: view.at, files: [] };
  const after: NightlyBackup = { ...kept, ...plan, ...place, version: nextVersion(before) };
  view.put(keys.nightlyBackup, after);
  view.put(keys.backupSecrets, { ...view.get(keys.backupSecrets), ...secrets, passphrase });
  audit(view, command, "nightly backup set", plan.folder, `${plan.at}, ${plan.keep}`);
  return after;
}

/** Ends nightly backups, and forgets their secrets. */
function removeNightlyBackup(command: Command<"remove-nightly-backup">, view: View): { done: true } {
  const before = view.get(keys.nightlyBackup);
  if (!before) return { done: true };
  view.delete(keys.nightlyBackup);
  if (view.get(keys.backupSecrets)) view.delete(keys.backupSecrets);
  audit(view, command, "nightly backup removed", before.folder);
  return { done: true };
}

/** `mine`: this box makes it, and says how it ended. */
function beginNightlyBackup({ box, asked }: Command<"begin-nightly-backup">, view: View): { mine: boolean } {
  const plan = view.get(keys.nightlyBackup);
  if (!plan || isElsewhere(plan, box, view.at)) return { mine: false };
  if (!asked && dueSince(plan, box, view.at) === undefined) return { mine: false };
  view.put(keys.nightlyBackup, { ...plan, running: { box, at: view.at } });
  return { mine: true };
}

/** Records how a nightly backup ended: its file or its failure, and the old files that are gone. */
function endNightlyBackup(command: Command<"end-nightly-backup">, view: View): { done: true } {
  const { box, folder, file, failure, gone = [] } = command;
  const plan = view.get(keys.nightlyBackup);
  if (!plan) return { done: true };
  const { running, failure: before, ...kept } = plan;
  const others = running?.box === box ? undefined : running;
  // The folder was changed during the backup: what became of the former one says nothing of this one.
  if (plan.folder !== folder) {
    view.put(keys.nightlyBackup, { ...kept, ...defined({ running: others, failure: before }) });
    return { done: true };
  }
  const files = [
    ...(file ? [{ ...file, box }] : []),
    ...plan.files.filter(({ name }) => name !== file?.name && !gone.includes(name)),
  ];
  const now = failure ? { ...failure, at: view.at, box } : file ? undefined : before;
  view.put(keys.nightlyBackup, { ...kept, files, ...defined({ running: others, failure: now }) });
  return { done: true };
}
