// Compares the users now in a directory or list file with those imported from it before. Finds who is new,
// changed or gone, and whether suspiciously many have left. Pure.

import type { UserId } from "#domain/ids.ts";
import type { LongWork } from "#domain/long-work.ts";
import type { SourceRun } from "#domain/people/user-source.ts";
import { sumBy } from "#domain/sum.ts";
import type { SameGroups } from "../routes/sources.ts";
import type { CheckedPerson, FoundPerson, PersonProblem } from "./source-person.ts";

/** A user whom an earlier synchronisation imported from this directory or list. */
export interface KnownPerson {
  readonly user: UserId;
  readonly login: string;
  readonly name: string;
  readonly digest: string;
  /**
   * True if the user has left or their account is closed. The stored hash of their data then cannot be used
   * to skip them as unchanged.
   */
  readonly isGone: boolean;
  /** True if the user has left but is not closed yet, because a job of theirs was printing. */
  readonly isLeaving: boolean;
  /** True if an operator closed the account, and the source has not dropped the user since. */
  readonly isClosedByHand: boolean;
}

/** Whether the source had this user when it was last read, even if their account is closed. */
export const wasInSource = (person: KnownPerson | undefined): person is KnownPerson =>
  person !== undefined && (!person.isGone || person.isClosedByHand);

/** A user to add or update, with a hash of their data that lets the next synchronisation detect changes. */
export interface ChangedPerson {
  readonly person: FoundPerson;
  readonly digest: string;
  readonly isNew: boolean;
}

/** Collects the changed users and the problems during one read of a source. */
export class SourceComparison {
  readonly changed: ChangedPerson[] = [];
  readonly problems: PersonProblem[] = [];
  /** By the groups' names, one a line. */
  readonly memberships = new Map<string, SameGroups>();
  /** The known users whose entry is still there, but disabled. */
  readonly shutOut = new Set<UserId>();
  read = 0;
  readonly #known: ReadonlyMap<string, KnownPerson>;
  readonly #digestOf: (person: FoundPerson) => string;
  /** The ids of all users read so far. */
  readonly #seenIds = new Set<string>();
  readonly #disabled = new Set<string>();
  readonly #staying = new Set<string>();
  /** Maps logins and cards to their rows, to detect duplicates. */
  readonly #rows = new Map<string, string>();

  constructor(known: ReadonlyMap<string, KnownPerson>, digestOf: (person: FoundPerson) => string) {
    this.#known = known;
    this.#digestOf = digestOf;
  }

  add({ person, problems, staying = [] }: CheckedPerson): void {
    for (const id of staying) this.#staying.add(id);
    this.problems.push(...problems);
    if (!person) return;
    if (this.#seenIds.has(person.id))
      return void this.#addProblem(person, "twice", this.#rows.get(`login ${person.login}`) ?? person.row);
    this.#seenIds.add(person.id);
    this.read += 1;
    const known = this.#known.get(person.id);
    if (known && person.disabled && !person.isDeleted) this.shutOut.add(known.user);
    if (person.disabled) return void this.#disabled.add(person.id);
    const before = this.#rows.get(`login ${person.login}`);
    if (before !== undefined) return void this.#addProblem(person, "twice", before);
    this.#rows.set(`login ${person.login}`, person.row);
    this.#countGroups(person);
    const unique = this.#withOwnCards(person);
    const digest = this.#digestOf(unique);
    if (!known || known.isGone || known.digest !== digest)
      this.changed.push({ person: unique, digest, isNew: !known });
  }

  #countGroups({ login, fields: { name, groups = [] } }: FoundPerson): void {
    const key = groups.join("\n");
    const same = this.memberships.get(key) ?? { groups, example: name || login, people: 0 };
    this.memberships.set(key, { ...same, people: same.people + 1 });
  }

  /** Removes duplicate cards from a user. A card belongs to the first user listed with it. */
  #withOwnCards(person: FoundPerson): FoundPerson {
    if (!person.cards || person.cards.length === 0) return person;
    const cards = person.cards.filter((card) => {
      const before = this.#rows.get(`card ${card}`);
      if (before !== undefined && before !== person.row) this.#addProblem(person, "card-twice", before);
      else this.#rows.set(`card ${card}`, person.row);
      return before === undefined || before === person.row;
    });
    return { ...person, cards };
  }

  #addProblem({ row }: FoundPerson, problem: PersonProblem["why"], detail: string): void {
    this.problems.push({ row, why: problem, what: detail });
  }

  /**
   * Lists the users who have disappeared from the source or are disabled in it. A disappearance can be
   * detected only if the whole source was read (`full`).
   */
  *leavers(full: boolean): LongWork<readonly KnownPerson[]> {
    const isMissing = (id: string): boolean => !this.#seenIds.has(id) && !this.#staying.has(id);
    const leavers: KnownPerson[] = [];
    for (const [id, person] of this.#known) {
      if (wasInSource(person) && (this.#disabled.has(id) || (full && isMissing(id)))) leavers.push(person);
      yield;
    }
    return leavers;
  }
}

export const displayNameOf = ({ person }: ChangedPerson): string => person.fields.name || person.login;

export const countPresent = (known: ReadonlyMap<string, KnownPerson>): number =>
  sumBy(known.values(), ({ isGone }) => (isGone ? 0 : 1));

const maxLeaversOfRun = 50;
const maxLeaverShare = 0.1;
/** So many may leave a small place in a week, as long as they are not most of its people. */
const handfulOfLeavers = 5;

/**
 * Says whether so many users are leaving that an administrator must confirm it: more than 50 at once, or more than
 * a tenth within seven days. The week catches a broken directory that loses users gradually, say 49 an hour.
 */
export function hasTooManyLeavers(leavers: number, people: number, before: SourceRun["left"] = []): boolean {
  const recentLeavers = sumBy(before, ({ people: left }) => left);
  const everybody = people + recentLeavers;
  const weeklyLimit = Math.max(
    everybody * maxLeaverShare,
    Math.min(handfulOfLeavers, Math.ceil(everybody / 2)),
  );
  return leavers > maxLeaversOfRun || (leavers > 0 && recentLeavers + leavers > weeklyLimit);
}

/**
 * Leaves out each new user who has the same login as a leaving user, while that departure is not confirmed
 * yet. This matters when users are moved within the directory tree, which makes each of them look both gone
 * and new.
 */
export function withoutReplacements(
  changed: readonly ChangedPerson[],
  leavers: readonly KnownPerson[],
): readonly ChangedPerson[] {
  const logins = new Set(leavers.map(({ login }) => login));
  return changed.filter(({ isNew, person }) => !isNew || !logins.has(person.login));
}
