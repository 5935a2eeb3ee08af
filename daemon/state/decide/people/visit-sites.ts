// Runs after every decision, and records the site at which a visitor last paid, printed or copied. The roles that
// are limited to that site then see the visit.
import type { CopierName, PrinterName } from "#domain/ids.ts";
import { isMoneyRow, type Row } from "#domain/money/ledger.ts";
import type { User } from "#domain/people/user.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { listChanges } from "../changed-records.ts";

/** Without a site, the visit stays at the one that it has. */
export const withVisitSite = (visitor: User, site: string | undefined): User =>
  site === undefined || site === visitor.visitSite ? visitor : { ...visitor, visitSite: site };

export function recordVisitSites(view: View): void {
  for (const { after: row } of listChanges(view, "/k/row/")) {
    if (!row) continue;
    const id = (row.kind === "job" || (isMoneyRow(row) && row.till)) && row.user;
    const visitor = id ? view.get(keys.user(id)) : undefined;
    if (visitor?.visit === undefined) continue;
    const placed = withVisitSite(visitor, findSiteOf(view, row));
    if (placed !== visitor) view.put(keys.user(visitor.id), placed);
  }
}

function findSiteOf(view: View, row: Row): string | undefined {
  if (row.kind === "job") return row.printer && findSiteOfDevice(view, row.printer);
  const till = isMoneyRow(row) && row.till ? view.get(keys.till(row.till.name)) : undefined;
  return till?.within?.sites?.length === 1 ? till.within.sites[0] : undefined;
}

/** A copier is at the site of its printer, or else of its terminal's first printer. */
function findSiteOfDevice(view: View, name: PrinterName): string | undefined {
  const printer = view.get(keys.printer(name));
  if (printer) return printer.site;
  const copier = view.get(keys.copier(name as string as CopierName));
  const near = copier?.printer ?? (copier?.terminal && view.get(keys.terminal(copier.terminal))?.printers[0]);
  return near && view.get(keys.printer(near))?.site;
}
