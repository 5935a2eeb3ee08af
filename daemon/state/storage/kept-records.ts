// Keeps parsed in memory the records that queries list again and again: printers, units, budgets and the
// like. A list stays the same array until one of its records changes, so what is derived from it can be kept
// too.
import { defined } from "#domain/defined.ts";
import type { LongWork } from "#domain/long-work.ts";
import type { Prefix, RecordOf, Records } from "./keys.ts";
import { findOwnerOfPart, parseEarlier } from "./long-records.ts";
import type { StateReader } from "./reader.ts";
import { extraRecords } from "./record-list.ts";
import { createRecordReader, type ReadableKeys } from "./records.ts";
import { SortedIndex } from "./sorted-index.ts";

const keptPrefixes = [
  "/q/printer/",
  "/q/queue/",
  "/q/price/",
  "/q/terminal/",
  "/q/copier/",
  "/q/unit/",
  "/q/quota/",
  "/q/budget/",
  "/q/budget-member/",
  "/q/payer/",
  "/q/delegation/",
  "/q/session/",
  "/q/taught-names/",
  "/q/noticed-address/",
  "/q/token/",
  "/q/code/",
  "/q/table/",
  "/q/page/",
  // A single record, whose networks are read for every request.
  "/q/establishment",
  ...extraRecords.flatMap(([prefix, { isKept }]) => (isKept ? [prefix] : [])),
] as const;
type KeptPrefix = (typeof keptPrefixes)[number] & Prefix;

const loadBatchSize = 100;

interface Entry {
  /** The record's key. */
  readonly id: string;
  record: unknown;
}

class KeptList {
  readonly entries = new Map<string, Entry>();
  readonly loader: LongWork<void>;
  isLoaded = false;
  readonly #sorted = new SortedIndex<Entry>(() => 0, []);
  readonly #projection: ReadableKeys;
  #records: readonly unknown[] | undefined;

  constructor(projection: ReadableKeys, prefix: string) {
    this.#projection = projection;
    this.loader = this.#loadBatches(projection, prefix);
  }

  /** The records in the order of their keys. If loading is not finished, this finishes it synchronously. */
  get records(): readonly unknown[] {
    while (!this.loader.next().done);
    this.#records ??= Array.from(this.#sorted.iterateAfter(undefined, false), ({ record }) => record);
    return this.#records;
  }

  write(key: string, value: string | undefined): void {
    const known = this.entries.get(key);
    const record =
      value === undefined ? undefined : parseEarlier(key, value, (part) => this.#projection.get(part));
    this.#records = undefined;
    if (record === undefined) {
      if (known) this.#sorted.delete(known);
      this.entries.delete(key);
    } else if (known) known.record = record;
    else {
      const entry = { id: key, record };
      this.entries.set(key, entry);
      this.#sorted.add(entry);
    }
  }

  *#loadBatches(projection: ReadableKeys, prefix: string): LongWork<void> {
    for (let after: string | undefined; ;) {
      const items = [...projection.scan(prefix, { limit: loadBatchSize, ...defined({ after }) })];
      for (const { key, value } of items) this.write(key, value);
      this.isLoaded = items.length < loadBatchSize;
      if (this.isLoaded) return;
      after = items.at(-1)?.key;
      yield;
    }
  }
}

/** Reads the records of this box's copy of the state. It has to be notified of every change, in order. */
export class KeptRecords {
  readonly #projection: ReadableKeys;
  readonly #stored: Pick<StateReader, "get" | "scan">;
  readonly #lists: ReadonlyMap<string, KeptList>;
  #revision: number;

  constructor(projection: ReadableKeys) {
    this.#projection = projection;
    this.#stored = createRecordReader(projection);
    this.#lists = new Map(keptPrefixes.map((prefix) => [prefix, new KeptList(projection, prefix)]));
    this.#revision = projection.revision;
  }

  readonly get: StateReader["get"] = (key) => {
    const list = this.#listOf(key);
    return list?.isLoaded && this.#isCurrent()
      ? (list.entries.get(key)?.record as RecordOf<typeof key> | undefined)
      : this.#stored.get(key);
  };

  readonly scan: StateReader["scan"] = (prefix, options) => {
    const list = options === undefined && this.#isCurrent() ? this.#lists.get(prefix) : undefined;
    return list ? (list.records as readonly Records[typeof prefix][]) : this.#stored.scan(prefix, options);
  };

  apply(revision: number, changes: readonly { key: string; value: string | undefined }[]): void {
    for (const { key, value } of changes) this.#listOf(key)?.write(key, value);
    // A copy that is read anew reports only values that differ, and the number of a record's parts may not.
    for (const owner of new Set(changes.flatMap(({ key }) => findOwnerOfPart(key) ?? [])))
      if (!changes.some(({ key }) => key === owner))
        this.#listOf(owner)?.write(owner, this.#projection.get(owner)?.value);
    this.#revision = revision;
  }

  /** Loads the lists before the first query needs them. */
  *preload(): LongWork<void> {
    for (const { loader } of this.#lists.values()) while (!loader.next().done) yield;
  }

  #listOf(key: string): KeptList | undefined {
    return this.#lists.get(key.slice(0, key.indexOf("/", "/q/".length) + 1) || key);
  }

  /** The copy can be read a moment before it reports a change. During that moment the lists are not used. */
  #isCurrent(): boolean {
    return this.#revision >= this.#projection.revision;
  }
}

/**
 * Returns a function that derives a value from all records of a prefix, and caches it until one of them
 * changes.
 */
export function deriveFrom<P extends KeptPrefix, Derived extends object>(
  prefix: P,
  derive: (records: readonly Records[P][], state: StateReader) => Derived,
): (state: StateReader) => Derived {
  const known = new WeakMap<object, Derived>();
  return (state) => {
    const records = state.scan(prefix);
    const derived = known.get(records) ?? derive([...records], state);
    known.set(records, derived);
    return derived;
  };
}
