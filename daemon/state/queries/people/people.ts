// Queries about people, their units and their activities.

import type { ApprovalRule, LargeAct } from "#domain/access/approval.ts";
import type { Reach } from "#domain/access/role-permissions.ts";
import { newCodeDigits } from "#domain/access/sign-in-code-length.ts";
import type { UserId } from "#domain/ids.ts";
import type { LongWork } from "#domain/long-work.ts";
import type { Membership } from "#domain/people/group-nesting.ts";
import { findPersonByLogin, normalizeEmail, normalizeLogin } from "#domain/people/login.ts";
import { mailboxOf } from "#domain/people/mailbox.ts";
import type { ActivityChoice, Unit, UnitKind, UnitView } from "#domain/people/organisational-unit.ts";
import { noActivity } from "#domain/people/organisational-unit.ts";
import { isUserActive, type LoginSpan, type User } from "#domain/people/user.ts";
import { containsAllWords, foldForSearch, splitSearchWords } from "#domain/search-text.ts";
import { isTooOldToUndo } from "#domain/undo.ts";
import { listChoices, type SearchableChoice } from "#state/money/activities.ts";
import { measureNestingGifts, type NestingGifts } from "#state/money/nesting-gifts.ts";
import { findPurseOutsideActivities } from "#state/money/purse-choice.ts";
import { groupsOf } from "#state/people/groups.ts";
import type { PeopleQuery } from "#state/people/people-index.ts";
import type { UnitName } from "#state/people/unit-labels.ts";
import {
  countRehearsedMembers,
  findStoredUnit,
  findUnit,
  listUnits,
  readWholeNesting,
} from "#state/people/units.ts";
import { hasRoomForVisit } from "#state/people/visit-room.ts";
import { keys } from "#state/storage/keys.ts";
import type { StateReader } from "#state/storage/reader.ts";
import type { SortPosition } from "#state/storage/sorted-index.ts";
import type { QueryOf, QueryTable } from "../query-table.ts";
import { ifUserInScope, withinReach } from "../scope-rules.ts";
import { findLoginHolder, listClosedByEmail, listClosedUsers, listSpansOf } from "./leavers.ts";
import { findTypedName, matchSentName, type NameMatch } from "./name-lookup.ts";
import { listUsersByEmail, peopleLookups, userInScope, usersInScope } from "./people-lookup.ts";

