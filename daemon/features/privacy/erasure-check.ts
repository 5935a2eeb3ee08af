// Checks a request to erase a person before anything is deleted.
import { type Actor, isUser } from "#domain/access/actor.ts";
import type { User } from "#domain/people/user.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import { noSuchUser } from "#http/find-user.ts";

/**
 * An erasure cannot be undone, so the caller must type the exact login or id. Returns undefined if it may go
 * ahead.
 */
export function checkErasure(user: User, login: string, by: Actor): Refusal | undefined {
  const typed = login.normalize("NFC").toLowerCase();
  if (user.login !== typed && user.id !== typed) return noSuchUser(login);
  // An administrator cannot erase their own account.
  if (by.kind === "operator" && isUser(by, user) && !user.closed)
    return refuse("still-in-use", { kind: "user", name: user.login });
  return undefined;
}
