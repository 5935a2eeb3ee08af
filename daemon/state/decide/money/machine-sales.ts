// Lets an observer sell cards and snacks without an operator. The box may be stolen, so it can charge only as a
// purchase, refund only its own recent purchases, and dispose only of visits that hold nothing but its own coins.
import { rowId, type UserId, userAccount } from "#domain/ids.ts";
import { movementOfRow } from "#domain/money/ledger.ts";
import { dayMs } from "#domain/time-units.ts";
import type { Command } from "#state/commands.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { findOwnMachine } from "./returnable.ts";
import { findMoneyRow } from "./rows.ts";

/** A refund has the id of its purchase with this ending, so each purchase has one at most. */
const refundSuffix = ".back";

/** Says whether a command books a sale at one of the sender's machines, or ends an empty visit of a terminal. */
export function isMachineSale(command: Command, view: View): boolean {
  if (command.by.kind !== "box") return false;
  if (command.name === "close-user") return command.jobs.length === 0 && isWalkUp(view, command.user, 0);
  if (command.name !== "adjust" && command.name !== "sell-card") return false;
  const machine = command.soldAt && findOwnMachine(view, command.soldAt);
  if (!machine) return false;
  if (command.name === "adjust")
    return (
      command.own === true &&
      command.toBalance === undefined &&
      (command.amount < 0 || isRefundOfOwnSale(command, view))
    );
  // A repeat changes nothing.
  if (view.get(keys.card(command.index))?.user === command.user && !view.get(keys.user(command.user))?.visit)
    return true;
  const paid = machine.returnable?.find(({ user }) => user === command.user)?.amount ?? 0;
  return /^card-\d+$/.test(command.login) && isWalkUp(view, command.user, paid);
}

/** Says whether a user is a visit that began at a terminal of the sender, and whose balance lies between nothing and `most`. */
function isWalkUp(view: View, user: UserId, most: number): boolean {
  const visit = view.get(keys.user(user))?.visit;
  const balance = view.get(keys.account(userAccount(user)))?.balance ?? 0;
  const session = visit === undefined ? undefined : view.get(keys.session(visit));
  const isAtTerminal = session?.user === user && session.address === "" && session.begunAt === view.box;
  return isAtTerminal && balance >= 0 && balance <= most;
}

function isRefundOfOwnSale({ id, user, amount }: Command<"adjust">, view: View): boolean {
  const sale = id?.endsWith(refundSuffix) && findMoneyRow(view, rowId(id.slice(0, -refundSuffix.length), 0));
  if (!sale || movementOfRow(sale) !== "correction" || view.at - sale.at > dayMs) return false;
  return (
    sale.box === view.box && sale.by.kind === "box" && sale.user === user && sale.legs[0]?.amount === -amount
  );
}
