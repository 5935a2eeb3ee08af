// Applies the table of references when one thing takes the place of another, as a joined account does.
import type { Named } from "#domain/references.ts";
import { withHeir } from "#state/references/names-in-record.ts";
import { holders } from "#state/references/naming-records.ts";
import type { Key, RecordOf } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { listNamingRecords } from "./apply-references.ts";
import { storeFollower } from "./store-follower.ts";

/** Covers the records under a prefix. One whose key holds the name moves, unless the heir has its own. */
export function passReferencesOn(view: View, named: Named, heir: string): void {
  for (const holder of holders) {
    const { place, fields, keyOf } = holder;
    if (!keyOf) continue;
    for (const [id, before] of listNamingRecords(view, holder, named)) {
      // The search made the record no condition of the transaction.
      view.get(id as Key);
      const after = withHeir(before, fields, named, heir);
      const key = keyOf(after) as Key;
      storeFollower(view, place, { id, before, after: key === id ? after : undefined });
      if (view.get(key) === undefined) view.put(key, after as RecordOf<Key>);
    }
  }
}
