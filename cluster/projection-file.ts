// The file under a projection: a checked copy of the keys, with its revision and the life of the store. All of it comes from the store; a
// damaged one is deleted and read anew.
import { existsSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { RootDatabase } from "lmdb";
import { isIntact } from "./record-checksum.ts";
import { openLmdb, removeLmdb, rewritten } from "./lmdb-file.ts";
import { decodeEntry, encodeEntry, entryName } from "./records.ts";
import { StoreDamaged, type KeyValue, type Revision } from "./store.ts";
import { errorMessage } from "./error-message.ts";

/** A revision of one life of the store. */
export interface Position {
  readonly incarnation: string;
  readonly revision: Revision;
}

/** Keys that a feed shows: a copy of one kind is none of the other. */
export type Scope = "all" | "shared";

/** New value of a key; undefined: deleted. */
export interface KeyWrite {
  readonly key: string;
  readonly value: string | undefined;
  readonly revision: Revision;
}

export interface ProjectionClock {
  /** Answers how to call it off. */
  after(ms: number, act: () => void): () => void;
}

/** Before anything was read. */
const nowhere: Position = { incarnation: "", revision: 0 };

const headKey = "head";
/** Not among the keys: theirs begin with k. */
const headName = "p";

/** The LMDB file of a projection, with the position up to which it follows the store. */
export class ProjectionFile {
  readonly #path: string;
  readonly #clock: ProjectionClock;
  #database: RootDatabase<Buffer, string>;
  #position: Position = nowhere;
  #scope: Scope | undefined;
  #keys = 0;
  #isWriting = false;
  /** Entries, since it was opened. */
  #read = 0;
  /** Not to let go any more. */
  #keep: (() => void) | undefined;

  /** `discarded` is called when the existing file could not be used. */
  constructor(directory: string, clock: ProjectionClock, discarded: (why: string) => void) {
    this.#clock = clock;
    mkdirSync(directory, { recursive: true, mode: 0o700 });
    const file = join(directory, "projection.mdb");
    const opening = join(directory, "opening");
    this.#path = file;
    // A file that ends the process that looks at it would end every one after it.
    if (existsSync(opening)) {
      removeLmdb(file);
      discarded("the process that opened it last did not live through it");
    }
    writeFileSync(opening, "");
    let database = openLmdb(file);
    try {
      this.#check(database);
    } catch (error) {
      void database.close();
      removeLmdb(file);
      discarded(errorMessage(error));
      this.#position = nowhere;
      this.#scope = undefined;
      this.#keys = 0;
      database = openLmdb(file);
    }
    this.#database = database;
    rmSync(opening);
  }

  get position(): Position {
    return this.#position;
  }

  /** Kind of feed that was copied; undefined: nothing was read yet. */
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

  /** Records in byte order, read a page at a time: a caller that stops half-way holds nothing. */
  *scan(
    prefix: string,
    { after, limit = Number.POSITIVE_INFINITY }: { after?: string; limit?: number } = {},
  ): Generator<KeyValue> {
    for (let last = after, left = limit; left > 0; ) {
      const items = entriesOf(this.#database, prefix, last, Math.min(left, atOnce));
      this.#hasRead(items.length);
      yield* items;
      if (items.length < Math.min(left, atOnce)) return;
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
      const was = before.get(key) ?? database.doesExist(entryName(key));
      keys += Number(value !== undefined) - Number(was);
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

  /** Moves everything into a new file, without traces of deleted records. The caller must not write until it resolves. */
  async rewrite(): Promise<void> {
    this.#isWriting = true;
    try {
      const former = this.#database;
      this.#database = await rewritten(former, this.#path);
      await former.close();
    } finally {
      this.#isWriting = false;
    }
  }

  async close(): Promise<void> {
    this.#keep?.();
    await this.#database.close();
  }

  /** Reopens the file after much was read: the pages stay in the process's memory for as long as it is open. */
  #hasRead(entries: number): void {
    this.#read += entries;
    if (this.#read > muchRead) this.#keep ??= this.#clock.after(letGoAfterMs, () => void this.#letGo());
  }

  /** A task of its own: between two writes LMDB closes without giving way to another task, so that no read can meet a closed file. */
  async #letGo(): Promise<void> {
    this.#keep = undefined;
    if (this.#isWriting) return this.#hasRead(0);
    this.#read = 0;
    await this.#database.close();
    this.#database = openLmdb(this.#path);
  }

  /** Reads everything once: a copy in which anything is wrong is none. */
  #check(database: RootDatabase<Buffer, string>): void {
    const head = database.getBinary(headName);
    let keys = 0;
    for (let after: string | undefined; ; ) {
      const items = entriesOf(database, "", after, atOnce);
      keys += items.length;
      this.#hasRead(items.length);
      after = items.at(-1)?.key;
      if (items.length < atOnce) break;
    }
    if (head === undefined) {
      if (keys > 0) throw new StoreDamaged("it has keys and no head");
      return;
    }
    if (!isIntact(entryName(headKey), head, head.length))
      throw new StoreDamaged("its head does not match its checksum");
    const { value, revision } = decodeEntry(head, head.length);
    const said = JSON.parse(value) as { incarnation: string; scope?: Scope; keys: number };
    if (said.keys !== keys) throw new StoreDamaged(`it says that it has ${said.keys} keys, and has ${keys}`);
    this.#position = { incarnation: said.incarnation, revision };
    this.#scope = said.scope;
    this.#keys = keys;
  }
}

const atOnce = 500;
/** Entries of some 500 bytes. */
const muchRead = 10_000;
const letGoAfterMs = 5_000;

function entriesOf(
  database: RootDatabase<Buffer, string>,
  prefix: string,
  after: string | undefined,
  limit: number,
): KeyValue[] {
  const items: KeyValue[] = [];
  const beyond = after !== undefined && Buffer.compare(Buffer.from(after), Buffer.from(prefix)) >= 0;
  for (const { key: name, value } of database.getRange({
    start: entryName(beyond ? after : prefix),
    exclusiveStart: beyond,
  })) {
    if (items.length >= limit || !name.startsWith(entryName(prefix))) break;
    if (!isIntact(name, value, value.length))
      throw new StoreDamaged(`the copy of ${JSON.stringify(name.slice(1, 81))} does not match its checksum`);
    const { value: text, revision } = decodeEntry(value, value.length);
    items.push({ key: name.slice(1), value: text, revision });
  }
  return items;
}
