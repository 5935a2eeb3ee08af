// Compares what a source says with the people known from it: who is new, who changed, who left, and whether that many may leave. Pure.
import type { SourceRun } from "../../../domain/source.ts";
import type { UserId } from "../../../domain/ids.ts";
import type { CheckedPerson, FoundPerson, PersonProblem } from "./source-person.ts";

/** Person whom the source gave before. */
export interface KnownPerson {
  readonly user: UserId;
  readonly login: string;
  readonly name: string;
  readonly digest: string;
  /** Left, or closed: what they were given last holds no more. */
  readonly isGone: boolean;
  /** Left, and something of theirs was still being printed. */
  readonly isLeaving: boolean;
}

/** Person to add or change, with the hash by which the next run knows them. */
export interface ChangedPerson {
  readonly person: FoundPerson;
  readonly digest: string;
  readonly isNew: boolean;
}

/** Comparison of one run: gathers the changed people and the problems while the source is read. */
export class Comparison {
  readonly changed: ChangedPerson[] = [];
  readonly problems: PersonProblem[] = [];
  read = 0;
  readonly #known: ReadonlyMap<string, KnownPerson>;
  readonly #digestOf: (person: FoundPerson) => string;
  /** Ids of the people whom the source has. */
  readonly #seen = new Set<string>();
  readonly #disabled = new Set<string>();
  /** Rows by login and by card, for what appears twice. */
  readonly #rows = new Map<string, string>();

  constructor(known: ReadonlyMap<string, KnownPerson>, digestOf: (person: FoundPerson) => string) {
    this.#known = known;
    this.#digestOf = digestOf;
  }

  add({ person, problems }: CheckedPerson): void {
    this.problems.push(...problems);
    if (!person) return;
    if (this.#seen.has(person.id))
      return void this.#tell(person, "twice", this.#rows.get(`login ${person.login}`) ?? person.row);
    this.#seen.add(person.id);
    this.read += 1;
    if (person.disabled) return void this.#disabled.add(person.id);
    const before = this.#rows.get(`login ${person.login}`);
    if (before !== undefined) return void this.#tell(person, "twice", before);
    this.#rows.set(`login ${person.login}`, person.row);
    const unique = this.#withOwnCards(person);
    const digest = this.#digestOf(unique);
    const known = this.#known.get(person.id);
    if (!known || known.isGone || known.digest !== digest)
      this.changed.push({ person: unique, digest, isNew: !known });
  }

  /** Keeps only a person's own cards: one that appears twice belongs to the first who has it. */
  #withOwnCards(person: FoundPerson): FoundPerson {
    if (!person.cards || person.cards.length === 0) return person;
    const cards = person.cards.filter((card) => {
      const before = this.#rows.get(`card ${card}`);
      if (before !== undefined && before !== person.row) this.#tell(person, "card-twice", before);
      else this.#rows.set(`card ${card}`, person.row);
      return before === undefined || before === person.row;
    });
    return { ...person, cards };
  }

  #tell({ row }: FoundPerson, why: PersonProblem["why"], what: string): void {
    this.problems.push({ row, why, what });
  }

  /** People whom the source has no more, or has switched off. `full`: everybody was read. */
  leavers(full: boolean): readonly KnownPerson[] {
    return this.#known
      .entries()
      .filter(([id, { isGone }]) => !isGone && (this.#disabled.has(id) || (full && !this.#seen.has(id))))
      .map(([, person]) => person)
      .toArray();
  }
}

const fewest = 50;
const share = 0.1;

/**
 * Says whether so many may leave without an administrator's yes. Those of the last seven days count, too: 49 people fewer each hour are a
 * broken directory as much as 5 000 at once.
 */
export function isTooMany(leavers: number, people: number, before: SourceRun["left"] = []): boolean {
  const lately = before.reduce((sum, { people: left }) => sum + left, 0);
  return leavers > 0 && lately + leavers > Math.max(fewest, Math.floor((people + lately) * share));
}

/**
 * While leavers wait for a yes, newcomers with their logins do, too: a directory whose tree was moved shows everybody as gone and as new.
 */
export function withoutStandIns(
  changed: readonly ChangedPerson[],
  leavers: readonly KnownPerson[],
): readonly ChangedPerson[] {
  const logins = new Set(leavers.map(({ login }) => login));
  return changed.filter(({ isNew, person }) => !isNew || !logins.has(person.login));
}
