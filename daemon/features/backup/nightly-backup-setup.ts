// Checks and saves the plan of the nightly backup: its time, its folder and its secrets.

import { resolve, sep } from "node:path";
import type { Core } from "#core.ts";
import type { Actor } from "#domain/access/actor.ts";
import { refuseWithoutSecret } from "#domain/access/secret-destination.ts";
import {
  type BackupPlan,
  type BackupSecrets,
  backupDefaults,
  type NightlyBackup,
} from "#domain/boxes/nightly-backup.ts";
import { defined } from "#domain/defined.ts";
import { normalizeFolderPath, serverOf } from "#domain/jobs/scans/scan.ts";
import { badInput, isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { createLocalBackupFolder, isOnOtherDisk } from "./backup-destinations.ts";
import { generateRecoveryKey } from "./backup-file.ts";
import type { BackupContext } from "./service.ts";

interface PlanInput extends Partial<Pick<BackupPlan, "at" | "folder" | "user" | "keep">> {
  readonly password?: string;
}

interface PlanChange extends PlanInput {
  readonly passphrase?: string;
  readonly version?: number;
}

/** Saves the plan of the nightly backup. Returns the recovery key if one was generated. */
export async function saveBackupPlan(
  context: BackupContext,
  change: PlanChange,
  by: Actor,
): Promise<{ readonly key?: string } | Refusal> {
  const { accounting, secrets, nightlyBackups, log } = context;
  const before = accounting.query({ name: "nightly-backup" });
  const password = change.password ?? (change.user === "" ? "" : undefined);
  const plan = await buildPlan(context, before, { ...change, ...defined({ password }) });
  if (isRefusal(plan)) return plan;
  // Generate a recovery key only the first time, so that the key that was written down opens every backup.
  const key = change.passphrase === undefined && !before ? generateRecoveryKey(context.random) : undefined;
  const passphrase = change.passphrase ?? key;
  const sealed: Partial<BackupSecrets> = defined({
    passphrase: passphrase && secrets.encrypt(passphrase),
    password: password === undefined ? undefined : secrets.encrypt(password),
  });
  const set = await accounting.execute({
    name: "set-nightly-backup",
    by,
    plan,
    secrets: sealed,
    ...defined({ version: change.version }),
  });
  if (isRefusal(set)) return set;
  // Run the first backup at once, so that a mistake shows while the administrator is still there.
  void nightlyBackups
    .runDue()
    .catch((error: unknown) => log.error("the nightly backup did not begin", { error }));
  return defined({ key });
}

/**
 * Builds the settings for nightly backups. Refuses a backup folder that cannot be written to. Also refuses a
 * change of file server that comes without a new password.
 */
async function buildPlan(
  core: Core,
  before: NightlyBackup | undefined,
  input: PlanInput,
): Promise<BackupPlan | Refusal> {
  const folder = input.folder === undefined ? before?.folder : normalizeFolder(input.folder);
  if (folder === undefined) return badInput("folder", "missing");
  const { at = before?.at ?? backupDefaults.at, keep = before?.keep ?? backupDefaults.keep } = input;
  const plan = { at, keep, folder, zone: core.zone };
  if (folder.startsWith("//")) {
    const isElsewhere = before?.folder.startsWith("//") && serverOf(before.folder) !== serverOf(folder);
    if (isElsewhere && input.password === undefined) return refuseWithoutSecret("password");
    return { ...plan, ...defined({ user: (input.user ?? before?.user) || undefined }) };
  }
  if (!folder.startsWith("/")) return badInput("folder", "backup-folder");
  if (`${folder}${sep}`.startsWith(`${resolve(core.data)}${sep}`)) return badInput("folder", "own-data");
  if (folder === before?.folder) {
    const otherDisk = before.otherDisk || (await isOnOtherDisk(folder, core.data).catch(() => false));
    return otherDisk ? { ...plan, otherDisk } : plan;
  }
  const failure = await createLocalBackupFolder({ plan, data: core.data, box: core.box }).problem();
  if (failure) return refuse("backup-not-made", { detail: failure.problem });
  return (await isOnOtherDisk(folder, core.data)) ? { ...plan, otherDisk: true } : plan;
}

/** Normalises a typed folder: a local path, or a file server's path, possibly in Windows notation. */
function normalizeFolder(input: string): string {
  const path = normalizeFolderPath(input);
  if (path.startsWith("//")) return path;
  return path.startsWith("/") ? resolve(path) : path;
}
