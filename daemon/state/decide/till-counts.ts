// A cashier opens a till, pays in to the accountant and counts. Each act is checked when it is requested. From a journal it is booked
// unchecked: the money has moved, whatever became of the till since.
import { defined } from "../../domain/defined.ts";
import type { TillName } from "../../domain/ids.ts";
import { type Money, money, zero } from "../../domain/money.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import {
  added,
  type Amounts,
  isNothing,
  mostUnclaimed,
  noAmounts,
  noTotals,
  openedByItself,
  payForms,
  sumOf,
  type TillState,
  type UnclaimedCash,
  withDeposit,
} from "../../domain/till.ts";
import { keys } from "../keys.ts";
import { floatsFrom, levelOf } from "../levels.ts";
import type { Stamp, View } from "../view.ts";
import type { CommandOf, CommandTable } from "./command-table.ts";
import {
  closePeriods,
  inDrawerOfBox,
  settleFormerDrawers,
  stateOf,
  type TillAction,
  writeLine,
} from "./till-lines.ts";
import { keyNeeded, openTillOf, tillHere } from "./tills.ts";

export interface TillCountCommands {
  /** `float`: cash in the till as its cashier begins. `topped`: the part of it that the accountant added since the count. */
  "open-till": { input: { till: TillName; float: Money; topped?: Money }; answer: TillState };
  /** Pays in to the accountant. */
  "empty-till": { input: { till: TillName; amounts: Amounts }; answer: TillState };
  /** `left`: cash that stays in the till; the rest goes to the accountant. */
  "close-till": { input: { till: TillName; counted: Amounts; left: Money }; answer: TillState };
  /** Closes days, months and years that are over. */
  "close-till-periods": { input: { till: TillName }; answer: { done: true } };
  /** Money fell into an automatic till, and its box does not know whose it is. */
  "report-unclaimed": { input: { till: TillName; unclaimed: UnclaimedCash }; answer: { done: true } };
}

export const tillCountCommands: CommandTable<TillCountCommands> = {
  "open-till": {
    decide: openTill,
    level: 2,
    // A box can only act on the tills that an administrator gave it.
    observer: "nothing",
    permission: "money.add",
    offline: "journal",
    repeat: "by-id",
  },
  "empty-till": {
    decide: actAtOpenTill,
    level: 2,
    observer: "nothing",
    permission: "money.add",
    offline: "journal",
    repeat: "by-id",
  },
  "close-till": {
    decide: actAtOpenTill,
    level: 2,
    observer: "nothing",
    permission: "money.add",
    offline: "journal",
    repeat: "by-id",
  },
  "close-till-periods": {
    decide: closeTillPeriods,
    level: 2,
    observer: "nothing",
    permission: "none",
    offline: "never",
    repeat: "by-id",
  },
  "report-unclaimed": {
    decide: reportUnclaimed,
    level: 2,
    observer: "nothing",
    permission: "none",
    offline: "journal",
    repeat: "by-id",
  },
};

type Command<N extends keyof TillCountCommands> = CommandOf<TillCountCommands, N>;

export type DrawerCommand = Command<"open-till" | "empty-till" | "close-till" | "report-unclaimed">;

const isAmount = (amount: Money): boolean => amount >= 0;
const negative = (field: string): Refusal => refuse("bad-input", { field, detail: "too-small", n: 0 });

function refusesAmounts(command: DrawerCommand): Refusal | undefined {
  if (command.name === "open-till") {
    const { float, topped = zero } = command;
    if (!isAmount(float) || !isAmount(topped)) return negative("float");
    return topped > float
      ? refuse("bad-input", { field: "topped", detail: "most-money", total: float })
      : undefined;
  }
  if (command.name === "empty-till") {
    const isPositive =
      payForms.every((form) => isAmount(command.amounts[form])) && sumOf(command.amounts) > 0;
    return isPositive ? undefined : refuse("bad-input", { field: "amount", detail: "positive" });
  }
  if (command.name === "report-unclaimed") return undefined;
  const { counted, left } = command;
  if (!payForms.every((form) => isAmount(counted[form])) || left < 0) return negative("counted");
  return left > counted.cash
    ? refuse("bad-input", { field: "left", detail: "most-money", total: counted.cash })
    : undefined;
}

/** Opens a till for a cashier, with the float that they counted. */
function openTill(command: Command<"open-till">, view: View, stamp: Stamp): TillState | Refusal {
  const { till: name, by, id } = command;
  if (id === undefined) return keyNeeded;
  if (command.topped !== undefined && levelOf(view.get(keys.meta)) < floatsFrom)
    return refuse("upgrade-under-way");
  const here = refusesAmounts(command) ?? tillHere(view, name, stamp);
  if (isRefusal(here)) return here;
  if (here.state.open) return refuse("till-open", { name, by: here.state.open.by });
  return carryOut(command, view, { id, by, till: here.till }, false);
}

