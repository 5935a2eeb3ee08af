// Compares a list with the classes that it is about: which groups their people share, and whom the list lacks.
import type { Membership } from "#domain/people/group-nesting.ts";
import { toUnitKey } from "#domain/people/unit-spellings.ts";
import { isUserActive, type User } from "#domain/people/user.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { inTurns } from "#runtime/event-loop.ts";
import type { ImportPlan, KnownPeople } from "./user-import-plan.ts";

/** A group is common to some people if this share of them is in it. */
export const commonShare = 0.9;
/** With fewer people than this, the usual groups of a class cannot be inferred. */
const minClassmates = 3;

export interface SitePeople extends Pick<KnownPeople, "byLogin"> {
  /** Lists all accounts within the sender's reach. */
  listAll(): AsyncIterable<User>;
  readonly now: number;
}

/** Lists the groups that nearly all of these people are in directly. */
export function listCommonGroups(members: readonly Membership[]): string[] {
  if (members.length < minClassmates) return [];
  const spellings = Map.groupBy(
    members.flatMap(({ groups = [] }) => groups),
    foldForSearch,
  );
  return [...spellings.values()].flatMap((same) =>
    same.length >= commonShare * members.length ? same.slice(0, 1) : [],
  );
}

/** Lists the keys of a person's department and groups. The first of them stands for their class. */
const listUnitKeys = ({ department, groups = [] }: Membership): string[] => [
  ...(department ? [toUnitKey("department", department)] : []),
  ...groups.map((name) => toUnitKey("group", name)),
];

const isPresent = (user: User, now: number): boolean =>
  isUserActive(user, now) && user.visit === undefined && user.kind !== "guest";

/** Returns the accounts that the list has, each with the units that it is in afterwards. */
async function listKnown({ changed, same }: ImportPlan, { byLogin }: SitePeople) {
  const known = new Map<User["id"], { readonly before: User; readonly after: Membership }>();
  for await (const { login, isOff, ...row } of inTurns([...changed.map(({ to }) => to), ...same])) {
    const before = byLogin(login);
    if (!before) continue;
    const { department = before.department, groups = before.groups } = row;
    known.set(before.id, { before, after: isOff ? {} : { department, groups } });
  }
  return known;
}

/**
 * Returns a function that gives the groups of a newcomer's class. The classmates that the list names decide. Without
 * enough of them the others do, unless most of the class moves out: those who are left behind are then last year's.
 */
export async function findClassGroups(
  plan: ImportPlan,
  people: SitePeople,
): Promise<(newcomer: Membership) => readonly string[]> {
  const classes = new Map<string, { listed: Membership[]; unlisted: Membership[]; movedOut: number }>();
  for await (const row of inTurns(plan.added))
    for (const key of listUnitKeys(row).slice(0, 1))
      classes.set(key, { listed: [], unlisted: [], movedOut: 0 });
  if (classes.size === 0) return () => [];
  const listClasses = (member: Membership) => listUnitKeys(member).flatMap((key) => classes.get(key) ?? []);
  const known = await listKnown(plan, people);
  for await (const { before, after } of inTurns(known.values())) {
    const joined = listClasses(after);
    for (const each of joined) each.listed.push(after);
    for (const each of listClasses(before)) if (!joined.includes(each)) each.movedOut += 1;
  }
  for await (const user of people.listAll())
    if (!known.has(user.id) && isPresent(user, people.now))
      for (const each of listClasses(user)) each.unlisted.push({ groups: user.groups });
  const common = new Map<string | undefined, readonly string[]>();
  for await (const [key, { listed, unlisted, movedOut }] of inTurns(classes)) {
    const needsOthers = listed.length < minClassmates && unlisted.length > movedOut;
    common.set(key, listCommonGroups(needsOthers ? [...listed, ...unlisted] : listed));
  }
  return (newcomer) => common.get(listUnitKeys(newcomer)[0]) ?? [];
}

/**
 * Lists the people whom the list lacks, of each department or group that it has at least half of. Those without any
 * count as one more group. Nobody expects a list to have the people with a role, or those of a directory.
 */
export async function listAbsent(
  plan: ImportPlan,
  people: SitePeople,
  mentioned: ReadonlySet<string>,
): Promise<string[]> {
  const known = await listKnown(plan, people);
  if (known.size === 0) return [];
  const units = new Map<string, { listed: number; readonly absent: Pick<User, "name">[] }>();
  for await (const user of people.listAll()) {
    if (!isPresent(user, people.now) || user.roles?.length || user.sources?.length) continue;
    const isListed = known.has(user.id) || mentioned.has(user.login);
    const [keys, person] = [listUnitKeys(user), { name: user.name }];
    for (const key of keys.length > 0 ? keys : [""]) {
      const unit = units.getOrInsertComputed(key, () => ({ listed: 0, absent: [] }));
      if (isListed) unit.listed += 1;
      else unit.absent.push(person);
    }
  }
  const lacked = [...units.values()].flatMap(({ listed, absent }) => (listed >= absent.length ? absent : []));
  return [...new Set(lacked)].map(({ name }) => name);
}
