// Presents a charge or a top-up as a receipt for its user.

import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import type { RowId } from "#domain/ids.ts";
import { chargeIdOf } from "#domain/money/refund-amount.ts";
import { suspendedAmountOf } from "#domain/money/suspense.ts";
import { listVat, mergeVat } from "#domain/money/vat.ts";
import { listOwnAccounts, type User } from "#domain/people/user.ts";
import { notFound, type Refusal } from "#domain/refusal.ts";
import { byNameOf } from "#http/person-names.ts";
import { refundRowOf } from "./job-refund-lookup.ts";
import type { ReceiptView } from "./routes/receipts.ts";
import { jobDetailsOf, listPriceLines } from "./statement-view.ts";

/** Returns the receipt for a ledger row. Refuses if that row does not concern the user's own account. */
export function findReceipt(core: Core, me: User, id: RowId): ReceiptView | Refusal {
  const found = core.books.entry(id);
  const own = found?.row.legs.find(({ account }) => listOwnAccounts(me).includes(account));
  if (!found || !own || (found.row.kind !== "charge" && found.row.kind !== "top-up"))
    return notFound("receipt", id);
  const { at, by, title, reason = title, login, legs, box, job } = found.row;
  const [vat] = mergeVat([...listVat(found.row), ...core.books.correctedVat(found.row.id)]);
  const refund = job && refundRowOf(core, chargeIdOf({ ...found.row, job }));
  const issuer = core.accounting.query({ name: "issuer", box, at });
  const owed = own.amount < 0 ? Math.min(-own.amount, -(own.balance ?? 0)) : 0;
  const uncovered = -suspendedAmountOf(legs);
  return {
    number: found.seq,
    ...defined({ till: found.row.till?.receipt }),
    at,
    kind: found.row.kind,
    by: by.name,
    ...byNameOf(core, by, at),
    name: me.name,
    login,
    ...defined({ issuer, reason }),
    ...jobDetailsOf(core, found.row),
    total: Math.abs(own.amount),
    ...(owed > 0 ? { owed } : {}),
    ...(uncovered > 0 ? { uncovered } : {}),
    ...defined({ givenBack: refund?.legs[0]?.amount }),
    ...(vat ? { vat } : {}),
    lines: listPriceLines(core, found.row),
  };
}
