// Makes a backup every night: sealed and verified on this box first, then brought to its folder. One box of a cluster does it, whichever
// reaches the folder and comes first. Old backups are deleted only after a new one is safe.
import { stat, rm } from "node:fs/promises";
import { join } from "node:path";
import type { Accounting } from "../../accounting.ts";
import type { Actor } from "../../domain/actor.ts";
import { dateAt } from "../../domain/calendar.ts";
import type { ClockTrust } from "../../domain/clock-trust.ts";
import type { BoxId } from "../../domain/ids.ts";
import { type BackupFile, dueSince, type NightlyBackup, outlived } from "../../domain/nightly-backup.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import { daysAgo } from "../../domain/retention.ts";
import type { Secrets } from "../../runtime/secrets.ts";
import { forgetBackup } from "../privacy/index.ts";
import { verifyBackup } from "./restore/verify-backup.ts";
import type { Clock } from "../../runtime/clock.ts";
import { isFault } from "../../runtime/faults.ts";
import type { Log } from "../../runtime/log.ts";
import { every, type ScheduledTask } from "../../runtime/schedule.ts";
import { fileName } from "../../runtime/outgoing/smb-client.ts";
import { type BackupFolder, type FolderFailure, hashOfFile, localFolder, sharedFolder } from "./folders.ts";
import type { BackupResult } from "./backup-file.ts";
import { errorMessage } from "../../domain/error-message.ts";

export interface NightlyBackupsParts {
  /** The data directory. */
  readonly data: string;
  readonly box: BoxId;
  readonly boxName: () => string;
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly secrets: Pick<Secrets, "unseal">;
  readonly backup: (file: string, passphrase: string) => Promise<BackupResult | Refusal>;
  /** Records a backup that is safe in its folder. `file`: on a disk of this machine. */
  readonly record: (backup: BackupResult, file: string | undefined) => Promise<void>;
  readonly trust: () => ClockTrust;
  readonly clock: Clock;
  readonly log: Log;
}

const lookEveryMs = 60_000;
/** Time for which a box that does not reach the folder leaves the backup to the others. */
const othersFirstMs = 15 * 60_000;
/** Name of a backup in the data directory while it is made; a crash leaves at most one. */
const madeName = "nightly.backup";

/** Looks regularly whether a nightly backup is due, makes it, and deletes old ones. */
export class NightlyBackups {
  readonly #parts: NightlyBackupsParts;
  readonly #by: Actor;
  #running: Promise<FolderFailure | undefined> | undefined;

  constructor(parts: NightlyBackupsParts) {
    this.#parts = parts;
    this.#by = { kind: "box", name: parts.box };
  }

  start(): ScheduledTask {
    return every(lookEveryMs, "nightly backup", () => this.runDue(), this.#parts);
  }

  async runDue(): Promise<void> {
    const { accounting, box, clock } = this.#parts;
    const plan = accounting.query({ name: "nightly-backup" });
    const since = plan && dueSince(plan, box, clock.now());
    if (!plan || since === undefined) return;
    const isEarly = clock.now() - since < othersFirstMs;
    if (isEarly && this.#hasOthers() && (await this.#folderOf(plan).problem())) return;
    await this.#begin(false);
  }

  /** Makes one now, and answers when it is safe in its folder. */
  async run(): Promise<Refusal | undefined> {
    if (!this.#parts.accounting.query({ name: "nightly-backup" }))
      return refuse("bad-input", { field: "folder", detail: "missing" });
    const ended = await this.#begin(true);
    return ended === undefined || isRefusal(ended)
      ? ended
      : refuse("backup-not-made", { detail: ended.problem });
  }

  #hasOthers(): boolean {
    const { accounting, box } = this.#parts;
    return accounting
      .query({ name: "boxes" })
      .some(({ id, role, removed }) => id !== box && role === "voter" && !removed);
  }

  async #begin(asked: boolean): Promise<FolderFailure | Refusal | undefined> {
    if (this.#running) return this.#running;
    const { accounting, box } = this.#parts;
    const begun = await accounting.execute({
      name: "begin-nightly-backup",
      by: this.#by,
      box,
      ...(asked ? { asked } : {}),
    });
    const plan = accounting.query({ name: "nightly-backup" });
    if (isRefusal(begun)) return begun;
    if (!begun.mine || !plan) return refuse("backup-under-way");
    this.#running ??= this.#make(plan).finally(() => {
      this.#running = undefined;
    });
    return this.#running;
  }

