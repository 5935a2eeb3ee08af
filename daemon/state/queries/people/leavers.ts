// Finds people who have left, by a login that may be somebody else's today.
import { normalizeLogin } from "#domain/people/login.ts";
import { hadLogin, listLoginSpans } from "#domain/people/login-spans.ts";
import type { LoginSpan, User } from "#domain/people/user.ts";
import { userOfLogin } from "#state/decide/users.ts";
import { keys } from "#state/storage/keys.ts";
import type { StateReader } from "#state/storage/reader.ts";

export function listClosedUsers(state: StateReader, login: string, owed = false): User[] {
  return (
    state.people
      .closedWithLogin(login)
      .flatMap((person) => (owed && !person.owed ? [] : (state.get(keys.user(person.id)) ?? [])))
      // The index ignores accents in logins, but "rené" is not "rene".
      .filter((user) => normalizeLogin(user.login) === normalizeLogin(login))
  );
}

export const listClosedByEmail = (state: StateReader, address: string): User[] =>
  state.people
    .withEmail(address)
    .flatMap((id) => state.get(keys.user(id)) ?? [])
    .filter(({ closed }) => closed);

const listHolders = (state: StateReader, login: string): User[] => [
  ...[userOfLogin(state, login) ?? []].flat(),
  ...listClosedUsers(state, login),
  ...state.people.byPastLogin.list(login).flatMap((id) => state.get(keys.user(id)) ?? []),
];

export const listSpansOf = (state: StateReader, user: User): LoginSpan[] =>
  listLoginSpans(user, (login) => listHolders(state, login));

export const findLoginHolder = (state: StateReader, login: string, at: number): User | undefined =>
  listHolders(state, login).find((user) => hadLogin(listSpansOf(state, user), login, at));
