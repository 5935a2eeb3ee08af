// Checks and saves the plan of the nightly backup: its time, its folder and its secrets.
import type { Core } from "../../core.ts";
import type { Actor } from "../../domain/actor.ts";
import { resolve, sep } from "node:path";
import { recoveryKey } from "./backup-file.ts";
import { isOnOtherDisk, localFolder } from "./folders.ts";
import { defined } from "../../domain/defined.ts";
import type { BackupPlan, BackupSecrets, NightlyBackup } from "../../domain/nightly-backup.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import { serverOf, typedFolder } from "../../domain/scan.ts";
import type { BackupContext } from "./service.ts";

const usual = { at: "02:00", keep: 14 };

interface TypedPlan extends Partial<Pick<BackupPlan, "at" | "folder" | "user" | "keep">> {
  readonly password?: string;
}

interface PlanChange extends TypedPlan {
  readonly passphrase?: string;
  readonly version?: number;
}

/** Saves the plan of the nightly backup. Returns the recovery key if one was generated. */
export async function saveBackupPlan(
  deps: BackupContext,
  change: PlanChange,
  by: Actor,
): Promise<{ readonly key?: string } | Refusal> {
  const { accounting, secrets, nightlyBackups, log } = deps;
  const before = accounting.query({ name: "nightly-backup" });
  const plan = await planOf(deps, before, change);
  if (isRefusal(plan)) return plan;
  // Only the first time: a backup of yesterday stays readable with the key that was written down.
  const key = change.passphrase === undefined && !before ? recoveryKey(deps.random) : undefined;
  const passphrase = change.passphrase ?? key;
  const sealed: Partial<BackupSecrets> = defined({
    passphrase: passphrase && secrets.seal(passphrase),
    password: change.password === undefined ? undefined : secrets.seal(change.password),
  });
  const set = await accounting.execute({
    name: "set-nightly-backup",
    by,
    plan,
    secrets: sealed,
    ...defined({ version: change.version }),
  });
  if (isRefusal(set)) return set;
  // A first backup is due at once: a mistake shows while its author is there.
  void nightlyBackups
    .runDue()
    .catch((error: unknown) => log.error("the nightly backup did not begin", { error }));
  return defined({ key });
}

/** Refused where nothing could be written, or where the password of one server would go to another. */
async function planOf(
  deps: Core,
  before: NightlyBackup | undefined,
  typed: TypedPlan,
): Promise<BackupPlan | Refusal> {
  const folder = typed.folder === undefined ? before?.folder : folderTyped(typed.folder);
  if (folder === undefined) return refuse("bad-input", { field: "folder", detail: "missing" });
  const { at = before?.at ?? usual.at, keep = before?.keep ?? usual.keep } = typed;
  const plan = { at, keep, folder, zone: deps.zone };
  if (folder.startsWith("//")) {
    const isElsewhere = before?.folder.startsWith("//") && serverOf(before.folder) !== serverOf(folder);
    if (isElsewhere && typed.password === undefined)
      return refuse("bad-input", { field: "password", detail: "missing" });
    return { ...plan, ...defined({ user: typed.user ?? before?.user }) };
  }
  if (!folder.startsWith("/")) return refuse("bad-input", { field: "folder", detail: "backup-folder" });
  if (`${folder}${sep}`.startsWith(`${resolve(deps.data)}${sep}`))
    return refuse("bad-input", { field: "folder", detail: "own-data" });
  // An observer makes none: what its own disks hold says nothing.
  if (deps.accounting.query({ name: "box", id: deps.box })?.role === "observer") return refuse("box-observes");
  if (folder === before?.folder) return { ...plan, ...defined({ otherDisk: before.otherDisk }) };
  const failure = await localFolder({ plan, data: deps.data, box: deps.box }).problem();
  if (failure) return refuse("backup-not-made", { detail: failure.problem });
  return (await isOnOtherDisk(folder, deps.data)) ? { ...plan, otherDisk: true } : plan;
}

/** A path of this machine, or one of a file server, which people also copy from Windows. */
function folderTyped(typed: string): string {
  const path = typedFolder(typed);
  if (path.startsWith("//")) return path;
  return path.startsWith("/") ? resolve(path) : path;
}
