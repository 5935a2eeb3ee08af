// Who can act as whom. Somebody who sets a user's password, second factor or role may well be the person who
// then signs in as that user, so for a week the two do not count as different people in approvals.
import type { UserId } from "../ids.ts";
import { isUserActive, type Role, type User } from "../people/user.ts";
import { weekMs } from "../time-units.ts";
import { isSubScope } from "./role-permissions.ts";

/** For each user, when they last did something that is held against them for a week, in ms since 1970. */
export type RecentActs = Readonly<Record<string, number>>;

/** Lists the users whose act is less than a week old. */
export const listRecent = (acts: RecentActs | undefined, now: number): UserId[] =>
  Object.entries(acts ?? {}).flatMap(([user, at]) => (now < at + weekMs ? [user as UserId] : []));

/** Records an act of these users at the time `at`, and drops the acts that are over a week old. */
export function withRecent(
  acts: RecentActs | undefined,
  users: readonly UserId[],
  now: number,
  at = now,
): RecentActs {
  const kept = Object.fromEntries(Object.entries(acts ?? {}).filter(([, then]) => now < then + weekMs));
  return { ...kept, ...Object.fromEntries(users.map((user) => [user, Math.max(at, kept[user] ?? 0)])) };
}

/**
 * Whether a change gives a user a role, widens where it holds, or makes it last longer. With `only`, other
 * roles are ignored.
 */
export function gainsRole(before: User | undefined, after: User, now: number, only?: Role): boolean {
  const roles = (after.roles ?? []).filter((role) => only === undefined || role === only);
  if (roles.length === 0) return false;
  if (!before || roles.some((role) => !before.roles?.includes(role))) return true;
  return (
    !isSubScope(after.scope, before.scope) ||
    (after.endsAt ?? Number.POSITIVE_INFINITY) > (before.endsAt ?? Number.POSITIVE_INFINITY) ||
    (isUserActive(after, now) && !isUserActive(before, now))
  );
}

/** The mail address by which a sign-in service may find the user. One that they typed themselves is none. */
export const signInAddressOf = ({ email, enteredEmail, sources = [] }: User): string | undefined =>
  email === enteredEmail || sources.some(({ fields }) => fields.includes("email")) ? email : undefined;

/** Everything by which a person is recognised as this user when they sign in with a browser. */
const listSignInMeans = (user: User): string[] =>
  [
    user.password && `password ${user.password}`,
    signInAddressOf(user) && `address ${user.email}`,
    ...[user.login, ...(user.logins ?? [])].map((login) => login && `login ${login}`),
    ...(user.sources ?? []).map(({ name, id }) => `source ${name} ${id}`),
  ].flatMap((means) => means || []);

/**
 * Whether a change gives a user a new password, or a new login, address or directory entry to sign in by, or
 * lifts their binding to a sign-in service.
 */
export function gainsSignInMeans(before: User, after: User): boolean {
  if (before.subjects && !after.subjects && !after.closed) return true;
  const known = listSignInMeans(before);
  return listSignInMeans(after).some((means) => !known.includes(means));
}
