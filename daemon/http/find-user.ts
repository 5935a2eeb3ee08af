// Finds the user whom a request names by login, or answers the refusal.
import type { UserId } from "../domain/ids.ts";
import { loginOf } from "../domain/login.ts";
import { isRefusal, type Refusal, refuse } from "../domain/refusal.ts";
import type { User } from "../domain/user.ts";
import type { Core } from "../core.ts";

/** Refusal for a login that no user has. */
export const noSuchUser = (login: string): Refusal => refuse("no-such-thing", { kind: "user", name: login });

/** The person of that name, or the refusal that says there is none. */
export function withUser<A>(deps: Core, login: string, act: (user: User) => A): A | Refusal {
  const user = presentUser(deps, login);
  return user ? act(user) : noSuchUser(login);
}

/** The login of a closed user means no other: a repeated top-up must not reach another person. */
function presentUser({ accounting }: Core, login: string): User | undefined {
  const user = accounting.query({ name: "user-by-login", login });
  if (user || accounting.query({ name: "closed-users", login }).length > 0) return user;
  return accounting.query({ name: "user-by-name", typed: login });
}

/**
 * Finds closed users, too: by id, or by their login while it is still theirs alone. Their money can be seen and paid out; nothing else of
 * theirs is reached.
 */
export function withAnybody<A>(deps: Core, login: string, act: (user: User) => A): A | Refusal {
  const present =
    presentUser(deps, login) ?? deps.accounting.query({ name: "user", id: login.toLowerCase() as UserId });
  if (present) return act(present);
  const left = deps.accounting.query({ name: "closed-users", login });
  const [one, another] =
    left.length > 1 ? deps.accounting.query({ name: "closed-users", login, owed: true }) : left;
  if (another) return refuse("bad-input", { field: "login", detail: "several-left" });
  return one ? act(one) : noSuchUser(login);
}

/** Finds also who was removed since they left, by the login under which the ledger still names them. */
export async function withFormer<A>(
  deps: Core,
  typed: string,
  act: (user: User) => A,
): Promise<Awaited<A> | Refusal> {
  const found = withAnybody(deps, typed, (user) => ({ user }));
  if (!isRefusal(found)) return await act(found.user);
  const former =
    found.refused === "no-such-thing" ? await deps.books.formerPerson(loginOf(typed)) : undefined;
  if (!former || deps.accounting.query({ name: "user", id: former.id })) return found;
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
