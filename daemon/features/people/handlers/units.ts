// Sites, groups, departments and activities: one set of handlers for the four.
import { defined } from "../../../domain/defined.ts";
import type { BoxId, SourceName } from "../../../domain/ids.ts";
import { plain } from "../../../domain/plain.ts";
import { displayName } from "../../../domain/printing.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import type { Unit, UnitKind, UnitView as Found } from "../../../domain/unit.ts";
import type { UnitChange, UnitDetails, unitRoutes, UnitView } from "../routes/units.ts";
import type { Caller, Handlers } from "../../../http/handler.ts";
import { type ListQuery, pageOf } from "../../../http/lists.ts";
import { withUser } from "../../../http/find-user.ts";
import type { PeopleContext } from "../service.ts";

/** Values of fields that a unit does not have. */
const absent = { title: "", closed: false } as const;

interface NamedUnit {
  readonly params: { readonly name: string };
}

const handlersOf = (kind: UnitKind) => ({
  list: (deps: PeopleContext, { query }: { readonly query: ListQuery<"name" | "members"> }) => {
    const page = pageOf(unitsOf(deps, kind), query, {
      id: ({ unit }) => unit.name,
      text: ({ unit }) => [unit.title, unit.name, unit.comment].join(" "),
      columns: { name: ({ unit }) => unit.title ?? unit.name, members: ({ members }) => members },
    });
    if (isRefusal(page)) return page;
    const { rows, ...rest } = page;
    return { units: rows.map((found) => unitView(deps, found)), ...rest };
  },

  one: (deps: PeopleContext, { params }: NamedUnit) => {
    const found = unitsOf(deps, kind).find(({ unit }) => unit.name === params.name);
    return found ? details(deps, found) : refuse("no-such-thing", { kind, name: params.name });
  },

  set: async (
    deps: PeopleContext,
    { params, body, by }: NamedUnit & { readonly body: UnitChange } & Pick<Caller, "by">,
  ) => {
    const { version, manager: typed, boxes, zone, ...rest } = body;
    const manager = typed === undefined || typed === "" ? typed : withUser(deps, typed, ({ id }) => id);
    if (isRefusal(manager)) return manager;
    const wrong = wrongZone(zone);
    if (wrong) return wrong;
    const unit = {
      kind,
      name: params.name,
      ...rest,
      ...(manager === undefined ? {} : { manager: manager as NonNullable<Unit["manager"]> }),
      ...defined({ zone }),
      ...(boxes === undefined ? {} : { boxes: boxes as BoxId[] }),
    };
    const seen = version === undefined ? {} : { version };
    const before = deps.accounting.ask({ name: "unit", kind, unit: params.name })?.unit;
    // A directory names, closes and opens its units again and again, but for those that were changed here.
    const isOwn = (["title", "closed"] as const).some(
      (field) => rest[field] !== undefined && rest[field] !== (before?.[field] ?? absent[field]),
    );
    const own = before?.source !== undefined && isOwn ? { source: "" as SourceName } : {};
    const outcome = await deps.accounting.propose({
      name: "set-unit",
      by,
      unit: { ...unit, ...own },
      ...seen,
    });
    if (isRefusal(outcome)) return outcome;
    const members = deps.accounting.ask({ name: "unit", kind, unit: params.name })?.members ?? 0;
    return details(deps, { unit: outcome, members });
  },

  remove: async (deps: PeopleContext, { params, by }: NamedUnit & Pick<Caller, "by">) => {
    const found = deps.accounting.ask({ name: "unit", kind, unit: params.name });
    if (!found) return refuse("no-such-thing", { kind, name: params.name });
    const printer =
      kind === "site"
        ? deps.accounting.ask({ name: "printers" }).find(({ site }) => site === params.name)
        : undefined;
    if (printer) return refuse("still-in-use", { kind: "printer", name: displayName(printer) });
    if (found.members > 0) return refuse("still-in-use", { kind, name: found.unit.title ?? found.unit.name });
    return deps.accounting.propose({ name: "remove-unit", by, kind, unit: params.name });
  },
});

const groups = handlersOf("group");
const departments = handlersOf("department");
const activities = handlersOf("activity");
const sites = handlersOf("site");

export const unitHandlers: Handlers<typeof unitRoutes, PeopleContext> = {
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

/** Units that were set up, that people belong to, or that a price (of groups) or a printer (of sites) names. */
function unitsOf({ accounting }: PeopleContext, kind: UnitKind): readonly Found[] {
  const found = accounting.ask({ name: "units", kind });
  if (kind !== "group" && kind !== "site") return found;
  const known = new Set(found.map(({ unit }) => plain(unit.name)));
  const named =
    kind === "site"
      ? accounting.ask({ name: "printers" }).flatMap(({ site = [] }) => site)
      : accounting
          .ask({ name: "prices" })
          .flatMap(({ groups = {}, next }) => Object.keys({ ...groups, ...next?.groups }));
  return [
    ...found,
    ...[...new Set(named)].flatMap((name) =>
      known.has(plain(name)) ? [] : [{ unit: { kind, name }, members: 0 }],
    ),
  ];
}

function wrongZone(zone: string | undefined): Refusal | undefined {
  if (zone === undefined || zone === "") return undefined;
  try {
    new Intl.DateTimeFormat("en", { timeZone: zone });
    return undefined;
  } catch {
    return refuse("bad-input", { field: "zone" });
  }
}

function details(deps: PeopleContext, found: Found): UnitDetails {
  const prices = deps.accounting.ask({ name: "prices" }).flatMap(({ name, groups = {} }) => {
    // Prices know groups without regard to accents and capitals.
    const share = Object.entries(groups).find(
      ([group]) => found.unit.kind === "group" && plain(group) === plain(found.unit.name),
    );
    return share ? [{ price: name, permille: share[1] }] : [];
  });
  return { ...unitView(deps, found), prices };
}

function unitView({ accounting }: PeopleContext, { unit, members }: Found): UnitView {
  const { kind, name, title, comment, source, zone, boxes, closed = false, version = 0 } = unit;
  const manager = unit.manager === undefined ? undefined : accounting.ask({ name: "user", id: unit.manager });
  return {
    kind,
    name,
    closed,
    members,
    version,
    ...defined({ title, comment }),
    ...(manager ? { manager: { login: manager.login, name: manager.name } } : {}),
    ...defined({ source, zone }),
    ...(boxes === undefined ? {} : { boxes: [...boxes] }),
  };
}
