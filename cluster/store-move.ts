// Copies a store's keys into another one: from one box's own into the etcd of a new cluster, from a backup, or from the freshest copy that
// survived. The head with a new incarnation is written last, once all else is there and equal: until then the copy does not count.
import { createHash, type Hash } from "node:crypto";
import type { EmbeddedStore } from "./embedded-store.ts";
import { StoreDamaged, type KeyValue, storeLimits, type StateStore, type Write } from "./store.ts";

/** Key of a store's head: JSON whose `incarnation` names the store's life. A store without it is still being made, and not valid. */
export const metaKey = "/q/meta";

export type Item = Pick<KeyValue, "key" | "value">;

export interface CopyResult {
  readonly keys: number;
  /** SHA-256, in hex, of all keys and values but the head's, in byte order. */
  readonly digest: string;
}

/** Keys read, and compared, at once: a page of either store. */
const page = 500;
/** Half of what a store takes, and far below what etcd does: its own answer is not waited for long. */
const perTransaction = storeLimits.operations / 2;
const bytesPerTransaction = 512 * 1024;

/**
 * Moves the data of a box that worked alone into a fresh etcd. `from` must not be written during the move; otherwise this throws. Until the
 * caller has durably switched, `from` is the truth, and the move is repeated with another fresh etcd whatever ended it. {@link copyStore}
 * says what begins anew with the revisions.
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
 * Fills an empty store with keys in byte order: of another store, of a backup ({@link readDump}), of a copy that survived. Its head gets
 * `incarnation` and is written last, after all else was read back and found equal; before that the store is not valid.
 *
 * Revisions begin anew. Followers keep each revision with its incarnation, and act on seeing another one: a copy reads everything again, a
 * watch begins at the copy's revision, what a keeper acknowledged counts as nothing, and an allowance is not used before its holder's
 * counters were settled with.
 *
 * Throws {@link StoreDamaged} when the head is missing or the store holds something else afterwards, TypeError when it was not empty or the keys
 * are not in order, and what the store throws. Whatever it throws, the store is to be thrown away.
 */
export async function copyStore(
  items: AsyncIterable<Item> | Iterable<Item>,
  to: Pick<StateStore, "commit" | "range" | "get" | "status">,
  incarnation: string,
): Promise<CopyResult> {
  let head: string | undefined;
  const digest = new Digest();
  const { filled } = await fill(
    to,
    withoutHead(items, digest, (value) => (head = value)),
  );
  if (head === undefined)
    throw new StoreDamaged("what is to be copied has no head: it is not the whole of a store");
  const there = await digestOf(to);
  const given = digest.done();
  if (there.keys !== given.keys || there.digest !== given.digest)
    throw new StoreDamaged(`${filled} keys were copied, and ${there.keys} stand there, or other values`);
  const meta = JSON.stringify({ ...(JSON.parse(head) as object), incarnation });
  const { committed } = await to.commit({
    compares: [{ key: metaKey, revision: 0 }],
    writes: [{ key: metaKey, value: meta }],
  });
  if (!committed) throw new TypeError("somebody else made this store's head");
  return given;
}

/** Fills an empty store, in as few transactions as it takes. Throws TypeError where the store holds keys already. */
export async function fill(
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
    if (writes.length >= perTransaction || bytes + size > bytesPerTransaction) await flush();
    writes.push({ key, value });
    bytes += size;
  }
  await flush();
  return { filled };
}

async function* withoutHead(
  items: AsyncIterable<Item> | Iterable<Item>,
  digest: Digest,
  head: (value: string) => void,
): AsyncGenerator<Item> {
  for await (const item of items) {
    if (item.key === metaKey) {
      head(item.value);
      continue;
    }
    digest.add(item);
    yield item;
  }
}

async function digestOf(store: Pick<StateStore, "range">): Promise<CopyResult> {
  const digest = new Digest();
  for (let after: string | undefined; ; ) {
    const { items } = await store.range("", { limit: page, ...(after === undefined ? {} : { after }) });
    for (const item of items) digest.add(item);
    after = items.at(-1)?.key;
    if (items.length < page) return digest.done();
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
    // JSON, so that no two different pairs read alike.
    this.#hash.update(JSON.stringify([key, value]));
  }

  done(): CopyResult {
    return { keys: this.#keys, digest: this.#hash.digest("hex") };
  }
}