export interface PeopleQueries {
  user: { input: { id: UserId }; answer: User | undefined };
  "user-by-login": { input: { login: string }; answer: User | undefined };
  /**
   * Finds a user by a name that a person types: a login, with or without domain,
   * or a mail address (`daemon/domain/people/login.ts`). `present` excludes expired users.
   */
  "user-by-name": { input: { typed: string; present?: true }; answer: User | undefined };
  /** Whom a computer means by the name that it sends with a job. Only an active user is found. */
  "sent-name": { input: { sent: string }; answer: NameMatch };
  /** The user with this mail address, if only one has it and it came from an administrator or a directory. */
  "user-by-email": { input: { email: string }; answer: User | undefined };
  /** The user, even a closed one, who has this address in any of its spellings. */
  "user-by-mailbox": { input: { email: string }; answer: User | undefined };
  /** All active users who got this address from an operator or a directory. `orClosed` adds who left with it. */
  "users-by-email": { input: { email: string; orClosed?: true }; answer: readonly User[] };
  /** The users who share this login across directories; empty if at most one user has it. */
  namesakes: { input: { login: string }; answer: readonly UserId[] };
  /** All groups of a person, or of somebody with these groups and this department, nearest first. */
  "groups-of": { input: { member: Membership | undefined }; answer: readonly string[] };
  /** What a group would give to people with these parents or this department. */
  "nesting-gifts": { input: { group: Pick<Unit, "name" | "parents" | "department"> }; answer: NestingGifts };
  /** The departments that have a member of this group. */
  "departments-of-group": { input: { group: string }; answer: readonly string[] };
  /** A page of a list of people. With `among`, it lists only those. */
  people: {
    input: PeopleQuery & { among?: ReadonlySet<UserId> };
    answer: { readonly users: readonly User[]; readonly total: number; readonly next?: SortPosition };
  };
  /** Ids of a unit's active members, by login. */
  "member-ids": { input: { unit: UnitName; within?: Reach }; answer: LongWork<readonly UserId[]> };
  "member-count": { input: { unit: UnitName; within?: Reach }; answer: number };
  /** The users who have any role, in id order. */
  "role-holders": { input: object; answer: readonly User[] };
  /** Whether an operator may see what belongs to this user or, without `user`, to nobody. */
  "is-in-scope": { input: { user?: UserId }; answer: boolean };
  /** Ids of the people that an operator may see, closed users included. */
  "people-within": { input: { reach: Reach }; answer: readonly UserId[] };
  /** Users in id order, closed ones included. Paged, so that other work can run in between. */
  "users-after": { input: { after?: UserId; limit: number }; answer: readonly User[] };
  /** The length of a new sign-in code, which depends on the people of all sites. */
  "new-code-digits": { input: object; answer: number };
  /** Ids of the visits that are open, that ended lately, or that have money left. */
  "visitor-ids": { input: object; answer: readonly UserId[] };
  "has-room-for-visit": { input: object; answer: boolean };
  "is-login-taken": { input: { login: string }; answer: boolean };
  "user-count": { input: { within?: Reach }; answer: number };
  /** Closed users who had this login. With `owed`, only those who still have a balance. */
  "closed-users": { input: { login: string; owed?: boolean }; answer: readonly User[] };
  /** The user, even a closed one, whom this login meant at that time. */
  "login-holder": { input: { login: string; at: number }; answer: User | undefined };
  /** When each of a user's logins meant that user. */
  "login-spans": { input: { of: User }; answer: readonly LoginSpan[] };
  /** Users who have left or expired but are not closed yet. */
  "ended-users": { input: object; answer: readonly User[] };
  /** All units of one kind that were set up or have members, sorted by name. */
  units: { input: { kind: UnitKind }; answer: readonly UnitView[] };
  /** What a rehearsal has added to each unit's members, which `units` and `unit` do not count. */
  "rehearsed-members": { input: { kind: UnitKind }; answer: (name: string) => number };
  /** Cheaper than `units`, since it counts no members. */
  "sites-with-boxes": { input: object; answer: readonly Unit[] };
  /** One unit, or undefined if it was never set up and has no members. */
  unit: { input: { kind: UnitKind; unit: string }; answer: UnitView | undefined };
  /** A unit's title, or else its name. */
  "unit-title": { input: { kind: UnitKind; unit: string }; answer: string };
  /** Activities that a user may print for, the most recently chosen first, and their total number. */
  "activities-of": {
    input: { user: UserId; search?: string; from?: number; limit: number; first?: string };
    answer: { readonly activities: readonly ActivityChoice[]; readonly total: number };
  };
  "approval-rule": { input: object; answer: ApprovalRule };
  /** Actions that need a second administrator's approval, newest first. */
  "large-acts": { input: object; answer: readonly LargeAct[] };
}

