// Books a print whose reservation is gone, because its box was declared dead or its payer removed. The pages count
// as any others do. The price goes to the suspense account, since the payer's money was freed meanwhile.
import { defined } from "#domain/defined.ts";
import { nobody, type ReservationId, revenueAccount, rowId } from "#domain/ids.ts";
import type { Settlement } from "#domain/jobs/charges/final-charge.ts";
import type { PrintOwner } from "#domain/jobs/charges/reservation.ts";
import { isReleased, type Job } from "#domain/jobs/job.ts";
import type { PrintRoomOrder } from "#domain/jobs/print-room-order.ts";
import { budgetOwnerOfAccount, toBudgetName } from "#domain/limits/purse.ts";
import { type Attribution, quotaUseOf, toOfferedField } from "#domain/limits/quota-usage.ts";
import type { MoneyRow } from "#domain/money/ledger.ts";
import { money, zero } from "#domain/money/money.ts";
import { totalAmount } from "#domain/sum.ts";
import { findPricesOfQueue } from "#state/prices/pricing.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { countUnreservedQuotaUse } from "../limits/quota-counts.ts";
import { type PaidPages, settlementActionId } from "../money/charge.ts";
import { findRow } from "../money/rows.ts";
import { bookToSuspense } from "../money/suspense.ts";
import { notifyUserAlways, stopMessageId } from "../reports/notifications.ts";
import { loginOf, ownerOfJob } from "../users.ts";
import { endJob, hasJobEnded, unitsOfJob } from "./job-ending.ts";
import { chargePrintedOrder, findPrintedOrder } from "./print-room-holds.ts";
import { openSecondPrint, toSecondPrintIds } from "./second-prints.ts";

interface UnreservedPrint extends PrintOwner {
  readonly id: ReservationId;
  /** Set if the print does not end its job. */
  readonly standalone?: boolean;
}

export function bookUnreservedPrint(view: View, made: UnreservedPrint, settlement: Settlement): void {
  const { lines, impressions, impressionsColor, sheets, verified, evidence } = settlement;
  const isBooked = [made.id, pagesIdOf(made)].some((id) => findRow(view, rowId(settlementActionId(id), 0)));
  if (settlement.none || isBooked || hasJobEnded(view, toSecondPrintIds(made).job)) return;
  const live = view.get(keys.job(made.job));
  const order = findPrintedOrder(view, made, settlement);
  const attribution = made.attribution ?? order?.attribution ?? deriveAttribution(view, live, settlement);
  const isOrderedAnew = live?.order !== undefined && live.order !== order?.id;
  const isSecond = !live || isReleased(live) || isOrderedAnew || live.sender.user !== made.user;
  const owner = { user: order?.user ?? made.user, order: order?.id };
  const ids = isSecond ? openSecondPrint(view, made, owner) : undefined;
  const print = { ...made, ...ids };
  const job = isSecond ? ids && view.get(keys.job(ids.job)) : live;
  const standalone = !job;
  const paid = order
    ? chargeOrder(view, order, { ...print, standalone }, settlement)
    : chargeSuspense(view, { ...print, attribution, standalone }, settlement);
  if (standalone) return;
  endJob(view, {
    job,
    ended: evidence.final === "completed" ? "completed" : "aborted",
    by: print.by,
    lines,
    attribution,
    isSilent: true,
    printed: {
      ...defined({ printer: print.printer, vatRate: print.vat }),
      impressions,
      impressionsColor,
      sheets,
      ...paid,
      verified,
      reservation: print.id,
    },
  });
  if (settlement.stopped && !isSecond && !order) notifyOfStop(view, job, impressions);
}

/** The job ends although a part is missing, and no screen can say so, because its reservation is gone. */
function notifyOfStop(view: View, job: Job, impressions: number): void {
  const owner = ownerOfJob(view, job);
  if (!owner) return;
  const message = { id: stopMessageId(job.id), title: job.title, impressions, amount: zero, refunded: zero };
  notifyUserAlways(view, owner, "refunded", message);
}

