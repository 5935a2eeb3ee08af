// Finds the accounts that the people of a list without logins already have. Where two accounts or two rows could be
// meant, the row is left to the operator.

import {
  includesName,
  isRenaming,
  listNameWords,
  namesAnotherPerson,
  toComparableName,
} from "#domain/people/person-names.ts";
import { isUserActive, type User } from "#domain/people/user.ts";
import { inTurns } from "#runtime/event-loop.ts";
import { hasLeft, type KeyKind, type ListedPerson } from "./listed-people.ts";
import { indexLookalikes, sharesWord } from "./lookalikes.ts";

export type Match =
  | { readonly kind: "known" | "by-name" | "chosen"; readonly user: User }
  | { readonly kind: "doubt"; readonly candidates: readonly User[] }
  /** The person is on an earlier row, too. With `isOtherName`, only their number or address is. */
  | { readonly kind: "repeated"; readonly row: number; readonly isOtherName: boolean }
  | { readonly kind: "new" };

export function addTo<Key, Value>(groups: Map<Key, Value[]>, key: Key, value: Value): void {
  const group = groups.get(key);
  if (group) group.push(value);
  else groups.set(key, [value]);
}

/** The open accounts, by their keys and by their names. */
export class AccountIndex {
  readonly #byKey = new Map<string, User[]>();
  readonly #byName = new Map<string, User[]>();
  readonly #byWord = new Map<string, User[]>();
  readonly #classSizes = new Map<string | undefined, number>();
  readonly now: number;

  constructor(now: number) {
    this.now = now;
  }

