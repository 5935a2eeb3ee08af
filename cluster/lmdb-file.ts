// One LMDB file of named records: each checked when it is read, and on the disk when its write resolves. Tells a full disk from a failed
// one.
import { closeSync, fsyncSync, openSync, renameSync, rmSync, statfsSync, statSync } from "node:fs";
import { dirname } from "node:path";
import { open, type RootDatabase, type Transaction } from "lmdb";
import { isIntact } from "./record-checksum.ts";
import { decodeEntry, type Entry, entryName } from "./records.ts";
import { AmbiguousOutcome, StoreDamaged, type KeyValue, StoreUnavailable } from "./store.ts";

/** Address space, not disk: LMDB maps the file once. 100 000 keys and their history take 0.2 GB. */
const mapSize = 8 * 1024 ** 3;

/** errno of a disk without room: EFBIG, ENOSPC, EDQUOT. LMDB says EIO where the kernel wrote a part ("short write, filesystem full?"). */
const noRoom = new Set([27, 28, 122]);
const inputOutputError = 5;
/** Free space below which a short write is a full disk; above it, the disk itself failed. A commit writes a few hundred KB. */
const littleRoomBytes = 16 * 1024 * 1024;

/** The disk failed, not merely filled up: the file must be looked at again before anything more is written. */
export class DiskFailed extends Error {
  override readonly name = "DiskFailed";
}

export interface StoredRecord {
  readonly bytes: Buffer;
  readonly size: number;
}

/** A record's name and its new content; undefined deletes it. */
export type RecordWrite = readonly [name: string, record: Buffer | undefined];

/** View of one moment, whatever is written later. While it is held, no page of that moment is used anew. */
export interface PinnedSnapshot {
  read(name: string): StoredRecord | undefined;
  /** Entries as in {@link LmdbFile.entries}; those that do not match their checksum are reported instead, and left out. */
  entries(after: string | undefined, limit: number, damaged: (key: string) => void): KeyValue[];
  release(): void;
}

/** An open LMDB file. Readers see a write only after `show`. */
export class LmdbFile {
  #database: RootDatabase<Buffer, string>;
  readonly #path: string;
  /** Transaction of all reads: never a commit that its writer has not heard of yet. */
  #shown: Transaction;
  #isClosed = false;

  /** Its caller holds the directory alone. */
  constructor(path: string) {
    this.#path = path;
    clearReaders(path);
    removeLmdb(besideOf(path));
    this.#database = openLmdb(path);
    this.#shown = this.#database.useReadTransaction();
    syncDirectory(dirname(path));
  }

  /** Shows readers the last write from now on. A caller that keeps a number of theirs changes it at the same time. */
  show(): void {
    this.#database.resetReadTxn();
    const former = this.#shown;
    this.#shown = this.#database.useReadTransaction();
    former.done();
  }

  /** Valid until the next read: LMDB's buffer is used again, and longer than the record in it. */
  read(name: string): StoredRecord | undefined {
    return this.#read(name, this.#shown);
  }

  entry(key: string): Entry | undefined {
    const record = this.read(entryName(key));
    return record && decodeEntry(record.bytes, record.size);
  }

  /** Lists up to `limit` entries under a prefix, in byte order of the keys, which is LMDB's own. */
  entries(prefix: string, after: string | undefined, limit: number): KeyValue[] {
    const refuse = (key: string): never => {
      throw damaged(entryName(key));
    };
    return this.#entries(prefix, after, limit, refuse, this.#shown);
  }

  pin(): PinnedSnapshot {
    const transaction = this.#shown as Transaction & { use(): void };
    transaction.use();
    return {
      read: (name) => this.#read(name, transaction),
      entries: (after, limit, tell) => this.#entries("", after, limit, tell, transaction),
      release: () => transaction.done(),
    };
  }

  /**
   * Durable when it resolves, and read from the next {@link show} on: without overlapping sync, LMDB's commit syncs the pages, then writes
   * the head page synchronously. So no read, the projection's included, ever sees what a power cut could take back.
   * All puts are one LMDB transaction: if one fails, none counts. Throws {@link StoreUnavailable} or {@link DiskFailed}, whose cause is what
   * the writers must hear. `forgotten` are removed, too; they lie side by side, so that little is written for them.
   */
  async write(puts: readonly RecordWrite[], forgotten: readonly string[] = []): Promise<void> {
    const database = this.#database;
    // A commit that runs out of room in the middle breaks the library's own memory, and with it the process: it is not begun.
    if (this.#room() < roomFor(puts))
      throw new StoreUnavailable("nothing was written: there is no room left on the disk");
    try {
      await database.batch(() => {
        for (const [name, record] of puts) {
          if (record) database.put(name, record);
          else database.remove(name);
        }
        for (const name of forgotten) database.remove(name);
      });
    } catch (error) {
      throw await this.#explain(error);
    }
  }

  /** Moves everything into a new file, without traces of deleted records. The caller must not write until it resolves. */
  async rewrite(): Promise<void> {
    const former = { database: this.#database, shown: this.#shown };
    this.#database = await rewritten(this.#database, this.#path);
    this.#shown = this.#database.useReadTransaction();
    former.shown.done();
    await former.database.close();
  }

  bytes(): number {
    return statSync(this.#path).size;
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.#shown.done();
    await this.#database.close();
  }

  /** LMDB would be handed a transaction that it has freed. */
  #checkOpen(): void {
    if (this.#isClosed) throw new StoreUnavailable("the store is closed");
  }

  #read(name: string, transaction: Transaction): StoredRecord | undefined {
    this.#checkOpen();
    const bytes = (this.#database as ReadsFast).getBinaryFast(name, { transaction });
    if (bytes === undefined) return undefined;
    const size = bytes.length; // of the record: LMDB's reused buffer is longer than it says
    if (!isIntact(name, bytes, size)) throw damaged(name);
    return { bytes, size };
  }

  #entries(
    prefix: string,
    after: string | undefined,
    limit: number,
    damaged: (key: string) => void,
    transaction: Transaction,
  ): KeyValue[] {
    this.#checkOpen();
    const items: KeyValue[] = [];
    const beyond = after !== undefined && Buffer.compare(Buffer.from(after), Buffer.from(prefix)) >= 0;
    const start = entryName(beyond ? after : prefix);
    for (const { key: name, value } of this.#database.getRange({
      start,
      exclusiveStart: beyond,
      ...(transaction ? { transaction } : {}),
    })) {
      if (items.length >= limit || !name.startsWith(entryName(prefix))) break;
      if (!isIntact(name, value, value.length)) {
        damaged(name.slice(1));
        continue;
      }
      const { value: text, revision } = decodeEntry(value, value.length);
      items.push({ key: name.slice(1), value: text, revision });
    }
    return items;
  }

