// One transaction in the making: an overlay of what its commands write, and the keys below it that they read.
import { checkKey, checkWrite } from "./draft.ts";
import { type Revision, storeLimits, type Transaction } from "./store.ts";

type KeyReader = (key: string) => { readonly value: string; readonly revision: Revision } | undefined;

/** Limit of values in a transaction: etcd takes requests below 1.5 MB, with keys and framing. */
const mostValueBytes = 1_000_000;
/** The revision of a value that is written earlier in this batch. */
const inThisBatch: Revision = -1;

export class Batch {
  /** The last write of each key: one final operation per key. */
  readonly writes = new Map<string, string | undefined>();
  readonly #compares = new Map<string, Revision>();
  readonly #below: KeyReader;
  #valueBytes = 0;

  constructor(below: KeyReader) {
    this.#below = below;
  }

  readonly read: KeyReader = (key) => {
    if (this.writes.size === 0 || !this.writes.has(key)) return this.#below(key);
    const value = this.writes.get(key);
    return value === undefined ? undefined : { value, revision: inThisBatch };
  };

  /** False, and nothing added, when the transaction would grow beyond what a store takes. Throws TypeError for what no store takes. */
  add(reads: ReadonlyMap<string, Revision>, writes: ReadonlyMap<string, string | undefined>): boolean {
    // Refuses the one command with a bad key: in the store it would fail the whole batch.
    for (const key of reads.keys()) checkKey(key);
    for (const [key, value] of writes) checkWrite(key, value);
    if (!this.#fits(reads, writes)) return false;
    for (const [key, revision] of reads) {
      // A key that this batch writes was read from the overlay: the command that wrote it answers for the former value.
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
    // The sizes of the union are bounded by their sum; only when that is too much are the keys looked at.
    const fits =
      valueBytes <= mostValueBytes &&
      (this.#compares.size + reads.size <= storeLimits.operations ||
        union(this.#compares, reads) <= storeLimits.operations) &&
      (this.writes.size + writes.size <= storeLimits.operations ||
        union(this.writes, writes) <= storeLimits.operations);
    if (fits) this.#valueBytes = valueBytes;
    return fits;
  }
}

function union(a: ReadonlyMap<string, unknown>, b: ReadonlyMap<string, unknown>): number {
  let size = a.size;
  for (const key of b.keys()) if (!a.has(key)) size++;
  return size;
}
