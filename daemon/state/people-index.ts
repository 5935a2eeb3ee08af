// Users in the order of any column of their list, kept in memory: with 100,000 users a page, a search and a sort answer at once. It holds
// only what lists are sorted and searched by (some 400 bytes a user); rows are read from the state.
import { type Account, ownBalance, spendable } from "../domain/account.ts";
import { defined } from "../domain/defined.ts";
import { userAccount, type UserId } from "../domain/ids.ts";
import { emailOf } from "../domain/login.ts";
import { plain } from "../domain/plain.ts";
import { isWithin, type Reach } from "../domain/permissions.ts";
import { everyActivity, type UnitKind } from "../domain/unit.ts";
import type { User } from "../domain/user.ts";
import { Debtors } from "./debtors.ts";
import { SortedIndex, type SortPosition } from "./ordered.ts";
import { type Block, SearchTexts } from "./search-texts.ts";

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

const searched = ["login", "name", "department", "groups"] as const;

export interface PeopleQuery {
  readonly sort: PeopleColumn;
  readonly down: boolean;
  /** All of them must be found in a person's login, name, department or groups. */
  readonly words: readonly string[];
  /** Lists closed users who still have money here, instead of the others. */
  readonly closed: boolean;
  /** Only guests. */
  readonly guests?: boolean;
  /** Only people of this site, group, department or activity. */
  readonly unit?: UnitName;
  /** Only people whom an operator may see. Absent: all. */
  readonly within?: Reach;
  /** End of the page before. It stays valid when users come and go between two pages. */
  readonly after?: SortPosition;
  readonly limit: number;
}

/** People of a list, without its order. */
type PeopleFilter = Pick<PeopleQuery, "words" | "closed"> & {
  readonly guests: boolean;
  readonly unit: UnitName | undefined;
  readonly within: Reach;
};

export interface PeoplePage {
  readonly ids: readonly UserId[];
  /** Number of matches on all pages. */
  readonly total: number;
  /** Absent on the last page. */
  readonly next?: SortPosition;
}

export interface UnitName {
  readonly kind: UnitKind;
  readonly name: string;
}

/** Units of a person, held once for all who have the same. */
interface UnitLabels {
  /** Texts by which lists are sorted and searched. */
  readonly department: string;
  readonly groups: string;
  readonly units: readonly UnitName[];
  readonly site: string | undefined;
  readonly departmentName: string | undefined;
  /** People who are not closed. */
  members: number;
}

const unitsOf = ({ site, groups = [], department, activities = [] }: User): readonly UnitName[] => [
  ...(site === undefined ? [] : [{ kind: "site" as const, name: site }]),
  ...groups.map((name) => ({ kind: "group" as const, name })),
  ...(department === undefined ? [] : [{ kind: "department" as const, name: department }]),
  ...activities.flatMap((name) => (name === everyActivity ? [] : [{ kind: "activity" as const, name }])),
];

const nowhere: UnitLabels = {
  department: "",
  groups: "",
  units: [],
  site: undefined,
  departmentName: undefined,
  members: 0,
};

/** Its fields are given one by one: a hundred thousand objects made by spreading others took a tenth more memory. */
class Person implements Record<PeopleColumn, string | number> {
  readonly id: UserId;
  login = "";
  name = "";
  belonging: UnitLabels = nowhere;
  credit = 0;
  reserved = 0;
  cards = 0;
  role = 0;
  email = "";
  closed = false;
  owed = false;
  guest = false;
  /** The search that found them last. */
  foundBy = 0;
  /** Block with its search text. */
  readonly block: Block<Person>;

  constructor(id: UserId, texts: SearchTexts<Person>) {
    this.id = id;
    this.block = texts.add(this);
  }

  get department(): string {
    return this.belonging.department;
  }

  get groups(): string {
    return this.belonging.groups;
  }
}

type PersonFacts = Omit<Person, "id" | "foundBy" | "block" | "department" | "groups">;

/** Matches that are sorted; beyond, the whole order is walked until the page is full. */
const mostSorted = 2_000;

