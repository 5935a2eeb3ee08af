// Changes the login of a person whom no directory or list supplies.
import { isLogin, normalizeLogin } from "#domain/people/login.ts";
import type { User } from "#domain/people/user.ts";
import { badInput, type Refusal, refuse } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";

type Logins = Partial<Pick<User, "login" | "logins">>;

/** The former login stays as a further one, because the person's computers still send it. A shared one is given up. */
export function changeLogin(view: View, before: User, change: Logins): Logins | Refusal {
  if (change.login === undefined) return {};
  const login = normalizeLogin(change.login);
  if (login === before.login) return { login };
  if (before.closed) return refuse("account-closed");
  if (!isLogin(login) || before.visit !== undefined) return badInput("login", "login");
  const source = before.sources?.find(({ name }) => view.get(keys.source(name)));
  if (source || before.patron)
    return refuse("field-synced", { field: "login", ...(source && { name: source.name }) });
  if ((view.get(keys.login("local", login)) ?? before.id) !== before.id || view.get(keys.namesakes(login)))
    return refuse("already-exists", { kind: "user", name: login });
  if (view.get(keys.namesakes(before.login))) return { login };
  return { login, logins: [...new Set([...(change.logins ?? before.logins ?? []), before.login])] };
}
