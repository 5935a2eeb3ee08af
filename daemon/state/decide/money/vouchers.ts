// Decides the commands for vouchers, which are added in batches and redeemed once. Two boxes that redeem the
// same voucher conflict on its record, so only one succeeds.
import { type Signed, signatureOf } from "#domain/access/actor.ts";
import { isWithinReach } from "#domain/access/role-permissions.ts";
import { dailyTakingsLimit } from "#domain/boxes/observer-takings-limit.ts";
import { firstDayOfNextSpan } from "#domain/calendar.ts";
import { type TillName, type UserId, userAccount } from "#domain/ids.ts";
import { freeOwnBalance } from "#domain/money/account.ts";
import { defaultLastDay } from "#domain/money/credit-origin.ts";
import type { MoneyRow } from "#domain/money/ledger.ts";
import { type Money, money } from "#domain/money/money.ts";
import {
  isChangeBatch,
  maxVouchersPerBatch,
  maxVouchersPerCommand,
  refuseIfSpent,
  type VoucherBatch,
} from "#domain/money/voucher.ts";
import { badInput, isRefusal, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { calendarOf } from "#state/place-time.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, usualRules } from "../command-table.ts";
import { appendAuditRow } from "../reports/audit.ts";
import { moveCredit } from "./movement.ts";
import { countReturnable } from "./returnable.ts";
import { markCarriedOver, taxPayment, taxPayOut } from "./vat.ts";

export interface VoucherCommands {
  /** `index` is the hash of a voucher's code; only this site's boxes can compute it. */
  "add-vouchers": {
    input: {
      batch: Omit<VoucherBatch, "count" | "madeAt" | keyof Signed | "ended">;
      cards: readonly { readonly index: string; readonly amount: Money; readonly endsAt?: number }[];
    };
    answer: VoucherBatch;
  };
  /** Ends a batch: its vouchers can no longer be redeemed. */
  "end-vouchers": { input: { batch: string }; answer: VoucherBatch };
  /** `changeAt` is the till of the terminal or desk that takes the voucher as change. No other voucher passes there. */
  "redeem-voucher": {
    input: { user: UserId; voucher: string; changeAt?: TillName };
    answer: { balance: Money; amount: Money };
  };
  /** Turns a visitor's remaining money into one voucher of the batch, and creates the batch if it is new. */
  "give-voucher": {
    input: { user: UserId; batch: Pick<VoucherBatch, "id" | "title">; voucher: string; atMost?: Money };
    answer: { amount: Money };
  };
}

export const voucherCommands: CommandTable<VoucherCommands> = {
  "add-vouchers": { decide: addVouchers, ...usualRules.operator("local.change") },
  "end-vouchers": { decide: endVouchers, ...usualRules.operator("local.change") },
  "redeem-voucher": {
    decide: redeemVoucher,
    observer: "person",
    permission: "money.add",
    offline: "never",
    repeat: (command, row) => row.voucher !== undefined && command.user === row.user,
  },
  "give-voucher": {
    decide: giveVoucher,
    observer: "person",
    permission: "administrator",
    offline: "never-recall-credit",
    repeat: "by-id",
  },
};

type Command<N extends keyof VoucherCommands> = CommandOf<VoucherCommands, N>;

/** Idempotent: vouchers that already exist are skipped. */
function addVouchers(command: Command<"add-vouchers">, view: View): VoucherBatch | Refusal {
  const { batch, cards, by } = command;
  const before = view.get(keys.voucherBatch(batch.id));
  if (cards.length > maxVouchersPerCommand)
    return badInput("vouchers", "too-many", { n: maxVouchersPerCommand });
  const newCards = cards.filter(({ index }) => view.get(keys.voucher(index)) === undefined);
  const count = (before?.count ?? 0) + newCards.length;
  if (count > maxVouchersPerBatch) return badInput("vouchers", "too-many", { n: maxVouchersPerBatch });
  if (cards.some(({ amount }) => amount <= 0)) return badInput("amount", "positive");
  for (const { index, ...card } of newCards) view.put(keys.voucher(index), { batch: batch.id, ...card });
  const after: VoucherBatch = { ...(before ?? { ...batch, madeAt: view.at, ...signatureOf(by) }), count };
  view.put(keys.voucherBatch(batch.id), after);
  if (!before) appendAuditRow(view, command, "vouchers made", batch.title);
  return after;
}

function endVouchers(command: Command<"end-vouchers">, view: View): VoucherBatch | Refusal {
  const batch = view.get(keys.voucherBatch(command.batch));
  if (!batch) return notFound("vouchers", command.batch);
  if (isChangeBatch(batch.id)) return refuse("voucher-owed");
  if (batch.ended) return batch;
  const ended: VoucherBatch = { ...batch, ended: true };
  view.put(keys.voucherBatch(batch.id), ended);
  appendAuditRow(view, command, "vouchers ended", batch.title);
  return ended;
}

export function redeemVoucher(
  command: Command<"redeem-voucher">,
  view: View,
): { balance: Money; amount: Money } | Refusal {
  const voucher = view.get(keys.voucher(command.voucher));
  const batch = voucher && view.get(keys.voucherBatch(voucher.batch));
  if (!batch) return refuse("voucher-unknown");
  if (batch.within && !isWithinReach(batch.within, view.get(keys.user(command.user)) ?? {}))
    return refuse("account-authorization-failed", { voucher: 1 });
  const { changeAt, by } = command;
  if (changeAt && !isChangeBatch(batch.id)) return refuse("voucher-not-here");
  const spent = refuseIfSpent(voucher, batch, view.at);
  if (spent) return spent;
  // An observer's disk lists the vouchers, so its terminals take them like coins: up to the daily limit.
  const machine = by.kind === "box" ? changeAt : undefined;
  const { amount } = voucher;
  const { movement, fields } = prepareBooking(view, batch, command.user, amount);
  const moved = moveCredit({ ...command, amount, reason: batch.title }, view, {
    movement,
    names: { voucher: batch.id, ...fields },
    takingsLimit: machine ? (view.get(keys.till(machine))?.mostADay ?? dailyTakingsLimit) : "any",
  });
  if (isRefusal(moved)) return moved;
  if (machine) countReturnable(view, machine, command.user, amount);
  view.put(keys.voucher(command.voucher), { ...voucher, usedAt: view.at });
  return { ...moved, amount };
}

/** Chooses the movement that books a voucher, and notes the VAT rate of money that becomes the user's own. */
function prepareBooking(
  view: View,
  { credit }: VoucherBatch,
  user: UserId,
  amount: Money,
): { movement: "voucher-payment" | "grant" | "carry-over"; fields?: Pick<MoneyRow, "grants" | "vat"> } {
  if (!credit) return { movement: "voucher-payment", fields: taxPayment(view, user, amount) };
  if (credit.origin === "carried-over")
    return { movement: "carry-over", fields: markCarriedOver(view, user, amount) };
  const { zone } = credit;
  const next = firstDayOfNextSpan("day", defaultLastDay(view.today, zone, calendarOf(view)));
  return { movement: "grant", fields: { grants: [{ amount, next, zone }] } };
}

function giveVoucher(command: Command<"give-voucher">, view: View): { amount: Money } | Refusal {
  const { user: id, batch, voucher, by } = command;
  const account =
    view.get(keys.user(id))?.visit === undefined ? undefined : view.get(keys.account(userAccount(id)));
  if (!account) return refuse("account-authorization-failed");
  const amount = money(Math.min(freeOwnBalance(account), command.atMost ?? Infinity));
  if (amount <= 0) return badInput("amount", "positive");
  if (view.get(keys.voucher(voucher)) !== undefined) return refuse("command-conflict");
  const before = view.get(keys.voucherBatch(batch.id)) ?? {
    ...batch,
    count: 0,
    imported: true as const,
    madeAt: view.at,
    ...signatureOf(by),
  };
  const paid = money(-amount);
  const rowFields = { voucher: batch.id, ...taxPayOut(view, id, amount) };
  const moved = moveCredit({ ...command, amount: paid, reason: before.title }, view, {
    movement: "voucher-pay-out",
    names: rowFields,
  });
  if (isRefusal(moved)) return moved;
  countReturnable(view, batch.id as TillName, id, paid);
  view.put(keys.voucher(voucher), { batch: batch.id, amount });
  view.put(keys.voucherBatch(batch.id), { ...before, count: before.count + 1 });
  return { amount };
}