function chargeSuspense(view: View, print: UnreservedPrint, settlement: Settlement): PaidPages {
  const { lines, charges, offered } = settlement;
  const price = money(totalAmount(lines));
  const use = quotaUseOf({ ...settlement, total: money(price + (offered?.amount ?? 0)) });
  const quotas = (print.user && view.get(keys.user(print.user)) && print.attribution?.quotas) || [];
  const counted = { use, ...toOfferedField(offered), quotas };
  countUnreservedQuotaUse(view, counted);
  if (print.standalone) appendUnpaidCharge(view, print, settlement, { standalone: true, counted });
  else if (totalAmount(charges) > 0) appendUnpaidCharge(view, print, settlement);
  return { charged: zero, counted, ...(charges.length === 0 ? { price } : {}) };
}

/** An order holds its own money, which the end of a box does not free. So its payer is charged as usual. */
function chargeOrder(
  view: View,
  order: PrintRoomOrder,
  print: UnreservedPrint,
  settlement: Settlement,
): PaidPages {
  const queue = view.get(keys.job(print.job))?.queue;
  const profile = defined({ vat: print.vat ?? (queue && findPricesOfQueue(view, queue)?.vat) });
  const quote = print.whole ?? { ...(order.pages ?? settlement), total: zero };
  const funding = { ...print, profile, quote, settler: view.box, at: view.at };
  const paid = chargePrintedOrder(view, order, funding, settlement);
  if (print.standalone) appendPagesOfOrder(view, order, { ...print, ...paid }, settlement);
  return paid;
}

const pagesIdOf = ({ id }: UnreservedPrint): ReservationId => `${id}.pages` as ReservationId;

/**
 * Records the pages of an order's print that ended no job, because the charge of an order lists none. If they had no
 * charge, this row also has the value that was offered, or that the establishment paid.
 */
export function appendPagesOfOrder(
  view: View,
  order: PrintRoomOrder,
  { charged, counted, price, ...print }: UnreservedPrint & PaidPages,
  settlement: Settlement,
): void {
  const { purse, ...units } = order.attribution ?? {};
  const attribution = purse === "establishment" ? { ...units, purse } : units;
  const pages = { ...print, id: pagesIdOf(print), user: order.user, attribution };
  const lines = settlement.lines.map((line, i) => ({ ...line, amount: (i === 0 && price) || zero }));
  const fields = charged === 0 ? defined({ counted }) : {};
  appendUnpaidCharge(view, pages, { ...settlement, lines }, { standalone: true, ...fields });
}

/** An entry of an earlier release names only the account that should have paid. */
function deriveAttribution(view: View, job: Job | undefined, { charges: [charge] }: Settlement): Attribution {
  const owner =
    charge && (view.get(keys.budget(charge.account))?.owner ?? budgetOwnerOfAccount(charge.account));
  return { ...(job && unitsOfJob(view, job)), ...defined({ purse: owner && toBudgetName(owner) }) };
}

/** Writes the charge of a print that takes nothing from anybody. It names the purse that should have paid. */
export function appendUnpaidCharge(
  view: View,
  { id, job, by, user = nobody, attribution = {}, printer, vat }: UnreservedPrint,
  { charges, lines, sheets }: Settlement,
  fields: Pick<MoneyRow, "standalone" | "counted"> = {},
): void {
  const { department, activity, purse } = attribution;
  bookToSuspense(view, {
    act: settlementActionId(id),
    amount: money(0 - totalAmount(charges)),
    against: revenueAccount,
    row: {
      kind: "charge",
      by,
      user,
      login: loginOf(view, user),
      ...defined({ department, activity, purse }),
      ...fields,
      reservation: id,
      job,
      lines,
      printed: { sheets, ...defined({ printer, vat }) },
    },
    why: "release-over",
  });
}
