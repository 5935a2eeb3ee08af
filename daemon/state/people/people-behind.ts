// Finds the people who may be behind the name under which a command is sent.
import { listRecent } from "#domain/access/account-control.ts";
import { type ApiKey, keyOfActor, maxApiKeys } from "#domain/access/api-key.ts";
import { programActorNames } from "#domain/access/role-permissions.ts";
import type { UserId } from "#domain/ids.ts";
import { entryOf } from "#domain/people/group-nesting.ts";
import type { User } from "#domain/people/user.ts";
import { keys } from "../storage/keys.ts";
import type { TimedReader } from "../storage/transaction-view.ts";

/** Finds the user who acts under this name. Programs and keys are no users. */
export function findActingUser(state: TimedReader, actor: string): User | undefined {
  const id = programActorNames.has(actor) ? undefined : state.get(keys.login("local", actor));
  return id && state.get(keys.user(id));
}

/** Finds the API key that acts under this name, also one that has ended. */
export function findActingKey(state: TimedReader, actor: string): ApiKey | undefined {
  const name = keyOfActor(actor);
  return name === undefined ? undefined : entryOf(state.get(keys.apiKeys), name);
}

/**
 * Follows a key that does not record its makers back through the keys that made it, and returns the name of
 * the first maker. That is a key's name if a key of the chain was deleted.
 */
export function traceFirstMaker(state: TimedReader, key: ApiKey): string {
  let child = key;
  for (let i = 0; i < maxApiKeys; i++) {
    const parent = findActingKey(state, child.by);
    // A younger key only reuses the name of the deleted one.
    if (!parent || parent.createdAt > child.createdAt) break;
    child = parent;
  }
  return child.by;
}

/**
 * Lists everybody who can act under this name: the user or the key's makers, and whoever set their password,
 * second factor or role in the last week. Empty for the box's token and socket.
 */
export function listPeopleBehind(state: TimedReader, actor: string): UserId[] {
  const key = findActingKey(state, actor);
  if (key?.makers) return [...key.makers, ...listRecent(key.setBy, state.at)];
  const user = findActingUser(state, key ? traceFirstMaker(state, key) : actor);
  return user ? [user.id, ...listRecent(user.setBy, state.at)] : [];
}
