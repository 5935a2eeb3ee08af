// Tills, and the acts at them that give a receipt. Only a till's own box changes it, so nothing here depends on others.
import { ownMoney } from "../../domain/account.ts";
import { defined } from "../../domain/defined.ts";
import { type RowId, takenBackOf, type TillName, userAccount, type UserId } from "../../domain/ids.ts";
import type { Actor } from "../../domain/ledger.ts";
import { type Money, money } from "../../domain/money.ts";
import { hasPermission, programs } from "../../domain/permissions.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import {
  added,
  isInDrawer,
  mostRecent,
  noAmounts,
  openedByItself,
  type PayForm,
  payForms,
  type Till,
  type TillLine,
  type TillMovement,
  type TillReceipt,
  type TillState,
} from "../../domain/till.ts";
import { isAdministrator } from "../../domain/user.ts";
import type { Vat } from "../../domain/vat.ts";
import { keys } from "../keys.ts";
import { levelOf, reservedReceiptsFrom } from "../levels.ts";
import type { SeenVersion } from "../seen-version.ts";
import type { Stamp, View } from "../view.ts";
import { audit } from "./audit.ts";
import type { CommandOf, CommandTable } from "./command-table.ts";
import { type MovementRequest, moveWithRow } from "./movement.ts";
import { type EarlierRows, isSameMovement } from "./repeat.ts";
import { findMoneyRow } from "./rows.ts";
import { inDrawerOfBox, leaveBox, recordAtTill, stateOf, userOf, writeLine } from "./till-lines.ts";
import { taxPayOut, taxReversal } from "./vat.ts";
import { isStale, nextVersion } from "./versions.ts";

export interface TillCommands {
  "set-till": { input: { till: Omit<Till, "version"> } & SeenVersion; answer: Till };
  "remove-till": { input: { till: TillName }; answer: { done: true } };
  /** A receipt is printed or mailed. `first`: it is no duplicate. */
  "hand-out-receipt": { input: { till: TillName; payment: RowId }; answer: { first: boolean } };
  /** Takes a payment back, once, under an id of its own. */
  "take-back": {
    input: { till: TillName; payment: RowId; reason?: string; after?: number };
    answer: { balance: Money; receipt: string };
  };
  /** Gives credit back in cash. */
  "pay-out-cash": {
    input: { till: TillName; user: UserId; amount: Money; reason: string; after?: number };
    answer: { balance: Money; receipt: string };
  };
}

export const tillCommands: CommandTable<TillCommands> = {
  "set-till": {
    decide: setTill,
    level: 2,
    observer: "administrator",
    permission: "administrator",
    offline: "never",
    repeat: "by-id",
  },
  "remove-till": {
    decide: removeTill,
    level: 2,
    observer: "administrator",
    permission: "administrator",
    offline: "never",
    repeat: "by-id",
  },
  "hand-out-receipt": {
    decide: handOutReceipt,
    level: 2,
    observer: "nothing",
    permission: "money.add",
    offline: "journal",
    repeat: "by-id",
  },
  "take-back": {
    decide: takeBack,
    level: 2,
    observer: "administrator",
    permission: "money.add",
    offline: "never",
    repeat: (command, row) => command.payment === row.corrects,
  },
  "pay-out-cash": {
    decide: payOutCash,
    level: 2,
    observer: "administrator",
    permission: "money.refund",
    offline: "never",
    repeat: (command, row) => isSameMovement(command, row, "adjustment", -command.amount),
  },
};

type Command<N extends keyof TillCommands> = CommandOf<TillCommands, N>;

/** More desks than any school has. */
const mostTills = 200;

/** Adds or changes a till. At another box its receipts begin a new series; an open one moves only if its own box was removed. */
function setTill(command: Command<"set-till">, view: View): Till | Refusal {
  const { name, box } = command.till;
  const before = view.get(keys.till(name));
  if (isStale(command, before)) return refuse("changed-meanwhile", { kind: "till", name });
  const state = view.get(keys.tillState(name));
  const from = before?.box ?? state?.removedFrom?.box ?? box;
  const isLost = view.get(keys.box(from))?.removed !== undefined;
  if (before && from !== box && state?.open && !isLost)
    return refuse("till-open", { name, by: state.open.by });
  if (from !== box) leaveBox(view, name, from);
  const count = view.get(keys.tillCount) ?? 0;
  if (!before && count >= mostTills)
    return refuse("bad-input", { field: "tills", detail: "too-many", n: mostTills });
  const till: Till = { ...before, ...command.till, version: nextVersion(before) };
  if (!before) view.put(keys.tillCount, count + 1);
  view.put(keys.till(name), till);
  audit(view, command, before ? "till changed" : "till added", name);
  return till;
}

