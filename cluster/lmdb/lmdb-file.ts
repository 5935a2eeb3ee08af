// An LMDB file of named records. Each record's checksum is verified on reading, and a write is on disk when
// it resolves. Distinguishes a full disk from a failed one.
import { closeSync, fsyncSync, openSync, renameSync, rmSync, statfsSync, statSync } from "node:fs";
import { dirname } from "node:path";
import { open, type RootDatabase, type Transaction } from "lmdb";
import { isIntact } from "../record-checksum.ts";
import { decodeEntry, type Entry, entryName } from "../records.ts";
import { AmbiguousOutcome, type KeyValue, StoreDamaged, StoreUnavailable } from "../store.ts";

/**
 * Reserves address space, not disk space: LMDB maps the file once. 100 000 keys and their history take 0.2
 * GB.
 */
const mapSize = 8 * 1024 ** 3;

/**
 * The errno values of a full disk: EFBIG, ENOSPC, EDQUOT. LMDB reports a partial write as EIO ("short write,
 * filesystem full?").
 */
const diskFullCodes = new Set([27, 28, 122]);
const inputOutputError = 5;
/** lmdb.h: MDB_PAGE_NOTFOUND, MDB_CORRUPTED, and MDB_BAD_TXN, which every read gets after either. */
const damageCodes = new Set<unknown>([-30797, -30796, -30782]);
/**
 * With less free space than this, a short write means a full disk; with more, a failed one. A commit writes a
 * few hundred KB.
 */
const lowSpaceBytes = 16 * 1024 * 1024;

class DiskFull extends StoreUnavailable {
  readonly code = "ENOSPC";
}

/** The disk failed, rather than filled up. The file must be checked again before anything more is written. */
export class DiskFailed extends Error {
  override readonly name = "DiskFailed";
}

export interface StoredRecord {
  readonly bytes: Buffer;
  readonly size: number;
}

/** A record's name and its new content; undefined deletes it. */
export type RecordWrite = readonly [name: string, record: Buffer | undefined];

/** An open LMDB file. A committed write becomes visible to readers only when `show()` is called. */
export class LmdbFile {
  #database: RootDatabase<Buffer, string>;
  readonly #path: string;
  /**
   * The LMDB read transaction that all reads use. It shows the file as of the last `show()`, so readers do
   * not see a commit before the writing code knows that the commit succeeded.
   */
  #readTransaction: Transaction;
  #isClosed = false;
  readonly #onDamage: ((error: StoreDamaged) => void) | undefined;

  /** The caller must hold the directory's lock. `onDamage` is given each {@link StoreDamaged} before it is thrown. */
  constructor(path: string, onDamage?: (error: StoreDamaged) => void) {
    this.#path = path;
    this.#onDamage = onDamage;
    clearReaders(path);
    removeLmdb(tempPathOf(path));
    this.#database = openLmdb(path);
    this.#readTransaction = this.#database.useReadTransaction();
    syncDirectory(dirname(path));
  }

  /**
   * Makes the last write visible to readers. If the caller reports a current revision to readers, it must
   * update that revision in the same synchronous step.
   */
  show(): void {
    this.#database.resetReadTxn();
    const former = this.#readTransaction;
    this.#readTransaction = this.#database.useReadTransaction();
    former.done();
  }

