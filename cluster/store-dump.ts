// Dumps a store as lines of text, and loads such a dump. A dump holds one revision, with a checksum on each
// line and an end marker, so that a truncated or altered file is rejected.
import { crc32 } from "node:zlib";
import { lockDirectory } from "./lmdb/data-lock.ts";
import { type EmbeddedStore, openEmbeddedStore } from "./lmdb/embedded-store.ts";
import { type Revision, type StateStore, StoreDamaged } from "./store.ts";
import { fillStore, type Item } from "./store-migration.ts";

/**
 * Version of the dump format. Raise it when the meaning of a line changes, and keep older formats readable.
 */
const dumpFormat = 1;
/**
 * Number of keys read from the store at a time. Limits memory use, and how long one read keeps the store from
 * other work.
 */
const pageSize = 500;
/**
 * Yields the store as lines without newlines: a header, one line per key in byte order, and an end line with
 * the count. Reads the current revision, or `at`; throws RevisionCompacted if that revision is compacted
 * during the dump.
 */
export async function* dumpStore(
  store: Pick<StateStore, "range" | "status">,
  at?: Revision,
): AsyncGenerator<string> {
  const revision = at ?? (await store.status()).revision;
  yield* dumpItems(revision, readItems(store, revision));
}

async function* readItems(store: Pick<StateStore, "range">, revision: Revision): AsyncGenerator<Item> {
  for (let after: string | undefined; ;) {
    const { items } = await store.range("", {
      at: revision,
      limit: pageSize,
      ...(after === undefined ? {} : { after }),
    });
    yield* items;
    after = items.at(-1)?.key;
    if (items.length < pageSize) return;
  }
}

/** Yields the lines of a dump that holds these keys. */
export async function* dumpItems(
  revision: Revision,
  items: AsyncIterable<Item> | Iterable<Item>,
): AsyncGenerator<string> {
  yield encodeLine({ quoin: "state", format: dumpFormat, revision });
  let count = 0;
  for await (const { key, value } of items) {
    yield encodeLine({ key, value });
    count++;
  }
  yield encodeLine({ end: count });
}

type DumpLine = {
  quoin?: string;
  format?: number;
  revision?: Revision;
  key?: string;
  value?: string;
  end?: number;
};

/**
 * Loads a dump into an empty store. The dump's lines are checked only while loading, so use a store that is
 * not in service yet, and discard it if this throws {@link StoreDamaged}. Revision numbers start again, so
 * the caller must give the store a new id (its incarnation). The new id tells the other boxes to reload their
 * copies of the store.
 */
export async function loadDump(
  store: StateStore,
  lines: AsyncIterable<string> | Iterable<string>,
): Promise<{ keys: number; revision: Revision }> {
  let revision = 0;
  const { filled } = await fillStore(
    store,
    readDump(lines, (dumpRevision) => (revision = dumpRevision)),
  );
  return { keys: filled, revision };
}

/**
 * Yields the keys of a dump, and passes its revision to `onRevision`. Throws {@link StoreDamaged}, possibly
 * only after the last key, if the dump is truncated, altered or in another format.
 */
export async function* readDump(
  lines: AsyncIterable<string> | Iterable<string>,
  onRevision: (revision: Revision) => void = () => undefined,
): AsyncGenerator<Item> {
  let head: DumpLine | undefined;
  let ended = false;
  let count = 0;
  for await (const text of lines) {
    const parsed = parseLine(text, count);
    if (ended) throw new StoreDamaged("the backup goes on after its end");
    if (head === undefined) {
      head = parsed;
      if (head.quoin !== "state" || head.format !== dumpFormat)
        throw new StoreDamaged("this is not a backup that this version reads");
      onRevision(head.revision ?? 0);
    } else if (parsed.end !== undefined) {
      if (parsed.end !== count)
        throw new StoreDamaged(`the backup ends after ${count} keys; it was made of ${parsed.end}`);
      ended = true;
    } else if (parsed.key !== undefined && parsed.value !== undefined) {
      count++;
      yield { key: parsed.key, value: parsed.value };
    } else throw new StoreDamaged(`line ${count + 2} of the backup says nothing known`);
  }
  if (!ended) throw new StoreDamaged(`the backup is cut off after ${count} keys`);
}

function encodeLine(content: DumpLine): string {
  const text = JSON.stringify(content);
  return `${crc32(text).toString(16).padStart(8, "0")} ${text}`;
}

function parseLine(text: string, count: number): DumpLine {
  const content = text.slice(9);
  if (text.slice(0, 8) !== crc32(content).toString(16).padStart(8, "0"))
    throw new StoreDamaged(`line ${count + 2} of the backup does not match its checksum`);
  return JSON.parse(content) as DumpLine;
}

/** The functions of the embedded LMDB store that are needed to restore a backup. */
export const restoreEngine = {
  create: (directory: string): Promise<EmbeddedStore> => openEmbeddedStore({ directory, restoring: true }),
  load: (store: EmbeddedStore, lines: AsyncIterable<string>): ReturnType<typeof loadDump> =>
    loadDump(store, lines),
  /** Locks a directory against other processes, including a running box. Throws {@link StoreInUse}. */
  lock: lockDirectory,
};
