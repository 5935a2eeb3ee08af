// Tables: maps that grow with the site, such as the quotas of all groups. A table has a head and pages
// (`paged-map.ts`). Every change writes the head, so the head alone is a condition of the transaction, and a
// decision may read any number of pages.
import { entryOf } from "#domain/people/group-nesting.ts";
import { type Key, keys, type RecordOf } from "./keys.ts";
import { emptyMap, findMapEntry, listMapEntries, type MapLayout, setMapEntries } from "./paged-map.ts";
import type { Page, TableHead, TableName, Tables } from "./table-records.ts";
import type { KeyReader, View } from "./transaction-view.ts";

/** The single records in which earlier releases kept these tables. An entry leaves its record when it is changed. */
const singleRecords: { readonly [N in TableName]?: Key } = {
  "group-quotas": keys.groupQuotas,
  "grant-plans": keys.grantPlans,
  incidents: keys.incidents,
};

const entriesPerPage = 16;

const layoutOf = (table: TableName): MapLayout => ({
  keyOf: (page) => keys.page(table, page),
  perPage: entriesPerPage,
});

function readSingleRecord<N extends TableName>(view: KeyReader, table: N): Page<Tables[N]> | undefined {
  const key = singleRecords[table];
  return key && (view.get(key) as Page<Tables[N]> | undefined);
}

/**
 * Caches the entries that were looked up, by the table's head. Every change of a table gives it a new head.
 */
const foundByHead = new WeakMap<object, Map<string, unknown>>();

export interface Table<T> {
  readonly isEmpty: boolean;
  get(name: string): T | undefined;
  /** Lists all entries in the order of their names. */
  entries(): [string, T][];
  values(): T[];
}

/** Opens a table for reading. Do not keep the result beyond a change of the state. */
export function readTable<N extends TableName>(view: KeyReader, table: N): Table<Tables[N]> {
  const size = view.get(keys.table(table)) ?? emptyMap;
  const found = (foundByHead.get(size) ?? new Map()) as Map<string, Tables[N] | undefined>;
  foundByHead.set(size, found);
  const find = (name: string): Tables[N] | undefined => {
    if (size.entries > 0 && !found.has(name)) found.set(name, findMapEntry(view, layout, size, name));
    return found.get(name);
  };
  const single = readSingleRecord(view, table);
  const layout = layoutOf(table);
  const entries = () =>
    [...Object.entries(single ?? {}), ...listMapEntries<Tables[N]>(view, layout, size)].sort(([a], [b]) =>
      a < b ? -1 : 1,
    );
  return {
    isEmpty: size.entries === 0 && single === undefined,
    get: (name) => find(name) ?? entryOf(single, name),
    entries,
    values: () => entries().map(([, entry]) => entry),
  };
}

/** The number that the next change of a table will have. */
export const nextChangeOf = (view: KeyReader, table: TableName): number =>
  (view.get(keys.table(table))?.changes ?? 0) + 1;

/** Sets an entry, or removes it if `entry` is undefined. */
export function setTableEntry<N extends TableName>(
  view: View,
  table: N,
  name: string,
  entry: Tables[N] | undefined,
): void {
  const singleKey = singleRecords[table];
  const single = readSingleRecord(view, table);
  const { [name]: _before, ...others } = single ?? {};
  if (singleKey && single && Object.keys(others).length === 0) view.delete(singleKey);
  else if (singleKey && entryOf(single, name) !== undefined) view.put(singleKey, others as RecordOf<Key>);
  const size = setMapEntries(view, layoutOf(table), view.get(keys.table(table)) ?? emptyMap, [[name, entry]]);
  const head: TableHead = { ...size, changes: nextChangeOf(view, table) };
  view.put(keys.table(table), head);
}
