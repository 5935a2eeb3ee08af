// Backups that the box makes by itself: when, where, and how the last one went.
import { resolve, sep } from "node:path";
import { recoveryKey } from "../backup-file.ts";
import { isOnOtherDisk, localFolder } from "../folders.ts";
import { defined } from "../../../domain/defined.ts";
import {
  type BackupFailure,
  type BackupPlan,
  type BackupSecrets,
  isRunning,
  type NightlyBackup,
} from "../../../domain/nightly-backup.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import { serverOf, typedFolder } from "../../../domain/scan.ts";
import { backupFailureFacts } from "../../../words/backup-failure.ts";
import { type Language, say } from "../../../words/index.ts";
import type { nightlyBackupRoutes, NightlyBackupView } from "../routes/nightly-backup.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { BackupContext } from "../service.ts";

const usual = { at: "02:00", keep: 14 };

export const nightlyBackupHandlers: Handlers<typeof nightlyBackupRoutes, BackupContext> = {
  "GET /api/v1/nightly-backup": (deps, { language }) => viewOf(deps, language),

  "PUT /api/v1/nightly-backup": async (deps, { by, body, language }) => {
    const { accounting, secrets, nightlyBackups, log } = deps;
    const before = accounting.ask({ name: "nightly-backup" });
    const plan = await planOf(deps, before, body);
    if (isRefusal(plan)) return plan;
    // Only the first time: a backup of yesterday stays readable with the key that was written down.
    const key = body.passphrase === undefined && !before ? recoveryKey(deps.random) : undefined;
    const passphrase = body.passphrase ?? key;
    const sealed: Partial<BackupSecrets> = defined({
      passphrase: passphrase && secrets.seal(passphrase),
      password: body.password === undefined ? undefined : secrets.seal(body.password),
    });
    const set = await accounting.propose({
      name: "set-nightly-backup",
      by,
      plan,
      secrets: sealed,
      ...defined({ version: body.version }),
    });
    if (isRefusal(set)) return set;
    // A first backup is due at once: a mistake shows while its author is there.
    void nightlyBackups
      .runDue()
      .catch((error: unknown) => log.error("the nightly backup did not begin", { error }));
    return { ...viewOf(deps, language), ...defined({ key }) };
  },

  "DELETE /api/v1/nightly-backup": ({ accounting }, { by }) =>
    accounting.propose({ name: "remove-nightly-backup", by }),

  "POST /api/v1/nightly-backup/run": async (deps, { language }) =>
    (await deps.nightlyBackups.run()) ?? viewOf(deps, language),
};

interface TypedPlan extends Partial<Pick<BackupPlan, "at" | "folder" | "user" | "keep">> {
  readonly password?: string;
}

/** Refused where nothing could be written, or where the password of one server would go to another. */
async function planOf(
  deps: BackupContext,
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
  if (deps.accounting.ask({ name: "box", id: deps.box })?.role === "observer") return refuse("box-observes");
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

function viewOf({ accounting, clock }: BackupContext, language: Language): NightlyBackupView {
  const backup = accounting.ask({ name: "nightly-backup" });
  if (!backup) return { version: 0, running: false };
  const { at, folder, user, keep, otherDisk = false, paused = false, version = 1, files, failure } = backup;
  const [last] = files;
  return {
    plan: {
      at,
      folder,
      keep,
      paused,
      sameDisk: !otherDisk && !folder.startsWith("//"),
      ...defined({ user }),
    },
    version,
    running: isRunning(backup, clock.now()),
    ...defined({
      last: last && { at: last.at, name: last.name, bytes: last.bytes, files: files.length },
      failure: failure && failureView(failure, language),
    }),
  };
}

function failureView(
  { at, problem }: BackupFailure,
  language: Language,
): NonNullable<NightlyBackupView["failure"]> {
  const facts = backupFailureFacts(language, problem);
  return { at, problem, sentence: say(language, "doctor.backup-failed", facts), remedy: facts.remedy };
}
