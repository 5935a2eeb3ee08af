// Decides a cashier's commands: open a till, hand money to the accountant, count and close. Live requests are
// validated; commands replayed from an offline box's journal are booked whatever the till's state, because
// the money has already moved.
import { signatureOf } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import type { TillName } from "#domain/ids.ts";
import { type Money, money, zero } from "#domain/money/money.ts";
import {
  type Amounts,
  areAmountsZero,
  maxUnclaimedEntries,
  noAmounts,
  noTotals,
  openIfAutomatic,
  payForms,
  subtractAmounts,
  sumAmounts,
  type TillAct,
  type TillState,
  type UnclaimedCash,
  withDeposit,
} from "#domain/money/till.ts";
import { type Recount, recountActPrefix } from "#domain/money/till-recount.ts";
import { badInput, isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import {
  closeEndedPeriods,
  inDrawerOfBox,
  settleFormerDrawers,
  type TillAction,
  tillStateOf,
  writeTillLine,
} from "./till-lines.ts";
import { findLocalTill, findOpenTill } from "./tills.ts";

export interface TillCountCommands {
  /**
   * `float` is the cash in the till when the cashier starts; `topped` is the part of it that the accountant
   * added since the last count.
   */
  "open-till": { input: { till: TillName; float: Money; topped?: Money }; answer: TillState };
  /** Hands money from the till to the accountant. */
  "empty-till": { input: { till: TillName; amounts: Amounts }; answer: TillState };
  /**
   * `left`: cash that stays in the till; the rest goes to the accountant. `topped`: cash that the accountant added
   * and no opening has recorded, as in a machine's hoppers.
   */
  "close-till": {
    input: { till: TillName; counted: Amounts; left: Money; topped?: Money };
    answer: TillState;
  };
  /** Corrects the count in the line `count`. `lines` is the till's last line when `recount` was worked out. */
  "correct-till-count": {
    input: { till: TillName; count: number; lines: number; recount: Recount; reason: string };
    answer: TillState;
  };
  /** Closes days, months and years that are over. */
  "close-till-periods": { input: { till: TillName }; answer: Done };
  /** Records money inserted into an automatic till when the box does not know whose it is. */
  "report-unclaimed": { input: { till: TillName; unclaimed: UnclaimedCash }; answer: Done };
}

export const tillCountCommands: CommandTable<TillCountCommands> = {
  "open-till": {
    decide: openTill,
    // A box can only act on the tills that an administrator gave it.
    observer: "nothing",
    permission: "money.add",
    offline: "journal",
    repeat: "by-id",
  },
  "empty-till": {
    decide: actAtOpenTill,
    observer: "nothing",
    permission: "money.add",
    offline: "journal",
    repeat: "by-id",
  },
  "close-till": {
    decide: actAtOpenTill,
    observer: "nothing",
    permission: "money.add",
    offline: "journal",
    repeat: "by-id",
  },
  "correct-till-count": {
    decide: correctCount,
    isNew: true,
    ...usualRules.operator("money.correct"),
    repeat: "idempotent",
  },
  "close-till-periods": { decide: closeTillPeriods, ...usualRules.anyBox("none") },
  "report-unclaimed": {
    decide: reportUnclaimed,
    observer: "nothing",
    permission: "none",
    offline: "journal",
    repeat: "by-id",
  },
};

type Command<N extends keyof TillCountCommands> = CommandOf<TillCountCommands, N>;

export type DrawerCommand = Command<"open-till" | "empty-till" | "close-till" | "report-unclaimed">;

const isNonNegative = (amount: Money): boolean => amount >= 0;

function validateAmounts(command: DrawerCommand): Refusal | undefined {
  if (command.name === "open-till") {
    const { float, topped = zero } = command;
    if (!isNonNegative(float) || !isNonNegative(topped)) return badInput("float", "too-small", { n: 0 });
    return topped > float ? badInput("topped", "most-money", { total: float }) : undefined;
  }
  if (command.name === "empty-till") {
    const isPositive =
      payForms.every((form) => isNonNegative(command.amounts[form])) && sumAmounts(command.amounts) > 0;
    return isPositive ? undefined : badInput("amount", "positive");
  }
  if (command.name === "report-unclaimed") return undefined;
  const { counted, left, topped = zero } = command;
  if (!payForms.every((form) => isNonNegative(counted[form])) || left < 0 || topped < 0)
    return badInput("counted", "too-small", { n: 0 });
  return left > counted.cash ? badInput("left", "most-money", { total: counted.cash }) : undefined;
}

function openTill(command: Command<"open-till">, view: View): TillState | Refusal {
  const { till: name, by, id } = command;
  if (id === undefined) return badInput("id", "key");
  const localTill = validateAmounts(command) ?? findLocalTill(view, name);
  if (isRefusal(localTill)) return localTill;
  if (localTill.state.open) return refuse("till-open", { name, by: localTill.state.open.by });
  return applyDrawerCommand(command, view, { id, by, till: localTill.till }, false);
}

function actAtOpenTill(
  command: Exclude<DrawerCommand, Command<"open-till">>,
  view: View,
): TillState | Refusal {
  const { till: name, by, id } = command;
  if (id === undefined) return badInput("id", "key");
  const localTill = findOpenTill(view, name, by);
  if (isRefusal(localTill)) return localTill;
  const { held } = localTill.state;
  const shortForm =
    command.name === "empty-till" && payForms.find((form) => command.amounts[form] > held[form]);
  if (shortForm) return badInput(shortForm, "most-money", { total: held[shortForm] });
  return (
    validateAmounts(command) ?? applyDrawerCommand(command, view, { id, by, till: localTill.till }, false)
  );
}

/** The money is counted when the till is emptied. */
function reportUnclaimed(command: Command<"report-unclaimed">, view: View): Done | Refusal {
  const reported = actAtOpenTill(command, view);
  return isRefusal(reported) ? reported : done;
}

/**
 * Books a till command from the journal of a box, and returns the same result that the box gave while
 * offline. Refuses only invalid amounts, which no box would have accepted.
 */
export function bookJournalledTillCommand(command: DrawerCommand, view: View): TillState | Done | Refusal {
  const { till: name, by, id } = command;
  if (id === undefined) return badInput("id", "key");
  const refused = validateAmounts(command);
  if (refused) return refused;
  const former = inDrawerOfBox(view, name, (till, isFormer) => {
    if (command.name !== "open-till")
      view.put(keys.tillState(name), openIfAutomatic(till, tillStateOf(view, name), view.at));
    applyDrawerCommand(command, view, { id, by, till }, isFormer);
    return isFormer ? till : undefined;
  });
  if (former && command.name === "close-till") settleFormerDrawers(view, { id, by, till: former });
  return command.name === "report-unclaimed" ? done : tillStateOf(view, name);
}

function applyDrawerCommand(
  command: DrawerCommand,
  view: View,
  action: TillAction,
  isFormer: boolean,
): TillState {
  const { name } = action.till;
  if (!isFormer && command.name === "open-till") settleFormerDrawers(view, action, "cash");
  if (!isFormer && command.name === "close-till") settleFormerDrawers(view, action, "all");
  if (command.name === "open-till") writeOpening(command, view, action);
  else if (command.name === "close-till") writeCount(command, view, action);
  else if (command.name === "empty-till") {
    const { line } = writeTillLine(view, action, {
      act: "deposited",
      forms: subtractAmounts(noAmounts, command.amounts),
    });
    view.put(keys.tillState(name), withDeposit(tillStateOf(view, name), line, command.amounts));
  } else {
    const { unclaimed } = command;
    writeTillLine(view, action, { act: "unclaimed" }, { unclaimed });
    const state = tillStateOf(view, name);
    view.put(keys.tillState(name), {
      ...state,
      unclaimed: [...(state.unclaimed ?? []), unclaimed].slice(-maxUnclaimedEntries),
    });
  }
  return tillStateOf(view, name);
}

/**
 * `topped` comes from the accountant. So does the whole float if nothing is declared and the drawer was
 * empty. Any other change in the cash is an unexplained difference.
 */
function writeOpening({ float, topped }: Command<"open-till">, view: View, action: TillAction): void {
  const { name } = action.till;
  const cashInDrawer = tillStateOf(view, name).held.cash;
  const supplied = topped ?? (cashInDrawer === 0 ? float : zero);
  const { line } = writeTillLine(view, action, { act: "opened", forms: { cash: supplied } });
  const difference = money(float - cashInDrawer - supplied);
  if (difference !== 0) writeTillLine(view, action, { act: "difference", forms: { cash: difference } });
  const open = { ...signatureOf(action.by), at: view.at, first: line, float, totals: noTotals };
  view.put(keys.tillState(name), { ...tillStateOf(view, name), open });
}

function writeCount({ counted, left, topped }: Command<"close-till">, view: View, action: TillAction): void {
  const { name } = action.till;
  if (topped) writeTillLine(view, action, { act: "returned", forms: { cash: topped } });
  const difference = subtractAmounts(counted, tillStateOf(view, name).held);
  if (!areAmountsZero(difference)) writeTillLine(view, action, { act: "difference", forms: difference });
  const deposited = subtractAmounts(counted, { cash: left });
  if (!areAmountsZero(deposited))
    writeTillLine(view, action, { act: "deposited", forms: subtractAmounts(noAmounts, deposited) });
  const { open, unclaimed: _settled, ...closed } = tillStateOf(view, name);
  view.put(keys.tillState(name), closed);
  const session = open && { at: open.at, first: open.first, float: open.float, totals: open.totals };
  writeTillLine(view, action, { act: "counted" }, defined({ session }));
}

/** Books what the count's difference and its deposit would have been more, or less. The till may be open or closed. */
function correctCount(command: Command<"correct-till-count">, view: View): TillState | Refusal {
  const { till: name, by, count, lines, reason } = command;
  const { line, counted, left, foundAt } = command.recount;
  const localTill = findLocalTill(view, name);
  if (isRefusal(localTill)) return localTill;
  if (localTill.state.lines !== lines) return refuse("changed-meanwhile", { kind: "till", name });
  if (reason.trim() === "") return badInput("reason", "too-short", { n: 1 });
  if (foundAt === undefined && left < 0 && localTill.state.held.cash + left < 0)
    return badInput("left", "handed-over");
  const action = { id: `${recountActPrefix(name, count)}${lines}`, by, till: localTill.till, reason };
  const amend = (corrects: number, act: TillAct, forms: Amounts): void => {
    if (!areAmountsZero(forms)) writeTillLine(view, action, { act, forms }, { corrects });
  };
  const change = subtractAmounts({ ...noAmounts, cash: left }, counted);
  const returned = { ...noAmounts };
  for (const form of payForms) returned[form] = money(Math.max(0, change[form]));
  amend(line, "returned", returned);
  amend(line, "difference", counted);
  amend(line, "deposited", subtractAmounts(change, returned));
  if (foundAt !== undefined) amend(foundAt, "difference", { ...noAmounts, cash: money(-left) });
  return tillStateOf(view, name);
}

/** Needed for a till that goes unused for days. */
function closeTillPeriods(command: Command<"close-till-periods">, view: View): Done | Refusal {
  const localTill = findLocalTill(view, command.till);
  if (isRefusal(localTill)) return localTill;
  closeEndedPeriods(view, command.by, localTill.till);
  return done;
}
