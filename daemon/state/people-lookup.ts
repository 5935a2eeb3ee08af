// Finds people by what they type or show: a login, a name, a mail address, a card or a print code.
import type { UserId } from "../domain/ids.ts";
import { emailOf, loginOf, type PeopleByName, personNamed, personWithLogin } from "../domain/login.ts";
import { type CardOf, isCardValid, isPresent, type PrintCode, type User } from "../domain/user.ts";
import { keys } from "./keys.ts";
import type { Query } from "./queries.ts";
import type { StateReader } from "./reader.ts";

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

/** Finds a user by their exact login, or by a name as a computer or a person gives it. */
export function userByName(
  query: Query<"user-by-login" | "user-by-name">,
  state: StateReader,
): User | undefined {
  if (query.name === "user-by-login") return personWithLogin(query.login, peopleByName(state));
  const user = personNamed(query.typed, state.domains ?? "any", {
    ...peopleByName(state),
    ...namesakes(state),
  });
  return user && query.present && !isPresent(user, state.at) ? undefined : user;
}

/** Finds people by login where only a domain tells several of them apart. */
const namesakes = (state: StateReader): Pick<PeopleByName<User>, "byLogin" | "byDomain"> => ({
  byLogin: (login) =>
    state.get(keys.namesakes(login)) ? undefined : userAt(state, state.get(keys.login("local", login))),
  byDomain(login, domain) {
    const isTheirs = ({ sources = [] }: User): boolean =>
      sources.some(({ name }) =>
        [name, ...(state.get(keys.source(name))?.domains ?? [])].some(
          (each) => loginOf(each) === loginOf(domain),
        ),
      );
    return first(state.get(keys.namesakes(login)) ?? [state.get(keys.login("local", login))], (id) => {
      const user = userAt(state, id);
      return user && isTheirs(user) ? user : undefined;
    });
  },
});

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

/** Lists the cards of a user. */
export const cards = (state: StateReader, user: UserId): CardOf[] =>
  (state.get(keys.user(user))?.cards ?? []).map((id) => cardOf(state, id) ?? { id });

/** Finds a card by its index, without its holder. undefined: no user has it. */
export function cardOf(state: StateReader, id: string): CardOf | undefined {
  const { user, ...known } = state.get(keys.card(id)) ?? {};
  return user === undefined ? undefined : { id, ...known };
}

/** Finds the user of a code, or of a card that is still valid, by the first of the indexes that leads to one. */
export function userByIndex(
  { name, indexes }: Query<"user-by-card" | "user-by-code">,
  state: StateReader,
): User | undefined {
  if (name === "user-by-code")
    return first(indexes, (index) => userAt(state, state.get(keys.code(index))?.user));
  return first(indexes, (index) => {
    const card = state.get(keys.card(index));
    return card && isCardValid(card, state.at) ? userAt(state, card.user) : undefined;
  });
}

/** Index and length of a user's print code. undefined: they have none. */
export function printCode(state: StateReader, user: UserId): PrintCode | undefined {
  const index = state.get(keys.user(user))?.code;
  // Without its length it was given by an early version, which asked for four digits at least.
  return index === undefined ? undefined : { index, digits: state.get(keys.code(index))?.digits ?? 4 };
}
