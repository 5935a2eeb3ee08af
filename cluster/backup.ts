// Writes a store as lines of text and reads it back: one pinned revision, each line checked, the end marked, so that a cut or altered file
// is refused.
import { crc32 } from "node:zlib";
import { lockDirectory } from "./data-lock.ts";
import { type EmbeddedStore, openEmbeddedStore } from "./embedded-store.ts";
import { fill, type Item } from "./store-move.ts";
import { StoreDamaged, type Revision, type StateStore } from "./store.ts";

/** Raised when a line's meaning changes; older ones stay readable. */
const format = 1;
/** Keys read at once: bounds memory and how long the store is kept from other work. */
const page = 500;
/**
 * Writes the store as lines without their newline: a head, one per key in byte order, an end with the count.
 * Reads it as of now, or `at` a revision; throws RevisionCompacted when that is compacted during the dump.
 */
export async function* dump(
  store: Pick<StateStore, "range" | "status">,
  at?: Revision,
): AsyncGenerator<string> {
  const revision = at ?? (await store.status()).revision;
  yield line({ quoin: "state", format, revision });
  let count = 0;
  for (let after: string | undefined; ; ) {
    const { items } = await store.range("", {
      at: revision,
      limit: page,
      ...(after === undefined ? {} : { after }),
    });
    for (const { key, value } of items) yield line({ key, value });
    count += items.length;
    after = items.at(-1)?.key;
    if (items.length < page) break;
  }
  yield line({ end: count });
}

type Line = {
  quoin?: string;
  format?: number;
  revision?: Revision;
  key?: string;
  value?: string;
  end?: number;
};

/**
 * Loads a dump into an empty store. The lines are checked as they come, so load into a store that is not in use yet, and throw it away when
 * this throws {@link StoreDamaged}. Revisions start anew: followers must hear of a new incarnation.
 */
export async function load(
  store: StateStore,
  lines: AsyncIterable<string> | Iterable<string>,
): Promise<{ keys: number; revision: Revision }> {
  let revision = 0;
  const { filled } = await fill(
    store,
    readDump(lines, (made) => (revision = made)),
  );
  return { keys: filled, revision };
}

/**
 * Reads the keys of a dump, and of which revision it is.
 * Throws {@link StoreDamaged} where it is cut off, altered or of another kind: at its end at last.
 */
export async function* readDump(
  lines: AsyncIterable<string> | Iterable<string>,
  madeAt: (revision: Revision) => void = () => undefined,
): AsyncGenerator<Item> {
  let head: Line | undefined;
  let ended = false;
  let count = 0;
  for await (const text of lines) {
    const parsed = parse(text, count);
    if (ended) throw new StoreDamaged("the backup goes on after its end");
    if (head === undefined) {
      head = parsed;
      if (head.quoin !== "state" || head.format !== format)
        throw new StoreDamaged("this is not a backup that this version reads");
      madeAt(head.revision ?? 0);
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

function line(content: Line): string {
  const text = JSON.stringify(content);
  return `${crc32(text).toString(16).padStart(8, "0")} ${text}`;
}

function parse(text: string, count: number): Line {
  const content = text.slice(9);
  if (text.slice(0, 8) !== crc32(content).toString(16).padStart(8, "0"))
    throw new StoreDamaged(`line ${count + 2} of the backup does not match its checksum`);
  return JSON.parse(content) as Line;
}

/** Parts of the embedded engine that a restore needs. */
export const restoring = {
  create: (directory: string): Promise<EmbeddedStore> => openEmbeddedStore({ directory, restoring: true }),
  load: (store: EmbeddedStore, lines: AsyncIterable<string>): ReturnType<typeof load> => load(store, lines),
  /** Locks this directory against other processes, a box's store included. Throws {@link InUse}. */
  lock: lockDirectory,
};