  /**
   * The result is valid only until the next read: LMDB reuses its buffer, which may be longer than the
   * record.
   */
  read(name: string): StoredRecord | undefined {
    this.#checkOpen();
    let bytes: Buffer | undefined;
    try {
      bytes = (this.#database as ReadsFast).getBinaryFast(name, { transaction: this.#readTransaction });
    } catch (error) {
      throw damageCodes.has((error as { code?: unknown }).code)
        ? this.#report(damagedRecordError(name))
        : error;
    }
    if (bytes === undefined) return undefined;
    const size = bytes.length; // the record's size; LMDB's reused buffer is really longer than its `length`
    if (!isIntact(name, bytes, size)) throw this.#report(damagedRecordError(name));
    return { bytes, size };
  }

  entry(key: string): Entry | undefined {
    const record = this.read(entryName(key));
    return record && decodeEntry(record.bytes, record.size);
  }

  /** Lists up to `limit` entries under a prefix, in byte order of the keys, which is LMDB's own. */
  entries(prefix: string, after: string | undefined, limit: number): KeyValue[] {
    this.#checkOpen();
    const items: KeyValue[] = [];
    const startsAfterKey =
      after !== undefined && Buffer.compare(Buffer.from(after), Buffer.from(prefix)) >= 0;
    const start = entryName(startsAfterKey ? after : prefix);
    for (const { key: name, value } of this.#database.getRange({
      start,
      exclusiveStart: startsAfterKey,
      transaction: this.#readTransaction,
    })) {
      if (items.length >= limit || !name.startsWith(entryName(prefix))) break;
      if (!isIntact(name, value, value.length)) throw this.#report(damagedRecordError(name));
      const { value: text, revision } = decodeEntry(value, value.length);
      items.push({ key: name.slice(1), value: text, revision });
    }
    return items;
  }

  /** Call this before a write: running out of space during one corrupts the library's memory and crashes the process. */
  checkRoom(puts: readonly RecordWrite[]): void {
    if (this.#freeBytes() < estimateSpace(puts))
      throw new DiskFull("nothing was written: there is no room left on the disk");
  }

  /**
   * Writes `puts` and deletes `removals` in one atomic LMDB transaction. The names in `removals` should be
   * adjacent, so that few pages are written. The write is durable when this resolves: LMDB syncs the data
   * pages, then the head page. It becomes visible only after the next {@link show}, so no read sees data that
   * a power cut could undo. Throws {@link StoreUnavailable} or {@link DiskFailed}; the `cause` of a
   * DiskFailed is the error to report to those who requested the write.
   */
  async write(puts: readonly RecordWrite[], removals: readonly string[] = []): Promise<void> {
    const database = this.#database;
    try {
      await database.batch(() => {
        for (const [name, record] of puts) {
          if (record) database.put(name, record);
          else database.remove(name);
        }
        for (const name of removals) database.remove(name);
      });
    } catch (error) {
      throw await this.#classifyWriteError(error);
    }
  }

  /**
   * Replaces the file by a new one with the records of `source`, and no traces of deleted ones. The caller must
   * not write until it resolves.
   */
  async rewrite(source: LmdbFile): Promise<void> {
    const former = { database: this.#database, shown: this.#readTransaction };
    this.#database = await rewriteLmdb(source.#database, this.#path, (name, record) => {
      if (!isIntact(name, record, record.length)) throw damagedRecordError(name);
    }).catch((error: unknown) =>
      Promise.reject(error instanceof StoreDamaged ? source.#report(error) : error),
    );
    this.#readTransaction = this.#database.useReadTransaction();
    former.shown.done();
    await former.database.close();
  }

  bytes(): number {
    return statSync(this.#path).size;
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.#readTransaction.done();
    await this.#database.close();
  }

  #report(error: StoreDamaged): StoreDamaged {
    this.#onDamage?.(error);
    return error;
  }

  /**
   * Refuses access after `close`, because LMDB would then be given a transaction that it has already freed.
   */
  #checkOpen(): void {
    if (this.#isClosed) throw new StoreUnavailable("the store is closed");
  }

  /**
   * Classifies a failed write. LMDB completes a transaction by writing the file's head page, and marks the
   * database as broken if that write fails. So if the database is not marked as broken, the transaction was
   * certainly not applied. Writing may be retried after a full disk. It must not be retried after a disk
   * failure, because the disk may have lost pages that it reported as written.
   */
  async #classifyWriteError(error: unknown): Promise<Error> {
    const cause = await causeOf(error);
    if (!this.#isSound())
      return new DiskFailed(cause.message, { cause: new AmbiguousOutcome(cause.message, { cause }) });
    const message = `nothing was written: ${cause.message}`;
    if (this.#isFull(cause.code)) return new DiskFull(message, { cause });
    return new DiskFailed(cause.message, { cause: new StoreUnavailable(message, { cause }) });
  }

  #isFull(code: number | undefined): boolean {
    if (code === undefined || code !== inputOutputError) return code !== undefined && diskFullCodes.has(code);
    return this.#freeBytes() < lowSpaceBytes;
  }

  /** Free bytes on the file's disk. */
  #freeBytes(): number {
    const { bavail, bsize } = statfsSync(dirname(this.#path));
    return bavail * bsize;
  }

  /**
   * Says whether LMDB still accepts transactions. It refuses them all once it has failed to write the file's
   * head page.
   */
  #isSound(): boolean {
    try {
      this.#database.transactionSync(() => undefined);
      return true;
    } catch {
      return false;
    }
  }
}

