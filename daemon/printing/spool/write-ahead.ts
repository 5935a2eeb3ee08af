// The spool's write-ahead log: one file to which a second copy of each new small document is appended. One
// sync of the log makes a whole batch of documents durable. Syncing each new spool file instead would cost a
// file system journal commit per file. After a power cut, the spool files are restored from the log. The log
// has two halves. One half takes new documents while the spool files copied in the other half are synced. The
// first page of each half holds that half's encryption key, and writing a new key there empties the half.
// Each batch starts on a page boundary and has three parts: a u32 length; an encrypted list of the batch's
// files with the slot (first 128 bytes) of each (`daemon/printing/spool/format.ts`); and the rest of each
// file. Reading a half ends at the first batch that cannot be decrypted with that half's key.
import { createSecretKey, type KeyObject } from "node:crypto";
import { closeSync, constants, existsSync, fdatasyncSync, openSync, readSync } from "node:fs";
import { join } from "node:path";
import { crc32 } from "node:zlib";
import { assert } from "#domain/bug.ts";
import type { JobId } from "#domain/ids.ts";
import { sumBy } from "#domain/sum.ts";
import type { Clock } from "#runtime/clock.ts";
import { isMissing } from "#runtime/files.ts";
import type { Random } from "#runtime/random.ts";
import { type Descriptor, datasync, jobFile, sync, withFile, writeAllSync } from "./disk.ts";
import { decrypt, encryptRecord, nonceOf, readSlotSenderTag, slotBytes } from "./format.ts";
import { FileSystemSync } from "./whole-sync.ts";

/**
 * A job's spool file, in pieces. The first piece is the file's 128-byte head (its "slot"), which holds its
 * encrypted key.
 */
export interface JobFile {
  readonly id: JobId;
  readonly pieces: readonly Buffer[];
}

interface LoggedDocument {
  readonly id: JobId;
  /** The first 128 bytes of the spool file, which hold its encrypted key, in base64. */
  readonly slot: string;
  /** Length of the data that follows, and its CRC-32. */
  readonly bytes: number;
  readonly sum: number;
}

interface LogHalf {
  /** Offset in the log's file. */
  readonly start: number;
  key: KeyObject;
  /** The offset at which the next batch of documents will be written. */
  end: number;
  ids: JobId[];
  emptying: Promise<void> | undefined;
}

const fileName = "write-ahead";
const flags = constants.O_RDWR | constants.O_CREAT;
const keyBytes = 32;
const pageBytes = 4096;
/** Size of each of the log's two halves: room for about 500 one-page documents. */
const halfBytes = 16 * 1024 * 1024;
const halfStarts = [0, halfBytes] as const;
/**
 * The log is used in two halves. The half in use is emptied after `calmMs` without a new document, so that
 * later documents find room and an idle disk. It is emptied after `emptyAfterMs` at the latest. That limit
 * matters because, until then, the log still holds copies of deleted documents that the box's key can
 * decrypt.
 */
const calmMs = 500;
const emptyAfterMs = 20_000;
/** Up to this many files are synced one by one; more take one sync of the whole file system. */
const maxFilesToSyncSingly = 32;

/** The spool's write-ahead log. Its file has two halves, which take new documents in turn. */
export class WriteAheadLog {
  readonly #directory: string;
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #file: Descriptor;
  readonly #fileSystemSync: FileSystemSync;
  #current: LogHalf;
  #next: LogHalf;
  #switching: Promise<void> | undefined;
  #stopTimer: (() => void) | undefined;
  /** Time of the last document, monotonic ms. */
  #lastAddedAt = 0;
  /** Set once syncing a half's files has failed; the log then accepts nothing more. */
  #failure: { readonly error: unknown } | undefined;

