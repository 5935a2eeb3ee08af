// Look-ups and scope filters that the queries about people share.
import { signInAddressOf } from "#domain/access/account-control.ts";
import { isWithinReach } from "#domain/access/role-permissions.ts";
import type { UserId } from "#domain/ids.ts";
import { normalizeEmail, type PeopleByName } from "#domain/people/login.ts";
import type { User } from "#domain/people/user.ts";
import { keys } from "#state/storage/keys.ts";
import type { StateReader } from "#state/storage/reader.ts";
import type { OperatorScope } from "../query-table.ts";

/** Returns the first result of `find` that is not undefined. */
export function findFirst<T, R>(items: readonly T[], find: (item: T) => R | undefined): R | undefined {
  for (const item of items) {
    const found = find(item);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** Finds a user by id; returns undefined if the user is unknown or closed. */
export const findActiveUser = (state: StateReader, id: UserId | undefined): User | undefined => {
  const user = id === undefined ? undefined : state.get(keys.user(id));
  return user?.closed ? undefined : user;
};

/**
 * Finds users by login and by mail address. A mail address finds a user only if a directory or an
 * administrator supplied it, and no other user has the same address.
 */
export const peopleLookups = (state: StateReader): PeopleByName<User> => ({
  byLogin: (login) => findActiveUser(state, state.get(keys.login("local", login))),
  byEmail: (address) => {
    const [user, another] = listUsersByEmail(state, address);
    return another === undefined ? user : undefined;
  },
});

/**
 * Lists the active users who have this normalised mail address, also as an alias. An alias yields only to an address
 * that a directory gives, so that whoever may enter addresses cannot have its mail taken for somebody else's.
 */
export function listUsersByEmail(state: StateReader, address: string): User[] {
  // Self-entered addresses are ignored, so nobody can hijack another user's address. Users cannot change an
  // address that a directory supplies.
  const isFromDirectory = ({ sources = [] }: User): boolean =>
    sources.some(
      ({ name, fields }) => fields.includes("email") && state.get(keys.source(name)) !== undefined,
    );
  const isTrustedAddress = (user: User): boolean =>
    isFromDirectory(user) ||
    (user.enteredEmail !== undefined && normalizeEmail(user.enteredEmail) === address);
  const users = state.people
    .withEmail(address)
    .flatMap((id) => [findActiveUser(state, id) ?? []].flat().filter(isTrustedAddress));
  const holder = findAliasHolder(state, address);
  const outranksAlias = ({ id, sources = [] }: User): boolean =>
    id === holder?.id ||
    sources.some(
      ({ name, fields }) =>
        fields.includes("email") && (state.get(keys.source(name))?.kind ?? "list") !== "list",
    );
  return !holder || users.some(outranksAlias) ? users : [...users, holder];
}

function findAliasHolder(state: StateReader, name: string): User | undefined {
  const holder = findActiveUser(state, state.get(keys.login("local", name)));
  return holder?.sources?.some(({ aliases }) => aliases?.includes(name)) ? holder : undefined;
}

/** Says whether a name is only an alias of one user, and the mail address of another. It then is no login. */
export function isContestedAlias(state: StateReader, name: string): boolean {
  const holder = name.includes("@") ? findAliasHolder(state, name) : undefined;
  if (!holder || holder.login === name) return false;
  if (normalizeEmail(signInAddressOf(holder) ?? "") === name) return false;
  return listUsersByEmail(state, name).some(({ id }) => id !== holder.id);
}

export function userInScope(user: User | undefined, { reach }: OperatorScope): User | undefined {
  return user && isWithinReach(reach, user) ? user : undefined;
}

export function usersInScope(users: readonly User[], { reach }: OperatorScope): readonly User[] {
  return users.filter((user) => isWithinReach(reach, user));
}
