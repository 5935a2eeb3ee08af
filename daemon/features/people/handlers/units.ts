// Sites, groups, departments and activities: one set of handlers for the four.
import type { Core } from "../../../core.ts";
import type { UnitKind } from "../../../domain/people/organisational-unit.ts";
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import type { Caller, Handlers } from "../../../http/handler.ts";
import { type ListQuery, paginateRows } from "../../../http/lists.ts";
import { ensureDepartmentGroup, measureLinks } from "../nested-groups.ts";
import type { UnitChange, unitRoutes } from "../routes/units.ts";
import { buildUnitDetails, toUnitView } from "../unit-view.ts";
import { listUnits, removeUnit, setUnit } from "../units.ts";
import { finishInTurns, mapInTurns } from "../../../runtime/event-loop.ts";

interface NamedUnit {
  readonly params: { readonly name: string };
}

const createUnitHandlers = (kind: UnitKind) => ({
  list: async (
    core: Core,
    { query }: { readonly query: ListQuery<"name" | "members"> & { readonly names?: string } },
  ) => {
    const names = query.names === undefined ? undefined : new Set(query.names.split("\n"));
    const units = listUnits(core, kind).filter(({ unit }) => names?.has(unit.name) ?? true);
    const page = await finishInTurns(
      paginateRows(units, query, {
        id: ({ unit }) => unit.name,
        text: ({ unit }) => [unit.title, unit.name, unit.comment].join(" "),
        columns: { name: ({ unit }) => unit.title ?? unit.name, members: ({ members }) => members },
      }),
    );
    if (isRefusal(page)) return page;
    const { rows, ...rest } = page;
    return { units: await mapInTurns(rows, (found) => toUnitView(core, found)), ...rest };
  },

  one: (core: Core, { params }: NamedUnit) => {
    const found = listUnits(core, kind).find(({ unit }) => unit.name === params.name);
    return found ? buildUnitDetails(core, found) : refuse("no-such-thing", { kind, name: params.name });
  },

  set: async (
    core: Core,
    { params, body, by }: NamedUnit & { readonly body: UnitChange } & Pick<Caller, "by">,
  ) => {
    const found = await setUnit(core, { kind, name: params.name }, body, by);
    return isRefusal(found) ? found : buildUnitDetails(core, found);
  },

  remove: (core: Core, { params, by }: NamedUnit & Pick<Caller, "by">) =>
    removeUnit(core, { kind, name: params.name }, by),
});

const groups = createUnitHandlers("group");
const departments = createUnitHandlers("department");
const activities = createUnitHandlers("activity");
const sites = createUnitHandlers("site");

export const unitHandlers: Handlers<typeof unitRoutes> = {
  "GET /api/v1/groups": groups.list,
  "GET /api/v1/groups/{name}": groups.one,
  "PUT /api/v1/groups/{name}": {
    measure: (core, { params, body }) => measureLinks(core, params.name, body),
    handle: groups.set,
  },
  "DELETE /api/v1/groups/{name}": groups.remove,
  "GET /api/v1/departments": departments.list,
  "GET /api/v1/departments/{name}": departments.one,
  "PUT /api/v1/departments/{name}": departments.set,
  "POST /api/v1/departments/{name}/group": async (core, { params, by }) => {
    const found = await ensureDepartmentGroup(core, params.name, by);
    return isRefusal(found) ? found : buildUnitDetails(core, found);
  },
  "DELETE /api/v1/departments/{name}": departments.remove,
  "GET /api/v1/activities": activities.list,
  "GET /api/v1/activities/{name}": activities.one,
  "PUT /api/v1/activities/{name}": activities.set,
  "DELETE /api/v1/activities/{name}": activities.remove,
  "GET /api/v1/sites": sites.list,
  "GET /api/v1/sites/{name}": sites.one,
  "PUT /api/v1/sites/{name}": sites.set,
  "DELETE /api/v1/sites/{name}": sites.remove,
};
