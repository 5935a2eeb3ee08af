// Collects several commands into one store transaction. Keeps their writes, which later commands in the batch
// can read, and the store keys that they read.
import { checkKey, checkWrite } from "./draft.ts";
import { type Revision, storeLimits, type Transaction } from "./store.ts";

type KeyReader = (key: string) => { readonly value: string; readonly revision: Revision } | undefined;

/**
 * Placeholder revision for a value that an earlier command in this batch wrote, and that is not committed
 * yet.
 */
const inThisBatch: Revision = -1;

export class Batch {
  /** The last write of each key: one final operation per key. */
  readonly writes = new Map<string, string | undefined>();
  readonly #compares = new Map<string, Revision>();
  readonly #readBase: KeyReader;
  #valueBytes = 0;

  constructor(readBase: KeyReader) {
    this.#readBase = readBase;
  }

  readonly read: KeyReader = (key) => {
    if (this.writes.size === 0 || !this.writes.has(key)) return this.#readBase(key);
    const value = this.writes.get(key);
    return value === undefined ? undefined : { value, revision: inThisBatch };
  };

  /**
   * Adds a command's reads and writes. Returns false and adds nothing if the transaction would exceed the
   * store's limits. Throws TypeError for an invalid key or value.
   */
  add(reads: ReadonlyMap<string, Revision>, writes: ReadonlyMap<string, string | undefined>): boolean {
    // Check keys now so that only this command fails; in the store a bad key would fail the whole batch.
    for (const key of reads.keys()) checkKey(key);
    for (const [key, value] of writes) checkWrite(key, value);
    if (!this.#fits(reads, writes)) return false;
    for (const [key, revision] of reads) {
      // A key that an earlier command in this batch wrote was read from the batch, not from the store, so it
      // needs no compare. If that earlier command depended on the stored value, it has added the compare
      // already.
      if (!this.writes.has(key)) this.#compares.set(key, revision);
    }
    for (const [key, value] of writes) this.writes.set(key, value);
    return true;
  }

  transaction(): Transaction {
    const compares = Array.from(this.#compares, ([key, revision]) => ({ key, revision }));
    return {
      compares,
      writes: Array.from(this.writes, ([key, value]) => ({ key, value })),
      otherwise: this.comparedKeys(),
    };
  }

  comparedKeys(): readonly string[] {
    return [...this.#compares.keys()];
  }

  #fits(reads: ReadonlyMap<string, Revision>, writes: ReadonlyMap<string, string | undefined>): boolean {
    let valueBytes = this.#valueBytes;
    for (const value of writes.values()) valueBytes += value === undefined ? 0 : Buffer.byteLength(value);
    // Adding the two sizes may count a key twice, so the sum is an upper bound. Count the distinct keys only
    // if the sum is over the limit.
    const fits =
      valueBytes <= storeLimits.valueBytes &&
      (this.#compares.size + reads.size <= storeLimits.operations ||
        unionSize(this.#compares, reads) <= storeLimits.operations) &&
      (this.writes.size + writes.size <= storeLimits.operations ||
        unionSize(this.writes, writes) <= storeLimits.operations);
    if (fits) this.#valueBytes = valueBytes;
    return fits;
  }
}

function unionSize(a: ReadonlyMap<string, unknown>, b: ReadonlyMap<string, unknown>): number {
  let size = a.size;
  for (const key of b.keys()) if (!a.has(key)) size++;
  return size;
}
