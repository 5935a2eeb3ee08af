// Assigns the logins of a user who comes from a source: their own, their former ones, and their aliases. An alias
// is a further name that the source gives, such as a second mail address. It is kept as long as the source
// supplies it.
import type { SourceName } from "#domain/ids.ts";
import type { User } from "#domain/people/user.ts";
import { withoutEmpty } from "#state/fields/empty-fields.ts";
import { userFields } from "#state/fields/people.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { maxLogins, removeNamesake, setLogins } from "./people.ts";

interface Naming {
  readonly source: SourceName;
  readonly login: string;
  /** The user as stored. Undefined for a new one. */
  readonly known: User | undefined;
}

/** Gives a user their logins, and the aliases that their entries of sources hold, except those of other users. */
export function nameSyncedUser(view: View, after: User, { source, login, known }: Naming): User {
  const before = known ? withoutAliases(known) : after;
  const assigned = assignLogins(view, source, { before, login, isNew: !known });
  const logins = [...new Set([...(assigned.logins ?? []), ...listAliases(after)])];
  const isRenamed = known && !known.closed && known.login !== assigned.login;
  const named = setLogins(view, known, { ...after, login: assigned.login, logins });
  if (isRenamed && listAliases(known).length > 0) endNamesake(view, known, named);
  recordNamesake(view, source, named);
  return named;
}

/** Says whether a user has all the aliases that their sources give. */
export const hasAllAliases = (user: User): boolean =>
  listAliases(user).every((alias) => alias === user.login || user.logins?.includes(alias));

/** Takes a source off a user who stays, and with it the aliases that only this source gave. */
export function withoutSource(view: View, before: User, source: SourceName): User {
  const sources = before.sources?.filter(({ name }) => name !== source) ?? [];
  const logins = [...(withoutAliases(before).logins ?? []), ...listAliases({ sources })];
  return setLogins(view, before, { ...before, sources, logins: [...new Set(logins)] });
}

const listAliases = ({ sources = [] }: Pick<User, "sources">): readonly string[] =>
  sources.flatMap(({ aliases = [] }) => aliases);

function withoutAliases(user: User): User {
  const aliases = listAliases(user);
  return { ...user, logins: user.logins?.filter((login) => !aliases.includes(login)) ?? [] };
}

const withoutDomain = (login: string): string => login.replace(/@[^@]*$/, "");

/**
 * `nora@pupils.school.example` has her whole address as login if `nora@school.example` of the same source is
 * `nora`. The computers of both may send `nora`, so that name must match neither.
 */
function recordNamesake(view: View, source: SourceName, user: User): void {
  const shared = withoutDomain(user.login);
  if (shared === user.login || !listAliases(user).includes(user.login)) return;
  const holder = view.get(keys.login("local", shared));
  const other = holder === undefined || holder === user.id ? undefined : view.get(keys.user(holder));
  if (other?.login !== shared || !other.sources?.some(({ name }) => name === source)) return;
  const others = view.get(keys.namesakes(shared)) ?? [other.id];
  if (!others.includes(user.id)) view.put(keys.namesakes(shared), [...others, user.id]);
}

/** A user who is renamed no longer shares their former login. */
function endNamesake(view: View, before: User, after: User): void {
  const shared = withoutDomain(before.login);
  if (shared !== withoutDomain(after.login) && view.get(keys.namesakes(shared))?.includes(before.id))
    removeNamesake(view, before);
}

/**
 * Assigns the logins of a synchronised user, whose former logins keep working. If another user has the
 * directory's login as an alternative login, the synchronised user takes it over. If two directories each
 * have an `amelie`, the second person becomes `amelie@<source>`, and `amelie` alone matches neither person.
 */
function assignLogins(
  view: View,
  source: SourceName,
  { before, login, isNew }: { readonly before: User; readonly login: string; readonly isNew: boolean },
): Pick<User, "login" | "logins"> {
  const qualifiedLogin = `${login}@${source}`;
  if (!isNew && !before.closed && before.login === login) return withLogins(login, before.logins);
  const former =
    before.login === login || before.closed
      ? (before.logins ?? [])
      : [...(before.logins ?? []), before.login];
  const logins = former.filter((each) => each !== login && each !== qualifiedLogin);
  const holder = view.get(keys.login("local", login));
  const other = holder === undefined || holder === before.id ? undefined : view.get(keys.user(holder));
  if (!other) return withLogins(login, logins);
  if (other.login === login) {
    const others = view.get(keys.namesakes(login)) ?? [other.id];
    view.put(keys.namesakes(login), [...others.filter((id) => id !== before.id), before.id]);
    return withLogins(qualifiedLogin, logins);
  }
  // If the other user's login is `login@<directory>`, their directory gives them this login too, so record
  // that both share it.
  if (other.login.startsWith(`${login}@`)) view.put(keys.namesakes(login), [other.id, before.id]);
  const remainingLogins = other.logins?.filter((each) => each !== login);
  view.put(keys.user(other.id), withoutEmpty<User>({ ...other, logins: remainingLogins }, userFields));
  return withLogins(login, logins);
}

const withLogins = (login: string, logins: readonly string[] | undefined): Pick<User, "login" | "logins"> =>
  logins === undefined || logins.length === 0 ? { login } : { login, logins: logins.slice(-maxLogins) };
