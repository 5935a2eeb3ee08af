// Checks the session token or API key with which an observer proves who is asking.
import { type Actor, isUser } from "#domain/access/actor.ts";
import { isKeyExpired } from "#domain/access/api-key.ts";
import { hasPermission } from "#domain/access/role-permissions.ts";
import { isSessionExpired, isSessionOfCurrentStay, userOfSession } from "#domain/access/session-lifetime.ts";
import { isAdministrator, isUserActive, type User } from "#domain/people/user.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import { findActingKey } from "../people/people-behind.ts";
import { keys } from "../storage/keys.ts";
import type { StateReader } from "../storage/reader.ts";

type State = Pick<StateReader, "get" | "at">;

/**
 * Says what the hash of a token proves of `by`: that they are `staff`, whose roles or scopes are checked
 * afterwards, that they are a `person` who acts for themselves, or nothing.
 */
export function findProvenStanding(
  state: State,
  by: Actor,
  hash: string | undefined,
): "staff" | "person" | undefined {
  if (hash === undefined) return undefined;
  const key = findActingKey(state, by);
  if (key?.hash === hash && !isKeyExpired(key, state.at)) return "staff";
  const user = findSessionUser(state, hash);
  // The session proves both the id and the login that the observer claims.
  if (user?.login !== by.name || !isUser(by, user)) return undefined;
  const isOperator = by.kind === "operator" && hasPermission(user, "console.open");
  return isAdministrator(user) || isOperator ? "staff" : "person";
}

/** Somebody whose session the observer opened alone is signed in already, and needs to be told to do so again. */
export function refuseUnproven(state: State, hash: string | undefined): Refusal {
  const isOpenedAlone = hash !== undefined && state.get(keys.session(hash))?.onlyAt !== undefined;
  return isOpenedAlone ? refuse("browser-needed", { openedAlone: 1 }) : refuse("browser-needed");
}

/** Only a session that a voter opened counts, because an observer could forge its own. */
function findSessionUser(state: State, hash: string): User | undefined {
  const session = state.get(keys.session(hash));
  if (!session || session.onlyAt !== undefined || isSessionExpired(session, state.at)) return undefined;
  const user = state.get(keys.user(session.user));
  if (!user || !isUserActive(user, state.at) || !isSessionOfCurrentStay(session, user)) return undefined;
  return userOfSession(session, user, session.provider && state.get(keys.provider(session.provider)));
}
