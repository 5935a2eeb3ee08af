// Refuses an undo that would leave a name standing for nothing: a later record names what would vanish, or a
// restored record names what was removed since.
import type { Named } from "#domain/references.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import type { Command } from "#state/commands.ts";
import { listGroupsWithRights } from "#state/limits/rights.ts";
import { isMissing } from "#state/references/existence.ts";
import { isSameThing, listMentions, type Mention } from "#state/references/names-in-record.ts";
import { type Holder, holders, isPrefix, readRecordsAt } from "#state/references/naming-records.ts";
import type { Key } from "#state/storage/keys.ts";
import type { KeyReader, View } from "#state/storage/transaction-view.ts";
import { defaultPrice } from "../jobs/price-profiles.ts";
import { listNamingRecords } from "../references/apply-references.ts";
import { listRemovedThings } from "../references/removed-things.ts";

/** Call it after the undo has written to `view`. */
export function checkReferencesHold(command: Command<"undo-act">, view: View): Refusal | undefined {
  const used = listRemovedThings(view, command).find((removed) => isNamed(view, removed));
  if (used) return refuse("cannot-undo", { used: used.name });
  // A queue can name more printers than a transaction has conditions.
  const restored: KeyReader = { get: (key) => view.peek(key) };
  const changed = holders.filter((holder) => mayHaveChanged(view, holder));
  const missing = listNeeded(view, restored, changed).filter((named) => isMissing(restored, named));
  if (missing.length === 0) return undefined;
  const present = listNeeded(view, { get: (key) => view.peekStored(key) }, holders);
  const gone = missing.find((named) => !present.some((each) => isSameThing(each, named)));
  return gone && refuse("cannot-undo", { gone: gone.name });
}

const isNamed = (view: View, named: Named): boolean =>
  holders.some(
    (holder) =>
      listNamingRecords(view, holder, named).length > 0 ||
      (holder.keyedBy?.names === named.kind && view.get(holder.keyedBy.key(named.name) as Key) !== undefined),
  );

/** A large site's tables name thousands of printers, which must not be looked up for each portion of an undo. */
function mayHaveChanged(view: View, { place, namedKinds }: Holder): boolean {
  if (namedKinds.size === 0) return false;
  if (isPrefix(place)) return true;
  let isWritten = false;
  const get: KeyReader["get"] = (key) => {
    isWritten ||= view.writes.has(key);
    return view.peek(key);
  };
  // A group's row of rights notes each change of its cells, which are many.
  if (place === "rights") listGroupsWithRights({ get });
  else readRecordsAt({ get }, place);
  return isWritten;
}

/** A rule may name what does not exist, a person who has left becomes a task, and a site may have no prices. */
const mustExist = ({ kind, name, reference }: Mention): boolean =>
  reference.onRemoval !== "switch-off" && kind !== "user" && !(kind === "price" && name === defaultPrice);

/** Lists what the single records, the tables, and the other records that the undo has written, name in `state`. */
const listNeeded = (view: View, state: KeyReader, among: readonly Holder[]): Mention[] =>
  among.flatMap(({ place, fields, namedKinds }) => {
    if (namedKinds.size === 0) return [];
    const records = isPrefix(place)
      ? [...view.writes.keys()].flatMap((key) => (key.startsWith(place) && state.get(key as Key)) || [])
      : readRecordsAt(state, place).map(([, record]) => record);
    return records.flatMap((record) => [...listMentions(record as object, fields)].filter(mustExist));
  });