export const peopleQueries: QueryTable<PeopleQueries> = {
  user: { answer: (state, query) => state.get(keys.user(query.id)), scope: { filter: userInScope } },
  "user-by-login": {
    answer: (state, query) => findPersonByLogin(query.login, peopleLookups(state)),
    scope: { filter: userInScope },
  },
  "user-by-name": { answer: findUserByName, scope: { filter: userInScope } },
  "sent-name": {
    answer: (state, { sent }) => matchSentName(state, sent),
    scope: {
      filter: (match, scope) =>
        match.fits === "one" && !userInScope(match.user, scope) ? { fits: "nobody" } : match,
    },
  },
  "user-by-email": {
    answer: (state, query) => peopleLookups(state).byEmail(normalizeEmail(query.email)),
    scope: { filter: userInScope },
  },
  "user-by-mailbox": {
    answer: (state, query) => {
      const id = state.people.withMailbox(mailboxOf(query.email));
      return id && state.get(keys.user(id));
    },
    scope: { filter: userInScope },
  },
  "users-by-email": {
    answer: (state, { email, orClosed }) => [
      ...listUsersByEmail(state, normalizeEmail(email)),
      ...(orClosed ? listClosedByEmail(state, normalizeEmail(email)) : []),
    ],
    scope: { filter: usersInScope },
  },
  namesakes: {
    answer: (state, query) => state.get(keys.namesakes(normalizeLogin(query.login))) ?? [],
    scope: { whole: "A login has to be unique among all sites." },
  },
  "groups-of": { answer: (state, query) => groupsOf(state, query.member), scope: "unscoped" },
  "nesting-gifts": {
    answer: (state, { group }) => {
      const before = findStoredUnit(state, "group", group.name);
      return measureNestingGifts(state, before, { ...before, ...group });
    },
    scope: "unscoped",
  },
  "departments-of-group": {
    answer: (state, { group }) => state.people.departmentsOfGroup(group, readWholeNesting(state)),
    scope: { filter: (all, { reach }) => all.filter((name) => reach.departments.includes(name)) },
  },
  people: { answer: listPeople, scope: withinReach },
  "visitor-ids": {
    answer: (state) => state.people.listVisitors(),
    scope: { filter: (ids, { includesUser }) => ids.filter(includesUser) },
  },
  "member-ids": {
    answer: (state, { unit, within = "everywhere" }) =>
      state.people.listMembers(unit, within, readWholeNesting(state)),
    scope: withinReach,
  },
  "member-count": {
    answer: (state, { unit, within }) => state.people.labels.count(unit, readWholeNesting(state), within),
    scope: withinReach,
  },
  "role-holders": {
    answer: (state) =>
      state.people
        .withRole()
        .sort()
        .flatMap((id) => state.get(keys.user(id)) ?? []),
    scope: { whole: "They are the recipients of a mail, or narrow a list that is itself limited." },
  },
  "is-in-scope": { answer: () => true, scope: { filter: (_, scope, { user }) => scope.includesUser(user) } },
  "people-within": {
    answer: (state, query) => state.people.within(query.reach),
    scope: { filter: (ids, scope) => ids.filter(scope.includesUser) },
  },
  "users-after": {
    answer: (state, query) => [
      ...state.scan("/q/user/", {
        limit: query.limit,
        ...(query.after === undefined ? {} : { after: keys.user(query.after) }),
      }),
    ],
    scope: { whole: "A filtered page would end the paging early. Callers look each user up again." },
  },
  "has-room-for-visit": { answer: (state) => hasRoomForVisit(state), scope: "unscoped" },
  "new-code-digits": { answer: (state) => newCodeDigits(state.get(keys.userCount) ?? 0), scope: "unscoped" },
  "is-login-taken": {
    answer: (state, { login }) => findPersonByLogin(login, peopleLookups(state)) !== undefined,
    scope: { whole: "A login has to be unique among all sites." },
  },
  "user-count": {
    answer: countUsers,
    scope: withinReach,
  },
  "closed-users": {
    answer: (state, { login, owed }) => listClosedUsers(state, login, owed),
    scope: { filter: usersInScope },
  },
  "login-holder": {
    answer: (state, { login, at }) => findLoginHolder(state, login, at),
    scope: { filter: userInScope },
  },
  "login-spans": {
    answer: (state, query) => listSpansOf(state, query.of),
    scope: { whole: "It names only logins of the record that the caller already has." },
  },
  "ended-users": { answer: listEndedUsers, scope: { filter: usersInScope } },
  units: {
    answer: (state, query) => listUnits(state, query.kind),
    scope: {
      filter: (all, { reach }) =>
        all.filter(({ unit }) => unit.kind !== "site" || reach.sites.includes(unit.name)),
    },
  },
  "rehearsed-members": { answer: (state, { kind }) => countRehearsedMembers(state, kind), scope: "unscoped" },
  "sites-with-boxes": {
    answer: (state) => [...state.scan("/q/unit/")].filter(({ boxes }) => boxes?.length),
    scope: { filter: (all, { reach }) => all.filter(({ name }) => reach.sites.includes(name)) },
  },
  unit: {
    answer: (state, query) => findUnit(state, query.kind, query.unit),
    scope: { whole: "People in scope can belong to any unit. Its manager is looked up with a scoped query." },
  },
  "unit-title": {
    answer: (state, { kind, unit }) => {
      const stored = findStoredUnit(state, kind, unit);
      return stored?.title ?? stored?.name ?? unit;
    },
    scope: "unscoped",
  },
  "activities-of": { answer: searchUserActivities, scope: ifUserInScope({ activities: [], total: 0 }) },
  "approval-rule": { answer: (state) => state.get(keys.approvalRule) ?? {}, scope: "unscoped" },
  "large-acts": {
    answer: (state) => Object.values(state.get(keys.largeActs) ?? {}).toSorted((a, b) => b.at - a.at),
    scope: {
      whole:
        "The server looks for an earlier request that waits for approval. Only administrators list them.",
    },
  },
};

