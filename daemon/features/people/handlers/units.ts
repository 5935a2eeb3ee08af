// Sites, groups, departments and activities: one set of handlers for the four.
import type { Core } from "../../../core.ts";
import { removeUnit, setUnit, unitsOf } from "../units.ts";
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import type { UnitKind } from "../../../domain/unit.ts";
import type { UnitChange, unitRoutes } from "../routes/units.ts";
import type { Caller, Handlers } from "../../../http/handler.ts";
import { type ListQuery, pageOf } from "../../../http/lists.ts";
import { details, unitView } from "../unit-view.ts";

interface NamedUnit {
  readonly params: { readonly name: string };
}

const handlersOf = (kind: UnitKind) => ({
  list: (deps: Core, { query }: { readonly query: ListQuery<"name" | "members"> }) => {
    const page = pageOf(unitsOf(deps, kind), query, {
      id: ({ unit }) => unit.name,
      text: ({ unit }) => [unit.title, unit.name, unit.comment].join(" "),
      columns: { name: ({ unit }) => unit.title ?? unit.name, members: ({ members }) => members },
    });
    if (isRefusal(page)) return page;
    const { rows, ...rest } = page;
    return { units: rows.map((found) => unitView(deps, found)), ...rest };
  },

  one: (deps: Core, { params }: NamedUnit) => {
    const found = unitsOf(deps, kind).find(({ unit }) => unit.name === params.name);
    return found ? details(deps, found) : refuse("no-such-thing", { kind, name: params.name });
  },

  set: async (
    deps: Core,
    { params, body, by }: NamedUnit & { readonly body: UnitChange } & Pick<Caller, "by">,
  ) => {
    const found = await setUnit(deps, { kind, name: params.name }, body, by);
    return isRefusal(found) ? found : details(deps, found);
  },

  remove: (deps: Core, { params, by }: NamedUnit & Pick<Caller, "by">) =>
    removeUnit(deps, { kind, name: params.name }, by),
});

const groups = handlersOf("group");
const departments = handlersOf("department");
const activities = handlersOf("activity");
const sites = handlersOf("site");

export const unitHandlers: Handlers<typeof unitRoutes> = {
  "GET /api/v1/groups": groups.list,
  "GET /api/v1/groups/{name}": groups.one,
  "PUT /api/v1/groups/{name}": groups.set,
  "DELETE /api/v1/groups/{name}": groups.remove,
  "GET /api/v1/departments": departments.list,
  "GET /api/v1/departments/{name}": departments.one,
  "PUT /api/v1/departments/{name}": departments.set,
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
