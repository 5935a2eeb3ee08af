// The interface of the store that a backup is loaded into.
import type { ReadableKeys } from "#state/storage/records.ts";

/** The operations on a store that are needed to restore a backup into it. */
export interface RestoreEngine<Store extends RestoredStore> {
  /** Creates a store that is not in use yet. */
  create(directory: string): Promise<Store>;
  load(
    store: Store,
    lines: AsyncIterable<string>,
  ): Promise<{ readonly keys: number; readonly revision: number }>;
  /** Locks the store's directory against other processes, or throws. */
  lock(directory: string): { release(): void };
}

export interface RestoredStore {
  readonly projection: ReadableKeys;
  get(key: string): Promise<{ readonly value: string } | undefined>;
  commit(transaction: {
    compares: [];
    writes: { key: string; value: string | undefined }[];
  }): Promise<unknown>;
  close(): Promise<void>;
}
