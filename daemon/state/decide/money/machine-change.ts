// Lets an observer's payment devices give change without an operator. The box may be stolen, so it can give back
// only what the same person has paid into the same till.
import type { TillName, UserId } from "../../../domain/ids.ts";
import { money } from "../../../domain/money/money.ts";
import type { Command } from "../../commands.ts";
import { hasLevel, observerChangeFrom } from "../../feature-levels.ts";
import { keys } from "../../keys.ts";
import type { View } from "../../transaction-view.ts";
import { isObserverBox } from "../boxes/observers.ts";

/** A machine serves one person at a time. The others are kept for change that a fault has delayed. */
const maxPayers = 5;

function findOwnMachine(view: View, name: TillName) {
  const till = view.get(keys.till(name));
  const isOwn = till?.automatic && till.box === view.box && isObserverBox(view);
  return isOwn && hasLevel(view, observerChangeFrom) ? view.get(keys.tillState(name)) : undefined;
}

/** Adds a payment to what its payer can get back. Change has a negative `amount`. */
export function countReturnable(view: View, till: TillName, user: UserId, amount: number): void {
  const state = findOwnMachine(view, till);
  if (!state) return;
  const before = state.returnable ?? [];
  const left = money((before.find((each) => each.user === user)?.amount ?? 0) + amount);
  const others = before.filter((each) => each.user !== user);
  const returnable = left > 0 ? [{ user, amount: left }, ...others].slice(0, maxPayers) : others;
  view.put(keys.tillState(till), { ...state, returnable });
}

/** Says whether a command gives back, as coins, as a voucher or to a bank card, no more than was paid in. */
export function isMachineChange(command: Command, view: View): boolean {
  if (command.by.kind !== "box") return false;
  const wasPaid = (till: TillName, user: UserId, amount: number): boolean =>
    findOwnMachine(view, till)?.returnable?.some((each) => each.user === user && each.amount >= amount) ===
    true;
  if (command.name === "pay-out-cash") return wasPaid(command.till, command.user, command.amount);
  // A machine's batch of vouchers is named after its till.
  if (command.name === "give-voucher")
    return wasPaid(command.batch.id as TillName, command.user, command.atMost ?? Infinity);
  if (command.name !== "take-back") return false;
  const receipt = findOwnMachine(view, command.till)?.recent.find(({ row }) => row === command.payment);
  return receipt?.form === "card" && wasPaid(command.till, receipt.user, receipt.amount);
}
