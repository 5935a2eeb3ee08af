// Look-ups and scope filters that the queries about people share.
import type { UserId } from "../../domain/ids.ts";
import { emailOf, type PeopleByName } from "../../domain/login.ts";
import { isWithin } from "../../domain/permissions.ts";
import type { User } from "../../domain/user.ts";
import { keys } from "../keys.ts";
import type { StateReader } from "../reader.ts";
import type { OperatorScope } from "./query-table.ts";

/** First answer of `find` that is not undefined. */
export function first<T, R>(items: readonly T[], find: (item: T) => R | undefined): R | undefined {
  for (const item of items) {
    const found = find(item);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** Finds a user by id. undefined: unknown or closed. */
export const userAt = (state: StateReader, id: UserId | undefined): User | undefined => {
  const user = id === undefined ? undefined : state.get(keys.user(id));
  return user?.closed ? undefined : user;
};

/** Look-ups by login and by mail address. An address counts only if a source gave it or an administrator entered it, and for one user. */
export const peopleByName = (state: StateReader): PeopleByName<User> => ({
  byLogin: (login) => userAt(state, state.get(keys.login("local", login))),
  byEmail: (address) => {
    // An address cannot be taken from its owner by naming it as one's own. One that a directory gives cannot be changed by its owner.
    const isGiven = ({ sources = [] }: User): boolean =>
      sources.some(
        ({ name, fields }) => fields.includes("email") && state.get(keys.source(name)) !== undefined,
      );
    const isTheirs = (user: User): boolean =>
      isGiven(user) || (user.enteredEmail !== undefined && emailOf(user.enteredEmail) === address);
    const [user, another] = state.people
      .withEmail(address)
      .flatMap((id) => [userAt(state, id) ?? []].flat().filter(isTheirs));
    return another === undefined ? user : undefined;
  },
});

/** Hides a user who is outside the operator's scope. */
export function userInScope(user: User | undefined, { reach }: OperatorScope): User | undefined {
  return user && isWithin(reach, user) ? user : undefined;
}

/** Drops the users who are outside the operator's scope. */
export function usersInScope(users: readonly User[], { reach }: OperatorScope): readonly User[] {
  return users.filter((user) => isWithin(reach, user));
}
