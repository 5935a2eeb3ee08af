// Finds the entries of a directory that seem to have been deleted and made again: one has vanished, and a new one
// has its login or its mail address.
import type { SourceName, UserId } from "#domain/ids.ts";
import type { LongWork } from "#domain/long-work.ts";
import { normalizeLogin } from "#domain/people/login.ts";
import { isAdministrator, type SourceEntry, type User } from "#domain/people/user.ts";
import { type DoubtedEntry, sharedTraits } from "#domain/people/user-source.ts";
import { dayMs } from "#domain/time-units.ts";
import { deriveUserId } from "./person-id.ts";
import type { FoundPerson } from "./source-person.ts";
import type { ChangedPerson, KnownPerson } from "./sync-plan.ts";
import type { SyncWriteDeps } from "./sync-writes.ts";

type Deps = Pick<SyncWriteDeps, "accounting" | "clock">;

interface Reading {
  readonly source: SourceName;
  readonly known: ReadonlyMap<string, KnownPerson>;
  readonly changed: readonly ChangedPerson[];
}

export interface RemadeEntry {
  readonly doubt: DoubtedEntry;
  readonly successor: SourceEntry;
}

/** The deletion and the new entry may be this far apart, which outlasts the summer holidays. */
const maxGapMs = 90 * dayMs;

type Traits = Readonly<Record<DoubtedEntry["shares"], readonly string[]>>;

const readEntryTraits = ({ login, fields }: FoundPerson): Traits => ({
  login: [login],
  email: fields.email ? [normalizeLogin(fields.email)] : [],
});

const readUserTraits = (source: SourceName, { login, email }: User): Traits => ({
  login: [login.endsWith(`@${source}`) ? login.slice(0, -source.length - 1) : login],
  email: email ? [normalizeLogin(email)] : [],
});

/** Users by their traits. Of several who share one, the last that was added counts. */
class TraitIndex {
  readonly #users = new Map<string, User>();

  add(user: User, traits: Traits): void {
    for (const trait of sharedTraits)
      for (const value of traits[trait]) this.#users.set(`${trait} ${value}`, user);
  }

  /** The weightiest trait comes first. */
  list(traits: Traits): { readonly user: User; readonly shares: DoubtedEntry["shares"] }[] {
    return sharedTraits.flatMap((shares) =>
      traits[shares].flatMap((value) => {
        const user = this.#users.get(`${shares} ${value}`);
        return user ? { user, shares } : [];
      }),
    );
  }
}

/** Says whether a new entry resembles somebody who is still here. Only a whole reading shows if theirs has vanished. */
export function* resemblesPresentPerson(deps: Deps, { source, known, changed }: Reading): LongWork<boolean> {
  if (!changed.some(({ isNew }) => isNew)) return false;
  const present = new TraitIndex();
  for (const { user: id, isGone } of known.values()) {
    const user = !isGone && deps.accounting.query({ name: "user", id });
    if (user) present.add(user, readUserTraits(source, user));
    yield;
  }
  return changed.some(({ isNew, person }) => isNew && present.list(readEntryTraits(person)).length > 0);
}

/**
 * Lists those who left lately or are in doubt already, and then those who are `leaving` now. An administrator is
 * never among them, since no entry takes over such an account.
 */
function* listVanished(
  { accounting, clock }: Deps,
  { known, changed }: Reading,
  leaving: readonly KnownPerson[],
  open: readonly DoubtedEntry[],
): LongWork<Map<UserId, User>> {
  const returning = new Set(changed.map(({ person }) => person.id));
  const gone = known
    .entries()
    .flatMap(([id, person]) => (person.isGone && !returning.has(id) ? [person] : []));
  const vanished = new Map<UserId, User>();
  for (const { user: id, isGone } of [...gone, ...leaving]) {
    yield;
    const user = accounting.query({ name: "user", id });
    if (!user || user.login === "" || user.joinedTo || isAdministrator(user)) continue;
    const hasLeftLately = user.leavingSince !== undefined && clock.now() - user.leavingSince < maxGapMs;
    if (!isGone || hasLeftLately || open.some(({ name }) => name === id)) vanished.set(id, user);
  }
  return vanished;
}

/**
 * Pairs each entry that is new with one that has vanished, now or lately, and each that vanishes now with one that
 * came lately. An `open` doubt stays while its new entry is there and its old one is not.
 */
export function* findRemadeEntries(
  deps: Deps,
  reading: Reading,
  leaving: readonly KnownPerson[],
  open: readonly DoubtedEntry[],
): LongWork<RemadeEntry[]> {
  const { accounting, clock } = deps;
  const { source, known, changed } = reading;
  const newcomers = changed.flatMap(({ isNew, person }) => (isNew ? person : []));
  if (newcomers.length + leaving.length + open.length === 0) return [];
  const vanished = yield* listVanished(deps, reading, leaving, open);
  const index = new TraitIndex();
  for (const user of vanished.values()) index.add(user, readUserTraits(source, user));
  const found: RemadeEntry[] = [];
  const pair = (name: UserId, shares: DoubtedEntry["shares"], successor: SourceEntry): void => {
    vanished.delete(name);
    found.push({
      doubt: { kind: "person", name, now: deriveUserId(source, successor.id), shares },
      successor,
    });
  };
  const findAccount = (user: UserId) => accounting.query({ name: "person-of-source", user });
  const leavers = new Set(leaving.map(({ user }) => user));
  const asked = new Map(open.map((doubt) => [findAccount(doubt.now)?.id, doubt]));
  const entries = new Map(changed.map(({ person }) => [person.id, person]));
  for (const [id, { user: account, login, name, isGone }] of leavers.size + open.length > 0 ? known : []) {
    yield;
    const user = isGone || leavers.has(account) ? undefined : accounting.query({ name: "user", id: account });
    if (!user) continue;
    const doubt = asked.get(account);
    if (doubt && vanished.has(doubt.name)) pair(doubt.name, doubt.shares, { id, login, name });
    const { loginSince: came = 0 } = user;
    if (doubt || clock.now() - came >= maxGapMs) continue;
    const entry = entries.get(id);
    const match = index
      .list(entry ? readEntryTraits(entry) : readUserTraits(source, user))
      .find(({ user: { id, loginSince = 0 } }) => leavers.has(id) && vanished.has(id) && loginSince < came);
    if (match) pair(match.user.id, match.shares, { id, login, name });
  }
  for (const entry of vanished.size > 0 ? newcomers : []) {
    yield;
    const { id, login, fields } = entry;
    const match = index.list(readEntryTraits(entry)).find(({ user }) => vanished.has(user.id));
    if (match && !findAccount(deriveUserId(source, id)))
      pair(match.user.id, match.shares, { id, login, name: fields.name || login });
  }
  return found;
}
