// Finds the classes that a teacher manages, and their pupils. A class is a group, or a department of pupils.
import type { UserId } from "#domain/ids.ts";
import type { Unit } from "#domain/people/organisational-unit.ts";
import type { User } from "#domain/people/user.ts";
import { keys } from "../storage/keys.ts";
import type { StateReader } from "../storage/reader.ts";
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

/**
 * Lists a class's present members without the staff. In a department they must be known as pupils, because its head
 * does not see colleagues' printing without a role.
 */
function listPupils(state: StateReader, { kind, name, manager }: Unit): User[] {
  const nesting = readWholeNesting(state);
  const unit = { kind, name };
  if (state.people.labels.count(unit, nesting) > maxClassSize) return [];
  const query = { unit, sort: "name", down: false, words: [], closed: false, limit: maxClassSize } as const;
  return state.people
    .page(query, nesting)
    .ids.flatMap((id) => state.get(keys.user(id)) ?? [])
    .filter((user) => user.id !== manager)
    .filter((user) =>
      kind === "group" ? !hasAudience(state, user, "staff") : hasAudience(state, user, "pupils"),
    );
}

export const listClassesManagedBy = (state: StateReader, teacher: UserId): SchoolClass[] =>
  listUnitsManagedBy(state, teacher)
    .filter(({ kind }) => kind === "group" || kind === "department")
    .slice(0, maxClasses)
    .map((unit) => ({ unit, pupils: listPupils(state, unit) }))
    .filter(({ pupils }) => pupils.length > 0);
