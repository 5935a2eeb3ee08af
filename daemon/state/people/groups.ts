// Finds all groups of a person. A group's record names its parents and its department. These links are also
// kept in two tables, so that a person with 1,000 groups needs no more keys than a transaction takes.
import { type Audience, expandGroups, type Membership, type Nesting } from "#domain/people/group-nesting.ts";
import { foldForSearch } from "#domain/search-text.ts";
import type { Tables } from "../storage/table-records.ts";
import { readTable, setTableEntry } from "../storage/tables.ts";
import { type KeyReader, View } from "../storage/transaction-view.ts";

/** Caches the last user's groups, because a decision looks them up several times. */
const lastGroupsByView = new WeakMap<View, { readonly user: Membership; readonly all: readonly string[] }>();

/** Reads links as they are asked for. Do not keep the result beyond a change of the state. */
export function readNesting(view: KeyReader): Nesting {
  const parents = readTable(view, "group-parents");
  const departments = readTable(view, "department-groups");
  return {
    parentsOf: (group) => parents.get(foldForSearch(group))?.parents ?? [],
    groupsOfDepartment: (department) => departments.get(foldForSearch(department)) ?? [],
  };
}

/** Stores the links of one group or department. */
export function putGroupLink<N extends "group-parents" | "department-groups">(
  view: View,
  table: N,
  name: string,
  link: Tables[N] | undefined,
): void {
  setTableEntry(view, table, foldForSearch(name), link);
  lastGroupsByView.delete(view);
}

/**
 * Lists the groups whose prices, quotas, rights, rules and grants apply to a person, nearest first: their own,
 * those that name their department, then all parents. Somebody who is both a pupil and staff counts as staff.
 */
export function groupsOf(view: KeyReader, user: Membership | undefined): readonly string[] {
  if (user === undefined || (!user.groups?.length && user.department === undefined)) return [];
  if (!(view instanceof View)) return findGroups(view, user);
  const last = lastGroupsByView.get(view);
  if (last && last.user.groups === user.groups && last.user.department === user.department) return last.all;
  const all = findGroups(view, user);
  lastGroupsByView.set(view, { user: { groups: user.groups, department: user.department }, all });
  return all;
}

/** Whether a person is in a group of pupils, or of staff. Staff never count as pupils. */
export function hasAudience(view: KeyReader, user: Membership, audience: Audience): boolean {
  const links = readTable(view, "group-parents");
  return groupsOf(view, user).some((group) => links.get(foldForSearch(group))?.audience === audience);
}

function findGroups(view: KeyReader, user: Membership): readonly string[] {
  const all = expandGroups(readNesting(view), user);
  if (all.length < 2) return all;
  const links = readTable(view, "group-parents");
  const is = (audience: Audience) => (group: string) =>
    links.get(foldForSearch(group))?.audience === audience;
  return all.some(is("staff")) ? all.filter((group) => !is("pupils")(group)) : all;
}
