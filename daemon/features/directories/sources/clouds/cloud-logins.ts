// Gives each person of a cloud a login of their own. `nora@school.example` and `nora@pupils.school.example` would
// both be `nora`: whoever had that login keeps it, and the other's login is their whole address. Pure.
import { isLogin, normalizeLogin } from "#domain/people/login.ts";
import type { User } from "#domain/people/user.ts";
import { type CheckedPerson, checkPerson, type FoundPerson } from "../source-person.ts";
import type { KnownPerson } from "../sync-plan.ts";

/** Finds the user of the box who has a login, wherever they came from. */
export type UserFinder = (
  login: string,
) => Pick<User, "email" | "groups" | "department" | "activities"> | undefined;

export class LoginAssigner {
  readonly #known: ReadonlyMap<string, KnownPerson>;
  readonly #findUser: UserFinder;
  /** For each login that a present user has, their id in the cloud. */
  readonly #holders = new Map<string, string>();
  readonly #given = new Set<string>();
  readonly #waiting: FoundPerson[] = [];

  constructor(known: ReadonlyMap<string, KnownPerson>, source: string, findUser: UserFinder) {
    this.#known = known;
    this.#findUser = findUser;
    // A person who shares a login with somebody of another source has the source's name after it.
    for (const [id, { login, isGone }] of known)
      if (!isGone)
        this.#holders.set(login.endsWith(`@${source}`) ? login.slice(0, -source.length - 1) : login, id);
  }

  /**
   * Returns the checked person, whose `row` is their address. Returns nobody if another user has the login: only
   * the end of the read shows whether that one keeps it.
   */
  assign(person: FoundPerson): readonly CheckedPerson[] {
    if (person.disabled) return [this.#check(person, person.login)];
    if (this.#holders.get(normalizeLogin(person.row)) === person.id) return [this.#check(person, person.row)];
    const login = normalizeLogin(person.login);
    const holder = this.#holders.get(login);
    if (holder === person.id || (holder === undefined && !this.#findUser(login))) return [this.#give(person)];
    this.#waiting.push(person);
    return [];
  }

  /**
   * Whoever gets the login of a user from before the source takes over that account and its credit. If several
   * people want it, it goes only to the one who has that user's mail address.
   */
  *assignWaiting(): Generator<CheckedPerson> {
    for (const [login, people] of Map.groupBy(this.#waiting.splice(0), (each) =>
      normalizeLogin(each.login),
    )) {
      const user = people.length > 1 && !this.#holders.has(login) ? this.#findUser(login) : undefined;
      const email = normalizeLogin(user?.email ?? "");
      for (const person of people) {
        const addresses = [person.row, ...(person.aliases ?? [])].map(normalizeLogin);
        yield !user || addresses.includes(email) ? this.#give(person) : this.#check(person, person.row);
      }
    }
  }

  #give(person: FoundPerson): CheckedPerson {
    const login = normalizeLogin(person.login);
    if (isLogin(login) && this.#given.has(login)) return this.#check(person, person.row);
    this.#given.add(login);
    return this.#check(person, login);
  }

  /** A user whose new login cannot be used is listed, and stays under their present one. */
  #check(person: FoundPerson, login: string): CheckedPerson {
    const checked = checkPerson({ ...person, login });
    const known = this.#known.get(person.id);
    if (checked.person || !known || known.isGone) return checked;
    // An address that is unusable as a login is reported once, and not again as a bad alias.
    const aliases = (person.aliases ?? []).filter(
      (alias) => normalizeLogin(alias) !== normalizeLogin(person.row) || isLogin(normalizeLogin(alias)),
    );
    const kept = checkPerson({ ...person, aliases, login: known.login });
    return { ...kept, problems: [...checked.problems, ...kept.problems] };
  }
}
