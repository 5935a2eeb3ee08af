// Restores a backup that was uploaded in the console. The upload is saved to a file, verified in a separate
// folder and compared with the current data. A restart then replaces the current data with it.
import { open, rm, statfs } from "node:fs/promises";
import { join } from "node:path";
import type { Accounting } from "#accounting.ts";
import type { Books, Keeper } from "#books/index.ts";
import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import { revenueAccount, suspenseAccount } from "#domain/ids.ts";
import { isHeld, isReleased } from "#domain/jobs/job.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { badInput, isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { totalAmount } from "#domain/sum.ts";
import { dayMs } from "#domain/time-units.ts";
import { saveErasedList } from "#features/privacy/index.ts";
import type { Clock } from "#runtime/clock.ts";
import { yieldToEventLoop } from "#runtime/event-loop.ts";
import { makeDirectory } from "#runtime/files.ts";
import type { Log } from "#runtime/logs/log.ts";
import { uuidv7 } from "#runtime/random.ts";
import type { RestoreDecision } from "#start-up/restart-state.ts";
import { listDiskFolders } from "./plugged-disks.ts";
import { readMounts } from "./private-tmp.ts";
import {
  bringLaterChanges,
  type PreparedBackup,
  type RestoreState,
  restoreFolderOf,
  UnusableBackup,
} from "./restore/restore.ts";
import type { RestoreView } from "./routes/restore.ts";

export interface RestoreParts extends Pick<Core, "data" | "box" | "random"> {
  readonly config: { readonly box: { readonly name: string } };
  readonly accounting: Pick<Accounting, "query">;
  readonly books: Pick<Books, "rows" | "hashOf" | "soundRows">;
  readonly keeper: Pick<Keeper, "settled">;
  readonly clock: Pick<Clock, "now" | "after">;
  readonly log: Pick<Log, "warn">;
  /** Result of the last restore. */
  readonly restored: RestoreState;
  readonly prepareRestore: (file: string, passphrase: string | undefined) => Promise<PreparedBackup>;
  readonly restore: (decision: RestoreDecision) => void;
}

/**
 * Largest upload, about eight million rows. Larger backups are restored from the command line, since a
 * browser would upload for an hour.
 */
const maxUploadBytes = 4 * 1024 ** 3;
/**
 * Free disk space needed for a restore, as a multiple of the uploaded backup's size. A store and a ledger are
 * unpacked from the backup while printing continues.
 */
const diskSpaceFactor = 3;
const minFreeBytes = 256 * 1024 ** 2;
/** Rows compared before yielding to the event loop. */
const rowsPerBatch = 200;

/** An upload holds everybody's data, so one that nobody restores is deleted after this time. */
const uploadLifetimeMs = dayMs;

interface UploadedBackup {
  readonly id: string;
  readonly bytes: number;
  readonly prepared: PreparedBackup;
}

