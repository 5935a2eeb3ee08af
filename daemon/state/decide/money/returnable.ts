// Counts what each person has paid into an observer's payment device, and so may get back from it.
import type { TillName, UserId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { isObserverBox } from "../boxes/observers.ts";
import { tillStateOf } from "./till-lines.ts";

/** A machine serves one person at a time. The others are kept for change that a fault has delayed. */
const maxPayers = 5;

export function findOwnMachine(view: View, name: TillName) {
  const till = view.get(keys.till(name));
  const isOwn = till?.automatic && till.box === view.box && isObserverBox(view);
  return isOwn ? tillStateOf(view, name) : undefined;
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
