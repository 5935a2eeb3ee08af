// The LMDB file that holds a box's local copy of the store's keys (the projection), with checksums. It also
// records the revision that was copied, and an id of the store that changes on a restore (its incarnation).
// The file is only a cache, so if it is damaged it is deleted and filled again from the store.
import { existsSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import type { RootDatabase } from "lmdb";
import { errorMessage } from "../error-message.ts";
import { openLmdb, removeLmdb, rewriteLmdb } from "../lmdb/lmdb-file.ts";
import { walkPages } from "../lmdb/lmdb-pages.ts";
import { isIntact } from "../record-checksum.ts";
import { decodeEntry, encodeEntry, entryName } from "../records.ts";
import { type KeyValue, type Revision, StoreDamaged } from "../store.ts";

/**
 * A revision of the store, with the store's incarnation: an id that changes when the store is restored or
 * recreated.
 */
export interface Position {
  readonly incarnation: string;
  readonly revision: Revision;
}

/**
 * Which store keys a change feed carries: all of them, or only those that non-voting boxes may receive. A
 * local copy of the store that was made from one kind of feed cannot be updated from the other kind.
 */
export type Scope = "all" | "shared";

/** New value of a key; undefined means deleted. */
export interface KeyWrite {
  readonly key: string;
  readonly value: string | undefined;
  readonly revision: Revision;
}

export interface ProjectionClock {
  /** Starts a timer, and returns a function that cancels it. */
  after(ms: number, act: () => void): () => void;
}

/** The store position recorded for a local copy into which nothing has been copied yet. */
const initialPosition: Position = { incarnation: "", revision: 0 };

const headKey = "head";
/**
 * Name of the LMDB record that says how far this copy has followed the store. It cannot clash with the
 * records that hold the store's keys, because their names all begin with "k".
 */
const headName = "p";

/**
 * The LMDB file that holds a box's local copy of the store's keys, and records which revision the copy has
 * reached.
 */
export class ProjectionFile {
  readonly #path: string;
  readonly #clock: ProjectionClock;
  #database: RootDatabase<Buffer, string>;
  #position: Position = initialPosition;
  #scope: Scope | undefined;
  #keys = 0;
  #isWriting = false;
  /** Entries read since the file was opened. */
  #entriesRead = 0;
  /** Cancels the scheduled reopening of the file. */
  #cancelReopen: (() => void) | undefined;

  /** `discarded` is called when the existing file could not be used. */
  constructor(directory: string, clock: ProjectionClock, discarded: (reason: string) => void) {
    this.#clock = clock;
    mkdirSync(directory, { recursive: true, mode: 0o700 });
    const file = join(directory, "projection.mdb");
    this.#path = file;
    try {
      if (existsSync(file)) this.#check();
    } catch (error) {
      removeLmdb(file);
      discarded(errorMessage(error));
    }
    this.#database = openLmdb(file);
  }

  get position(): Position {
    return this.#position;
  }

  /**
   * Whether this copy holds all of the store's keys or only those shared with non-voting boxes; undefined if
   * nothing has been copied yet.
   */
  get scope(): Scope | undefined {
    return this.#scope;
  }

  get keys(): number {
    return this.#keys;
  }

  get(key: string): { readonly value: string; readonly revision: Revision } | undefined {
    const name = entryName(key);
    const bytes = this.#database.getBinaryFast(name);
    if (bytes === undefined) return undefined;
    const size = bytes.length;
    if (!isIntact(name, bytes, size))
      throw new StoreDamaged(`the copy of ${JSON.stringify(key.slice(0, 80))} does not match its checksum`);
    return decodeEntry(bytes, size);
  }

  /**
   * Yields records in byte order. Reads a page at a time, so a caller that stops early leaves no cursor open.
   */
  *scan(
    prefix: string,
    { after, limit = Number.POSITIVE_INFINITY }: { after?: string; limit?: number } = {},
  ): Generator<KeyValue> {
    for (let last = after, left = limit; left > 0;) {
      const items = readEntries(this.#database, prefix, last, Math.min(left, pageSize));
      this.#countRead(items.length);
      yield* items;
      if (items.length < Math.min(left, pageSize)) return;
      left -= items.length;
      last = items.at(-1)?.key;
    }
  }

  /** Writes keys and position, all or nothing; they are durable and readable when it resolves. */
  async write(puts: readonly KeyWrite[], position: Position, scope = this.#scope): Promise<void> {
    this.#isWriting = true;
    try {
      await this.#write(puts, position, scope);
    } finally {
      this.#isWriting = false;
    }
  }

  async #write(puts: readonly KeyWrite[], position: Position, scope: Scope | undefined): Promise<void> {
    const database = this.#database;
    let keys = this.#keys;
    const before = new Map<string, boolean>();
    for (const { key, value } of puts) {
      const existed = before.get(key) ?? database.doesExist(entryName(key));
      keys += Number(value !== undefined) - Number(existed);
      before.set(key, value !== undefined);
    }
    await database.batch(() => {
      for (const { key, value, revision } of puts) {
        if (value === undefined) database.remove(entryName(key));
        else database.put(entryName(key), encodeEntry(key, value, revision).record);
      }
      const head = JSON.stringify({ incarnation: position.incarnation, scope, keys });
      database.put(headName, encodeEntry(headKey, head, position.revision).record);
    });
    database.resetReadTxn();
    this.#keys = keys;
    this.#position = position;
    this.#scope = scope;
  }

  /**
   * Moves everything into a new file, without traces of deleted records. The caller must not write until it
   * resolves.
   */
  async rewrite(): Promise<void> {
    this.#isWriting = true;
    try {
      const former = this.#database;
      this.#database = await rewriteLmdb(former, this.#path);
      await former.close();
    } finally {
      this.#isWriting = false;
    }
  }

  async close(): Promise<void> {
    this.#cancelReopen?.();
    await this.#database.close();
  }

  /**
   * Counts entries read, and schedules a reopening after many: mapped pages stay in the process's memory for
   * as long as the file is open.
   */
  #countRead(entries: number): void {
    this.#entriesRead += entries;
    if (this.#entriesRead > reopenAfterEntries)
      this.#cancelReopen ??= this.#clock.after(reopenDelayMs, () => void this.#reopen());
  }

  /**
   * Closes and reopens the file, in an event-loop task of its own. No read can find the file closed, because
   * LMDB closes without yielding to other tasks when no write is in progress.
   */
  async #reopen(): Promise<void> {
    this.#cancelReopen = undefined;
    if (this.#isWriting) return this.#countRead(0);
    this.#entriesRead = 0;
    await this.#database.close();
    this.#database = openLmdb(this.#path);
  }

  /** Reads the whole file without LMDB, which a damaged page would crash, and throws if anything is wrong. */
  #check(): void {
    let head: Buffer | undefined;
    let keys = 0;
    walkPages(this.#path, (nameBytes, record) => {
      const name = nameBytes.toString("utf8");
      if (name === headName) head = Buffer.from(record);
      else if (isIntact(name, record, record.length)) keys++;
      else
        throw new StoreDamaged(`the record ${JSON.stringify(name.slice(0, 80))} does not match its checksum`);
    });
    if (head === undefined) {
      if (keys > 0) throw new StoreDamaged("it has keys and no head");
      return;
    }
    if (!isIntact(entryName(headKey), head, head.length))
      throw new StoreDamaged("its head does not match its checksum");
    const { value, revision } = decodeEntry(head, head.length);
    const storedHead = JSON.parse(value) as { incarnation: string; scope?: Scope; keys: number };
    if (storedHead.keys !== keys)
      throw new StoreDamaged(`it says that it has ${storedHead.keys} keys, and has ${keys}`);
    this.#position = { incarnation: storedHead.incarnation, revision };
    this.#scope = storedHead.scope;
    this.#keys = keys;
  }
}

const pageSize = 500;
/**
 * The file is reopened after this many entries were read, to release its mapped pages. That is about 5 MB, at
 * 500 bytes an entry.
 */
const reopenAfterEntries = 10_000;
const reopenDelayMs = 5_000;

function readEntries(
  database: RootDatabase<Buffer, string>,
  prefix: string,
  after: string | undefined,
  limit: number,
): KeyValue[] {
  const items: KeyValue[] = [];
  const startsAfterKey = after !== undefined && Buffer.compare(Buffer.from(after), Buffer.from(prefix)) >= 0;
  for (const { key: name, value } of database.getRange({
    start: entryName(startsAfterKey ? after : prefix),
    exclusiveStart: startsAfterKey,
  })) {
    if (items.length >= limit || !name.startsWith(entryName(prefix))) break;
    if (!isIntact(name, value, value.length))
      throw new StoreDamaged(`the copy of ${JSON.stringify(name.slice(1, 81))} does not match its checksum`);
    const { value: text, revision } = decodeEntry(value, value.length);
    items.push({ key: name.slice(1), value: text, revision });
  }
  return items;
}