type Query<N extends keyof PeopleQueries> = QueryOf<PeopleQueries, N>;

function findUserByName(state: StateReader, { typed, present }: Query<"user-by-name">): User | undefined {
  const user = findTypedName(state, typed);
  return user && present && !isUserActive(user, state.at) ? undefined : user;
}

function listPeople(
  state: StateReader,
  { among, ...query }: Query<"people">,
): PeopleQueries["people"]["answer"] {
  const { ids, ...page } = state.people.page(
    query,
    query.unit && readWholeNesting(state),
    among && (({ id }) => among.has(id)),
  );
  return { ...page, users: ids.flatMap((id) => state.get(keys.user(id)) ?? []) };
}

function countUsers(state: StateReader, { within }: Query<"user-count">): number {
  if (within === undefined) return state.get(keys.userCount) ?? 0;
  return state.people.labels.countWithin(within);
}

function listEndedUsers(state: StateReader): User[] {
  return state.people
    .expiringUsers()
    .flatMap((id) => state.get(keys.user(id)) ?? [])
    .filter((user) => !user.closed && !isUserActive(user, state.at))
    .filter(({ endedAt }) => endedAt === undefined || isTooOldToUndo({ at: endedAt }, state.at));
}

/**
 * The order is: this code, this name, `first` or else the one chosen last, prefix matches, the others, and "none"
 * where it is allowed.
 */
function searchUserActivities(
  state: StateReader,
  { user: id, search = "", from = 0, limit, first }: Query<"activities-of">,
): PeopleQueries["activities-of"]["answer"] {
  const user = state.get(keys.user(id));
  const words = splitSearchWords(search);
  const searchText = foldForSearch(search.trim());
  const rankOf = ({ choice, name, code, text }: SearchableChoice): number => {
    if (code === searchText) return 0;
    if (name === searchText) return 1;
    if (choice.name === (first ?? user?.lastActivity)) return 2;
    return searchText !== "" && text.startsWith(searchText) ? 3 : 4;
  };
  const found = (user ? listChoices(state, user) : [])
    .filter(({ text }) => containsAllWords(text, words))
    .sort((a, b) => rankOf(a) - rankOf(b))
    .map(({ choice }) => choice);
  if (user && ["", noActivity].includes(search) && findPurseOutsideActivities(state, user))
    found.splice(search === "" ? found.length : 0, 0, { name: noActivity });
  return { activities: found.slice(from, from + limit), total: found.length };
}
