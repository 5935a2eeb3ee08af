// Applies the table of references after a command: refuses the removal of what is still needed, and takes its name
// out of all other records, so that nothing passes to a later thing of that name.
import type { Named } from "#domain/references.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import { type Removed, refusesRemoval, withoutRemoved } from "#state/references/names-in-record.ts";
import {
  type Holder,
  holders,
  isPrefix,
  listMentionsOf,
  readRecordsAt,
} from "#state/references/naming-records.ts";
import { type Key, keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import type { CommandHeader } from "../command-table.ts";
import { appendAuditRow } from "../reports/audit.ts";
import { listKeysThatMayName, listRemovedThings, type NamedCommand } from "./removed-things.ts";
import { storeFollower } from "./store-follower.ts";

const maxNamesShown = 5;
/** Well within a transaction's limit, since one more record may write several keys. What is left over dangles. */
const maxWrites = 400;

export function applyReferences(view: View, command: NamedCommand): Refusal | undefined {
  for (const removed of listRemovedThings(view, command)) {
    // Every change of a printer, queue, price, terminal or copier writes this key. So the removal commits only if
    // the search has seen what other boxes did to those.
    view.addToCount(keys.config, 1);
    const refused = checkNotNeeded(view, removed);
    if (refused) return refused;
    followRemoval(view, command, removed);
  }
  return undefined;
}

function checkNotNeeded(view: View, removed: Removed): Refusal | undefined {
  for (const holder of holders) {
    if (!holder.neededKinds.has(removed.kind)) continue;
    const needing = listNamingRecords(view, holder, removed).filter(([, record]) =>
      listMentionsOf(removed, record, holder).some(({ reference }) => refusesRemoval(reference, removed)),
    );
    if (needing.length > 0) return refuseAsInUse(view, removed, holder, needing);
  }
  return undefined;
}

/** Changes or deletes the records that name a thing which is gone, and returns their number. */
export function followRemoval(view: View, command: CommandHeader, removed: Removed): number {
  let followed = 0;
  for (const holder of holders) {
    const { place, fields, keyedBy, act, nameOf } = holder;
    if (keyedBy?.names === removed.kind) view.deleteExisting(keyedBy.key(removed.name) as Key);
    for (const [id, before] of listNamingRecords(view, holder, removed)) {
      if (view.writes.size >= maxWrites) break;
      const after = withoutRemoved(before, fields, removed);
      if (JSON.stringify(after) === JSON.stringify(before)) continue;
      // The search made the record no condition of the transaction.
      if (isPrefix(place)) view.get(id as Key);
      storeFollower(view, place, { id, before, after });
      if (act) appendAuditRow(view, command, act, nameOf?.(before) ?? "");
      followed += 1;
    }
  }
  return followed;
}

type NamingRecord = readonly [id: string, record: object];

export function listNamingRecords(view: View, holder: Holder, named: Named): NamingRecord[] {
  const { place, namedKinds } = holder;
  if (!namedKinds.has(named.kind)) return [];
  const records = isPrefix(place)
    ? listKeysThatMayName(view, named, place).map((key) => [key, view.peek(key as Key)] as const)
    : readRecordsAt(view, place);
  return records.filter(
    (each): each is [string, object] =>
      each[1] !== undefined && listMentionsOf(named, each[1] as object, holder).length > 0,
  );
}

/** Documents and payments have no name to show, so their refusal names the removed thing and counts them. */
function refuseAsInUse(
  view: View,
  removed: Named,
  holder: Holder,
  needing: readonly NamingRecord[],
): Refusal {
  const { place, thing = "", nameOf } = holder;
  const shown = needing.slice(0, maxNamesShown);
  // The refusal holds only while these records stay as they are.
  if (isPrefix(place)) for (const [key] of shown) view.get(key as Key);
  const { kind, name } = removed;
  if (!nameOf)
    return refuse("still-in-use", { kind, name, ...(place === "/q/job/" && { n: needing.length }) });
  const titles = shown.map(([, record]) => (record as { title?: string }).title || nameOf(record));
  return refuse("still-in-use", {
    kind: thing,
    name: shown.map(([, record]) => nameOf(record)).join(", "),
    titles: [...titles, ...(needing.length > shown.length ? ["…"] : [])].join(", "),
    removedKind: kind,
    removed: name,
  });
}
