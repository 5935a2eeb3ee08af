// Lists and finds sites, groups, departments and activities, with indexes that last until a unit changes.
import type { UserId } from "#domain/ids.ts";
import type { Unit, UnitKind, UnitView } from "#domain/people/organisational-unit.ts";
import type { User } from "#domain/people/user.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { deriveFrom } from "../storage/kept-records.ts";
import { type Key, keys } from "../storage/keys.ts";
import type { StateReader } from "../storage/reader.ts";
import { type KeyReader, View } from "../storage/transaction-view.ts";
import { groupsOf, readNesting } from "./groups.ts";

const groupByKind = deriveFrom("/q/unit/", (units) => Map.groupBy(units, ({ kind }) => kind));

/** Lists the units of one kind that have a record. */
export const listStoredUnits = (state: StateReader, kind: UnitKind): readonly Unit[] =>
  groupByKind(state).get(kind) ?? [];

const groupByManager = deriveFrom("/q/unit/", (units) => Map.groupBy(units, ({ manager }) => manager));

export const listUnitsManagedBy = (state: StateReader, user: UserId): readonly Unit[] =>
  groupByManager(state).get(user) ?? [];

/**
 * Returns the links of all groups, as the same object until a unit changes. A link changes only with its
 * group.
 */
export const readWholeNesting = deriveFrom("/q/unit/", (_units, state) => readNesting(state));

/** A group is one group whatever its capitals and accents. Other units are told apart by them. */
const toKey = (kind: UnitKind, name: string): string => (kind === "group" ? foldForSearch(name) : name);

const listParents = deriveFrom(
  "/q/unit/",
  (units) => new Map(units.flatMap(({ parents = [] }) => parents.map((name) => [foldForSearch(name), name]))),
);

/** Of the records that older boxes stored under two spellings, the one with more settings stands for the group. */
export const indexGroups = deriveFrom("/q/unit/", (_units, state) => {
  const weigh = ({ parents, department, manager, closed }: Unit): number =>
    [parents, parents, department, manager, !closed].filter(Boolean).length;
  const groups = listStoredUnits(state, "group").toSorted((a, b) => weigh(a) - weigh(b));
  return new Map(groups.map((unit) => [foldForSearch(unit.name), unit]));
});

/** Finds the record of a unit. That of a group is found by any spelling. */
export const findStoredUnit = (
  state: StateReader,
  kind: UnitKind,
  name: string,
  groups?: ReadonlyMap<string, Unit>,
): Unit | undefined =>
  kind === "group"
    ? (groups ?? indexGroups(state)).get(foldForSearch(name))
    : state.get(keys.unit(kind, name));

/** Like `findStoredUnit`, also in a decision, where the record is no condition of the transaction. */
export function findStoredGroup(view: KeyReader | StateReader, name: string): Unit | undefined {
  if (view instanceof View) return view.stamp.storedGroup?.(name) ?? view.peek(keys.unit("group", name));
  return "scan" in view ? findStoredUnit(view, "group", name) : view.get(keys.unit("group", name));
}

/** Lists the units of one kind that have a record, members or a group in them, sorted by title. */
export function listUnits(state: StateReader, kind: UnitKind): UnitView[] {
  const found = new Map<string, UnitView>();
  const add = (unit: Unit, members = found.get(toKey(kind, unit.name))?.members ?? 0): void =>
    void found.set(toKey(kind, unit.name), { unit, members });
  for (const [name, members] of state.people.labels.countAll(kind, readWholeNesting(state)))
    add({ kind, name }, members);
  if (kind === "group") for (const name of listParents(state).values()) add({ kind, name });
  for (const unit of kind === "group" ? indexGroups(state).values() : listStoredUnits(state, kind)) add(unit);
  return [...found.values()]
    .map((view) => ({ view, text: foldForSearch(view.unit.title ?? view.unit.name) }))
    .sort((a, b) => (a.text < b.text ? -1 : 1))
    .map(({ view }) => view);
}

/** Finds one of the units that `listUnits` lists. */
export function findUnit(state: StateReader, kind: UnitKind, name: string): UnitView | undefined {
  const { labels } = state.people;
  const nesting = readWholeNesting(state);
  const members = labels.count({ kind, name }, nesting);
  const parent = kind === "group" ? listParents(state).get(foldForSearch(name)) : undefined;
  const stored = findStoredUnit(state, kind, name);
  if (!stored && members === 0 && parent === undefined) return undefined;
  const spelled = parent ?? (kind === "group" ? labels.spellGroup(name, nesting) : undefined);
  return { unit: stored ?? { kind, name: spelled ?? name }, members };
}

function listMemberships(state: KeyReader, user: User | undefined, kind: UnitKind): readonly string[] {
  if (!user || user.closed) return [];
  if (kind === "group") return groupsOf(state, user);
  if (kind === "activity") return user.activities ?? [];
  return user[kind] === undefined ? [] : [user[kind]];
}

/**
 * The index that counts members does not see a rehearsal. Returns a function that says how many members the
 * rehearsal has added to a unit, or taken from it. Outside a rehearsal that is 0.
 */
export function countRehearsedMembers(state: StateReader, kind: UnitKind): (name: string) => number {
  const { rehearsal } = state;
  const changes = new Map<string, number>();
  const count = (reader: StateReader, key: string, change: number): void => {
    for (const name of listMemberships(reader, reader.get(key as Key) as User | undefined, kind))
      changes.set(toKey(kind, name), (changes.get(toKey(kind, name)) ?? 0) + change);
  };
  if (rehearsal)
    for (const key of rehearsal.written.keys)
      if (key.startsWith("/q/user/")) {
        count(rehearsal.today, key, -1);
        count(state, key, 1);
      }
  return (name) => changes.get(toKey(kind, name)) ?? 0;
}