  /**
   * The head page is written last, and LMDB marks the environment when that fails. Unmarked, the transaction surely does not count.
   * A disk that is merely full may be written again; one that failed otherwise has perhaps lost pages it said it took.
   */
  async #explain(error: unknown): Promise<Error> {
    const cause = await causeOf(error);
    if (!this.#isSound())
      return new DiskFailed(cause.message, { cause: new AmbiguousOutcome(cause.message, { cause }) });
    const unwritten = new StoreUnavailable(`nothing was written: ${cause.message}`, { cause });
    return this.#isFull(cause.code) ? unwritten : new DiskFailed(cause.message, { cause: unwritten });
  }

  #isFull(code: number | undefined): boolean {
    if (code === undefined || code !== inputOutputError) return code !== undefined && noRoom.has(code);
    return this.#room() < littleRoomBytes;
  }

  /** Bytes that may still be written beside it. */
  #room(): number {
    const { bavail, bsize } = statfsSync(this.#path);
    return bavail * bsize;
  }

  /** LMDB marks an environment whose head page could not be written, and then refuses every transaction. */
  #isSound(): boolean {
    try {
      this.#database.transactionSync(() => undefined);
      return true;
    } catch {
      return false;
    }
  }
}

/** Syncs a directory: a file's name must outlive a power cut as its content does. */
export function syncDirectory(directory: string): void {
  const entry = openSync(directory, "r");
  fsyncSync(entry);
  closeSync(entry);
}

/** LMDB's table of readers and its mutex. We hold the directory alone, so whatever a killed or damaged predecessor left there is void. */
const clearReaders = (path: string): void => rmSync(`${path}-lock`, { force: true });

/** Names of records begin with a letter. */
const beforeAll = " ";
const besideOf = (path: string): string => `${path}.new`;
/** Records copied in one transaction. */
const copiedAtOnce = 1_000;

/**
 * Copies every record into a new file, which takes the place of the old one, and answers it open: free pages and the gaps of used ones hold
 * what was deleted until they are used again. The caller does not write to the old one during the copy, reads from the new one at once, and
 * closes the old one.
 */
export async function rewritten(
  from: RootDatabase<Buffer, string>,
  path: string,
): Promise<RootDatabase<Buffer, string>> {
  const beside = besideOf(path);
  removeLmdb(beside);
  const to = openLmdb(beside);
  try {
    for (let last: string | undefined; ; ) {
      const after = { start: last ?? beforeAll, exclusiveStart: last !== undefined, limit: copiedAtOnce };
      const records = Array.from(from.getRange(after), ({ key, value }) => ({
        key,
        value: Buffer.from(value),
      }));
      await to.batch(() => {
        for (const { key, value } of records) to.put(key, value);
      });
      last = records.at(-1)?.key;
      if (records.length < copiedAtOnce) break;
    }
    renameSync(beside, path);
    syncDirectory(dirname(path));
    return to;
  } catch (error) {
    await to.close();
    removeLmdb(beside);
    throw error;
  }
}

/** Removes an LMDB file, and what LMDB keeps beside it. */
export function removeLmdb(path: string): void {
  rmSync(path, { force: true });
  clearReaders(path);
}

/** Its types leave the second argument out. */
type ReadsFast = { getBinaryFast(name: string, options: { transaction: Transaction }): Buffer | undefined };

const pageBytes = 4096;
/** Pages from the root of the tree to a record, all of which a change writes anew, and as many for its list of free pages. */
const pagesPerRecord = 8;

/** Far more than it will take, and little beside any disk. */
function roomFor(puts: readonly RecordWrite[]): number {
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
    eventTurnBatching: false, // we batch; and its own promise would reject unheard
    overlappingSync: false,
    mapSize,
  });
}

/** lmdb-js rejects with a promise of the real error beside. */
async function causeOf(error: unknown): Promise<Error & { code?: number }> {
  try {
    await (error as { commitError?: Promise<never> }).commitError;
    return error as Error;
  } catch (cause) {
    return cause as Error & { code?: number };
  }
}

const damaged = (name: string): StoreDamaged =>
  new StoreDamaged(`the record ${JSON.stringify(name.slice(0, 80))} does not match its checksum`);
