// Authority of observers: what a box that does not vote may request. Its disk may be stolen, so it is believed about jobs,
// cards and printers, and needs a user's browser session, opened by a voter, for anything else.
import { isKeyOver, keyOfActor } from "../../domain/api-key.ts";
import { hasPermission } from "../../domain/permissions.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import { isAdministrator, isOfNow, isOver, isPresent, type User } from "../../domain/user.ts";
import type { Command } from "../commands.ts";
import { keys } from "../keys.ts";
import type { Stamp, View } from "../view.ts";
import { apiKeyOf } from "./api-keys.ts";
import type { ObserverRule } from "./command-table.ts";
import { observes } from "./observers.ts";

/**
 * Reason why this box may not request the command; undefined: it may. Acts of a box that is cut off are judged when its journal is booked.
 */
export function refusesBox(
  command: Command,
  need: ObserverRule,
  view: View,
  stamp: Stamp,
): Refusal | undefined {
  if (need === "nothing" || stamp.journal !== undefined || !observes(view, stamp)) return undefined;
  if (need === "voter") return refuse("box-observes");
  if (need === "itself")
    return "box" in command && command.box === stamp.box ? undefined : refuse("box-observes");
  if (isKeyShown(command, view, stamp)) return undefined;
  const user = shownBy(view, stamp);
  // Operators are judged by their roles after this (`daemon/state/decide/operators.ts`).
  const operates =
    user !== undefined && command.by.kind === "operator" && hasPermission(user, "console.open");
  const may =
    user?.login === command.by.name &&
    (isAdministrator(user) ||
      operates ||
      (need === "person" && "user" in command && command.user === user.id));
  return may ? undefined : refuse("browser-needed");
}

/** Says whether the API key that acts was shown: its scopes are judged after this. */
function isKeyShown({ by }: Command, view: View, { session, at }: Stamp): boolean {
  const key = apiKeyOf(view, keyOfActor(by.name) ?? "");
  return session !== undefined && key?.hash === session && !isKeyOver(key, at);
}

/** User whose browser was shown, in a session that a voter opened: an observer knows everything about sessions of its own. */
function shownBy(view: View, { session: id, at }: Stamp): User | undefined {
  const session = id === undefined ? undefined : view.get(keys.session(id));
  if (!session || session.onlyAt !== undefined || isOver(session, at)) return undefined;
  const user = view.get(keys.user(session.user));
  return user && isPresent(user, at) && isOfNow(session, user) ? user : undefined;
}