  async #make(plan: NightlyBackup): Promise<FolderFailure | undefined> {
    const { accounting, box, clock, log } = this.#parts;
    const end = { name: "end-nightly-backup", by: this.#by, box, folder: plan.folder } as const;
    const made = await this.#write(plan).catch(failureOf);
    if ("problem" in made) {
      log.error("the nightly backup failed", { folder: plan.folder, ...made });
      await accounting.execute({ ...end, failure: made });
      return made;
    }
    await accounting.execute({ ...end, file: made });
    log.info("the nightly backup is made", {
      folder: plan.folder,
      file: made.name,
      bytes: made.bytes,
      ms: clock.now() - made.at,
    });
    const gone = await this.#removeOld();
    if (gone.length > 0) await accounting.execute({ ...end, gone });
    return undefined;
  }

  async #write(plan: NightlyBackup): Promise<Omit<BackupFile, "box"> | FolderFailure> {
    const { data, accounting, secrets, backup, record, clock, boxName } = this.#parts;
    const at = clock.now();
    const passphrase = secrets.unseal(accounting.query({ name: "backup-secrets" })?.passphrase ?? "");
    if (passphrase === undefined) return { problem: "passphrase-lost" };
    const folder = this.#folderOf(plan);
    const problem = await folder.problem();
    if (problem) return problem;
    const file = join(data, madeName);
    try {
      const made = await backup(file, passphrase);
      if (isRefusal(made)) return { problem: "backup-failed", told: made.refused };
      await verifyBackup(file, passphrase);
      const { size: bytes } = await stat(file);
      const name = fileName(`${boxName()}-${dateAt(at, plan.zone)}.backup`);
      const saved = await folder.save({ file, name, bytes, sha256: await hashOfFile(file) });
      if ("problem" in saved) return saved;
      await record(made, isShared(plan) ? undefined : join(plan.folder, saved.name));
      await folder.keepErased(accounting.query({ name: "erasures" }));
      return { name: saved.name, at, bytes };
    } finally {
      await rm(file, { force: true });
    }
  }

  /** Answers the names of those that are gone. One that cannot be deleted now goes with the next backup. */
  async #removeOld(): Promise<readonly string[]> {
    const { data, accounting, clock, trust } = this.#parts;
    const plan = accounting.query({ name: "nightly-backup" });
    if (!plan) return [];
    const trusted = trust();
    // A wrong clock deletes nothing: set forward, it would make every backup too old.
    const isClockRight = trusted.trusted || trusted.byMs === undefined;
    const until = isClockRight ? daysAgo(clock.now(), accounting.query({ name: "retention" }).backups) : 0;
    const folder = this.#folderOf(plan);
    const gone: string[] = [];
    for (const file of outlived(plan, until)) {
      if (!(await folder.remove(file))) continue;
      gone.push(file.name);
      if (!isShared(plan)) await forgetBackup(data, join(plan.folder, file.name));
    }
    return gone;
  }

  #folderOf(plan: NightlyBackup): BackupFolder {
    const { data, box, accounting, secrets, clock } = this.#parts;
    if (!isShared(plan)) return localFolder({ plan, data, box });
    const password = secrets.unseal(accounting.query({ name: "backup-secrets" })?.password ?? "") ?? "";
    return sharedFolder({ plan, password, box, clock });
  }
}

const isShared = ({ folder }: Pick<NightlyBackup, "folder">): boolean => folder.startsWith("//");

function failureOf(error: unknown): FolderFailure {
  const isFull = (error as NodeJS.ErrnoException).code === "ENOSPC" || isFault(error, "disk-full");
  return {
    problem: isFull ? "box-full" : "backup-failed",
    told: errorMessage(error),
  };
}