/** Syncs a directory, so that a file's name survives a power cut as its content does. */
export function syncDirectory(directory: string): void {
  const entry = openSync(directory, "r");
  fsyncSync(entry);
  closeSync(entry);
}

/**
 * Deletes LMDB's lock file (reader table and mutex). We hold the directory's lock, so anything that a
 * previous process left there is stale.
 */
const clearReaders = (path: string): void => rmSync(`${path}-lock`, { force: true });

/** Sorts before all record names, which begin with a letter. */
const lowestName = " ";
const tempPathOf = (path: string): string => `${path}.new`;
/** Records copied in one transaction. */
const copyBatchSize = 1_000;

/**
 * Copies every record into a new file that replaces the old one, and returns it open. This erases deleted
 * data, which otherwise lingers in free pages and gaps. The caller must not write during the copy, and must
 * then switch to the new database and close the old one. `check` is given each record, and may throw.
 */
export async function rewriteLmdb(
  from: RootDatabase<Buffer, string>,
  path: string,
  check?: (name: string, record: Buffer) => void,
): Promise<RootDatabase<Buffer, string>> {
  const tempPath = tempPathOf(path);
  removeLmdb(tempPath);
  const to = openLmdb(tempPath);
  try {
    for (let last: string | undefined; ;) {
      const after = { start: last ?? lowestName, exclusiveStart: last !== undefined, limit: copyBatchSize };
      const records = Array.from(from.getRange(after), ({ key, value }) => ({
        key,
        value: Buffer.from(value),
      }));
      for (const { key, value } of records) check?.(key, value);
      await to.batch(() => {
        for (const { key, value } of records) to.put(key, value);
      });
      last = records.at(-1)?.key;
      if (records.length < copyBatchSize) break;
    }
    if (countRecords(to) !== countRecords(from)) throw new StoreDamaged("not every record could be copied");
    renameSync(tempPath, path);
    syncDirectory(dirname(path));
    return to;
  } catch (error) {
    await to.close();
    removeLmdb(tempPath);
    throw error;
  }
}

const countRecords = (database: RootDatabase<Buffer, string>): number =>
  (database.getStats() as { entryCount: number }).entryCount;

/** Removes an LMDB file and its lock file. */
export function removeLmdb(path: string): void {
  rmSync(path, { force: true });
  clearReaders(path);
}

/** The library's type declarations omit the second argument. */
type ReadsFast = { getBinaryFast(name: string, options: { transaction: Transaction }): Buffer | undefined };

const pageBytes = 4096;
/**
 * Number of pages that a change to one record may write: those on the path from the tree's root to the
 * record, and the same number again for the free list.
 */
const pagesPerRecord = 8;

/** A generous estimate of the disk space that a commit needs. */
function estimateSpace(puts: readonly RecordWrite[]): number {
  let bytes = 0;
  for (const [, record] of puts) bytes += record?.length ?? 0;
  return bytes + puts.length * pagesPerRecord * pageBytes;
}

/** Opens an LMDB file with binary values and UTF-8 keys, without cache or overlapping sync. */
export function openLmdb(path: string): RootDatabase<Buffer, string> {
  return open<Buffer, string>({
    path,
    noSubdir: true,
    encoding: "binary",
    keyEncoder: {
      writeKey: (key: string, target: Buffer, position: number) =>
        position + target.write(key, position, "utf8"),
      readKey: (target: Buffer, start: number, end: number) => target.toString("utf8", start, end),
    },
    cache: false,
    compression: false,
    // we batch writes ourselves, and a failed batch of the library's own would cause an unhandled rejection
    eventTurnBatching: false,
    overlappingSync: false,
    mapSize,
  });
}

/** Returns the real error: lmdb-js rejects with a wrapper whose `commitError` promise carries it. */
async function causeOf(error: unknown): Promise<Error & { code?: number }> {
  try {
    await (error as { commitError?: Promise<never> }).commitError;
    return error as Error;
  } catch (cause) {
    return cause as Error & { code?: number };
  }
}

const damagedRecordError = (name: string): StoreDamaged =>
  new StoreDamaged(`the record ${JSON.stringify(name.slice(0, 80))} does not match its checksum`);
