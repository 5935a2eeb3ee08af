// Makes a backup every night: it is encrypted and verified locally, then copied to the backup folder. In a
// cluster, the first voter that can reach the folder does this. Old backups are deleted only after a new one is
// stored.
import { rm, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Accounting } from "#accounting.ts";
import type { Verifier } from "#books/index.ts";
import type { Core } from "#core.ts";
import type { Actor } from "#domain/access/actor.ts";
import type { ClockTrust } from "#domain/boxes/clock-trust.ts";
import {
  type BackupFile,
  type BackupSecrets,
  backupDueSince,
  isOnOwnDisk,
  listExpiredBackups,
  type NightlyBackup,
} from "#domain/boxes/nightly-backup.ts";
import { dateAt } from "#domain/calendar.ts";
import { defined } from "#domain/defined.ts";
import { errorMessage } from "#domain/error-message.ts";
import type { BoxId } from "#domain/ids.ts";
import { daysAgo } from "#domain/people/personal-data-retention.ts";
import { badInput, isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { forgetBackup } from "#features/privacy/index.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";
import { isFault } from "#runtime/faults.ts";
import { toSafeFileName } from "#runtime/outgoing/smb-client.ts";
import { runEvery, type ScheduledTask } from "#runtime/periodic-tasks.ts";
import {
  type BackupFolder,
  createLocalBackupFolder,
  createSharedBackupFolder,
  type FolderFailure,
  hashFile,
} from "./backup-destinations.ts";
import type { BackupResult } from "./backup-file.ts";
import { UnusableBackup } from "./flaw.ts";
import { verifyBackup } from "./restore/verify-backup.ts";

export interface NightlyBackupsParts extends Pick<Core, "data" | "box" | "clock" | "log"> {
  readonly boxName: () => string;
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly secrets: Pick<Secrets, "decrypt">;
  readonly backup: (file: string, passphrase: string) => Promise<BackupResult | Refusal>;
  /** Records a backup that has been stored successfully. `file` is its path, if it is on a local disk. */
  readonly record: (
    backup: Pick<BackupResult, "journals">,
    file: string | undefined,
    passphrase: string,
    isOnOwnDisk: boolean,
  ) => Promise<void>;
  readonly trust: () => ClockTrust;
  readonly verifier?: Pick<Verifier, "isDamaged">;
}

const checkIntervalMs = 60_000;
/** How long a box that cannot reach the folder waits for another box to make the backup. */
const deferToOtherBoxesMs = 15 * 60_000;
/** The temporary file in the data directory. The name is fixed so that crashes leave at most one behind. */
const tempFileName = "nightly.backup";
const fetchedFileName = "fetched.backup";

/** Periodically checks whether a nightly backup is due, makes it, and deletes old ones. */
export class NightlyBackups {
  readonly #parts: NightlyBackupsParts;
  readonly #by: Actor;
  #running: Promise<FolderFailure | undefined> | undefined;

  constructor(parts: NightlyBackupsParts) {
    this.#parts = parts;
    this.#by = { kind: "box", name: parts.box };
  }

  start(): ScheduledTask {
    return runEvery(checkIntervalMs, "nightly backup", () => this.runDue(), this.#parts);
  }

  async runDue(): Promise<void> {
    const { accounting, box, clock } = this.#parts;
    if (accounting.query({ name: "box", id: box })?.role === "observer") return;
    const plan = accounting.query({ name: "nightly-backup" });
    if (plan?.files[0]) await this.#recordPassphrase();
    const since = plan && backupDueSince(plan, box, clock.now());
    if (!plan || since === undefined) return;
    const isEarly = clock.now() - since < deferToOtherBoxesMs;
    if (isEarly && this.#hasOtherVoters() && (await this.#folderOf(plan).problem())) return;
    await this.#begin(false);
  }

  /** Releases before 0.5 made nightly backups without recording their passphrase for a takeover. */
  async #recordPassphrase(): Promise<void> {
    const { accounting, record } = this.#parts;
    if (accounting.query({ name: "site-proofs" }).passphrases.nightly) return;
    const passphrase = this.#secret("passphrase");
    if (passphrase !== undefined) await record({ journals: [] }, undefined, passphrase, true);
  }

  #secret(name: keyof BackupSecrets): string | undefined {
    const { accounting, secrets } = this.#parts;
    return secrets.decrypt(accounting.query({ name: "backup-secrets" })?.[name] ?? "");
  }

  /** Makes a backup now and resolves when it is stored in the backup folder. */
  async run(): Promise<Refusal | undefined> {
    if (!this.#parts.accounting.query({ name: "nightly-backup" })) return badInput("folder", "missing");
    const outcome = await this.#begin(true);
    return outcome === undefined || isRefusal(outcome)
      ? outcome
      : refuse("backup-not-made", { detail: outcome.problem, ...defined({ told: outcome.told }) });
  }

  /** Reads the newest backup to its end as a restore would, then tests that the folder takes the next one. */
  async verifyLatest(): Promise<FolderFailure | undefined> {
    const { data, accounting } = this.#parts;
    const plan = accounting.query({ name: "nightly-backup" });
    const latest = plan?.files[0];
    if (!plan || !latest) return { problem: "disk-missing" };
    const passphrase = this.#secret("passphrase");
    if (passphrase === undefined) return { problem: "passphrase-lost" };
    const file = join(data, fetchedFileName);
    try {
      const failure = await this.#folderOf(plan).fetch(latest, file);
      if (failure) return failure;
      await verifyBackup(file, passphrase);
      return await this.#tryWriting(plan, file);
    } catch (error) {
      if (!(error instanceof UnusableBackup)) return toFolderFailure(error);
      return { problem: error.flaw === "backup-passphrase" ? "passphrase-lost" : "file-altered" };
    } finally {
      await rm(file, { force: true });
    }
  }

  /** Saves a small file in the way of a backup, and deletes it. It overwrites the local `file`. */
  async #tryWriting(plan: NightlyBackup, file: string): Promise<FolderFailure | undefined> {
    const { box, clock } = this.#parts;
    const folder = this.#folderOf(plan);
    const text = "test";
    await writeFile(file, text);
    const sample = {
      file,
      name: "quoin-test.txt",
      id: `${box}-test`,
      bytes: text.length,
      sha256: await hashFile(file),
    };
    const saved = (await folder.problem()) ?? (await folder.save(sample));
    if ("problem" in saved) return saved;
    await folder.remove({ name: saved.name, box, at: clock.now(), bytes: sample.bytes });
    return undefined;
  }

  #hasOtherVoters(): boolean {
    const { accounting, box } = this.#parts;
    return accounting
      .query({ name: "boxes" })
      .some(({ id, role, removed }) => id !== box && role === "voter" && !removed);
  }

  async #begin(isManual: boolean): Promise<FolderFailure | Refusal | undefined> {
    if (this.#running) return this.#running;
    // Another box takes the night, and no sound backup expires.
    if (this.#parts.verifier?.isDamaged) return refuse("backup-not-made", { detail: "ledger-damaged" });
    const { accounting, box } = this.#parts;
    const claim = await accounting.execute({
      name: "begin-nightly-backup",
      by: this.#by,
      box,
      ...(isManual ? { asked: isManual } : {}),
    });
    const plan = accounting.query({ name: "nightly-backup" });
    if (isRefusal(claim)) return claim;
    if (!claim.mine || !plan) return refuse("backup-under-way");
    this.#running ??= this.#makeAndRecord(plan).finally(() => {
      this.#running = undefined;
    });
    return this.#running;
  }

  async #makeAndRecord(plan: NightlyBackup): Promise<FolderFailure | undefined> {
    const { accounting, box, clock, log } = this.#parts;
    const end = { name: "end-nightly-backup", by: this.#by, box, folder: plan.folder } as const;
    const result = await this.#write(plan).catch(toFolderFailure);
    if ("problem" in result) {
      log.error("the nightly backup failed", { folder: plan.folder, ...result });
      await accounting.execute({ ...end, failure: result });
      return result;
    }
    await accounting.execute({ ...end, file: result });
    log.info("the nightly backup is made", {
      folder: plan.folder,
      file: result.name,
      bytes: result.bytes,
      ms: clock.now() - result.at,
    });
    const deletedNames = await this.#removeOld();
    if (deletedNames.length > 0) await accounting.execute({ ...end, gone: deletedNames });
    return undefined;
  }

  async #write(plan: NightlyBackup): Promise<Omit<BackupFile, "box"> | FolderFailure> {
    const { data, backup, record, clock, boxName } = this.#parts;
    const at = clock.now();
    const passphrase = this.#secret("passphrase");
    if (passphrase === undefined) return { problem: "passphrase-lost" };
    const folder = this.#folderOf(plan);
    const problem = await folder.problem();
    if (problem) return problem;
    const file = join(data, tempFileName);
    try {
      const result = await backup(file, passphrase);
      if (isRefusal(result)) return { problem: "backup-failed", told: result.refused };
      // The backup's own verification may be the first to find damage, and the file then lacks rows.
      if (this.#parts.verifier?.isDamaged) return { problem: "backup-failed", told: "ledger-damaged" };
      await verifyBackup(file, passphrase);
      const { size: bytes } = await stat(file);
      const name = toSafeFileName(`${boxName()}-${dateAt(at, plan.zone)}.backup`);
      const saved = await folder.save({ file, name, bytes, sha256: await hashFile(file) });
      if ("problem" in saved) return saved;
      await record(
        result,
        isShared(plan) ? undefined : join(plan.folder, saved.name),
        passphrase,
        isOnOwnDisk(plan),
      );
      return { name: saved.name, at, bytes };
    } finally {
      await rm(file, { force: true });
    }
  }

  /**
   * Deletes expired backups and returns their names. A file that cannot be deleted is retried after the next
   * backup.
   */
  async #removeOld(): Promise<readonly string[]> {
    const { data, accounting, clock, trust } = this.#parts;
    const plan = accounting.query({ name: "nightly-backup" });
    if (!plan) return [];
    // Expire by age only if the clock is confirmed: a clock set forward would make every backup look too old.
    const { backups: days } = accounting.query({ name: "retention" });
    const until = trust().trusted ? daysAgo(clock.now(), days) : 0;
    const folder = this.#folderOf(plan);
    const deletedNames: string[] = [];
    for (const file of listExpiredBackups(plan, until)) {
      if (!(await folder.remove(file))) continue;
      deletedNames.push(file.name);
      if (!isShared(plan)) await forgetBackup(data, join(plan.folder, file.name));
    }
    return deletedNames;
  }

  #folderOf(plan: NightlyBackup): BackupFolder {
    const { data, box, accounting, clock } = this.#parts;
    const isRemoved = (maker: BoxId): boolean =>
      accounting.query({ name: "boxes" }).some(({ id, removed }) => id === maker && removed !== undefined);
    if (!isShared(plan)) return createLocalBackupFolder({ plan, data, box, isRemoved });
    return createSharedBackupFolder({ plan, password: this.#secret("password") ?? "", box, clock });
  }
}

const isShared = ({ folder }: Pick<NightlyBackup, "folder">): boolean => folder.startsWith("//");

function toFolderFailure(error: unknown): FolderFailure {
  const isFull = (error as NodeJS.ErrnoException).code === "ENOSPC" || isFault(error, "disk-full");
  return {
    problem: isFull ? "box-full" : "backup-failed",
    told: errorMessage(error),
  };
}
