// Queries about people, their units and their activities.
import type { ApprovalRule, LargeAct } from "../../domain/approval.ts";
import type { UserId } from "../../domain/ids.ts";
import { emailOf, loginOf, type PeopleByName, personNamed, personWithLogin } from "../../domain/login.ts";
import type { Reach } from "../../domain/permissions.ts";
import { plain, wordsIn } from "../../domain/plain.ts";
import type { ActivityChoice, UnitKind, UnitView } from "../../domain/unit.ts";
import { isPresent, type User } from "../../domain/user.ts";
import { choicesOf } from "../activities.ts";
import { keys } from "../keys.ts";
import type { SortPosition } from "../ordered.ts";
import type { PeopleQuery } from "../people-index.ts";
import type { StateReader } from "../reader.ts";
import { first, peopleByName, userAt, userInScope, usersInScope } from "./people-lookup.ts";
import type { QueryOf, QueryTable } from "./query-table.ts";

export interface PeopleQueries {
  user: { input: { id: UserId }; answer: User | undefined };
  "user-by-login": { input: { login: string }; answer: User | undefined };
  /**
   * Finds the user meant by a name that a computer or a person gives: a login, also with its domain, or a mail address
   * (`daemon/domain/login.ts`). `present`: no user whose account has ended.
   */
  "user-by-name": { input: { typed: string; present?: true }; answer: User | undefined };
  /** Only user with this mail address, entered by an administrator. */
  "user-by-email": { input: { email: string }; answer: User | undefined };
  /** People whom several directories call the same; empty: the login is one person's at most. */
  namesakes: { input: { login: string }; answer: readonly UserId[] };
  /** A page of a list of people. */
  people: {
    input: PeopleQuery;
    answer: { readonly users: readonly User[]; readonly total: number; readonly next?: SortPosition };
  };
  /** Ids of the people whom an operator may see, also of those who left. */
  "people-within": { input: { reach: Reach }; answer: readonly UserId[] };
  /** Users by their ids, closed ones too: a page at a time, so that others work in between. */
  "users-after": { input: { after?: UserId; limit: number }; answer: readonly User[] };
  "user-count": { input: { within?: Reach }; answer: number };
  /** People who left under that login. `owed`: only those whose money is still here. */
  "closed-users": { input: { login: string; owed?: boolean }; answer: readonly User[] };
  /** People who left, or whose time has ended, and who are not closed yet. */
  "ended-users": { input: object; answer: readonly User[] };
  /** Sites, groups, departments or activities: those that were set up, and those that people belong to. By name. */
  units: { input: { kind: UnitKind }; answer: readonly UnitView[] };
  /** One unit. undefined: it was never set up, and has no members. */
  unit: { input: { kind: UnitKind; unit: string }; answer: UnitView | undefined };
  /** Activities that a user may print for, and how many there are: the one chosen last comes first. */
  "activities-of": {
    input: { user: UserId; search?: string; from?: number; limit: number };
    answer: { readonly activities: readonly ActivityChoice[]; readonly total: number };
  };
  "approval-rule": { input: object; answer: ApprovalRule };
  /** Acts that need a second administrator, newest first. */
  "large-acts": { input: object; answer: readonly LargeAct[] };
}

export const peopleQueries: QueryTable<PeopleQueries> = {
  user: { answer: (state, query) => state.get(keys.user(query.id)), scope: { filter: userInScope } },
  "user-by-login": {
    answer: (state, query) => personWithLogin(query.login, peopleByName(state)),
    scope: { filter: userInScope },
  },
  "user-by-name": { answer: userByName, scope: { filter: userInScope } },
  "user-by-email": {
    answer: (state, query) => peopleByName(state).byEmail(emailOf(query.email)),
    scope: "unscoped",
  },
  namesakes: {
    answer: (state, query) => state.get(keys.namesakes(loginOf(query.login))) ?? [],
    scope: "unscoped",
  },
  people: { answer: people, scope: { narrow: (query, { reach }) => ({ ...query, within: reach }) } },
  "people-within": { answer: (state, query) => state.people.within(query.reach), scope: "unscoped" },
  "users-after": {
    answer: (state, query) => [
      ...state.scan("/q/user/", {
        limit: query.limit,
        ...(query.after === undefined ? {} : { after: keys.user(query.after) }),
      }),
    ],
    scope: "unscoped",
  },
  "user-count": {
    answer: countUsers,
    scope: { narrow: (query, { reach }) => ({ ...query, within: reach }) },
  },
  "closed-users": { answer: closedUsers, scope: { filter: usersInScope } },
  "ended-users": { answer: endedUsers, scope: "unscoped" },
  units: {
    answer: (state, query) => units(state, query.kind),
    scope: {
      filter: (all, { reach }) =>
        all.filter(({ unit }) => unit.kind !== "site" || reach.sites.includes(unit.name)),
    },
  },
  unit: {
    answer: (state, query) => units(state, query.kind).find(({ unit }) => unit.name === query.unit),
    scope: "unscoped",
  },
  "activities-of": { answer: activitiesOf, scope: "unscoped" },
  "approval-rule": { answer: (state) => state.get(keys.approvalRule) ?? {}, scope: "unscoped" },
  "large-acts": {
    answer: (state) => Object.values(state.get(keys.largeActs) ?? {}).toSorted((a, b) => b.at - a.at),
    scope: "unscoped",
  },
};

