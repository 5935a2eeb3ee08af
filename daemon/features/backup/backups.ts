// Makes backups for the API: into a file of this machine, to download, or every night.
import { once } from "node:events";
import { createReadStream } from "node:fs";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import type { Readable } from "node:stream";
import type { Accounting } from "../../accounting.ts";
import { backupBox, type BackupResult } from "./backup-file.ts";
import { momentOf } from "../../boxes/backup-moment.ts";
import { NightlyBackups, type NightlyBackupsParts } from "./nightly-backups.ts";
import { rememberBackup } from "../privacy/index.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import type { BackupContext } from "./service.ts";
import { authorityOf } from "./authority.ts";
import type { Books } from "../../books/index.ts";
import type { BoxId } from "../../domain/ids.ts";
import type { Clock } from "../../runtime/clock.ts";
import type { Random } from "../../runtime/random.ts";
import type { Engine } from "../../boxes/engine.ts";

/** File of a download in the data directory, while it is made; a crash leaves at most one. */
const takenName = "taken.backup";

interface Parts extends Pick<BackupContext, "data" | "log"> {
  readonly clock: Pick<BackupContext["clock"], "now">;
  readonly backup: BackupContext["backup"];
  readonly accounting: Pick<Accounting, "query" | "execute">;
}

/** Boxes named in one command: each writes a key, of 512 that a transaction takes. */
const boxesAtOnce = 200;

/** Backups for the API: into a file, which is recorded, or to download, one at a time. */
export function backupsOf({
  data,
  backup,
  ...parts
}: Parts): Pick<BackupContext, "data" | "backup" | "takeBackup"> {
  let isUnderWay = false;
  const takeBackup: BackupContext["takeBackup"] = async (passphrase, signal) => {
    if (isUnderWay) return refuse("backup-under-way");
    isUnderWay = true;
    try {
      const file = join(data, takenName);
      const made = await backup(file, passphrase);
      return isRefusal(made) ? made : await taken(file, signal);
    } finally {
      isUnderWay = false;
    }
  };
  return {
    data,
    backup: async (file, passphrase) => {
      const written = await backup(file, passphrase);
      if (isRefusal(written)) return written;
      await record({ data, ...parts }, written, file);
      return written;
    },
    takeBackup,
  };
}

interface NightlyParts extends Omit<Parts, "clock">, Pick<NightlyBackupsParts, "box" | "secrets" | "clock"> {
  readonly config: { readonly box: { readonly name: string } };
  readonly time: { readonly trust: NightlyBackupsParts["trust"] };
}

/** Connects the nightly backups with this box's name, clock, log and record of backups. */
export const nightlyBackupsOf = (parts: NightlyParts): NightlyBackups =>
  new NightlyBackups({
    ...parts,
    boxName: () => parts.config.box.name,
    record: (backup, file) => record(parts, backup, file),
    trust: () => parts.time.trust(),
    log: parts.log.child("backup"),
  });

/**
 * Records a backup that is safe: boxes may forget journal entries after it, and one on a disk of this machine is deleted when its time is
 * over. A download does not count: it may never have arrived.
 */
async function record(
  { data, accounting, log, clock }: Omit<Parts, "backup">,
  { journals }: BackupResult,
  file: string | undefined,
): Promise<void> {
  if (file !== undefined)
    await rememberBackup(data, { file, madeAt: clock.now() }, accounting.query({ name: "erasures" })).catch(
      (error: unknown) => log.warn("a backup is not in the list of those to be deleted", { error }),
    );
  await forgettable(accounting, journals).catch((error: unknown) =>
    log.warn("journals are kept until the next backup", { error }),
  );
}

async function forgettable(
  accounting: Parts["accounting"],
  journals: BackupResult["journals"],
): Promise<void> {
  for (let from = 0; from < journals.length; from += boxesAtOnce) {
    const boxes = journals.slice(from, from + boxesAtOnce);
    await accounting.execute({ name: "record-backup", by: { kind: "operator", name: "backup" }, boxes });
  }
}

/**
 * Made whole first: a slow reader would hold the store's pages for as long as it reads. Then read from a file that has no name any more, so that
 * nothing of it stays, however its reader ends.
 */
async function taken(file: string, signal: AbortSignal): Promise<Readable> {
  const input = createReadStream(file);
  await once(input, "open");
  await rm(file);
  const leave = (): void => void input.destroy();
  if (signal.aborted) leave();
  else signal.addEventListener("abort", leave, { once: true });
  return input;
}

interface FileBackupParts {
  readonly data: string;
  readonly box: BoxId;
  readonly config: { readonly box: { readonly name: string } };
  readonly version: string;
  readonly engine: Engine;
  readonly books: Books;
  readonly clock: Clock;
  readonly random: Random;
}

/** Into a new file of this machine. */
export const backupsTo =
  ({ engine, config, version, ...parts }: FileBackupParts) =>
  (file: string, passphrase?: string): Promise<BackupResult | Refusal> => {
    const { data, box, books, clock } = parts;
    const boxName = config.box.name;
    const made = () => ({ madeAt: clock.now(), box, name: boxName, version });
    const authority = () => authorityOf(data, { ...parts, boxName });
    return backupBox(
      file,
      { ...parts, made, authority, moment: () => momentOf(engine, books, clock) },
      passphrase,
    );
  };
