// Lets an observer's payment devices give change without an operator. The box may be stolen, so it can give back
// only what the same person has paid into the same till.
import type { TillName, UserId } from "#domain/ids.ts";
import type { Command } from "#state/commands.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { findOwnMachine } from "./returnable.ts";

/** Says whether a command takes change, or gives back no more than was paid in: as coins, voucher or to a bank card. */
export function isMachineChange(command: Command, view: View): boolean {
  if (command.by.kind !== "box") return false;
  const wasPaid = (till: TillName, user: UserId, amount: number): boolean =>
    findOwnMachine(view, till)?.returnable?.some((each) => each.user === user && each.amount >= amount) ===
    true;
  if (command.name === "redeem-voucher")
    return command.changeAt !== undefined && findOwnMachine(view, command.changeAt) !== undefined;
  if (command.name === "pay-out-cash") return wasPaid(command.till, command.user, command.amount);
  // A machine's batch of vouchers is named after its till.
  if (command.name === "give-voucher")
    return wasPaid(command.batch.id as TillName, command.user, command.atMost ?? Infinity);
  if (command.name !== "take-back" || command.to !== undefined) return false;
  const receipt = findOwnMachine(view, command.till)?.recent.find(({ row }) => row === command.payment);
  return receipt?.form === "card" && wasPaid(command.till, receipt.user, receipt.amount);
}