  add(user: User): void {
    if (user.closed || user.visit !== undefined) return;
    if (!this.hasEnded(user)) this.#classSizes.set(user.department, this.sizeOfClass(user) + 1);
    if (keyOf(user, "birth"))
      for (const word of new Set(listNameWords(user.name))) addTo(this.#byWord, word, user);
    for (const key of user.listKeys ?? []) addTo(this.#byKey, key, user);
    addTo(this.#byName, toComparableName(user.name), user);
  }

  withKey = (key: string | undefined): readonly User[] => this.#byKey.get(key ?? "") ?? [];

  listAll = (): User[] => [...this.#byName.values()].flat();

  hasEnded = (user: User): boolean => !isUserActive(user, this.now);

  sizeOfClass = ({ department }: User): number => this.#classSizes.get(department) ?? 0;

  /** Lists the accounts with a birth date whose name has this word. */
  withWord = (word: string): readonly User[] => this.#byWord.get(word) ?? [];

  withName = (name: string): readonly User[] =>
    name === "" ? [] : (this.#byName.get(toComparableName(name)) ?? []);
}

export interface MatchParts {
  readonly accounts: AccountIndex;
  /** Finds the account that has this address. Absent if the list's addresses may be those of parents. */
  readonly byAddress?: (address: string) => User | undefined;
  /** Finds the account that has the login which the person would get from their address. */
  readonly byWantedLogin: (person: ListedPerson) => User | undefined;
  /** Whether an account is in other groups than the one that the whole list joins. */
  readonly isOutsider: (user: User) => boolean;
  /** Whether the whole list joins a group, and an account is in none yet. */
  readonly lacksGroup: (user: User) => boolean;
  /** Whether a directory or another list keeps the account up to date. */
  readonly isKeptElsewhere: (user: User) => boolean;
  /** The rows that the operator or a login has decided. */
  readonly decided: ReadonlyMap<number, Match>;
}

/** The most accounts that are compared with one row, and offered for it. */
export const maxCandidates = 20;

/** The most accounts of one first name whose birth date is tried for a row. Each comparison computes a hash. */
const maxRenamed = 50;
/** If a class has fewer people than this, what the others do is no evidence. */
const minTellingClass = 4;

const keyOf = ({ listKeys = [] }: User, kind: KeyKind): string | undefined =>
  listKeys.find((key) => key.startsWith(`${kind}.`));

const differsIn = (kind: KeyKind, { keys }: ListedPerson, user: User): boolean =>
  keys[kind] !== undefined && (keyOf(user, kind) ?? keys[kind]) !== keys[kind];

/** Says whether the account has the person's name with their birth date, or their national number. */
export const isProvenBy = (person: ListedPerson, user: User): boolean =>
  person.keys.national && keyOf(user, "national")
    ? !differsIn("national", person, user) && sharesWord(user.name, person.name)
    : hasBirthDateOf(person, user) && toComparableName(user.name) === toComparableName(person.name);

const hasBirthDateOf = ({ birthKeyAs }: ListedPerson, user: User): boolean =>
  birthKeyAs !== undefined && keyOf(user, "birth") === birthKeyAs(user.name);

/** Says whether a row's national number is not the account's. The same name and birth date outweigh a mistyped one. */
const hasOtherNumber = (person: ListedPerson, user: User): boolean =>
  differsIn("national", person, user) && !user.listKeys?.includes(person.keys.birth ?? "");

/**
 * Says whether a row may be about somebody else than the owner of the account that has its login or address, since
 * both pass to newcomers. Another name needs proof.
 */
export function mayBeAnotherPerson(person: ListedPerson, user: User): boolean {
  if (person.keys.national && keyOf(user, "national")) return hasOtherNumber(person, user);
  if (differsIn("birth", person, user) && !hasBirthDateOf(person, user)) return true;
  return (
    isRenaming(user, person.shownName) &&
    namesAnotherPerson(user, person.parts) &&
    !provesNewSurname(person, user)
  );
}

/** The first name must stay, since twins share a birth date, and a site's number may be a mere place in a class. */
const provesNewSurname = (person: ListedPerson, user: User): boolean =>
  person.parts.first !== "" &&
  includesName(user.name, person.parts.first) &&
  (hasBirthDateOf(person, user) || (user.listKeys ?? []).includes(person.keys.number ?? ""));

/** Returns what was found for each row. Stronger signs are tried first, and no account is given to two rows. */
export async function matchPeople(
  people: readonly ListedPerson[],
  parts: MatchParts,
): Promise<ReadonlyMap<number, Match>> {
  const matcher = new Matcher(parts);
  const open = (): readonly ListedPerson[] => people.filter(({ row }) => !matcher.matches.has(row));
  const seen = new Map<string, ListedPerson>();
  for await (const person of inTurns(people)) matcher.markRepeated(person, seen);
  for (const kind of ["national", "address", "birth", "number"] as const)
    for await (const person of inTurns(open())) matcher.matchByKey(person, kind);
  const namesakes = new Map<string, ListedPerson[]>();
  for await (const person of inTurns(open())) addTo(namesakes, toComparableName(person.name), person);
  for await (const group of inTurns(namesakes.values())) matcher.matchByName(group);
  matcher.doubtCoincidences(people);
  for await (const person of inTurns(open())) matcher.settleRest(person);
  await matcher.doubtLookalikes(people);
  return matcher.matches;
}

class Matcher {
  readonly matches: Map<number, Match>;
  readonly #parts: MatchParts;
  readonly #taken = new Set<User["id"]>();
  /** Caches, for each first name, the accounts that no row had matched at the first lookup. */
  readonly #unlisted = new Map<string, readonly User[]>();

  constructor(parts: MatchParts) {
    this.#parts = parts;
    this.matches = new Map(parts.decided);
    for (const match of parts.decided.values()) if ("user" in match) this.#taken.add(match.user.id);
  }

  /** Some exports repeat a pupil for each parent. Rows with different numbers are different people. */
  markRepeated(person: ListedPerson, seen: Map<string, ListedPerson>): void {
    const { row, keys, name, address } = person;
    const ownAddress = this.#parts.byAddress && address;
    const ownNumber = keys.number && `${keys.number} ${toComparableName(name)}`;
    const signs = [keys.national, ownAddress, keys.birth, ownNumber].flatMap((sign) => sign || []);
    const isSame = (other: ListedPerson): boolean =>
      (keys.national !== undefined && keys.national === other.keys.national) ||
      (["national", "number", "address"] as const).every(
        (kind) => !keys[kind] || !other.keys[kind] || keys[kind] === other.keys[kind],
      );
    const earlier = signs.flatMap((sign) => seen.get(sign) ?? []).find(isSame);
    if (!earlier) for (const sign of signs) seen.set(sign, person);
    else if (!this.matches.has(row)) {
      const isOtherName = toComparableName(name) !== toComparableName(earlier.name);
      this.matches.set(row, { kind: "repeated", row: earlier.row, isOtherName });
    }
  }

  matchByKey(person: ListedPerson, kind: KeyKind): void {
    const { accounts, byAddress } = this.#parts;
    const holders = accounts.withKey(person.keys[kind]).slice(0, maxCandidates);
    const addressee = kind === "address" && holders.length === 0 ? byAddress?.(person.address) : undefined;
    const candidates = (addressee ? [addressee] : holders).filter(
      // Pupils and staff may be numbered alike, so a number of the site means nothing under another name.
      (user) => !this.#taken.has(user.id) && (kind !== "number" || sharesWord(user.name, person.name)),
    );
    const [user, another] = candidates;
    if (!user) return;
    const isSure = {
      national: person.name === "" || user.name === user.login || sharesWord(user.name, person.name),
      address: !differsIn("national", person, user) && !mayBeAnotherPerson(person, user),
      birth: !differsIn("national", person, user),
      number:
        toComparableName(user.name) === toComparableName(person.name) && !differsIn("national", person, user),
    }[kind];
    if (isSure && !another) this.#give(person, user, "known");
    else this.matches.set(person.row, { kind: "doubt", candidates });
  }

  /** `people` are the rows of one name that no key has decided. */
  matchByName(people: readonly ListedPerson[]): void {
    const free = this.#parts.accounts
      .withName(people[0]?.name ?? "")
      .filter(({ id }) => !this.#taken.has(id))
      .slice(0, maxCandidates);
    if (free.length === 0) return;
    const isOther = (person: ListedPerson, user: User): boolean =>
      (["national", "birth", "address"] as const).some((kind) => differsIn(kind, person, user)) ||
      (this.#parts.byAddress !== undefined && hasOtherAddress(person, user));
    const choices = people.map((person) => {
      const possible = free.filter((user) => !isOther(person, user));
      // Thomas Martin is not Martin Thomas if both are here.
      const inOrder = possible.filter(
        ({ name }) => listNameWords(name).join() === listNameWords(person.name).join(),
      );
      return { person, candidates: inOrder.length > 0 ? inOrder : possible };
    });
    const rivals = new Map<User, ListedPerson[]>();
    for (const { person, candidates } of choices) for (const user of candidates) addTo(rivals, user, person);
    for (const { person, candidates } of choices) {
      const [first] = candidates;
      if (!first) continue;
      const rows = rivals.get(first) ?? [];
      const user = rows.length + candidates.length === 2 ? first : pairByClass(person, rows, candidates);
      if (user && !this.#taken.has(user.id)) this.#give(person, user, "by-name");
      else this.matches.set(person.row, { kind: "doubt", candidates });
    }
  }

  /**
   * A name alone is no proof for an account with a role or of another group. Nor does it move somebody to another
   * class if a directory keeps them, if the account has ended, or if no classmate goes along. Nor does it hold among
   * newcomers, or join a pupil to a list of another kind of people, such as teachers without a class.
   */
  doubtCoincidences(people: readonly ListedPerson[]): void {
    const { accounts, isKeptElsewhere, isOutsider, lacksGroup } = this.#parts;
    const found = people.flatMap(({ row, department }) => {
      const match = this.matches.get(row);
      return match && "user" in match ? [{ row, department, ...match }] : [];
    });
    type Found = (typeof found)[number];
    const toMove = ({ user, department }: Found): string => JSON.stringify([user.department, department]);
    const isOtherKind = ({ user, department }: Found): boolean =>
      department === undefined
        ? user.department !== undefined || lacksGroup(user)
        : user.department === undefined;
    const byMove = Map.groupBy(found, toMove);
    const listedByClass = Map.groupBy(people, ({ department }) => department);
    const foundByClass = Map.groupBy(found, ({ department }) => department);
    const isMostlyNew = 4 * found.length < people.length;
    const isOtherKindRare = 2 * found.filter(isOtherKind).length <= people.length;
    for (const each of found.filter(({ kind }) => kind === "by-name")) {
      const { row, user, department } = each;
      const isTelling = department !== undefined && accounts.sizeOfClass(user) >= minTellingClass;
      const isAmongNewcomers =
        4 * (foundByClass.get(department)?.length ?? 0) < (listedByClass.get(department)?.length ?? 0);
      const movesAlone = isTelling && user.department !== undefined && byMove.get(toMove(each))?.length === 1;
      const isUnlikely =
        department !== undefined && department !== user.department
          ? isMostlyNew || isAmongNewcomers || movesAlone || isKeptElsewhere(user) || accounts.hasEnded(user)
          : isTelling && isAmongNewcomers;
      if (user.roles?.length || isOutsider(user) || isUnlikely || (isOtherKind(each) && isOtherKindRare))
        this.matches.set(row, { kind: "doubt", candidates: [user] });
    }
  }

  /** Lists the accounts that no row has taken, and that have the person's first name and birth date. */
  #listRenamed(person: ListedPerson): readonly User[] {
    const { birthKeyAs, parts } = person;
    const [word] = listNameWords(parts.first);
    if (!birthKeyAs || word === undefined) return [];
    const users =
      this.#unlisted.get(word) ??
      this.#parts.accounts
        .withWord(word)
        .filter(({ id }) => !this.#taken.has(id))
        .slice(0, maxRenamed);
    this.#unlisted.set(word, users);
    return users.filter((user) => !differsIn("national", person, user) && hasBirthDateOf(person, user));
  }

  /**
   * An account without an address may be the person's, if it has the login that their address gives. So may one
   * with their first name and birth date, since surnames change.
   */
  settleRest(person: ListedPerson): void {
    const holder = this.#parts.byWantedLogin(person);
    const isPossible =
      holder && !this.#taken.has(holder.id) && !holder.enteredEmail && !keyOf(holder, "address");
    const candidates = isPossible ? [holder] : this.#listRenamed(person);
    this.matches.set(person.row, candidates.length > 0 ? { kind: "doubt", candidates } : { kind: "new" });
  }

  /** Asks about each newcomer who resembles an account that the list lacks, unless a number or birth date differs. */
  async doubtLookalikes(people: readonly ListedPerson[]): Promise<void> {
    const { accounts, decided } = this.#parts;
    const newcomers = people.filter(
      (person) =>
        this.matches.get(person.row)?.kind === "new" &&
        !decided.has(person.row) &&
        !hasLeft(person, accounts.now),
    );
    if (newcomers.length === 0) return;
    const listLookalikes = await indexLookalikes(
      accounts.listAll().filter((user) => !this.#taken.has(user.id) && !accounts.hasEnded(user)),
      people.flatMap(({ row, department }) => {
        const match = this.matches.get(row);
        return match && "user" in match ? [{ user: match.user, department }] : [];
      }),
    );
    for await (const person of inTurns(newcomers)) {
      const candidates = listLookalikes(person).filter((user) => !this.#isProvenOther(person, user));
      if (candidates.length > 0)
        this.matches.set(person.row, { kind: "doubt", candidates: candidates.slice(0, maxCandidates) });
    }
  }

  /** `matchByName` has judged the namesakes. An address proves nothing here, since it changes with the surname. */
  #isProvenOther(person: ListedPerson, user: User): boolean {
    return (
      toComparableName(user.name) === toComparableName(person.name) ||
      differsIn("national", person, user) ||
      differsIn("number", person, user) ||
      (differsIn("birth", person, user) && !hasBirthDateOf(person, user))
    );
  }

  #give({ row }: ListedPerson, user: User, kind: "known" | "by-name"): void {
    this.#taken.add(user.id);
    this.matches.set(row, { kind, user });
  }
}

const hasOtherAddress = ({ address, keys }: ListedPerson, { enteredEmail }: User): boolean =>
  keys.address === undefined && address !== "" && (enteredEmail?.toLowerCase() ?? address) !== address;

/**
 * Tells namesakes apart by their classes, but only if the rows have exactly the classes of the accounts, as when a
 * list is read again. Rows of one class must be alike in every cell, so that it does not matter which is whose.
 */
function pairByClass(
  person: ListedPerson,
  rows: readonly ListedPerson[],
  users: readonly User[],
): User | undefined {
  if (rows.length !== users.length) return undefined;
  const listClasses = (some: readonly { readonly department?: string }[]): string =>
    JSON.stringify(some.map(({ department = "" }) => department).sort());
  if (listClasses(rows) !== listClasses(users)) return undefined;
  const isClassmate = ({ department = "" }: { readonly department?: string }): boolean =>
    department === (person.department ?? "");
  const classmates = rows.filter(isClassmate);
  const areAlike = classmates.every(({ cells }) => cells.join("\t") === person.cells.join("\t"));
  return areAlike ? users.filter(isClassmate)[classmates.indexOf(person)] : undefined;
}
