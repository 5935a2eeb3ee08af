// Joins the tables of references of the core and the extras, and finds the records that name a thing.
import { assert } from "#domain/bug.ts";
import type { Named, NamedKind } from "#domain/references.ts";
import { listGroupsWithRights, readRightsRow } from "../limits/rights.ts";
import { readRuleBook } from "../limits/rule-books.ts";
import { type Key, keys, type Prefix } from "../storage/keys.ts";
import type { StateReader } from "../storage/reader.ts";
import { extraRecords } from "../storage/record-list.ts";
import type { TableName } from "../storage/table-records.ts";
import { readTable } from "../storage/tables.ts";
import type { KeyReader } from "../storage/transaction-view.ts";
import { isSameThing, listMentions, listReferences, type Mention } from "./names-in-record.ts";
import type { RecordReferences } from "./reference.ts";
import { coreReferences } from "./reference-table.ts";

/** A kind of record that names others, and `place`, its key in the table: a prefix, a single key or a table. */
export interface Holder extends RecordReferences<object, object> {
  readonly place: string;
  readonly namedKinds: ReadonlySet<NamedKind>;
  /** Those of them whose removal it can refuse. */
  readonly neededKinds: ReadonlySet<NamedKind>;
}

const entries: readonly (readonly [string, unknown])[] = [
  ...extraRecords.map(([prefix, { references }]) => [prefix, references] as const),
  ...Object.entries(coreReferences),
];

export const holders: readonly Holder[] = entries.flatMap(([place, entry]) => {
  if (typeof entry !== "object") return [];
  const described = entry as RecordReferences<object, object>;
  const references = listReferences(described.fields);
  const namedKinds = new Set(references.map(({ names }) => names));
  const neededKinds = new Set(
    references.flatMap(({ names, onRemoval }) => (onRemoval === "refuse" ? names : [])),
  );
  assert(
    namedKinds.size === 0 || !isPrefix(place) || "keyOf" in described,
    `${place} says what its keys are`,
  );
  return { ...described, place, namedKinds, neededKinds };
});

/** Records under a prefix can only be searched for. A decision can read all others by itself. */
export function isPrefix(place: string): boolean {
  return place.endsWith("/");
}

/** Lists the records of a single key or of a table, each with its id there. */
export function readRecordsAt(view: KeyReader, place: string): [id: string, record: object][] {
  if (place === "rights")
    return listGroupsWithRights(view).map((group) => [group, { ...readRightsRow(view, group), group }]);
  if (place === keys.reportMails) return Object.entries(view.get(keys.reportMails) ?? {});
  if (place !== "rules" && !place.startsWith("/")) return readTable(view, place as TableName).entries();
  const record = place === "rules" ? readRuleBook(view) : (view.get(place as Key) as object | undefined);
  return record ? [[place, record]] : [];
}

export const listRecordsOf = (state: StateReader, { place }: Holder): Iterable<object> =>
  isPrefix(place)
    ? (state.scan(place as Prefix) as Iterable<object>)
    : readRecordsAt(state, place).map(([, record]) => record);

export const listMentionsOf = (named: Named, record: object, { fields }: Holder): Mention[] =>
  [...listMentions(record, fields)].filter((each) => isSameThing(each, named));

/** Lists the keys of the records under a prefix that name a thing. */
export function listKeysNaming(state: StateReader, named: Named, prefix: string): string[] {
  const holder = holders.find(({ place }) => place === prefix);
  if (!holder?.keyOf) return [];
  const found: string[] = [];
  for (const record of listRecordsOf(state, holder))
    if (listMentionsOf(named, record, holder).length > 0) found.push(holder.keyOf(record));
  return found;
}
