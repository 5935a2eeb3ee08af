// Builds the pages of one round of a delta query of Microsoft Graph.
// Source: microsoftgraph/microsoft-graph-docs-contrib (overview of delta query, delta of users and of groups).
import type { EntraDirectory, EntraObject } from "./entra-directory.ts";
import { type Json, splitIntoPages } from "./exchange.ts";

/** What Graph is free to do. Every liberty is taken unless a test switches it off. */
export interface GraphHabits {
  /** Most objects on a page, whatever `$top` asks for. */
  pageSize: number;
  /** Most entries in one `members@delta`. A larger group comes again later in the round, with more of them. */
  membersPerPage: number;
  /** The second and the last page of a round are empty. */
  emptyPages: boolean;
  /** The first object of a round comes again at its end. */
  repeats: boolean;
  /** A changed object has only its changed properties, even without `Prefer: return=minimal`. */
  onlyChanged: boolean;
  /** The first round also names objects that were deleted before it. */
  removedInFirstRound: boolean;
}

export interface DeltaQuery {
  readonly type: "user" | "group";
  /** The tracked properties, which may include `members`. */
  readonly select: readonly string[];
  readonly ids: readonly string[] | undefined;
  /** The version of the directory that the client has seen; 0 in the first round. */
  readonly since: number;
}

export function buildDeltaPages(directory: EntraDirectory, query: DeltaQuery, habits: GraphHabits): Json[][] {
  const entries = directory
    .list(query.type)
    .filter(({ id }) => query.ids?.includes(id) ?? true)
    .map((object) => describeChange(directory, object, query, habits));
  const firsts = entries.flatMap((parts) => parts.slice(0, 1));
  if (firsts.length === 0) return [[]];
  const pages = splitIntoPages(firsts, Math.min(habits.pageSize, 200));
  for (const parts of entries) for (const part of parts.slice(1)) pages.push([part]);
  if (habits.repeats) pages.push(firsts.slice(0, 1));
  return habits.emptyPages ? [...pages.slice(0, 1), [], ...pages.slice(1), []] : pages;
}

/** Returns the entries for one object: none if it is unchanged, and several for a large group. */
function describeChange(
  directory: EntraDirectory,
  object: EntraObject,
  { select, since }: DeltaQuery,
  habits: GraphHabits,
): Json[] {
  const { id, state } = object;
  const isNewState = object.stateVersion > since;
  if (state !== "present") {
    const isReported = since === 0 ? habits.removedInFirstRound : isNewState;
    return isReported ? [{ id, "@removed": { reason: state === "deleted" ? "changed" : "deleted" } }] : [];
  }
  // A property that never had a value is left out, unlike in a list.
  const tracked = [...object.values].filter(
    ([name, { value }]) => select.includes(name) && (since > 0 || value !== null),
  );
  const changed = tracked.filter(([, { version }]) => isNewState || version > since);
  const members = [...(select.includes("members") ? object.members : [])]
    .filter(([, { removed, version }]) =>
      removed ? since > 0 && version > since : isNewState || version > since,
    )
    .map(([member, { removed }]) => ({
      "@odata.type": `#microsoft.graph.${directory.find(member)?.type}`,
      id: member,
      ...(removed && { "@removed": { reason: "deleted" } }),
    }));
  if (!isNewState && changed.length === 0 && members.length === 0) return [];
  const shown = (habits.onlyChanged ? changed : tracked).map(([name, { value }]) => [name, value]);
  return splitIntoPages(members, habits.membersPerPage).map((part) => ({
    ...Object.fromEntries(shown),
    id,
    ...(part.length > 0 && { "members@delta": part }),
  }));
}
