// Looks up the user that a request names by login, or returns a refusal.

import type { Core } from "#core.ts";
import type { UserId } from "#domain/ids.ts";
import { normalizeLogin } from "#domain/people/login.ts";
import type { User } from "#domain/people/user.ts";
import { badInput, isRefusal, notFound, type Refusal } from "#domain/refusal.ts";

/** Refusal for a login that no user has. */
export const noSuchUser = (login: string): Refusal => notFound("user", login);

/** Calls `act` with the active user of that login, or returns a refusal if there is none. */
export function withUser<A>(core: Core, login: string, act: (user: User) => A): A | Refusal {
  const user = findActiveUser(core, login);
  return user ? act(user) : noSuchUser(login);
}

/**
 * Finds an active user by login, or else by a looser match on the typed name. The looser match is skipped if
 * the login belongs to a closed account. Otherwise a top-up that is retried after the account was closed
 * could reach another person.
 */
function findActiveUser({ accounting }: Core, login: string): User | undefined {
  const user = accounting.query({ name: "user-by-login", login });
  if (user || accounting.query({ name: "closed-users", login }).length > 0) return user;
  return accounting.query({ name: "user-by-name", typed: login });
}

/**
 * Like `withUser`, but also finds users whose account is closed, by id or by an unambiguous login. Of
 * several who had the login, it means the only one who still has money here. An account that was joined
 * means the one that stayed.
 */
export function withActiveOrClosedUser<A>(core: Core, login: string, act: (user: User) => A): A | Refusal {
  const present =
    findActiveUser(core, login) ?? core.accounting.query({ name: "user", id: login.toLowerCase() as UserId });
  const actOnKept = (user: User): A =>
    act((user.joinedTo && core.accounting.query({ name: "user", id: user.joinedTo })) ?? user);
  if (present) return actOnKept(present);
  const closedUsers = core.accounting.query({ name: "closed-users", login });
  const owed = core.accounting.query({ name: "closed-users", login, owed: true });
  const [closedUser, another] = owed.length > 0 ? owed : closedUsers;
  if (another) return badInput("login", "several-left");
  return closedUser ? actOnKept(closedUser) : noSuchUser(login);
}

/**
 * Like `withActiveOrClosedUser`, but also finds deleted users, by the login that the ledger still has for
 * them.
 */
export async function withCurrentOrFormerUser<A>(
  core: Core,
  typedLogin: string,
  act: (user: User) => A,
): Promise<Awaited<A> | Refusal> {
  const found = withActiveOrClosedUser(core, typedLogin, (user) => ({ user }));
  if (!isRefusal(found)) return await act(found.user);
  const former =
    found.refused === "no-such-thing" ? await core.books.formerPerson(normalizeLogin(typedLogin)) : undefined;
  if (!former || core.accounting.query({ name: "user", id: former.id })) return found;
  const { id, login } = former;
  return await act({
    id,
    realm: "local",
    login,
    name: login,
    limited: true,
    release: "default",
    cards: [],
    closed: true,
  });
}
