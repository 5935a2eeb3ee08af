// In-memory index for the user list, so that paging, searching and sorting are instant with 100,000 users. It
// holds only the fields used to sort and search (about 400 bytes a user); full records are read from the
// state.

import type { Reach } from "#domain/access/role-permissions.ts";
import { type UserId, userAccount } from "#domain/ids.ts";
import { accountInName, resemblesPerson } from "#domain/jobs/taught-name.ts";
import { type LongWork, sortInSteps } from "#domain/long-work.ts";
import { type Account, creditOf, fundsOf, ownBalance } from "#domain/money/account.ts";
import type { Nesting } from "#domain/people/group-nesting.ts";
import { normalizeEmail } from "#domain/people/login.ts";
import { takenMailboxOf } from "#domain/people/mailbox.ts";
import { isActivityUnasked } from "#domain/people/organisational-unit.ts";
import type { User } from "#domain/people/user.ts";
import { foldEntraName } from "#domain/people/windows-name.ts";
import { createTextTest, foldForSearch, type TextTest } from "#domain/search-text.ts";
import { Debtors } from "../money/debtors.ts";
import { SortedIndex, type SortPosition } from "../storage/sorted-index.ts";
import { isAmongFirst, keepFirst } from "./first-logins.ts";
import { IdsByName, joinIndexedNames, WindowsNameIndex } from "./name-index.ts";
import { listSearchedDetails, withoutDomains } from "./person-details.ts";
import { type Block, SearchTexts } from "./search-texts.ts";
import { isLabelWithin, noUnits, type UnitLabel, UnitLabels, type UnitName } from "./unit-labels.ts";

export const peopleColumns = [
  "login",
  "name",
  "department",
  "groups",
  "credit",
  "reserved",
  "cards",
  "role",
] as const;
export type PeopleColumn = (typeof peopleColumns)[number];

const searchedColumns = ["login", "name", "department", "groups"] as const;

/** What a test of people is given of each. */
export interface IndexedPerson {
  readonly id: UserId;
  /** Without capitals and accents. */
  readonly login: string;
  /** The same object for people who agree in the fields that decide a release. */
  readonly membership: object;
  /** Their credit with what is lent to boxes, or a huge number if it has no limit. */
  readonly funds: number;
}

export interface PeopleQuery {
  readonly sort: PeopleColumn;
  readonly down: boolean;
  /** Search words. Each must occur in the person's login, name, department or groups. */
  readonly words: readonly string[];
  /** Also searches other and former logins, former names, mail addresses and notes. Only staff may. */
  readonly inDetails?: boolean;
  /** A person who matches whatever the words are, such as the holder of the card that was typed. */
  readonly also?: UserId;
  /** Lists closed users instead of active ones. An erased user is listed only while they have a balance. */
  readonly closed: boolean;
  /** Only people with money of their own, or a debt. */
  readonly owed?: boolean;
  /** Only guests. */
  readonly guests?: boolean;
  /** Only people with several activities who are not asked which one pays. */
  readonly activityUnasked?: boolean;
  readonly withoutGuests?: boolean;
  /** Only people of this site, group, department or activity. */
  readonly unit?: UnitName;
  /** Restricts the list to the people that an operator may see; unrestricted if absent. */
  readonly within?: Reach;
  /** Cursor: where the previous page ended. It stays valid if users are added or removed between pages. */
  readonly after?: SortPosition;
  readonly limit: number;
}

export type PeopleSearch = Pick<
  PeopleQuery,
  "words" | "inDetails" | "also" | "guests" | "withoutGuests" | "activityUnasked" | "unit" | "within"
>;

type PersonTest = (person: IndexedPerson) => boolean;

export interface PeoplePage {
  readonly ids: readonly UserId[];
  /** Number of matches on all pages. */
  readonly total: number;
  /** Cursor for the next page; absent on the last page. */
  readonly next?: SortPosition;
}

/**
 * One user in the index. A class with explicit fields, because 100,000 objects built by spreading took 10 %
 * more memory.
 */
