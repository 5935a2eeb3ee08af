// Decides the commands that set up tills and those that issue a receipt. Only a till's own box changes the
// till, so these decisions do not depend on other boxes.

import { isUser, keyNameOf, signatureOf, signerOf } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import {
  type CommandId,
  movedFrom,
  movedPaymentId,
  type RowId,
  type TillName,
  takeBackCommandId,
  type UserId,
  userAccount,
} from "#domain/ids.ts";
import { ownMoney } from "#domain/money/account.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { type Money, money } from "#domain/money/money.ts";
import {
  isInDrawer,
  maxRecentReceipts,
  noAmounts,
  openIfAutomatic,
  type PayForm,
  payForms,
  subtractAmounts,
  type Till,
  type TillLine,
  type TillReceipt,
  type TillSession,
  type TillState,
} from "#domain/money/till.ts";
import type { TillMovement } from "#domain/money/till-bookkeeping.ts";
import type { Vat } from "#domain/money/vat.ts";
import { gotLoginBy } from "#domain/people/login-spans.ts";
import type { User } from "#domain/people/user.ts";
import { badInput, isRefusal, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { findActingUser } from "#state/people/people-behind.ts";
import { keys } from "#state/storage/keys.ts";
import type { SeenVersion } from "#state/storage/seen-version.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { findOperator, hasPermissionSomewhere } from "../access/limited-operators.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import { isStale, nextVersion } from "../optimistic-locking.ts";
import { isSameMovement } from "../repeated-commands.ts";
import { appendAuditRow } from "../reports/audit.ts";
import { type MovementRequest, moveCreditWithRow } from "./movement.ts";
import { countReturnable } from "./returnable.ts";
import { findMoneyRow } from "./rows.ts";
import { inDrawerOfBox, moveTillFromBox, recordAtTill, tillStateOf, writeTillLine } from "./till-lines.ts";
import { taxPayment, taxPayOut, taxReversal } from "./vat.ts";
import { redeemVoucher } from "./vouchers.ts";

export interface TillCommands {
  "set-till": { input: { till: Omit<Till, "version"> } & SeenVersion; answer: Till };
  "remove-till": { input: { till: TillName }; answer: Done };
  /** Records that a receipt is printed or mailed. `first` is false for a duplicate. */
  "hand-out-receipt": { input: { till: TillName; payment: RowId }; answer: { first: boolean } };
  /**
   * Reverses a till payment exactly once: the command id is derived from the payment. With `to`, the money stays
   * in the drawer and is paid in for that person, under a receipt of its own. The answer is the reversal's.
   */
  "take-back": {
    input: { till: TillName; payment: RowId; reason?: string; to?: UserId; after?: number };
    answer: { balance: Money; receipt: string };
  };
  /**
   * Pays a user's credit out in cash. A `voucher` for change is first redeemed, in the same transaction.
   * `attempt` is set if an earlier request may still arrive, which a refusal then has to stop too.
   */
  "pay-out-cash": {
    input: {
      till: TillName;
      user: UserId;
      amount: Money;
      reason: string;
      voucher?: string;
      after?: number;
      attempt?: "repeat";
    };
    answer: { balance: Money; receipt: string };
  };
}

export const tillCommands: CommandTable<TillCommands> = {
  "set-till": { decide: setTill, ...usualRules.operator("local.change") },
  "remove-till": { decide: removeTill, ...usualRules.operator("local.change") },
  "hand-out-receipt": {
    decide: handOutReceipt,
    observer: "nothing",
    permission: "money.add",
    offline: "journal",
    repeat: "by-id",
  },
  "take-back": {
    decide: takeBackPayment,
    observer: "administrator",
    permission: "money.add",
    offline: "never",
    // The reversal's row does not show where the money went.
    repeat: (command, row) => command.payment === row.corrects && command.to === undefined,
  },
  "pay-out-cash": {
    decide: payOutCash,
    observer: "administrator",
    permission: "money.refund",
    offline: "never",
    repeat: (command, row) => isSameMovement(command, row, "adjustment", -command.amount),
  },
};

type Command<N extends keyof TillCommands> = CommandOf<TillCommands, N>;

/** Well above the number of cash desks in any school. */
const maxTills = 2_000;

/**
 * Moving a till to another box starts a new series of receipt numbers. An open till can be moved only if its
 * current box was removed from the cluster.
 */
function setTill(command: Command<"set-till">, view: View): Till | Refusal {
  const { name, box } = command.till;
  const before = view.get(keys.till(name));
  if (isStale(command, before)) return refuse("changed-meanwhile", { kind: "till", name });
  const state = view.get(keys.tillState(name));
  const from = before?.box ?? state?.removedFrom?.box ?? box;
  const isLost = view.get(keys.box(from))?.removed !== undefined;
  if (before && from !== box && state?.open && !isLost)
    return refuse("till-open", { name, by: state.open.by });
  if (from !== box) moveTillFromBox(view, name, from);
  const count = view.get(keys.tillCount) ?? 0;
  if (!before && count >= maxTills) return badInput("tills", "too-many", { n: maxTills });
  const till: Till = { ...before, ...command.till, version: nextVersion(before) };
  if (!before) view.put(keys.tillCount, count + 1);
  view.put(keys.till(name), till);
  appendAuditRow(view, command, before ? "till changed" : "till added", name);
  return till;
}

/** Removes a till but keeps its state, so a new till of the same name continues its numbering. */
function removeTill(command: Command<"remove-till">, view: View): Done | Refusal {
  const name = command.till;
  const till = view.get(keys.till(name));
  if (!till) return notFound("till", name);
  const state = tillStateOf(view, name);
  if (state.open) return refuse("till-open", { name, by: state.open.by });
  view.put(keys.tillState(name), {
    ...state,
    removedFrom: { box: till.box, zone: till.zone, ...defined({ within: till.within }) },
  });
  view.delete(keys.till(name));
  view.put(keys.tillCount, (view.get(keys.tillCount) ?? 1) - 1);
  appendAuditRow(view, command, "till removed", name);
  return done;
}

interface LocalTill {
  readonly till: Till;
  readonly state: TillState;
}

/** Returns the till and its state, or a refusal if the till is unknown or belongs to another box. */
export function findLocalTill(view: View, name: TillName): LocalTill | Refusal {
  const till = view.get(keys.till(name));
  if (!till) return notFound("till", name);
  if (till.box !== view.box) {
    const { name: box = till.box, removed } = view.get(keys.box(till.box)) ?? {};
    return refuse("till-elsewhere", { name, box, ...(removed ? { removed: box } : {}) });
  }
  return { till, state: tillStateOf(view, name) };
}

/**
 * Returns the till if this cashier has opened it, else a refusal. Administrators and programs may act for the
 * cashier.
 */
export function findOpenTill(view: View, name: TillName, by: Actor): LocalTill | Refusal {
  const localTill = findLocalTill(view, name);
  if (isRefusal(localTill)) return localTill;
  if (localTill.till.automatic) {
    const state = openIfAutomatic(localTill.till, localTill.state, view.at);
    view.put(keys.tillState(name), state);
    return { ...localTill, state };
  }
  const { open } = localTill.state;
  if (!open) return refuse("till-closed", { name });
  const isOwn = keyNameOf(by) === undefined ? isUser(by, findCashier(view, open)) : by.name === open.by;
  return isOwn || mayCorrectTill(view, by) ? localTill : refuse("till-open", { name, by: open.by });
}

/** Finds the person who opened a till. An old session has only their login, which may have passed on since. */
export function findCashier(view: View, open: TillSession): User | undefined {
  const user = findActingUser(view, signerOf(open));
  return user && (open.byUser || gotLoginBy(user, open.by, open.at)) ? user : undefined;
}

/** Says whether an actor may correct the work of cashiers. */
function mayCorrectTill(view: View, by: Actor): boolean {
  const operator = findOperator(view, by);
  if (operator === undefined || operator === "unlimited") return operator === "unlimited";
  return hasPermissionSomewhere(operator, "money.correct");
}

/**
 * Adds an entry to a till's cash book, with the till's next receipt number. In a cluster, the till's box has
 * reserved the number that follows `after` for this request. If that box is then cut off, it can issue
 * further numbers on its own. The request is therefore refused if numbers beyond `after` have already been
 * issued.
 */
export function recordReceipt(
  view: View,
  { by, after }: { readonly by: Actor; readonly after?: number },
  till: Till,
  movement: Pick<TillMovement, "act" | "forms" | "undispensed">,
): TillLine | Refusal {
  const isOvertaken = after !== undefined && after < tillStateOf(view, till.name).receipts && !view.isAlone;
  if (isOvertaken) return refuse("receipt-overtaken");
  return recordAtTill(view, by, till, { ...movement, receipt: true, after: after ?? 0 });
}

/** Works even if the till has since been closed, moved or removed. */
export const recordOfflinePayment = (
  view: View,
  by: Actor,
  name: TillName,
  movement: TillMovement,
): TillLine =>
  inDrawerOfBox(view, name, (till) => {
    view.put(keys.tillState(name), openIfAutomatic(till, tillStateOf(view, name), view.at));
    return recordAtTill(view, by, till, movement);
  });

interface PaidAtTill {
  readonly row: RowId;
  readonly balance: Money;
  readonly till: TillLine;
  readonly form: PayForm;
  readonly vat?: Vat;
  readonly moreVat?: readonly Vat[];
}

/** Adds the receipt to its till's list of recent receipts. */
export function rememberReceipt(
  view: View,
  { by, user, amount }: Pick<MovementRequest, "by" | "user" | "amount">,
  { row, balance, till: { name, line, receipt = "" }, form, vat, moreVat }: PaidAtTill,
): { balance: Money; receipt: string } {
  const state = tillStateOf(view, name);
  const recentReceipt: TillReceipt = {
    row,
    receipt,
    line,
    user,
    amount,
    form,
    at: view.at,
    ...signatureOf(by),
    balance,
    ...defined({ vat, moreVat }),
  };
  view.put(keys.tillState(name), {
    ...state,
    recent: [recentReceipt, ...state.recent].slice(0, maxRecentReceipts),
  });
  countReturnable(view, name, user, amount);
  return { balance, receipt };
}

/** Marks a receipt as handed out. `first` is false if this printout is a duplicate. */
export function handOutReceipt(
  command: Command<"hand-out-receipt">,
  view: View,
): { first: boolean } | Refusal {
  const localTill = findLocalTill(view, command.till);
  if (isRefusal(localTill)) return localTill;
  const found = localTill.state.recent.find(({ row }) => row === command.payment);
  if (!found || found.handed) return { first: false };
  changeReceipt(view, localTill.state, { ...found, handed: true });
  return { first: true };
}

const changeReceipt = (view: View, state: TillState, changed: TillReceipt): void =>
  view.put(keys.tillState(state.till), {
    ...state,
    recent: state.recent.map((each) => (each.row === changed.row ? changed : each)),
  });

/**
 * Reverses a till payment by booking the opposite amount. The cashier may do this until the till is counted;
 * after that it takes an administrator and a reason. If the money was already handed to the accountant, it is
 * first booked back from the accountant, so the drawer's contents do not change.
 */
function takeBackPayment(
  command: Command<"take-back">,
  view: View,
): { balance: Money; receipt: string } | Refusal {
  const { till: name, payment, by, reason = "", id, to } = command;
  if (id !== takeBackCommandId(payment)) return badInput("id", "key");
  const localTill = findOpenTill(view, name, by);
  if (isRefusal(localTill)) return localTill;
  const paid = findMoneyRow(view, payment);
  const amount = paid?.legs.find(({ n }) => n !== undefined)?.amount ?? 0;
  if (paid?.till?.act !== "paid" || paid.till.name !== name || amount <= 0)
    return notFound("receipt", payment);
  const line = findLineOfMoney(view, paid.id) ?? paid.till.line;
  const isCounted = line < (localTill.state.open?.first ?? 0);
  if (isCounted && !mayCorrectTill(view, by)) return refuse("receipt-counted");
  // A move may leave a debt. Taking its money out afterwards, or leaving the debt to nobody, is not a cashier's.
  const isDelicate = to
    ? localTill.till.automatic || view.get(keys.user(paid.user))?.closed
    : movedFrom(paid.id) !== undefined;
  if (isDelicate && !mayCorrectTill(view, by)) return refuse("account-authorization-failed");
  if (isCounted && reason.trim() === "") return badInput("reason", "too-short", { n: 1 });
  const forms = subtractAmounts(noAmounts, paid.till.forms ?? {});
  const form = payForms.find((each) => forms[each] !== 0) ?? "cash";
  if (to === paid.user) return badInput("to", "yourself");
  // The new payment comes first, so that the drawer never seems to hold less than nothing.
  const payee = to && { user: to, amount: money(amount), reason: paid.reason || name, form };
  const repaid = payee && payAgain(command, view, localTill.till, payee);
  if (isRefusal(repaid)) return repaid;
  if (!repaid && !isInDrawer(localTill.state, { line, form, amount: money(amount) }))
    writeTillLine(
      view,
      { id: `${id}.returned`, by, till: localTill.till },
      { act: "returned", forms: { [form]: amount } },
    );
  const till = recordReceipt(view, repaid ? { by } : command, localTill.till, { act: "taken-back", forms });
  if (isRefusal(till)) return till;
  const reversal = {
    name: "take-back",
    by,
    id,
    user: paid.user,
    amount: money(0 - amount),
    reason: reason || (paid.till.receipt ?? name),
  } as const;
  const rowFields = {
    till,
    ...taxReversal(view, { user: paid.user, payment, before: 0, after: amount }),
  };
  // Reversing a bounced cheque, a move, or an administrator's correction, is allowed to leave the user in debt. A
  // cashier or a card reader can give back only the credit that the user has left.
  const limit = repaid || forms.cheque !== 0 || (isCounted && by.kind !== "box") ? "none" : "overdraft";
  const moved = moveCreditWithRow(reversal, view, {
    movement: "till-payment",
    till: name,
    names: { ...rowFields, corrects: paid.id },
    limit,
  });
  if (isRefusal(moved)) return moved;
  const state = tillStateOf(view, name);
  const before = state.recent.find(({ row }) => row === paid.id);
  if (before) changeReceipt(view, state, { ...before, back: true });
  return rememberReceipt(view, reversal, { ...moved, ...rowFields, form });
}

/** Returns the line at which a payment's money came into the drawer, however often it was moved since. */
function findLineOfMoney(view: View, payment: RowId): number | undefined {
  const earlier = movedFrom(payment);
  return (earlier && findLineOfMoney(view, earlier)) ?? findMoneyRow(view, payment)?.till?.line;
}

/** Books for the right person the payment that `command` takes back. It brings no money in. */
function payAgain(
  command: Command<"take-back">,
  view: View,
  place: Till,
  { form, ...payee }: Pick<MovementRequest, "user" | "amount" | "reason"> & { readonly form: PayForm },
): { receipt: string } | Refusal {
  const till = recordReceipt(view, command, place, { act: "paid", forms: { [form]: payee.amount } });
  if (isRefusal(till)) return till;
  const payment = { name: command.name, by: command.by, id: movedPaymentId(command.payment), ...payee };
  const names = { till, ...taxPayment(view, payee.user, payee.amount) };
  const moved = moveCreditWithRow(payment, view, {
    movement: "till-payment",
    till: place.name,
    names,
    within: true,
  });
  return isRefusal(moved) ? moved : rememberReceipt(view, payment, { ...moved, ...names, form });
}

function payOutCash(
  command: Command<"pay-out-cash">,
  view: View,
): { balance: Money; receipt: string } | Refusal {
  const { till: name, amount, by, user, voucher } = command;
  if (amount <= 0) return badInput("amount", "positive");
  const localTill = findOpenTill(view, name, by);
  if (isRefusal(localTill)) return localTill;
  if (!localTill.till.paysOut && !localTill.till.automatic) return refuse("till-keeps-cash", { name });
  const id = `${command.id}.voucher` as CommandId;
  const redeemed =
    voucher && redeemVoucher({ name: "redeem-voucher", by, id, user, voucher, changeAt: name }, view);
  if (isRefusal(redeemed)) return redeemed;
  if (redeemed && amount !== redeemed.amount) return refuse("command-conflict");
  // Only money that the user paid in can be paid out, not granted credit.
  const own = ownMoney(view.get(keys.account(userAccount(command.user))) ?? { balance: money(0) });
  if (amount > own)
    return refuse("account-limit-reached", {
      missing: money(amount - own),
      spendable: own,
      account: userAccount(command.user),
    });
  const { cash } = localTill.state.held;
  if (amount > cash) return badInput("amount", "most-money", { total: cash });
  const till = recordReceipt(view, command, localTill.till, {
    act: "paid-out",
    forms: { cash: money(0 - amount) },
  });
  if (isRefusal(till)) return till;
  const rowFields = { till, ...taxPayOut(view, command.user, amount) };
  const payOut = { ...command, amount: money(0 - amount) };
  const moved = moveCreditWithRow(payOut, view, {
    movement: "till-pay-out",
    till: name,
    names: rowFields,
    limit: "payable",
  });
  return isRefusal(moved) ? moved : rememberReceipt(view, payOut, { ...moved, ...rowFields, form: "cash" });
}
