// Finds people who have left: by a login that may be somebody else's today, and in the rules that name them.
import { approverOf, listConditionPeople, type NamedPerson } from "#domain/limits/people-in-rules.ts";
import { normalizeLogin } from "#domain/people/login.ts";
import { hadLogin, listLoginSpans } from "#domain/people/login-spans.ts";
import type { LoginSpan, User } from "#domain/people/user.ts";
import { userOfLogin } from "#state/decide/users.ts";
import { findNamingTime } from "#state/limits/print-approvers.ts";
import { readRuleBook } from "#state/limits/rule-books.ts";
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

/** Lists the rules that name somebody who has left. */
export function listLeaverRules(state: StateReader): { title: string; leaver: User }[] {
  const book = readRuleBook(state);
  const findNamed = ({ login, user }: NamedPerson): User | undefined =>
    user === undefined
      ? findLoginHolder(state, normalizeLogin(login), findNamingTime(book, login))
      : state.get(keys.user(user));
  return (book?.rules ?? []).flatMap((rule) => {
    const people = rule.off ? [] : [approverOf(rule) ?? [], listConditionPeople(rule)].flat();
    const leaver = people.map(findNamed).find((user) => user?.closed);
    return leaver ? [{ title: rule.title ?? rule.id, leaver }] : [];
  });
}
