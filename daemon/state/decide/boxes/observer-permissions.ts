// Limits which commands an observer is allowed to send. An observer's disk could be stolen, so on its own it
// is trusted only with commands about jobs, cards, printers and its machines' change. Any other command must
// come with a user's browser session, opened by a voter.
import { isUser } from "#domain/access/actor.ts";
import { isKeyExpired } from "#domain/access/api-key.ts";
import { hasPermission } from "#domain/access/role-permissions.ts";
import { isSessionExpired, isSessionOfCurrentStay, userOfSession } from "#domain/access/session-lifetime.ts";
import { isAdministrator, isUserActive, type User } from "#domain/people/user.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import type { Command } from "#state/commands.ts";
import { findActingKey } from "#state/people/people-behind.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import type { ObserverRule } from "../command-table.ts";
import { isMachineChange } from "../money/machine-change.ts";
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
  if (hasValidApiKey(command, view) || isMachineChange(command, view)) return undefined;
  const user = findSessionUser(view);
  // Operators' roles are checked afterwards, in `daemon/state/decide/access/operator-permissions.ts`.
  const isOperator =
    user !== undefined && command.by.kind === "operator" && hasPermission(user, "console.open");
  // The session proves both the id and the login that the observer claims.
  const isAllowed =
    user?.login === command.by.name &&
    isUser(command.by, user) &&
    (isAdministrator(user) ||
      isOperator ||
      (requirement === "person" && "user" in command && command.user === user.id));
  return isAllowed ? undefined : refuse("browser-needed");
}

/**
 * Whether the command came with a valid token for the API key that it names. The key's scopes are checked
 * afterwards.
 */
function hasValidApiKey({ by }: Command, view: View): boolean {
  const key = findActingKey(view, by);
  return view.stamp.session !== undefined && key?.hash === view.stamp.session && !isKeyExpired(key, view.at);
}

/** Only a session that a voter opened counts, because an observer could forge its own. */
function findSessionUser(view: View): User | undefined {
  const session = view.stamp.session === undefined ? undefined : view.get(keys.session(view.stamp.session));
  if (!session || session.onlyAt !== undefined || isSessionExpired(session, view.at)) return undefined;
  const user = view.get(keys.user(session.user));
  if (!user || !isUserActive(user, view.at) || !isSessionOfCurrentStay(session, user)) return undefined;
  return userOfSession(session, user, session.provider && view.get(keys.provider(session.provider)));
}
