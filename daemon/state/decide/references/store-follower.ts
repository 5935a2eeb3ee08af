// Stores a record that has followed a removal, in the way of its kind.
import type { GroupRights } from "#domain/limits/access-right.ts";
import { listTicks, saysOnlyNever } from "#domain/limits/access-right.ts";
import type { RuleBook } from "#domain/limits/print-rule.ts";
import type { Unit } from "#domain/people/organisational-unit.ts";
import type { Copier } from "#domain/printers/copier.ts";
import type { Refusal } from "#domain/refusal.ts";
import type { ReportMail } from "#domain/reports/report-mail.ts";
import { putRightsRow } from "#state/limits/rights.ts";
import { rewriteRules } from "#state/limits/rule-books.ts";
import { machineOf } from "#state/prices/copy-pricing.ts";
import { type Key, keys, type RecordOf } from "#state/storage/keys.ts";
import type { TableName, Tables } from "#state/storage/table-records.ts";
import { setTableEntry } from "#state/storage/tables.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { nextVersion } from "../optimistic-locking.ts";
import { relinkGroup } from "../people/group-links.ts";

export interface Follower<R = object> {
  /** The record's key, or its id in its table. */
  readonly id: string;
  readonly before: R;
  /** Undefined if it ends. */
  readonly after: R | undefined;
}

/** `place` is the record's key in the table of references. Only a group's new parent can be refused. */
export function storeFollower(view: View, place: string, follower: Follower): Refusal | undefined {
  const { id, before, after } = follower;
  if (place === "rules") rewriteRules(view, (after as RuleBook).rules);
  else if (place === "rights") storeRights(view, follower as Follower<GroupRights>);
  else if (place === keys.reportMails) storeReportMail(view, follower as Follower<ReportMail>);
  else if (!place.startsWith("/")) setTableEntry(view, place as TableName, id, after as Tables[TableName]);
  else if (after === undefined) view.delete(id as Key);
  else {
    const refused =
      place === "/q/unit/" ? relinkGroup(view, (before as Unit).name, before, after) : undefined;
    const kept = place === "/q/copier/" ? keepPrices(view, before as Copier, after as Copier) : after;
    // A form that was opened before must not bring the name back.
    const version = "version" in before ? { version: nextVersion(before as { version: number }) } : {};
    view.put(id as Key, { ...kept, ...version } as RecordOf<Key>);
    return refused;
  }
  return undefined;
}

/** An empty row would take its group out of "everybody else", which a row of `never` had not done. */
function storeRights(view: View, { id, before, after }: Follower<GroupRights>): void {
  const isDropped = after && saysOnlyNever(before) && listTicks(after).length === 0;
  putRightsRow(view, id, before, isDropped ? undefined : after);
}

function storeReportMail(view: View, { id, after }: Follower<ReportMail>): void {
  const { [id]: _before, ...others } = view.get(keys.reportMails) ?? {};
  view.put(keys.reportMails, after ? { ...others, [id]: after } : others);
}

/** A copier that had the prices of its printer keeps them. */
function keepPrices(view: View, before: Copier, after: Copier): Copier {
  if (before.printer === after.printer) return after;
  const { price } = machineOf(view.earlier, before);
  return price === machineOf(view, after).price ? after : { ...after, price };
}