class Person implements Record<PeopleColumn, string | number> {
  readonly id: UserId;
  login = "";
  name = "";
  membership: UnitLabel = noUnits;
  credit = 0;
  funds = 0;
  reserved = 0;
  cards = 0;
  role = 0;
  email = "";
  mailbox = "";
  indexedNames = "";
  details = "";
  closed = false;
  joined = false;
  owed = false;
  guest = false;
  /** Serial number of the last search that matched this person. */
  foundBy = 0;
  /** The block of the search index that holds this person's search text. */
  readonly block: Block<Person>;

  constructor(id: UserId, texts: SearchTexts<Person>) {
    this.id = id;
    this.block = texts.add(this);
  }

  get department(): string {
    return this.membership.department;
  }

  get groups(): string {
    return this.membership.groups;
  }
}

const joinColumns = (person: Person): string => searchedColumns.map((column) => person[column]).join("\t");

const hasInColumns = ({ login, name, membership }: Person, has: TextTest): boolean =>
  has(login) || has(name) || has(membership.department) || has(membership.groups);

type PersonFacts = Omit<Person, "id" | "foundBy" | "block" | "department" | "groups">;

/**
 * Up to this many matches are sorted directly; with more, the full sorted index is scanned until the page is
 * full.
 */
const maxSortedMatches = 2_000;
const maxKeptReaches = 20;