/** Its numbers stay: a till of the same name goes on with them. */
function removeTill(command: Command<"remove-till">, view: View): { done: true } | Refusal {
  const name = command.till;
  const till = view.get(keys.till(name));
  if (!till) return refuse("no-such-thing", { kind: "till", name });
  const state = stateOf(view, name);
  if (state.open) return refuse("till-open", { name, by: state.open.by });
  view.put(keys.tillState(name), { ...state, removedFrom: { box: till.box, zone: till.zone } });
  view.delete(keys.till(name));
  view.put(keys.tillCount, (view.get(keys.tillCount) ?? 1) - 1);
  audit(view, command, "till removed", name);
  return { done: true };
}

interface TillHere {
  readonly till: Till;
  readonly state: TillState;
}

/** The till, where this box may act on it. */
export function tillHere(view: View, name: TillName, { box }: Stamp): TillHere | Refusal {
  const till = view.get(keys.till(name));
  if (!till) return refuse("no-such-thing", { kind: "till", name });
  if (till.box !== box)
    return refuse("till-elsewhere", { name, box: view.get(keys.box(till.box))?.name ?? till.box });
  return { till, state: stateOf(view, name) };
}

/** The till, where this cashier opened it. Administrators and programs may act for them. */
export function openTillOf(view: View, name: TillName, by: Actor, stamp: Stamp): TillHere | Refusal {
  const here = tillHere(view, name, stamp);
  if (isRefusal(here)) return here;
  if (here.till.automatic) {
    const state = openedByItself(here.till, here.state, stamp.at);
    view.put(keys.tillState(name), state);
    return { ...here, state };
  }
  const { open } = here.state;
  if (!open) return refuse("till-closed", { name });
  return open.by === by.name || corrects(view, by) ? here : refuse("till-open", { name, by: open.by });
}

/** Says whether an actor may correct the work of cashiers. */
function corrects(view: View, by: Actor): boolean {
  if (by.kind === "box" || programs.has(by.name)) return true;
  const user = userOf(view, by);
  // The name of a program.
  return user === undefined || isAdministrator(user) || hasPermission(user, "money.correct");
}

/**
 * Adds a line with the till's next receipt. A box of a cluster has reserved the number that follows `after`: a request that arrives
 * when later numbers are given is refused, because the box may give further ones while it is cut off.
 */
export function recordReceipt(
  view: View,
  { by, after }: { readonly by: Actor; readonly after?: number },
  till: Till,
  movement: Pick<TillMovement, "act" | "forms">,
): TillLine | Refusal {
  const isOvertaken = after !== undefined && after < stateOf(view, till.name).receipts && !view.isAlone;
  if (isOvertaken && levelOf(view.get(keys.meta)) >= reservedReceiptsFrom) return refuse("receipt-overtaken");
  return recordAtTill(view, by, till, { ...movement, receipt: true, after: after ?? 0 });
}