export function createRestores(parts: RestoreParts): { readonly restores: Restores } {
  const { data, restored } = parts;
  let uploaded: UploadedBackup | undefined;
  let isUnderWay = false;
  let cancelExpiry = (): void => undefined;

  const discard = async (): Promise<void> => {
    cancelExpiry();
    uploaded = undefined;
    await rm(restoreFolderOf(data), { recursive: true, force: true });
  };

  const receiveUpload = async (
    document: AsyncIterable<Uint8Array>,
    passphrase: string | undefined,
  ): Promise<RestoreView | Refusal> => {
    await discard();
    const file = join(restoreFolderOf(data), "upload");
    const bytes = await writeUpload(file, data, document);
    if (isRefusal(bytes)) return bytes;
    const prepared = await parts.prepareRestore(file, passphrase).catch(toBackupRefusal);
    await rm(file, { force: true });
    if (isRefusal(prepared)) return prepared;
    if (!prepared.hasAdministrator) return refuse("backup-unusable", { detail: "backup-unclaimed" });
    uploaded = { id: uuidv7(parts.clock.now(), parts.random), bytes, prepared };
    cancelExpiry = parts.clock.after(uploadLifetimeMs, () => {
      if (isUnderWay) return;
      discard().catch((error: unknown) => parts.log.warn("an uploaded backup was not deleted", { error }));
    });
    return buildRestoreView(parts, uploaded);
  };

  return {
    restores: {
      failure: restored.is === "undone" ? restored.why : undefined,
      findUploaded: async () => uploaded && buildRestoreView(parts, uploaded),
      upload: async (document, passphrase) => {
        if (isUnderWay) return refuse("restore-under-way");
        isUnderWay = true;
        try {
          const view = await receiveUpload(document, passphrase);
          if (isRefusal(view)) await discard();
          return view;
        } finally {
          isUnderWay = false;
        }
      },
      discard: async () => {
        if (isUnderWay) return refuse("restore-under-way");
        await discard();
        return undefined;
      },
      runAlone: async (restore) => {
        if (isUnderWay) return refuse("restore-under-way");
        isUnderWay = true;
        let isBegun = false;
        try {
          await discard();
          const refusal = await restore().catch(toBackupRefusal);
          isBegun = !refusal;
          return refusal;
        } finally {
          if (!isBegun) await discard();
          isUnderWay = isBegun;
        }
      },
      begin: async ({ id, name, by }) => {
        if (uploaded === undefined || uploaded.id !== id || isUnderWay)
          return refuse("backup-unusable", { detail: "backup-gone" });
        if (name.trim().toLowerCase() !== parts.config.box.name.toLowerCase())
          return badInput("name", "box-name", { box: parts.config.box.name });
        isUnderWay = true; // never reset, so no upload can replace this one before the restart
        const { prepared } = uploaded;
        const lost = await summarizeLostRows(parts, prepared);
        const { about, places } = prepared;
        // Save the list of erased users. The backup may be older than their erasure, so the box erases them
        // again when it starts.
        await saveErasedList(parts.data, parts.accounting.query({ name: "erasures" }));
        // A new box knows neither, but the stick with the backups may be plugged in.
        for (const folder of listDiskFolders(await readMounts()))
          await bringLaterChanges(parts.data, folder).catch((error: unknown) =>
            parts.log.warn("a disk's erasures and revocations were not read", { folder, error }),
          );
        const request = {
          id,
          by,
          ...(about === undefined ? {} : { madeAt: about.madeAt }),
          rowsLost: lost.rows,
        };
        parts.restore({ places, ofAnother: prepared.box !== parts.box, asked: request });
        return undefined;
      },
    },
  };
}

function toBackupRefusal(error: unknown): Refusal {
  if (error instanceof UnusableBackup) return refuse("backup-unusable", { detail: error.flaw });
  throw error;
}

/** Writes the upload to a file and returns its size in bytes. */
async function writeUpload(
  file: string,
  data: string,
  document: AsyncIterable<Uint8Array>,
): Promise<number | Refusal> {
  await makeDirectory(restoreFolderOf(data));
  const { bavail, bsize } = await statfs(data);
  const room = Math.floor((bavail * bsize - minFreeBytes) / diskSpaceFactor);
  const out = await open(file, "wx", 0o600);
  let bytes = 0;
  try {
    for await (const chunk of document) {
      bytes += chunk.length;
      // Past the limit, keep reading without writing: the client would not receive an early response.
      if (bytes <= maxUploadBytes && bytes <= room) await out.write(chunk);
    }
  } catch (error) {
    const { code, syscall } = error as NodeJS.ErrnoException;
    if (code === "ENOSPC" || code === "EDQUOT")
      return refuse("backup-unusable", { detail: "backup-no-room" });
    if (syscall === "write") throw error;
    return refuse("backup-unusable", { detail: "backup-cut" }); // the client disconnected
  } finally {
    await out.close();
  }
  if (bytes === 0) return refuse("backup-unusable", { detail: "backup-empty" });
  if (bytes > maxUploadBytes) return refuse("backup-unusable", { detail: "backup-too-large" });
  return bytes > room ? refuse("backup-unusable", { detail: "backup-no-room" }) : bytes;
}

