// Finds the person or key that an actor is, and everybody who may be behind them.
import { listRecent } from "#domain/access/account-control.ts";
import { type Actor, bareLoginOf, keyNameOf, signerOf } from "#domain/access/actor.ts";
import { type ApiKey, maxApiKeys } from "#domain/access/api-key.ts";
import type { UserId } from "#domain/ids.ts";
import { entryOf } from "#domain/people/group-nesting.ts";
import type { User } from "#domain/people/user.ts";
import { keys } from "../storage/keys.ts";
import type { KeyReader, TimedReader } from "../storage/transaction-view.ts";

/** Finds the person who acts, unless their account is closed. A login without an id means its present holder. */
export function findActingUser(state: KeyReader, by: Actor): User | undefined {
  const login = bareLoginOf(by);
  const id = login === undefined ? by.user : state.get(keys.login("local", login));
  const user = id && state.get(keys.user(id));
  return user?.closed ? undefined : user;
}

/** Finds the API key that acts, also one that has ended. */
export function findActingKey(state: KeyReader, by: Actor): ApiKey | undefined {
  const name = keyNameOf(by);
  return name === undefined ? undefined : entryOf(state.get(keys.apiKeys), name);
}

/** Says whether an actor is this person, or an API key that they made. */
export function isActingFor(state: KeyReader, by: Actor, user: UserId): boolean {
  return findActingKey(state, by)?.makers?.includes(user) ?? findActingUser(state, by)?.id === user;
}

/**
 * Follows a key that does not record its makers back through the keys that made it, and returns the first
 * maker. That is a key if one of the chain was deleted.
 */
export function traceFirstMaker(state: KeyReader, key: ApiKey): Actor {
  let child = key;
  for (let i = 0; i < maxApiKeys; i++) {
    const parent = findActingKey(state, signerOf(child));
    // A younger key only reuses the name of the deleted one.
    if (!parent || parent.createdAt > child.createdAt) break;
    child = parent;
  }
  return signerOf(child);
}

/**
 * Lists everybody who can act as this actor: first the user or the key's makers, then whoever set their password,
 * second factor or role in the last week. Empty for the box's token and socket.
 */
export function listPeopleBehind(state: TimedReader, by: Actor): UserId[] {
  const key = findActingKey(state, by);
  if (key?.makers) return [...key.makers, ...listRecent(key.setBy, state.at)];
  const user = findActingUser(state, key ? traceFirstMaker(state, key) : by);
  return user ? [user.id, ...listRecent(user.setBy, state.at)] : [];
}