/** Adds the line of a payment that was taken while the box was cut off, whatever became of the till since. */
export const recordLate = (view: View, by: Actor, name: TillName, movement: TillMovement): TillLine =>
  inDrawerOfBox(view, name, (till) => {
    view.put(keys.tillState(name), openedByItself(till, stateOf(view, name), view.at));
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

/** Keeps the receipt among the last ones of its till. */
export function keepReceipt(
  view: View,
  { by, user, amount }: Pick<MovementRequest, "by" | "user" | "amount">,
  { row, balance, till: { name, line, receipt = "" }, form, vat, moreVat }: PaidAtTill,
): { balance: Money; receipt: string } {
  const state = stateOf(view, name);
  const kept: TillReceipt = {
    row,
    receipt,
    line,
    user,
    amount,
    form,
    at: view.at,
    by: by.name,
    balance,
    ...defined({ vat, moreVat }),
  };
  view.put(keys.tillState(name), { ...state, recent: [kept, ...state.recent].slice(0, mostRecent) });
  return { balance, receipt };
}

/** Says whether it is the first one; every other is a duplicate. */
export function handOutReceipt(
  command: Command<"hand-out-receipt">,
  view: View,
  stamp: Stamp,
): { first: boolean } | Refusal {
  const here = tillHere(view, command.till, stamp);
  if (isRefusal(here)) return here;
  const found = here.state.recent.find(({ row }) => row === command.payment);
  if (!found || found.handed) return { first: false };
  changeReceipt(view, here.state, { ...found, handed: true });
  return { first: true };
}

const changeReceipt = (view: View, state: TillState, changed: TillReceipt): void =>
  view.put(keys.tillState(state.till), {
    ...state,
    recent: state.recent.map((each) => (each.row === changed.row ? changed : each)),
  });

export const keyNeeded = refuse("bad-input", { field: "id", detail: "key" });

/**
 * Takes a payment back by an opposite line: the cashier until the till is counted, later an administrator with a reason. Money that has
 * gone to the accountant comes back from there first, so that the drawer holds what it held.
 */
function takeBack(
  command: Command<"take-back">,
  view: View,
  stamp: Stamp,
  past: EarlierRows,
): { balance: Money; receipt: string } | Refusal {
  const { till: name, payment, by, reason = "", id } = command;
  if (id !== takenBackOf(payment)) return keyNeeded;
  const here = openTillOf(view, name, by, stamp);
  if (isRefusal(here)) return here;
  const paid = findMoneyRow(view, payment, past);
  const amount = paid?.legs.find(({ n }) => n !== undefined)?.amount ?? 0;
  if (paid?.till?.act !== "paid" || paid.till.name !== name || amount <= 0)
    return refuse("no-such-thing", { kind: "receipt", name: payment });
  const isCounted = paid.till.line < (here.state.open?.first ?? 0);
  if (isCounted && !corrects(view, by)) return refuse("receipt-counted");
  if (isCounted && reason.trim() === "")
    return refuse("bad-input", { field: "reason", detail: "too-short", n: 1 });
  const forms = added(noAmounts, paid.till.forms ?? {}, -1);
  const form = payForms.find((each) => forms[each] !== 0) ?? "cash";
  if (!isInDrawer(here.state, { line: paid.till.line, form, amount: money(amount) }))
    writeLine(
      view,
      { id: `${id}.returned`, by, till: here.till },
      { act: "returned", forms: { [form]: amount } },
    );
  const till = recordReceipt(view, command, here.till, { act: "taken-back", forms });
  if (isRefusal(till)) return till;
  const back = {
    name: "take-back",
    by,
    id,
    user: paid.user,
    amount: money(0 - amount),
    reason: reason || (paid.till.receipt ?? name),
  } as const;
  const names = { till, ...taxReversal(view, { user: paid.user, payment, before: 0, after: amount }, past) };
  // A cheque that bounces and an administrator's correction may leave a debt. A cashier and a card reader give back only what is left.
  const limit = forms.cheque !== 0 || (isCounted && by.kind !== "box") ? "none" : "overdraft";
  const moved = moveWithRow(back, view, stamp, {
    movement: "till-payment",
    till: name,
    names: { ...names, corrects: paid.id },
    limit,
  });
  if (isRefusal(moved)) return moved;
  const state = stateOf(view, name);
  const before = state.recent.find(({ row }) => row === paid.id);
  if (before) changeReceipt(view, state, { ...before, back: true });
  return keepReceipt(view, back, { ...moved, ...names, form });
}

/** Gives credit back in cash. */
function payOutCash(
  command: Command<"pay-out-cash">,
  view: View,
  stamp: Stamp,
): { balance: Money; receipt: string } | Refusal {
  const { till: name, amount, by } = command;
  if (amount <= 0) return refuse("bad-input", { field: "amount", detail: "positive" });
  const here = openTillOf(view, name, by, stamp);
  if (isRefusal(here)) return here;
  if (!here.till.paysOut && !here.till.automatic) return refuse("till-keeps-cash", { name });
  // Only own money is paid out, not what the place gave.
  const own = ownMoney(view.get(keys.account(userAccount(command.user))) ?? { balance: money(0) });
  if (amount > own)
    return refuse("account-limit-reached", {
      missing: amount - own,
      spendable: own,
      account: userAccount(command.user),
    });
  const { cash } = here.state.held;
  if (amount > cash) return refuse("bad-input", { field: "amount", detail: "most-money", total: cash });
  const till = recordReceipt(view, command, here.till, {
    act: "paid-out",
    forms: { cash: money(0 - amount) },
  });
  if (isRefusal(till)) return till;
  const names = { till, ...taxPayOut(view, command.user, amount) };
  const out = { ...command, amount: money(0 - amount) };
  const moved = moveWithRow(out, view, stamp, {
    movement: "till-pay-out",
    till: name,
    names,
    limit: "payable",
  });
  return isRefusal(moved) ? moved : keepReceipt(view, out, { ...moved, ...names, form: "cash" });
}