type Query<N extends keyof PeopleQueries> = QueryOf<PeopleQueries, N>;

/** Finds a user by a name as a computer or a person gives it. */
function userByName(state: StateReader, { typed, present }: Query<"user-by-name">): User | undefined {
  const user = personNamed(typed, state.domains ?? "any", { ...peopleByName(state), ...namesakes(state) });
  return user && present && !isPresent(user, state.at) ? undefined : user;
}

/** Finds people by login where only a domain tells several of them apart. */
function namesakes(state: StateReader): Pick<PeopleByName<User>, "byLogin" | "byDomain"> {
  return {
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
  };
}

function people(state: StateReader, asked: Query<"people">): PeopleQueries["people"]["answer"] {
  const { ids, ...page } = state.people.page(asked);
  return { ...page, users: ids.flatMap((id) => state.get(keys.user(id)) ?? []) };
}

function countUsers(state: StateReader, { within }: Query<"user-count">): number {
  if (within === undefined) return state.get(keys.userCount) ?? 0;
  return state.people.page({ sort: "login", down: false, words: [], closed: false, within, limit: 1 }).total;
}

function closedUsers(state: StateReader, { login, owed = false }: Query<"closed-users">): User[] {
  return (
    state.people
      .closedWithLogin(login)
      .flatMap((person) => (owed && !person.owed ? [] : (state.get(keys.user(person.id)) ?? [])))
      // The index knows logins without their accents, and "rené" is not "rene".
      .filter((user) => loginOf(user.login) === loginOf(login))
  );
}

function endedUsers(state: StateReader): User[] {
  return state.people
    .expiringUsers()
    .flatMap((id) => state.get(keys.user(id)) ?? [])
    .filter((user) => !user.closed && !isPresent(user, state.at));
}

function units(state: StateReader, kind: UnitKind): UnitView[] {
  const members = new Map(state.people.units(kind));
  const known = [...state.scan("/q/unit/")].filter((unit) => unit.kind === kind);
  const set = known.map((unit) => ({ unit, members: members.get(unit.name) ?? 0 }));
  for (const { name } of known) members.delete(name);
  const words = members.entries().map(([name, count]) => ({ unit: { kind, name }, members: count }));
  return [...set, ...words].sort((a, b) => (shownName(a) < shownName(b) ? -1 : 1));
}

function shownName({ unit }: UnitView): string {
  return plain(unit.title ?? unit.name);
}

/** The code that was typed whole comes first, then the one chosen last, then those that begin with what is searched. */
function activitiesOf(
  state: StateReader,
  { user: id, search = "", from = 0, limit }: Query<"activities-of">,
): PeopleQueries["activities-of"]["answer"] {
  const user = state.get(keys.user(id));
  const words = wordsIn(search);
  const begins = plain(search.trim());
  const found = choicesOf(state, user?.activities).flatMap((choice) => {
    const text = plain(`${choice.name} ${choice.title ?? ""}`);
    if (!words.every((word) => text.includes(word))) return [];
    const isLast = choice.name === user?.lastActivity;
    const place =
      plain(choice.name) === begins ? 0 : isLast ? 1 : begins !== "" && text.startsWith(begins) ? 2 : 3;
    return [{ choice, text, place }];
  });
  found.sort((a, b) => a.place - b.place || (a.text < b.text ? -1 : 1));
  return { activities: found.slice(from, from + limit).map(({ choice }) => choice), total: found.length };
}
