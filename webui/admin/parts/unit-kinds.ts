// Console URLs and API calls for units: sites, groups, departments and activities, which all share one shape.
import { queryOptions } from "@tanstack/react-query";
import type { UnitChange, UnitView } from "#features/people/routes/units.ts";
import { callApi } from "#shared/api.ts";
import { apiQuery, derivedKey } from "#shared/queries.ts";
import { defined } from "#words/defined.ts";
import { fetchAllPages } from "./lists/paging.ts";

export type UnitKind = UnitView["kind"];

const pathSegments = {
  group: "groups",
  department: "departments",
  activity: "activities",
  site: "sites",
} as const;

/**
 * Returns the URL of the page that lists all sites, groups, departments or activities, depending on `kind`.
 */
export const unitListUrl = (kind: UnitKind): string => `/admin/${pathSegments[kind]}`;
export const unitListTitle = (kind: UnitKind) => `admin.page.${pathSegments[kind]}` as const;
/** Returns the URL of the page of one site, group, department or activity. */
export const unitUrl = (kind: UnitKind, name: string): string =>
  `${unitListUrl(kind)}/${encodeURIComponent(name)}`;

/** Returns the route that lists the units of a kind. All four have the same input and answer. */
export const unitsRoute = (kind: UnitKind) => `GET /api/v1/${pathSegments[kind]}` as "GET /api/v1/groups";

export async function fetchUnits(kind: UnitKind): Promise<UnitView[]> {
  const pages = await fetchAllPages((after?: string) =>
    callApi(unitsRoute(kind), { query: { limit: 1000, ...defined({ after }) } }),
  );
  return pages.flatMap(({ units }) => units);
}

/**
 * Query for all organisational units of one kind, for a page that lists them. To show a name, use
 * `useUnitNames`.
 */
export const unitsQuery = (kind: UnitKind) =>
  queryOptions({
    queryKey: derivedKey(unitsRoute(kind)),
    queryFn: async () => ({ units: await fetchUnits(kind) }),
  });

/** Query for one site, group, department or activity. */
export const unitQuery = (kind: UnitKind, name: string) =>
  apiQuery(`GET /api/v1/${pathSegments[kind]}/{name}` as "GET /api/v1/groups/{name}", { params: { name } });

export const saveUnitRoute = (kind: UnitKind) =>
  `PUT /api/v1/${pathSegments[kind]}/{name}` as "PUT /api/v1/sites/{name}";
export const deleteUnitRoute = (kind: UnitKind) =>
  `DELETE /api/v1/${pathSegments[kind]}/{name}` as "DELETE /api/v1/groups/{name}";

/** Creates or changes a site, group, department or activity on the box. */
export const saveUnit = (kind: UnitKind, name: string, body: Partial<UnitChange>) =>
  callApi(saveUnitRoute(kind), { params: { name }, body });

/** Returns the display title of a site, group, department or activity, or its name if it has no title. */
export const unitTitle = ({ title, name }: Pick<UnitView, "title" | "name">): string => title ?? name;

/** Like {@link unitTitle}, with an activity's code in front, so that a list which is filtered by label finds the code. */
export function unitLabel({ code, title, name }: Pick<UnitView, "code" | "title" | "name">): string {
  return code === undefined || code === (title ?? code) ? (title ?? code ?? name) : `${code} · ${title}`;
}