async function buildRestoreView(
  parts: RestoreParts,
  { id, bytes, prepared }: UploadedBackup,
): Promise<RestoreView> {
  const { about, authority, awaited, box, boxName, currency, rows, outbox, users, held, credit, lastAt } =
    prepared;
  const jobs = parts.accounting.query({ name: "jobs" });
  const currentJobIds = new Set(jobs.map((job) => job.id));
  const isSame = box === parts.box;
  return {
    id,
    bytes,
    ...(about === undefined ? {} : { madeAt: about.madeAt, version: about.version }),
    ...defined({ authority, replaces: prepared.replaces }),
    awaited: [...awaited],
    box: { id: box, name: about?.name ?? boxName, same: isSame },
    currency,
    users,
    jobs: held.size,
    rows: rows + outbox.size,
    ...defined({ lastAt }),
    credit,
    lost: await summarizeLostRows(parts, prepared),
    documents: {
      here: jobs.filter(isHeld).length,
      // Held documents survive if the backup is from this same box. The box can still decrypt them, and each
      // document's file names its owner.
      kept: isSame ? jobs.filter(isHeld).length : 0,
      missing: [...held].filter((job) => !isSame || !currentJobIds.has(job)).length,
    },
    printing: jobs.filter(isReleased).length,
    confirm: parts.config.box.name,
  };
}

/**
 * Sums up this box's ledger rows that a restore would lose. If this box's ledger is not a continuation of the
 * backup's ledger, all of its rows would be lost.
 */
async function summarizeLostRows(
  parts: RestoreParts,
  { last, outbox }: PreparedBackup,
): Promise<RestoreView["lost"]> {
  await parts.keeper.settled();
  const continuesBackup = last
    ? parts.books.hashOf(last.seq) === last.hash
    : parts.books.rows === 0 || outbox.size > 0;
  const lost = { rows: 0, jobs: 0, paidIn: 0, charged: 0, goesOn: continuesBackup };
  let since: number | undefined;
  let rowCount = 0;
  for (const { row } of parts.books.soundRows(last && continuesBackup ? last.seq : 0)) {
    if (++rowCount % rowsPerBatch === 0) await yieldToEventLoop();
    if (outbox.has(row.id)) continue;
    since ??= row.at;
    lost.rows++;
    if (row.kind === "top-up") lost.paidIn += row.legs[0]?.amount ?? 0;
    if (row.kind === "job") lost.jobs++;
    if (row.kind === "charge" || row.kind === "refund")
      lost.charged -= totalAmount(
        row.legs.filter(({ account }) => account !== revenueAccount && account !== suspenseAccount),
      );
  }
  return { ...lost, ...defined({ since }) };
}

/** Uploads, verifies and applies a backup that is to replace the box's data. */
export interface Restores {
  /** The technical reason why the last restore failed and was rolled back. */
  readonly failure: string | undefined;
  findUploaded(): Promise<RestoreView | undefined>;
  /** Receives and verifies a backup without touching the live data. It replaces any earlier upload. */
  upload(document: AsyncIterable<Uint8Array>, passphrase?: string): Promise<RestoreView | Refusal>;
  discard(): Promise<Refusal | undefined>;
  /** Runs a takeover's restore. Uploads share its folder, so they are refused until it fails or the box restarts. */
  runAlone(restore: () => Promise<Refusal | undefined>): Promise<Refusal | undefined>;
  /**
   * Restarts the box with the uploaded backup, just after answering. `name` is the box's name, typed as a
   * confirmation.
   */
  begin(request: {
    readonly id: string;
    readonly name: string;
    readonly by: Actor;
  }): Promise<Refusal | undefined>;
}
