// Keeps the commands of an operator who is limited to sites or departments away from the people and printers
// elsewhere that a command does not name as its `user` or `job`.

import { isUser } from "#domain/access/actor.ts";
import { isWithinReach, maySeePrinter } from "#domain/access/role-permissions.ts";
import { nobody, type PrinterName, type UserId } from "#domain/ids.ts";
import { isMoneyRow, type Row } from "#domain/money/ledger.ts";
import { notFound, type Refusal, refuse } from "#domain/refusal.ts";
import type { Command } from "#state/commands.ts";
import { isBudgetWithin } from "#state/money/budgets.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { findMoneyRow } from "../money/rows.ts";
import { findCashier } from "../money/tills.ts";
import type { LimitedReach } from "./limited-reach.ts";

/** A user who is erased or moved by the command is judged by where they were before. */
function isInReach(view: View, reach: LimitedReach, id: UserId): boolean {
  const person = view.getStored(keys.user(id)) ?? view.get(keys.user(id));
  return person !== undefined && isWithinReach(reach, person);
}

/** Refuses a command that names a payment, a list of people, a drawer, a budget or a printer outside the reach. */
export function checkNamedInReach(command: Command, reach: LimitedReach, view: View): Refusal | undefined {
  const isOutside = (id: UserId | undefined): boolean => id !== undefined && !isInReach(view, reach, id);
  const isVisible = (name: PrinterName): boolean => maySeePrinter(reach, view.get(keys.printer(name)) ?? {});
  switch (command.name) {
    case "take-back":
    case "hand-out-receipt":
      return isOutside(findMoneyRow(view, command.payment)?.user)
        ? notFound("receipt", command.payment)
        : undefined;
    case "empty-till":
    case "close-till": {
      const open = view.get(keys.tillState(command.till))?.open;
      const cashier = open && findCashier(view, open);
      return open && !isUser(command.by, cashier) && isOutside(cashier?.id)
        ? refuse("till-open", { name: command.till, by: open.by })
        : undefined;
    }
    case "allocate-budget":
      return isBudgetWithin(view, reach, command.owner) ? undefined : notFound("budget", command.owner.name);
    case "give-copier-codes":
      return command.people.some(({ user }) => isOutside(user))
        ? refuse("account-authorization-failed")
        : undefined;
    case "reserve":
      return isVisible(command.printer) ? undefined : notFound("printer", command.printer);
    case "move-job":
      return view.get(keys.queue(command.queue))?.printers.some(isVisible) === false
        ? notFound("queue", command.queue)
        : undefined;
    default:
      return undefined;
  }
}

/**
 * Refuses a decided command that books money or ends a job for somebody outside the reach. This holds for
 * every command, by whatever detour it found that person.
 */
export function checkRowsInReach(reach: LimitedReach, view: View): Refusal | undefined {
  for (const [key, value] of view.writes) {
    if (!key.startsWith("/k/row/") || value === undefined) continue;
    const row = value as Row;
    const user = isMoneyRow(row) || row.kind === "job" ? row.user : undefined;
    if (user !== undefined && user !== nobody && !isInReach(view, reach, user))
      return refuse("account-authorization-failed");
  }
  return undefined;
}
