// Nightly backups: when they are made, where they go, and how the last ones ended.
import { lastTime } from "./hours.ts";
import type { BoxId } from "./ids.ts";
import { hourMs } from "./time-units.ts";

export interface BackupPlan {
  /** Time of the day, `02:00`. */
  readonly at: string;
  readonly zone: string;
  /** Folder of the machine, `/mnt/nas`, or on a file server, `//server/share/folder`. */
  readonly folder: string;
  /** Account at the file server: `DOMAIN\name`, or a name alone. */
  readonly user?: string;
  /** The folder was on another disk than the data when it was chosen: without that disk nothing is written there. */
  readonly otherDisk?: boolean;
  /** Number of backups that are kept. */
  readonly keep: number;
}

export interface BackupFile {
  readonly name: string;
  /** Time at which it was begun, ms since 1970. */
  readonly at: number;
  readonly bytes: number;
  readonly box: BoxId;
}

/** Reasons why a backup was not made. */
export const backupProblems = [
  "disk-missing", // there is no such folder
  "disk-away", // the folder is there, but not the disk that was mounted on it
  "disk-denied", // the box may not write there
  "disk-full",
  "disk-failed",
  "box-full", // the box's own disk, where the backup is made first
  "file-altered", // what was read back differs from what was written
  "passphrase-lost", // the kept passphrase cannot be opened
  "folder-away", // from here on: a file server, as with scans
  "folder-password",
  "folder-full",
  "folder-missing",
  "folder-denied",
  "folder-failed",
  "folder-program",
  "backup-failed", // `told` is the error
] as const;
export type BackupProblem = (typeof backupProblems)[number];

export interface BackupFailure {
  readonly at: number;
  readonly box: BoxId;
  readonly problem: BackupProblem;
  /** Words of the system or the server, for the log. */
  readonly told?: string;
}

/** The plan with its progress: one record for all boxes. */
export interface NightlyBackup extends BackupPlan {
  /** Time at which it was set, ms since 1970. */
  readonly since: number;
  /** Backups in the folder, newest first. */
  readonly files: readonly BackupFile[];
  /** Failure of the last try. */
  readonly failure?: BackupFailure;
  /** A box makes one now. */
  readonly running?: { readonly box: BoxId; readonly at: number };
  /** Restored from a backup: nothing is written until an administrator says that this is the box in use, and not a rehearsal. */
  readonly paused?: boolean;
  readonly version?: number;
}

/** Secrets of the plan, sealed. */
export interface BackupSecrets {
  readonly passphrase: string;
  /** Password of the account at the file server. */
  readonly password?: string;
}

export const mostKept = 366;

/** Time after which a failed backup is tried again. */
const againMs = hourMs;
/** Time after which the box that makes one counts as lost. */
const longestMs = 3 * hourMs;
/** Two nights, and the hour in which the second one is made. */
const overdueMs = 49 * hourMs;

/** Says whether a box is making the backup. One that began more than three hours ago no longer counts. */
export const isRunning = ({ running }: Pick<NightlyBackup, "running">, now: number): boolean =>
  running !== undefined && Math.abs(now - running.at) < longestMs;

/** Says whether another box makes one: a box that was started again goes on itself. */
export const isElsewhere = (plan: Pick<NightlyBackup, "running">, box: BoxId, now: number): boolean =>
  plan.running?.box !== box && isRunning(plan, now);

/** Time since when a backup is due; undefined: none is. The first one is due at once, so that a mistake shows while its author is there. */
export function dueSince(plan: NightlyBackup, box: BoxId, now: number): number | undefined {
  const { at, zone, since, files, failure, paused } = plan;
  const night = Math.max(lastTime(at, now, zone), files.length === 0 ? since : 0);
  const isMade = files.some((file) => file.at >= night && file.at <= now);
  if (paused || isMade || isElsewhere(plan, box, now)) return undefined;
  if (failure === undefined || failure.at < night || failure.at > now) return night;
  // Another try would lock the account.
  if (failure.problem === "folder-password") return undefined;
  return failure.at + againMs <= now ? failure.at + againMs : undefined;
}

/** Says whether two nights have passed without a backup, while backups are not paused. */
export const isOverdue = ({ files, since, paused }: NightlyBackup, now: number): boolean =>
  !paused && now - Math.max(since, files[0]?.at ?? 0) > overdueMs;

/** Files that go: beyond the number to keep, and those whose time is over; never the newest. */
export const outlived = (
  { files, keep }: Pick<NightlyBackup, "files" | "keep">,
  until: number,
): readonly BackupFile[] => files.filter(({ at }, place) => place > 0 && (place >= keep || at < until));
