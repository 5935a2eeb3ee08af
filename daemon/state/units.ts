// Lists and finds sites, groups, departments and activities, with indexes that last until a unit changes.
import type { UserId } from "../domain/ids.ts";
import type { Unit, UnitKind, UnitView } from "../domain/people/organisational-unit.ts";
import { foldForSearch } from "../domain/search-text.ts";
import { readNesting } from "./groups.ts";
import { deriveFrom } from "./kept-records.ts";
import { keys } from "./keys.ts";
import type { StateReader } from "./reader.ts";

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

const listParents = deriveFrom("/q/unit/", (units) => {
  const parents = new Set<string>();
  for (const unit of units) for (const parent of unit.parents ?? []) parents.add(parent);
  return parents;
});

/** Lists the units of one kind that have a record, members or a group in them, sorted by title. */
export function listUnits(state: StateReader, kind: UnitKind): UnitView[] {
  const members = new Map(state.people.labels.countAll(kind, readWholeNesting(state)));
  const stored = listStoredUnits(state, kind);
  if (kind === "group")
    for (const parent of listParents(state)) members.set(parent, members.get(parent) ?? 0);
  const configured = stored.map((unit) => ({ unit, members: members.get(unit.name) ?? 0 }));
  for (const { name } of stored) members.delete(name);
  const implicit = Array.from(
    members,
    ([name, count]): UnitView => ({ unit: { kind, name }, members: count }),
  );
  return [...configured, ...implicit]
    .map((view) => ({ view, text: foldForSearch(view.unit.title ?? view.unit.name) }))
    .sort((a, b) => (a.text < b.text ? -1 : 1))
    .map(({ view }) => view);
}

/** Finds one of the units that `listUnits` lists. */
export function findUnit(state: StateReader, kind: UnitKind, name: string): UnitView | undefined {
  const stored = state.get(keys.unit(kind, name));
  const members = state.people.labels.count({ kind, name }, readWholeNesting(state));
  const exists = stored || members > 0 || (kind === "group" && listParents(state).has(name));
  return exists ? { unit: stored ?? { kind, name }, members } : undefined;
}
