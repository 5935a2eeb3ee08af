// Copies keys into a new store. The source is a single box's store (when a cluster is founded on etcd), a
// backup, or the newest copy left on a surviving box. The new store becomes valid only with its meta record,
// which holds the store's new id (its incarnation). That record is written last, after everything else is
// verified.
import { createHash, type Hash } from "node:crypto";
import type { EmbeddedStore } from "./lmdb/embedded-store.ts";
import { type KeyValue, metaKey, type StateStore, StoreDamaged, storeLimits, type Write } from "./store.ts";

export type Item = Pick<KeyValue, "key" | "value">;

export interface CopyResult {
  readonly keys: number;
  /** SHA-256, in hex, of all keys and values in byte order, except the meta record. */
  readonly digest: string;
}

/** Keys read at a time when the copy is verified. */
const pageSize = 500;
/**
 * Half of the number of operations that the store allows per transaction, and far below etcd's limits, so
 * that each transaction finishes quickly.
 */
const writesPerTransaction = storeLimits.operations / 2;
const bytesPerTransaction = 512 * 1024;

/**
 * Moves the data of a single box into a fresh etcd. Throws if `from` is written to during the move. `from`
 * remains the valid store until the caller has durably switched to etcd. After any failure, repeat the move
 * with another fresh etcd. Revision numbers start again in etcd; see {@link copyStore} for the consequences.
 */
export async function moveToEtcd({
  from,
  to,
  incarnation,
}: {
  readonly from: Pick<EmbeddedStore, "projection">;
  readonly to: StateStore;
  readonly incarnation: string;
}): Promise<CopyResult> {
  const { revision } = from.projection;
  const copied = await copyStore(from.projection.scan(""), to, incarnation);
  if (from.projection.revision !== revision)
    throw new TypeError("somebody wrote to the store while it was moved");
  return copied;
}

/**
 * Fills an empty store with keys in byte order, from another store, a backup ({@link readDump}) or a
 * surviving box's copy. `incarnation`, the new store's id, goes into the meta record. That record is written
 * last, after all other keys were read back and verified. Revision numbers start again, so a box that sees
 * the new id must reset. It reloads its local copy, restarts its watches at that copy's revision, and treats
 * earlier acknowledgements as void. Credit that was set aside for a box (an allowance) is not used until that
 * box's counters are reconciled. Throws {@link StoreDamaged} if the meta record is missing or verification
 * fails, TypeError if the store was not empty or the keys are out of order, and any error of the store. After
 * any error, discard the store.
 */
export async function copyStore(
  items: AsyncIterable<Item> | Iterable<Item>,
  to: Pick<StateStore, "commit" | "range" | "get" | "status">,
  incarnation: string,
): Promise<CopyResult> {
  let metaValue: string | undefined;
  const digest = new Digest();
  const { filled } = await fillStore(
    to,
    withoutMeta(items, digest, (value) => (metaValue = value)),
  );
  if (metaValue === undefined)
    throw new StoreDamaged("what is to be copied has no head: it is not the whole of a store");
  const actual = await digestOf(to);
  const expected = digest.done();
  if (actual.keys !== expected.keys || actual.digest !== expected.digest)
    throw new StoreDamaged(`${filled} keys were copied, and ${actual.keys} stand there, or other values`);
  const meta = JSON.stringify({ ...(JSON.parse(metaValue) as object), incarnation });
  const { committed } = await to.commit({
    compares: [{ key: metaKey, revision: 0 }],
    writes: [{ key: metaKey, value: meta }],
  });
  if (!committed) throw new TypeError("somebody else made this store's head");
  return expected;
}

/**
 * Fills an empty store in as few transactions as possible. Throws TypeError if the store already holds keys.
 */
export async function fillStore(
  store: Pick<StateStore, "commit" | "status">,
  items: AsyncIterable<Item> | Iterable<Item>,
): Promise<{ readonly filled: number }> {
  const { keys } = await store.status();
  if (keys > 0) throw new TypeError(`only an empty store is filled; this one holds ${keys} keys`);
  let filled = 0;
  let bytes = 0;
  let writes: Write[] = [];
  const flush = async (): Promise<void> => {
    if (writes.length > 0) await store.commit({ compares: [], writes });
    filled += writes.length;
    writes = [];
    bytes = 0;
  };
  for await (const { key, value } of items) {
    const size = Buffer.byteLength(key) + Buffer.byteLength(value);
    if (writes.length >= writesPerTransaction || bytes + size > bytesPerTransaction) await flush();
    writes.push({ key, value });
    bytes += size;
  }
  await flush();
  return { filled };
}

async function* withoutMeta(
  items: AsyncIterable<Item> | Iterable<Item>,
  digest: Digest,
  onMeta: (value: string) => void,
): AsyncGenerator<Item> {
  for await (const item of items) {
    if (item.key === metaKey) {
      onMeta(item.value);
      continue;
    }
    digest.add(item);
    yield item;
  }
}

async function digestOf(store: Pick<StateStore, "range">): Promise<CopyResult> {
  const digest = new Digest();
  for (let after: string | undefined; ;) {
    const { items } = await store.range("", { limit: pageSize, ...(after === undefined ? {} : { after }) });
    for (const item of items) digest.add(item);
    after = items.at(-1)?.key;
    if (items.length < pageSize) return digest.done();
  }
}

class Digest {
  readonly #hash: Hash = createHash("sha256");
  #keys = 0;
  #last = Buffer.alloc(0);

  add({ key, value }: Item): void {
    const name = Buffer.from(key);
    if (this.#keys++ > 0 && Buffer.compare(this.#last, name) >= 0)
      throw new TypeError(`keys are copied in byte order, and each once: ${key}`);
    this.#last = name;
    // JSON is unambiguous, so two different pairs never hash as the same text.
    this.#hash.update(JSON.stringify([key, value]));
  }

  done(): CopyResult {
    return { keys: this.#keys, digest: this.#hash.digest("hex") };
  }
}