  private constructor(
    directory: string,
    clock: Clock,
    random: Random,
    file: Descriptor,
    fileSystemSync: FileSystemSync,
  ) {
    this.#directory = directory;
    this.#clock = clock;
    this.#random = random;
    this.#file = file;
    this.#fileSystemSync = fileSystemSync;
    [this.#current, this.#next] = [this.#resetHalf(halfStarts[0]), this.#resetHalf(halfStarts[1])];
    fdatasyncSync(file);
  }

  /**
   * Opens the write-ahead log. First it rewrites and syncs every spool file of which the log still holds a
   * copy. `missingFiles` says how to treat a spool file that no longer exists. With "cut", it was lost in a
   * power cut and is recreated. With "destroyed", it was deleted on purpose and is not. Throws disk errors.
   */
  static async open(
    directory: string,
    clock: Clock,
    random: Random,
    missingFiles: "cut" | "destroyed" = "destroyed",
  ): Promise<WriteAheadLog> {
    const file = openSync(join(directory, fileName), flags, 0o600);
    const fileSystemSync = new FileSystemSync(directory);
    try {
      const ids: JobId[] = [];
      for (const start of halfStarts) {
        for (const { id, bytes } of readLoggedFiles(file, start)) {
          restoreFile(jobFile(directory, id), bytes, missingFiles === "cut" ? flags : constants.O_RDWR);
          ids.push(id);
        }
      }
      await syncFiles(directory, ids, fileSystemSync);
      return new WriteAheadLog(directory, clock, random, file, fileSystemSync);
    } catch (error) {
      await fileSystemSync.close();
      closeSync(file);
      throw error;
    }
  }

  /**
   * Restores files after a power cut; run it before the files are counted. Does nothing if there is no log.
   */
  static async recover(directory: string, clock: Clock, random: Random): Promise<void> {
    if (existsSync(join(directory, fileName)))
      await (await WriteAheadLog.open(directory, clock, random, "cut")).close();
  }

  /**
   * Durably appends copies of spool files to the write-ahead log. The spool files themselves must be written
   * already, but need not be synced. Throws disk errors, including an earlier error from emptying one half of
   * the log. The caller must then close this log and open a new one. Calls must not overlap.
   * With `mayBlock` the calling thread syncs the log itself, which is quicker if it has nothing else to do.
   */
  async add(files: readonly JobFile[], { mayBlock = false } = {}): Promise<void> {
    this.#throwIfFailed();
    const list = files.map(toLoggedDocument);
    const maxBatchBytes = list.reduce((sum, { bytes }) => sum + bytes + pageBytes, pageBytes);
    if (this.#current.end + maxBatchBytes > this.#current.start + halfBytes) await this.#switchHalves();
    const half = this.#current;
    const record = encryptRecord(half.key, nonceOf("batch", half.end), Buffer.from(JSON.stringify(list)));
    const length = Buffer.alloc(4);
    length.writeUInt32BE(record.length);
    const batch = [length, record, ...files.flatMap(({ pieces }) => pieces.slice(1))];
    half.end += writeAllSync(this.#file, fillLastPage(batch), half.end);
    half.ids.push(...files.map(({ id }) => id));
    this.#lastAddedAt = this.#clock.monotonic();
    if (!this.#stopTimer) this.#awaitCalm(this.#lastAddedAt);
    if (mayBlock) fdatasyncSync(this.#file);
    else await datasync(this.#file);
    // The kernel reports a failed write only once, possibly to the sync that empties one half of the log.
    this.#throwIfFailed();
  }

  #throwIfFailed(): void {
    if (this.#failure) throw this.#failure.error;
  }

  #awaitCalm(since: number): void {
    this.#stopTimer = this.#clock.after(calmMs, () => {
      this.#stopTimer = undefined;
      const now = this.#clock.monotonic();
      if (now - this.#lastAddedAt < calmMs && now - since < emptyAfterMs) this.#awaitCalm(since);
      else this.#switchHalves().catch(() => {}); // the next `add` throws the error
    });
  }

  /** Empties and closes the log; throws if it cannot be emptied. */
  async close(): Promise<void> {
    this.#stopTimer?.();
    await this.#switching?.catch(() => {});
    try {
      for (const half of [this.#next, this.#current]) await this.#empty(half);
    } finally {
      await this.#fileSystemSync.close();
      closeSync(this.#file);
    }
  }

  #switchHalves(): Promise<void> {
    this.#switching ??= this.#exchange().finally(() => {
      this.#switching = undefined;
    });
    return this.#switching;
  }

  async #exchange(): Promise<void> {
    await this.#empty(this.#next);
    [this.#current, this.#next] = [this.#next, this.#current];
    this.#empty(this.#next).catch(() => {}); // the next switch of halves throws the error
  }

  /**
   * Syncs the spool files that one half of the log holds copies of, and then empties that half. A failed sync
   * is never retried, because the kernel may have dropped the unwritten data. The half then keeps its copies
   * until the log is next opened.
   */
  #empty(half: LogHalf): Promise<void> {
    if (half.ids.length === 0) return Promise.resolve();
    half.emptying ??= this.#syncAndReset(half);
    return half.emptying;
  }

  async #syncAndReset(half: LogHalf): Promise<void> {
    try {
      await syncFiles(this.#directory, half.ids, this.#fileSystemSync);
      const empty = this.#resetHalf(half.start);
      fdatasyncSync(this.#file);
      Object.assign(half, empty);
    } catch (error) {
      this.#failure ??= { error };
      throw error;
    }
  }

  #resetHalf(start: number): LogHalf {
    const key = this.#random.bytes(keyBytes);
    writeAllSync(this.#file, [Buffer.from(key)], start);
    return { start, key: createSecretKey(key), end: start + pageBytes, ids: [], emptying: undefined };
  }
}

const nextPage = (at: number): number => Math.ceil(at / pageBytes) * pageBytes;

const emptyPage = Buffer.alloc(pageBytes);

/** Pads a batch with zeros. To write only a part of a page, the kernel may have to read it from the disk. */
function fillLastPage(pieces: readonly Buffer[]): Buffer[] {
  const bytes = sumBy(pieces, (piece) => piece.length);
  return [...pieces, emptyPage.subarray(0, nextPage(bytes) - bytes)];
}

function toLoggedDocument({ id, pieces: [slot, ...rest] }: JobFile): LoggedDocument {
  assert(slot?.length === slotBytes, "a file begins with its slot");
  const bytes = sumBy(rest, (piece) => piece.length);
  return { id, slot: slot.toString("base64"), bytes, sum: rest.reduce((sum, piece) => crc32(piece, sum), 0) };
}

/**
 * Yields the spool files copied in one half of the write-ahead log, in the order they were added. Stops at a
 * truncated batch of files; its clients were never told that their jobs were accepted.
 */
function* readLoggedFiles(log: Descriptor, start: number): Generator<{ id: JobId; bytes: Buffer }> {
  const key = read(log, start, keyBytes);
  if (key.length < keyBytes) return;
  for (let end = start + pageBytes; end < start + halfBytes;) {
    const length = read(log, end, 4);
    const record =
      length.length === 4 ? read(log, end + 4, Math.min(length.readUInt32BE(), halfBytes)) : length;
    const list = decrypt(createSecretKey(key), nonceOf("batch", end), record);
    if (list === undefined) return;
    end += 4 + record.length;
    for (const { id, slot, bytes, sum } of JSON.parse(list.toString()) as LoggedDocument[]) {
      const rest = read(log, end, bytes);
      if (rest.length < bytes || crc32(rest) !== sum) return;
      yield { id, bytes: Buffer.concat([Buffer.from(slot, "base64"), rest]) };
      end += bytes;
    }
    end = nextPage(end);
  }
}

/**
 * Rewrites a spool file from its copy in the log. This is done even if the file exists, because after a
 * failed sync its content may not be on the disk. A file whose encryption key is different or destroyed is
 * left alone.
 */
function restoreFile(path: string, bytes: Buffer, openFlags: number): void {
  let file: Descriptor;
  try {
    file = openSync(path, openFlags, 0o600);
  } catch (error) {
    if (isMissing(error)) return;
    throw error;
  }
  try {
    const slot = read(file, 0, slotBytes);
    const hasSlot = readSlotSenderTag(slot) !== undefined;
    if (hasSlot && !slot.equals(bytes.subarray(0, slotBytes))) return;
    // Do not rewrite an existing slot (the start of the file, which holds the encryption key), because the
    // key may be being destroyed at this very moment.
    const from = hasSlot ? slotBytes : 0;
    writeAllSync(file, [bytes.subarray(from)], from);
  } finally {
    closeSync(file);
  }
}

/** Reads up to `length` bytes. */
function read(file: Descriptor, at: number, length: number): Buffer {
  const bytes = Buffer.alloc(length);
  return bytes.subarray(0, readSync(file, bytes, 0, length, at));
}

async function syncFiles(
  directory: string,
  ids: readonly JobId[],
  fileSystemSync: FileSystemSync,
): Promise<void> {
  if (ids.length > maxFilesToSyncSingly) return fileSystemSync.sync();
  for (const id of ids) {
    await withFile(jobFile(directory, id), "r+", datasync).catch((error) => {
      if (!isMissing(error)) throw error; // the file was destroyed meanwhile
    });
  }
  await withFile(directory, "r", sync);
}
