// The StateStore interface: the key-value store that holds the state. A single box runs it on LMDB, a cluster
// on etcd; one conformance suite tests both.

/** 0 before anything was written; grows by one with each transaction that changes something. */
export type Revision = number;

/**
 * Key of a store's meta record. Its JSON holds `incarnation`, an id that changes whenever the store is
 * restored or recreated. A store without this record is still being created, and is not valid.
 */
export const metaKey = "/q/meta";

export interface KeyValue {
  readonly key: string;
  readonly value: string;
  /** The revision of the last change to this key. */
  readonly revision: Revision;
}

/**
 * A condition that holds if the key was last changed at `revision`, or, for revision 0, if the key is absent.
 */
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
  /** Keys to read and return if a compare fails. */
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
  /** undefined means that the key was deleted. */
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
  /**
   * The oldest revision that `range` can still read. The oldest that `watch` can start at is the one after
   * it.
   */
  readonly compacted: Revision;
  readonly keys: number;
  readonly bytes: number;
}

export interface StateStore {
  /**
   * Resolves once the commit is durable. Throws {@link StoreUnavailable} if it was certainly not applied,
   * {@link AmbiguousOutcome} if the outcome is unknown.
   */
  commit(transaction: Transaction): Promise<CommitResult>;
  /**
   * Keys that start with `prefix`, in byte order, as of `at` (default: now). Throws {@link RevisionCompacted}
   * if `at` has been compacted.
   */
  range(
    prefix: string,
    options?: { at?: Revision; limit?: number; after?: string },
  ): Promise<{ revision: Revision; items: readonly KeyValue[] }>;
  get(key: string): Promise<KeyValue | undefined>;
  /**
   * Each revision from `from` on that touched `prefix`, whole and in order; ends when `signal` aborts. Throws
   * {@link RevisionCompacted}.
   */
  watch(prefix: string, from: Revision, signal: AbortSignal): AsyncIterable<RevisionChanges>;
  /** Discards the history before `revision`. */
  compact(revision: Revision): Promise<void>;
  status(): Promise<StoreStatus>;
  close(): Promise<void>;
}

/** The store cannot serve the request now; nothing was written. */
export class StoreUnavailable extends Error {
  override readonly name = "Unavailable";
}

/** A transaction may or may not have been written. Never assume either: retry it with the same compares. */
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
 * Size limits for all store implementations. They come from etcd (--max-txn-ops, a request below 1.5 MB). A
 * single box enforces them too, so that it accepts nothing that a cluster would refuse.
 */
export const storeLimits = {
  /** Longest key, in UTF-8 bytes. LMDB's own limit is 1978. */
  keyBytes: 1024,
  /** Longest value in UTF-16 units: records are small; documents never enter the store. */
  valueLength: 65_536,
  /** Limit of compares, and of writes, in one transaction. */
  operations: 512,
  /** Limit of all values of one transaction, in UTF-8 bytes. It leaves room for keys and framing. */
  valueBytes: 1_000_000,
} as const;

/** Synchronous reads from the box's own copy of the keys. Commands and queries both use it. */
export interface Projection {
  get(key: string): { readonly value: string; readonly revision: Revision } | undefined;
  /** Lists the keys under a prefix, in byte order. */
  scan(prefix: string, options?: { after?: string; limit?: number }): Iterable<KeyValue>;
  readonly revision: Revision;
}
