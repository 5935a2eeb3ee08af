// Addresses of sites, groups, departments and activities, in the API and in the console: the four share their shapes.
import { queryOptions } from "@tanstack/react-query";
import type { UnitChange, UnitView } from "../../../daemon/features/people/routes/units.ts";
import { ask } from "../../shared/api.ts";

export type UnitKind = UnitView["kind"];

const nouns = { group: "groups", department: "departments", activity: "activities", site: "sites" } as const;

/** Returns the address of the list of one kind of unit. */
export const listAt = (kind: UnitKind): string => `/admin/${nouns[kind]}`;
/** Returns the address of one unit's page. */
export const unitAt = (kind: UnitKind, name: string): string => `${listAt(kind)}/${encodeURIComponent(name)}`;

/** A list that a person reads: beyond, the search finds the rest. */
const most = 1000;

/** Query of the units of one kind. */
export const unitsAsked = (kind: UnitKind) =>
  queryOptions({
    queryKey: ["units", kind],
    queryFn: () => ask(`GET /api/v1/${nouns[kind]}` as "GET /api/v1/groups", { query: { limit: most } }),
  });

/** Query of one unit. */
export const unitAsked = (kind: UnitKind, name: string) =>
  queryOptions({
    queryKey: ["unit", kind, name],
    queryFn: () =>
      ask(`GET /api/v1/${nouns[kind]}/{name}` as "GET /api/v1/groups/{name}", { params: { name } }),
  });

/** Creates or changes a unit on the box. */
export const setUnit = (kind: UnitKind, name: string, body: Partial<UnitChange>) =>
  ask(`PUT /api/v1/${nouns[kind]}/{name}` as "PUT /api/v1/sites/{name}", { params: { name }, body });

/** Deletes a unit on the box. */
export const deleteUnit = (kind: UnitKind, name: string) =>
  ask(`DELETE /api/v1/${nouns[kind]}/{name}` as "DELETE /api/v1/groups/{name}", { params: { name } });

/** Returns the title of a unit, or its name where it has none. */
export const unitTitle = ({ title, name }: Pick<UnitView, "title" | "name">): string => title ?? name;
