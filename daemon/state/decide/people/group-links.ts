// Keeps the tables of links in step with the groups' own records, and refuses impossible nesting.

import { defined } from "#domain/defined.ts";
import {
  findNestingProblem,
  includesGroup,
  maxGroupLevels,
  maxParents,
} from "#domain/people/group-nesting.ts";
import type { Unit } from "#domain/people/organisational-unit.ts";
import { badInput, type Refusal, refuse } from "#domain/refusal.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { putGroupLink, readNesting } from "#state/people/groups.ts";
import { keys } from "#state/storage/keys.ts";
import { readTable } from "#state/storage/tables.ts";
import type { View } from "#state/storage/transaction-view.ts";

type Links = Pick<Unit, "parents" | "department" | "audience">;

/** Stores the links of a group whose record changes from `before` to `after`. */
export function relinkGroup(view: View, name: string, before: Links, after: Links): Refusal | undefined {
  const { parents = [], department } = after;
  const hasNewAudience = before.audience !== after.audience;
  const hasNewLink = hasNewAudience || JSON.stringify(before.parents ?? []) !== JSON.stringify(parents);
  if (!hasNewLink && before.department === department) return undefined;
  if (before.department !== department) {
    if (before.department !== undefined) linkDepartment(view, before.department, name, false);
    if (department !== undefined) linkDepartment(view, department, name, true);
  }
  return hasNewLink ? linkParents(view, name, before.parents, after) : undefined;
}

function linkParents(
  view: View,
  name: string,
  before: readonly string[] | undefined,
  { parents = [], audience }: Links,
): Refusal | undefined {
  if (parents.length > maxParents) return badInput("parents", "too-many", { n: maxParents });
  const closed = parents.find(
    (parent) => !includesGroup(before, parent) && view.get(keys.unit("group", parent))?.closed,
  );
  if (closed !== undefined) return refuse("nesting-impossible", { closed });
  // Two records whose names differ only in capitals or accents are one group, which has one list of parents.
  const holder = readTable(view, "group-parents").get(foldForSearch(name))?.name ?? name;
  if (holder !== name) return refuse("already-exists", { kind: "group", name: holder });
  const link = { name, parents, ...defined({ audience }) };
  putGroupLink(view, "group-parents", name, parents.length > 0 || audience ? link : undefined);
  const nested = readTable(view, "group-parents")
    .values()
    .map((group) => group.name);
  const problem = findNestingProblem(readNesting(view), nested);
  if (problem === undefined) return undefined;
  return refuse("nesting-impossible", problem === "circle" ? { circle: name } : { n: maxGroupLevels });
}

function linkDepartment(view: View, department: string, group: string, isLinked: boolean): void {
  const linked = readNesting(view).groupsOfDepartment(department);
  const groups = [...linked.filter((each) => each !== group), ...(isLinked ? [group] : [])];
  putGroupLink(view, "department-groups", department, groups.length === 0 ? undefined : groups);
}