/** Indexes users for the user list, by mail address and by unit. A column is sorted on first use. */
export class PeopleIndex {
  readonly debtors = new Debtors();
  readonly labels = new UnitLabels();
  readonly windows = new WindowsNameIndex();
  /** Who once had a login as their main one. Nothing is taken out, so the user's record has the last word. */
  readonly byPastLogin = new IdsByName();
  /** Who once had a card or a code, by its index. Here too, the user's record has the last word. */
  readonly byRevoked = new IdsByName();
  readonly #people = new Map<UserId, Person>();
  readonly #closedPeople = new Set<Person>();
  /** People with several activities who are not asked which one pays. The console reads this often. */
  readonly #unasked = new Set<Person>();
  readonly #closedByLogin = new IdsByName();
  /** Users who are leaving, or who have an expiry date. */
  readonly #expiring = new Set<UserId>();
  readonly #byEmail = new IdsByName();
  /** Sorted indexes of the columns that have been used. */
  readonly #sortedByColumn = new Map<PeopleColumn, SortedIndex<Person>>();
  readonly #texts = new SearchTexts<Person>(
    (person) => `${joinColumns(person)}\t${withoutDomains(person.details)}`,
  );
  /** The answers of `within`, until somebody comes, goes or changes their units. */
  readonly #idsByReach = new Map<string, readonly UserId[]>();
  readonly #leaversWithCredit = new Set<UserId>();
  /** Who has paid in money that is not spent yet, or owes some. */
  readonly withOwnMoney = new Set<UserId>();
  readonly #visitors = new Set<UserId>();
  #searchSerial = 0;

  /** Adds or updates a user, with their account. */
  put(user: User, account: Account | undefined): void {
    this.debtors.put(user, account);
    for (const { login } of user.pastLogins ?? []) this.byPastLogin.add(login, user.id);
    for (const index of user.revoked ?? []) this.byRevoked.add(index, user.id);
    if (user.closed && !user.joinedTo && account && ownBalance(account) > 0)
      this.#leaversWithCredit.add(user.id);
    else this.#leaversWithCredit.delete(user.id);
    if (account && (ownBalance(account) > 0 || (account.limited && ownBalance(account) < 0)))
      this.withOwnMoney.add(user.id);
    else this.withOwnMoney.delete(user.id);
    if (user.visit === undefined) this.#visitors.delete(user.id);
    else this.#visitors.add(user.id);
    // A visitor is listed only if their temporary account is closed with a balance left.
    if (user.visit !== undefined && !(user.closed && account && ownBalance(account) !== 0)) {
      this.#unlist(user.id);
      if (!user.closed) this.#expiring.add(user.id);
      return;
    }
    const facts = this.#factsOf(user, account);
    const known = this.#people.get(user.id);
    const person = known ?? new Person(user.id, this.#texts);
    const after = { ...facts, department: facts.membership.department, groups: facts.membership.groups };
    const affectedIndexes = [...this.#sortedByColumn]
      .filter(([column]) => !known || known[column] !== after[column])
      .map(([, people]) => people);
    if (known) for (const people of affectedIndexes) people.delete(known);
    if (
      person.details !== facts.details ||
      searchedColumns.some((column) => person[column] !== after[column])
    )
      person.block.text = undefined;
    if (known && !known.closed) known.membership.members -= 1;
    if (!facts.closed) facts.membership.members += 1;
    if (person.email !== facts.email) {
      this.#byEmail.delete(person.email, user.id);
      this.#byEmail.add(facts.email, user.id);
    }
    this.windows.replace(user.id, person.indexedNames, facts.indexedNames);
    if (person.membership !== facts.membership) this.#idsByReach.clear();
    this.labels.release(person.membership);
    this.#closedByLogin.delete(person.login, user.id);
    if (facts.closed) this.#closedByLogin.add(facts.login, user.id);
    Object.assign(person, facts);
    for (const people of affectedIndexes) people.add(person);
    this.#people.set(user.id, person);
    if (person.closed) this.#closedPeople.add(person);
    else this.#closedPeople.delete(person);
    if (isActivityUnasked(user)) this.#unasked.add(person);
    else this.#unasked.delete(person);
    if (!user.closed && (user.endsAt !== undefined || user.leavingSince !== undefined))
      this.#expiring.add(user.id);
    else this.#expiring.delete(user.id);
  }

  /** Removes a closed user or a visitor whose record was deleted from the state. */
  forget(id: UserId): void {
    this.debtors.forget(id);
    this.withOwnMoney.delete(id);
    this.#visitors.delete(id);
    this.#leaversWithCredit.delete(id);
    this.#unlist(id);
  }

  #unlist(id: UserId): void {
    const person = this.#people.get(id);
    this.#expiring.delete(id);
    if (!person?.closed) return;
    for (const people of this.#sortedByColumn.values()) people.delete(person);
    this.windows.replace(id, person.indexedNames, "");
    this.#texts.remove(person, person.block);
    this.labels.release(person.membership);
    this.#people.delete(id);
    this.#idsByReach.clear();
    this.#closedPeople.delete(person);
    this.#unasked.delete(person);
    this.#closedByLogin.delete(person.login, id);
    this.#byEmail.delete(person.email, id);
  }

  /** Users who are leaving, or who have an expiry date. */
  expiringUsers(): readonly UserId[] {
    return [...this.#expiring];
  }

  /** Sorts by this column now instead of on first use, which takes 0.1 s for 100,000 users. */
  prepare(column: PeopleColumn): void {
    this.#sortedBy(column);
  }

  /** Lists the active people that a query finds, in no order. */
  listActive(search: PeopleSearch, nesting: Nesting): IndexedPerson[] {
    return this.#findMatches({ ...search, closed: false }, nesting, () => true) ?? [];
  }

  /** Lists who matches by name, then who matches only by details, each by login. Half as many leavers follow. */
  listBest({
    words,
    within = "everywhere",
    limit,
  }: Pick<PeopleQuery, "words" | "within" | "limit">): UserId[] {
    const [named, others, left]: [Person[], Person[], Person[]] = [[], [], []];
    const tests = words.map(createTextTest);
    for (const person of this.#findMatches({ words, within, inDetails: true }) ?? []) {
      if (person.closed) keepFirst(left, person, Math.ceil(limit / 2));
      else if (isAmongFirst(named, person, limit))
        keepFirst(tests.every((has) => hasInColumns(person, has)) ? named : others, person, limit);
    }
    return [...[...named, ...others].slice(0, limit), ...left].map(({ id }) => id);
  }

  /** Lists the active members of a unit, in the order of their logins. */
  *listMembers(unit: UnitName, within: Reach, nesting: Nesting): LongWork<UserId[]> {
    const found = this.#findMatches({ words: [], closed: false, unit, within }, nesting) ?? [];
    const sorted = yield* sortInSteps(found, (a, b) => Number(a.login > b.login) - Number(a.login < b.login));
    return sorted.map(({ id }) => id);
  }

  /** Says whether a computer's user name resembles the login or the name of an active person other than `user`. */
  resemblesAnother(named: string, user: UserId): boolean {
    const account = accountInName(named);
    const joined = this.windows.byEntraName
      .list(foldEntraName(account))
      .flatMap((id) => this.#people.get(id) ?? []);
    const words = account.match(/\p{L}+/gu)?.sort((a, b) => b.length - a.length);
    return [...joined, ...(words ? this.#texts.search(words) : [])].some(
      (person) => person.id !== user && !person.closed && resemblesPerson(named, person),
    );
  }

  findActive(id: UserId): IndexedPerson | undefined {
    const person = this.#people.get(id);
    return person?.closed ? undefined : person;
  }

  /** Users with this mail address, closed ones included. */
  withEmail(address: string): readonly UserId[] {
    return this.#byEmail.list(address);
  }

  /** Closed users with this login, which may belong to another user today. */
  closedWithLogin(login: string): readonly { readonly id: UserId; readonly owed: boolean }[] {
    return this.#closedByLogin.list(foldForSearch(login)).flatMap((id) => this.#people.get(id) ?? []);
  }

  /** Lists the departments that have an active member of a group. */
  departmentsOfGroup(group: string, nesting: Nesting): readonly string[] {
    const departments = new Set<string>();
    for (const { members, departmentName } of this.labels.findInUnit({ kind: "group", name: group }, nesting))
      if (members > 0 && departmentName) departments.add(departmentName);
    return [...departments];
  }

  page(
    { sort, down, after, limit, ...filter }: PeopleQuery,
    nesting?: Nesting,
    test?: PersonTest,
  ): PeoplePage {
    const found = this.#findMatches(filter, nesting, test);
    const hasFewMatches = found !== undefined && found.length <= maxSortedMatches;
    const people = hasFewMatches ? new SortedIndex((person) => person[sort], found) : this.#sortedBy(sort);
    const search = this.#searchSerial;
    const ids: UserId[] = [];
    let last: Person | undefined;
    for (const person of people.iterateAfter(after, down)) {
      if (found ? person.foundBy !== search : person.closed) continue;
      if (ids.length < limit) last = person;
      ids.push(person.id);
      if (ids.length > limit) break;
    }
    const total = found?.length ?? this.#people.size - this.#closedPeople.size;
    if (ids.length <= limit || !last) return { ids, total };
    return { ids: ids.slice(0, limit), total, next: { at: last[sort], id: last.id } };
  }

  /** Returns the people who match the filter, or undefined if it matches all active users. Without `closed`, words also find leavers. */
  #findMatches(
    {
      words,
      inDetails,
      also,
      closed,
      owed,
      guests,
      activityUnasked,
      withoutGuests,
      unit,
      within = "everywhere",
    }: PeopleSearch & Partial<Pick<PeopleQuery, "closed" | "owed">>,
    nesting?: Nesting,
    test?: PersonTest,
  ): Person[] | undefined {
    if (
      words.length === 0 &&
      !closed &&
      !owed &&
      !guests &&
      !activityUnasked &&
      !withoutGuests &&
      !unit &&
      !test &&
      within === "everywhere"
    )
      return undefined;
    this.#searchSerial++;
    const found: Person[] = [];
    const memberships = unit && this.labels.findInUnit(unit, nesting);
    const candidates = closed ? this.#closedPeople : activityUnasked ? this.#unasked : this.#people.values();
    for (const person of words.length > 0 ? this.#search(words, inDetails, also) : candidates) {
      if (
        person.closed !== (closed ?? person.closed) ||
        person.joined ||
        (!person.owed && (owed || person.login === "")) ||
        (person.guest ? withoutGuests : guests) ||
        (activityUnasked && !this.#unasked.has(person)) ||
        memberships?.has(person.membership) === false ||
        !isLabelWithin(person.membership, within) ||
        test?.(person) === false
      )
        continue;
      person.foundBy = this.#searchSerial;
      found.push(person);
    }
    return found;
  }

  #search(words: readonly string[], inDetails = false, also?: UserId): Person[] {
    // The search texts have more than the columns, and less than the whole addresses.
    const tests = (inDetails ? words.filter((word) => word.includes("@")) : words).map(createTextTest);
    const found = this.#texts
      .search(words.map(withoutDomains))
      .filter((person) =>
        tests.every((has) => (inDetails && has(person.details)) || hasInColumns(person, has)),
      );
    const added = also && this.#people.get(also);
    return added && !found.includes(added) ? [...found, added] : found;
  }

  /** Lists some active members of a group. Like a rule, it ignores the capitals and accents of the name. */
  listSomeMembers(group: string, nesting: Nesting, limit: number): readonly UserId[] {
    const labels = this.labels.findInUnit({ kind: "group", name: group }, nesting);
    const ids: UserId[] = [];
    for (const { id, closed, membership } of this.#people.values())
      if (!closed && labels.has(membership) && ids.push(id) === limit) break;
    return ids;
  }

  listVisitors(): readonly UserId[] {
    return [...this.#visitors];
  }

  /** Lists the closed users who still have money of their own. */
  listLeaversWithCredit(): readonly UserId[] {
    return [...this.#leaversWithCredit];
  }

  /** Returns the people that an operator may see, closed users included. */
  within(reach: Reach): readonly UserId[] {
    const key = JSON.stringify(reach);
    const known = this.#idsByReach.get(key);
    if (known) return known;
    const ids: UserId[] = [];
    for (const { id, membership } of this.#people.values())
      if (isLabelWithin(membership, reach)) ids.push(id);
    if (this.#idsByReach.size >= maxKeptReaches) this.#idsByReach.clear();
    this.#idsByReach.set(key, ids);
    return ids;
  }

  #sortedBy(column: PeopleColumn): SortedIndex<Person> {
    const known = this.#sortedByColumn.get(column);
    if (known) return known;
    const people = new SortedIndex((person: Person) => person[column], this.#people.values());
    this.#sortedByColumn.set(column, people);
    return people;
  }

  /** Finds who has taken a mailbox. Only a registration asks, which is too rare to deserve an index. */
  withMailbox(mailbox: string): UserId | undefined {
    for (const person of this.#people.values()) if (person.mailbox === mailbox) return person.id;
    return undefined;
  }

  /** Lists the users who have a role. */
  withRole(): UserId[] {
    const found: UserId[] = [];
    for (const { id, role } of this.#people.values()) if (role > 0) found.push(id);
    return found;
  }

  #factsOf(user: User, account: Account | undefined): PersonFacts {
    const email = normalizeEmail(user.email ?? "");
    const mailbox = takenMailboxOf(user);
    const details = foldForSearch(listSearchedDetails(user).join("\t"));
    return {
      closed: user.closed,
      joined: user.joinedTo !== undefined,
      guest: user.kind === "guest",
      owed: account !== undefined && ownBalance(account) !== 0,
      email,
      mailbox: mailbox === email ? email : mailbox, // one string in memory where they are equal
      indexedNames: joinIndexedNames(user),
      details: details === email ? email : details,
      login: foldForSearch(user.login),
      name: foldForSearch(user.name),
      membership: this.labels.hold(user),
      // Users with unlimited credit sort above all others.
      credit: !user.limited ? Number.MAX_SAFE_INTEGER : account === undefined ? 0 : creditOf(account),
      funds: !user.limited ? Number.MAX_SAFE_INTEGER : account === undefined ? 0 : fundsOf(account),
      reserved: account?.reserved ?? 0,
      cards: user.cards.length,
      role: user.roles?.length ?? 0,
    };
  }
}

const userAccountPrefix = userAccount("" as UserId);

/** Returns the user who owns an account, or undefined for a bookkeeping account that belongs to no user. */
export const accountOwnerOf = (account: string): UserId | undefined =>
  account.startsWith(userAccountPrefix) ? (account.slice(userAccountPrefix.length) as UserId) : undefined;
