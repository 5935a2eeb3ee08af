// The StateStore contract: the engine that keeps the keys. One box runs it on LMDB, a cluster on etcd; one conformance suite tests both.

/** 0 before anything was written; grows by one with each transaction that changes something. */
export type Revision = number;

export interface KeyValue {
  readonly key: string;
  readonly value: string;
  /** The revision of the last change to this key. */
  readonly revision: Revision;
}

/** Holds when the key's last change is `revision`; 0: when the key is absent. */
export interface Compare {
  readonly key: string;
  readonly revision: Revision;
}

/** One write of a transaction; `value` undefined deletes. A transaction writes a key at most once. */
export interface Write {
  readonly key: string;
  readonly value: string | undefined;
}

export interface Transaction {
  readonly compares: readonly Compare[];
  readonly writes: readonly Write[];
  /** Keys read and answered when a compare does not hold. */
  readonly otherwise?: readonly string[];
}

export type CommitResult =
  | { readonly committed: true; readonly revision: Revision }
  | {
      readonly committed: false;
      readonly revision: Revision;
      readonly found: readonly (KeyValue | undefined)[];
    };

export interface Change {
  readonly key: string;
  /** undefined: deleted. */
  readonly value: string | undefined;
}

/** All changes of one revision, never a part of one. */
export interface RevisionChanges {
  readonly revision: Revision;
  readonly changes: readonly Change[];
}

export interface StoreStatus {
  readonly engine: "embedded" | "etcd";
  readonly revision: Revision;
  /** The oldest revision that can still be ranged over; a watch may begin with the next one. */
  readonly compacted: Revision;
  readonly keys: number;
  readonly bytes: number;
}

export interface StateStore {
  /** Resolves once durable. Throws {@link StoreUnavailable} when surely not applied, {@link AmbiguousOutcome} when the outcome is unknown. */
  commit(transaction: Transaction): Promise<CommitResult>;
  /** Keys that start with `prefix`, in byte order, as of `at` (default: now). Throws {@link RevisionCompacted} when that is gone. */
  range(
    prefix: string,
    options?: { at?: Revision; limit?: number; after?: string },
  ): Promise<{ revision: Revision; items: readonly KeyValue[] }>;
  get(key: string): Promise<KeyValue | undefined>;
  /** Each revision from `from` on that touched `prefix`, whole and in order; ends when `signal` aborts. Throws {@link RevisionCompacted}. */
  watch(prefix: string, from: Revision, signal: AbortSignal): AsyncIterable<RevisionChanges>;
  /** Forgets versions older than `revision`. */
  compact(revision: Revision): Promise<void>;
  status(): Promise<StoreStatus>;
  close(): Promise<void>;
}

/** The store cannot serve the request now; nothing was written. */
export class StoreUnavailable extends Error {
  override readonly name = "Unavailable";
}

/** A transaction may or may not have been written: ask again under the same compares, never assume. */
export class AmbiguousOutcome extends Error {
  override readonly name = "Ambiguous";
}

/** The requested revision is no longer in the history; `compacted` is the oldest that is. */
export class RevisionCompacted extends Error {
  override readonly name = "Compacted";
  readonly compacted: Revision;
  constructor(compacted: Revision) {
    super(`versions before ${compacted} are gone`);
    this.compacted = compacted;
  }
}

/** A value does not match its checksum, or the file cannot be opened. */
export class StoreDamaged extends Error {
  override readonly name = "Damaged";
}

/** Another process holds the data directory. */
export class StoreInUse extends Error {
  override readonly name = "InUse";
}

/**
 * Limits of every engine: etcd's own (--max-txn-ops, a request below 1.5 MB), kept on one box too, so that nothing passes there that a
 * cluster refuses.
 */
export const storeLimits = {
  /** UTF-8 bytes. LMDB's keys end at 1978 bytes. */
  keyBytes: 1024,
  /** Longest value in UTF-16 units: records are small; documents never enter the store. */
  valueLength: 65_536,
  /** Compares, and writes, of one transaction. */
  operations: 512,
} as const;

/** Reads that never wait: the box's own copy of the keys. Commands and queries both read from it. */
export interface Projection {
  get(key: string): { readonly value: string; readonly revision: Revision } | undefined;
  /** Lists the keys under a prefix, in byte order. */
  scan(prefix: string, options?: { after?: string; limit?: number }): Iterable<KeyValue>;
  readonly revision: Revision;
}
