// A map of any size, stored as pages of a few entries each. The hash of an entry's name gives its page. When
// the map grows, one page at a time is split in two (linear hashing), so a change writes at most three pages.
import { entryOf } from "#domain/people/group-nesting.ts";
import type { Key, RecordOf } from "./keys.ts";
import type { MapSize, Page } from "./table-records.ts";
import type { KeyReader, View } from "./transaction-view.ts";

/** Where a map's pages are, and how many entries one holds on average. */
export interface MapLayout {
  readonly keyOf: (page: number) => Key;
  readonly perPage: number;
}

export const emptyMap: MapSize = { pages: 1, entries: 0 };

/** FNV-1a with a final mix, because the page comes from the low bits. It is part of the stored format. */
function hashName(name: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < name.length; i++) hash = Math.imul(hash ^ name.charCodeAt(i), 0x01000193);
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  return (hash ^ (hash >>> 13)) >>> 0;
}

const largestPowerOfTwo = (upTo: number): number => 1 << (31 - Math.clz32(upTo));

function findPage(name: string, pages: number): number {
  const half = largestPowerOfTwo(pages);
  const page = hashName(name) % (2 * half);
  return page < pages ? page : page - half;
}

const readPage = <T>(view: KeyReader, { keyOf }: MapLayout, page: number): Page<T> =>
  (view.get(keyOf(page)) as Page<T> | undefined) ?? {};

function writePage<T>(view: View, { keyOf }: MapLayout, page: number, entries: readonly [string, T][]): void {
  if (entries.length === 0) view.delete(keyOf(page));
  else view.put(keyOf(page), Object.fromEntries(entries) as RecordOf<Key>);
}

export const findMapEntry = <T>(
  view: KeyReader,
  layout: MapLayout,
  size: MapSize,
  name: string,
): T | undefined =>
  size.entries === 0 ? undefined : entryOf(readPage<T>(view, layout, findPage(name, size.pages)), name);

/** Lists all entries, in no particular order. */
export function listMapEntries<T>(view: KeyReader, layout: MapLayout, size: MapSize): [string, T][] {
  const entries: [string, T][] = [];
  for (let page = 0; page < size.pages && entries.length < size.entries; page++)
    entries.push(...Object.entries(readPage<T>(view, layout, page)));
  return entries;
}

/**
 * Sets entries, or removes those that are undefined, and writes each page once. The caller stores the size
 * that this returns.
 */
export function setMapEntries<T>(
  view: View,
  layout: MapLayout,
  size: MapSize,
  changes: Iterable<readonly [name: string, entry: T | undefined]>,
): MapSize {
  const changed = new Map<number, Map<string, T>>();
  const open = (page: number): Map<string, T> => {
    const entries = changed.get(page) ?? new Map(Object.entries(readPage<T>(view, layout, page)));
    changed.set(page, entries);
    return entries;
  };
  let { pages, entries } = size;
  for (const [name, entry] of changes) {
    const page = open(findPage(name, pages));
    if (page.delete(name)) entries -= 1;
    if (entry !== undefined) {
      page.set(name, entry);
      entries += 1;
    }
    if (entries <= pages * layout.perPage) continue;
    const divided = pages - largestPowerOfTwo(pages);
    const parts = Map.groupBy(open(divided), ([each]) => findPage(each, pages + 1));
    for (const each of [divided, pages]) changed.set(each, new Map(parts.get(each)));
    pages += 1;
  }
  for (const [page, each] of changed) writePage(view, layout, page, [...each]);
  return { ...size, pages, entries };
}
