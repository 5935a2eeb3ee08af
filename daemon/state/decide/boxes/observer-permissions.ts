// Limits which commands an observer is allowed to send. An observer's disk could be stolen, so on its own it
// is trusted only with commands about jobs, cards, printers and its machines' change and sales. Any other
// command must come with a user's browser session, opened by a voter, or be left to a voter (`voter-act.ts`).

import { isUser } from "#domain/access/actor.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import { findProvenStanding, refuseUnproven } from "#state/access/session-proof.ts";
import type { Command } from "#state/commands.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import type { ObserverRule } from "../command-table.ts";
import { isMachineChange } from "../money/machine-change.ts";
import { isMachineSale } from "../money/machine-sales.ts";
import { isObserverBox } from "./observers.ts";

/** Commands that a cut-off observer decided are checked later, when its journal is booked. */
export function checkObserverAuthority(
  command: Command,
  requirement: ObserverRule,
  view: View,
): Refusal | undefined {
  if (requirement === "nothing" || view.isAlone || !isObserverBox(view)) return undefined;
  if (requirement === "voter") return refuse("box-observes");
  if (requirement === "itself")
    return "box" in command && command.box === view.box ? undefined : refuse("box-observes");
  if (isMachineChange(command, view) || isMachineSale(command, view)) return undefined;
  const standing = findProvenStanding(view, command.by, view.stamp.session);
  // Operators' roles are checked afterwards, in `daemon/state/decide/access/operator-permissions.ts`.
  const isAllowed =
    standing === "staff" || (standing === "person" && requirement === "person" && isOwn(command, view));
  return isAllowed ? undefined : refuseUnproven(view, view.stamp.session);
}

const isOwn = (command: Command, view: View): boolean =>
  "user" in command && command.user !== undefined && isUser(command.by, view.get(keys.user(command.user)));
