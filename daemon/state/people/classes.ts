// Finds the classes that a teacher manages, and their pupils. A class is a group or a department.
import { kindOf } from "#domain/boxes/establishment.ts";
import { placePresets } from "#domain/boxes/place-kind.ts";
import type { UserId } from "#domain/ids.ts";
import type { Unit } from "#domain/people/organisational-unit.ts";
import type { User } from "#domain/people/user.ts";
import { keys } from "../storage/keys.ts";
import type { StateReader } from "../storage/reader.ts";
import { readTable } from "../storage/tables.ts";
import { hasAudience } from "./groups.ts";
import { listUnitsManagedBy, readWholeNesting } from "./units.ts";

export interface SchoolClass {
  readonly unit: Unit;
  readonly pupils: readonly User[];
}

/** A unit with more members is no class. */
const maxClassSize = 500;
/** How many of one person's groups and departments are looked at. */
const maxClasses = 30;

/** Lists a class's present members who are known as pupils. Nobody sees colleagues' printing without a role. */
function listPupils(state: StateReader, { kind, name, manager }: Unit): User[] {
  const unit = { kind, name };
  const query = { unit, sort: "name", down: false, words: [], closed: false, limit: maxClassSize } as const;
  return state.people
    .page(query, readWholeNesting(state))
    .ids.flatMap((id) => state.get(keys.user(id)) ?? [])
    .filter((user) => user.id !== manager && hasAudience(state, user, "pupils"));
}

const countMembers = (state: StateReader, { kind, name }: Pick<Unit, "kind" | "name">): number =>
  state.people.labels.count({ kind, name }, readWholeNesting(state));

const knowsPupils = (state: StateReader): boolean =>
  readTable(state, "group-parents")
    .values()
    .some(({ name, audience }) => audience === "pupils" && countMembers(state, { kind: "group", name }) > 0);

/** While a site has marked nobody as a pupil, each unit that could be a class is listed without pupils. */
export function listClassesManagedBy(state: StateReader, teacher: UserId): SchoolClass[] {
  // Elsewhere the audience "pupils" stands for patrons or customers.
  if (placePresets[kindOf(state.get(keys.establishment))].audience !== "enrolled") return [];
  return listUnitsManagedBy(state, teacher)
    .filter(({ kind }) => kind === "group" || kind === "department")
    .slice(0, maxClasses)
    .filter((unit) => countMembers(state, unit) <= maxClassSize)
    .map((unit) => ({ unit, pupils: listPupils(state, unit) }))
    .filter(({ pupils }) => pupils.length > 0 || !knowsPupils(state));
}