/** Pays money in to the accountant, counts and closes, or lists money without an owner: at a till that is open. */
function actAtOpenTill(
  command: Exclude<DrawerCommand, Command<"open-till">>,
  view: View,
  stamp: Stamp,
): TillState | Refusal {
  const { till: name, by, id } = command;
  if (id === undefined) return keyNeeded;
  const here = openTillOf(view, name, by, stamp);
  if (isRefusal(here)) return here;
  const { held } = here.state;
  const lacking =
    command.name === "empty-till" && payForms.find((form) => command.amounts[form] > held[form]);
  if (lacking) return refuse("bad-input", { field: lacking, detail: "most-money", total: held[lacking] });
  return refusesAmounts(command) ?? carryOut(command, view, { id, by, till: here.till }, false);
}

/** Lists money of an automatic till whose owner is not known. It is counted when the till is emptied. */
function reportUnclaimed(
  command: Command<"report-unclaimed">,
  view: View,
  stamp: Stamp,
): { done: true } | Refusal {
  const reported = actAtOpenTill(command, view, stamp);
  return isRefusal(reported) ? reported : { done: true };
}

/** Books an act of a box that was cut off, and answers as that box did. Only amounts that no box of ours accepts are refused. */
export function bookAtTill(command: DrawerCommand, view: View): TillState | { done: true } | Refusal {
  const { till: name, by, id } = command;
  if (id === undefined) return keyNeeded;
  const refused = refusesAmounts(command);
  if (refused) return refused;
  const former = inDrawerOfBox(view, name, (till, isFormer) => {
    if (command.name !== "open-till")
      view.put(keys.tillState(name), openedByItself(till, stateOf(view, name), view.at));
    carryOut(command, view, { id, by, till }, isFormer);
    return isFormer ? till : undefined;
  });
  if (former && command.name === "close-till") settleFormerDrawers(view, { id, by, till: former });
  return command.name === "report-unclaimed" ? { done: true } : stateOf(view, name);
}

function carryOut(command: DrawerCommand, view: View, action: TillAction, isFormer: boolean): TillState {
  const { name } = action.till;
  if (!isFormer && command.name === "open-till") settleFormerDrawers(view, action, "cash");
  if (!isFormer && command.name === "close-till") settleFormerDrawers(view, action, "all");
  if (command.name === "open-till") writeOpening(command, view, action);
  else if (command.name === "close-till") writeCount(command, view, action);
  else if (command.name === "empty-till") {
    const { line } = writeLine(view, action, {
      act: "deposited",
      forms: added(noAmounts, command.amounts, -1),
    });
    view.put(keys.tillState(name), withDeposit(stateOf(view, name), line, command.amounts));
  } else {
    const { unclaimed } = command;
    writeLine(view, action, { act: "unclaimed" }, { unclaimed });
    const state = stateOf(view, name);
    view.put(keys.tillState(name), {
      ...state,
      unclaimed: [...(state.unclaimed ?? []), unclaimed].slice(-mostUnclaimed),
    });
  }
  return stateOf(view, name);
}

/** The accountant gives the float of an empty drawer, and what the cashier says was added. Any other change is a difference. */
function writeOpening({ float, topped }: Command<"open-till">, view: View, action: TillAction): void {
  const { name } = action.till;
  const left = stateOf(view, name).held.cash;
  const given = topped ?? (left === 0 ? float : zero);
  const { line } = writeLine(view, action, { act: "opened", forms: { cash: given } });
  const difference = money(float - left - given);
  if (difference !== 0) writeLine(view, action, { act: "difference", forms: { cash: difference } });
  const open = { by: action.by.name, at: view.at, first: line, float, totals: noTotals };
  view.put(keys.tillState(name), { ...stateOf(view, name), open });
}

/** A difference is a line of its own, and all but the cash that is left for the next day goes to the accountant. */
function writeCount({ counted, left }: Command<"close-till">, view: View, action: TillAction): void {
  const { name } = action.till;
  const difference = added(counted, stateOf(view, name).held, -1);
  if (!isNothing(difference)) writeLine(view, action, { act: "difference", forms: difference });
  const deposited = added(counted, { cash: left }, -1);
  if (!isNothing(deposited))
    writeLine(view, action, { act: "deposited", forms: added(noAmounts, deposited, -1) });
  const { open, unclaimed: _settled, ...closed } = stateOf(view, name);
  view.put(keys.tillState(name), closed);
  const session = open && { at: open.at, first: open.first, float: open.float, totals: open.totals };
  writeLine(view, action, { act: "counted" }, defined({ session }));
}

/** Closes the periods that are over, for a till that is not used for days. */
function closeTillPeriods(
  command: Command<"close-till-periods">,
  view: View,
  stamp: Stamp,
): { done: true } | Refusal {
  const here = tillHere(view, command.till, stamp);
  if (isRefusal(here)) return here;
  closePeriods(view, command.by, here.till);
  return { done: true };
}