/** Index of users for their list, for mail addresses and for the members of units. A column is sorted when it is first asked for. */
export class PeopleIndex {
  readonly debtors = new Debtors();
  readonly #people = new Map<UserId, Person>();
  readonly #left = new Set<Person>();
  /** People who are leaving, or whose account has an end. */
  readonly #ending = new Set<UserId>();
  /** Users by mail address, without closed ones. Most addresses have one user, who then needs no list. */
  readonly #byEmail = new Map<string, UserId | readonly UserId[]>();
  /** Orders of the columns that were asked for. */
  readonly #orders = new Map<PeopleColumn, SortedIndex<Person>>();
  readonly #belongings = new Map<string, UnitLabels>();
  readonly #texts = new SearchTexts<Person>((person) => searched.map((column) => person[column]).join("\t"));
  #searches = 0;

  /** A new person, or a changed one, with their account. */
  put(user: User, account: Account | undefined): void {
    this.debtors.put(user, account);
    // People without an account are listed only where their money stayed.
    if (user.visit !== undefined && !(user.closed && account && ownBalance(account) !== 0)) {
      this.#unlist(user.id);
      if (!user.closed) this.#ending.add(user.id);
      return;
    }
    const now = this.#keysOf(user, account);
    const known = this.#people.get(user.id);
    const person = known ?? new Person(user.id, this.#texts);
    const after = { ...now, department: now.belonging.department, groups: now.belonging.groups };
    const moves = [...this.#orders]
      .filter(([column]) => !known || known[column] !== after[column])
      .map(([, people]) => people);
    if (known) for (const people of moves) people.delete(known);
    if (searched.some((column) => person[column] !== after[column])) person.block.text = undefined;
    if (known && !known.closed) known.belonging.members -= 1;
    if (!now.closed) now.belonging.members += 1;
    if (person.email !== now.email) {
      this.#setEmails(person.email, (ids) => ids.filter((id) => id !== user.id));
      this.#setEmails(now.email, (ids) => [...ids, user.id]);
    }
    Object.assign(person, now);
    for (const people of moves) people.add(person);
    this.#people.set(user.id, person);
    if (person.closed) this.#left.add(person);
    else this.#left.delete(person);
    if (!user.closed && (user.endsAt !== undefined || user.leavingSince !== undefined))
      this.#ending.add(user.id);
    else this.#ending.delete(user.id);
  }

  /** The record of a closed person, or of a visit, has left the state. */
  forget(id: UserId): void {
    this.debtors.forget(id);
    this.#unlist(id);
  }

  #unlist(id: UserId): void {
    const person = this.#people.get(id);
    this.#ending.delete(id);
    if (!person?.closed) return;
    for (const people of this.#orders.values()) people.delete(person);
    this.#texts.remove(person, person.block);
    this.#people.delete(id);
    this.#left.delete(person);
  }

  /** Users who are leaving, or whose account has an end. */
  expiringUsers(): readonly UserId[] {
    return [...this.#ending];
  }

  /** Sorts by this column now rather than when it is asked for: a tenth of a second for a hundred thousand. */
  prepare(column: PeopleColumn): void {
    this.#ordered(column);
  }

  /** Users with this mail address, without closed ones. */
  withEmail(address: string): readonly UserId[] {
    const ids = this.#byEmail.get(address) ?? [];
    return typeof ids === "string" ? [ids] : ids;
  }

  #setEmails(address: string, change: (ids: readonly UserId[]) => readonly UserId[]): void {
    if (address === "") return;
    const ids = change(this.withEmail(address));
    const [first] = ids;
    if (first === undefined) this.#byEmail.delete(address);
    else this.#byEmail.set(address, ids.length === 1 ? first : ids);
  }

  /** Closed users with this login, which may belong to another user today. */
  closedWithLogin(login: string): readonly { readonly id: UserId; readonly owed: boolean }[] {
    return [...this.#left].filter((person) => person.login === plain(login));
  }

  /** Units that have members, with their number of people. */
  units(kind: UnitKind): ReadonlyMap<string, number> {
    const members = new Map<string, number>();
    for (const belonging of this.#belongings.values())
      for (const unit of belonging.units)
        if (unit.kind === kind && belonging.members > 0)
          members.set(unit.name, (members.get(unit.name) ?? 0) + belonging.members);
    return members;
  }

  page({
    sort,
    down,
    words,
    closed,
    guests = false,
    unit,
    within = "everywhere",
    after,
    limit,
  }: PeopleQuery): PeoplePage {
    const found = this.#found({ words, closed, guests, unit, within });
    const few = found !== undefined && found.length <= mostSorted;
    const people = few ? new SortedIndex((person) => person[sort], found) : this.#ordered(sort);
    const search = this.#searches;
    const ids: UserId[] = [];
    let last: Person | undefined;
    for (const person of people.iterateAfter(after, down)) {
      if (found ? person.foundBy !== search : person.closed) continue;
      if (ids.length < limit) last = person;
      ids.push(person.id);
      if (ids.length > limit) break;
    }
    const total = found?.length ?? this.#people.size - this.#left.size;
    if (ids.length <= limit || !last) return { ids, total };
    return { ids: ids.slice(0, limit), total, next: { at: last[sort], id: last.id } };
  }

  /** undefined: all users who are not closed. */
  #found({ words, closed, guests, unit, within }: PeopleFilter): Person[] | undefined {
    if (words.length === 0 && !closed && !guests && !unit && within === "everywhere") return undefined;
    this.#searches++;
    const found: Person[] = [];
    const belongings = unit || within !== "everywhere" ? this.#belongingsIn(unit, within) : undefined;
    for (const person of words.length > 0
      ? this.#texts.search(words)
      : closed
        ? this.#left
        : this.#people.values()) {
      if (
        person.closed !== closed ||
        (closed && !person.owed) ||
        (guests && !person.guest) ||
        belongings?.has(person.belonging) === false
      )
        continue;
      person.foundBy = this.#searches;
      found.push(person);
    }
    return found;
  }

  #belongingsIn(unit: UnitName | undefined, within: Reach): ReadonlySet<UnitLabels> {
    const isOf = ({ units }: UnitLabels): boolean =>
      !unit || units.some(({ kind, name }) => kind === unit.kind && name === unit.name);
    const isSeen = ({ site, departmentName: department }: UnitLabels): boolean =>
      isWithin(within, { ...defined({ site, department }) });
    return new Set(this.#belongings.values().filter((belonging) => isOf(belonging) && isSeen(belonging)));
  }

  /** People whom an operator may see, also those who left. */
  within(reach: Reach): readonly UserId[] {
    const belongings = this.#belongingsIn(undefined, reach);
    return [...this.#people.values()].flatMap(({ id, belonging }) => (belongings.has(belonging) ? [id] : []));
  }

  #ordered(column: PeopleColumn): SortedIndex<Person> {
    const known = this.#orders.get(column);
    if (known) return known;
    const people = new SortedIndex((person: Person) => person[column], this.#people.values());
    this.#orders.set(column, people);
    return people;
  }

  #keysOf(user: User, account: Account | undefined): PersonFacts {
    return {
      closed: user.closed,
      guest: user.kind === "guest",
      owed: account !== undefined && ownBalance(account) !== 0,
      email: user.closed ? "" : emailOf(user.email ?? ""),
      login: plain(user.login),
      name: plain(user.name),
      belonging: this.#belonging(user),
      // Unlimited users sort above all others.
      credit: !user.limited ? Number.MAX_SAFE_INTEGER : account === undefined ? 0 : spendable(account),
      reserved: account?.reserved ?? 0,
      cards: user.cards.length,
      role: user.roles?.length ?? 0,
    };
  }

  #belonging(user: User): UnitLabels {
    const units = unitsOf(user);
    const key = JSON.stringify(units);
    const known = this.#belongings.get(key);
    if (known) return known;
    const belonging = {
      department: plain(user.department ?? ""),
      groups: plain(user.groups?.join(", ") ?? ""),
      units,
      site: user.site,
      departmentName: user.department,
      members: 0,
    };
    this.#belongings.set(key, belonging);
    return belonging;
  }
}

const accountsOfPeople = userAccount("" as UserId);

/** Owner of an account; undefined: a contra account. */
export const ownerOf = (account: string): UserId | undefined =>
  account.startsWith(accountsOfPeople) ? (account.slice(accountsOfPeople.length) as UserId) : undefined;
