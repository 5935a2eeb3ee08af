// Lists and changes sites, groups, departments and activities.

import type { Core } from "#core.ts";
import type { Actor } from "#domain/access/actor.ts";
import { findNamedBox } from "#domain/boxes/box-names.ts";
import { defined } from "#domain/defined.ts";
import type { BoxId, SourceName } from "#domain/ids.ts";
import { labelActivity } from "#domain/people/activity.ts";
import type { Unit, UnitKind, UnitView } from "#domain/people/organisational-unit.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { foldForSearch, foldTyping } from "#domain/search-text.ts";
import { withUser } from "#http/find-user.ts";
import { namesNewField } from "#state/fields/field-facts.ts";
import { unitFields } from "#state/fields/people.ts";
import { resolveLinks } from "./nested-groups.ts";
import type { UnitChange } from "./routes/units.ts";

/** The values to assume for a site, group, department or activity that lacks these fields. */
const fieldDefaults = { title: "", closed: false } as const;

/**
 * Lists the sites, groups, departments or activities (depending on `kind`) that were created explicitly or
 * have members. Also lists groups that a price refers to, and sites that a printer refers to.
 */
export function listUnits(core: Core, kind: UnitKind, names?: readonly string[]): readonly UnitView[] {
  const toKey = (name: string): string => (kind === "group" ? foldForSearch(name) : name);
  const asked = names && new Set(names.map(toKey));
  return listAllUnits(core, kind).filter(({ unit }) => asked?.has(toKey(unit.name)) ?? true);
}

function listAllUnits({ accounting }: Core, kind: UnitKind): readonly UnitView[] {
  const found = accounting.query({ name: "units", kind });
  if (kind !== "group" && kind !== "site") return found;
  const known = new Set(found.map(({ unit }) => foldForSearch(unit.name)));
  const referenced =
    kind === "site"
      ? accounting.query({ name: "printers" }).flatMap(({ site = [] }) => site)
      : accounting
          .query({ name: "prices" })
          .flatMap(({ groups = {}, next }) => Object.keys({ ...groups, ...next?.groups }));
  return [
    ...found,
    ...[...new Set(referenced)].flatMap((name) =>
      known.has(foldForSearch(name)) ? [] : [{ unit: { kind, name }, members: 0 }],
    ),
  ];
}

function validateZone(zone: string | undefined): Refusal | undefined {
  if (zone === undefined || zone === "") return undefined;
  try {
    new Intl.DateTimeFormat("en", { timeZone: zone });
    return undefined;
  } catch {
    return refuse("bad-input", { field: "zone" });
  }
}

/**
 * Finds another activity that shows the code which this one would get. An activity without a code shows its name, and
 * two such names may differ only in their capitals.
 */
function findActivityCoded(core: Core, name: string, code: string | undefined): Unit | undefined {
  const shown = foldForSearch(code || name);
  return listAllUnits(core, "activity").find(
    ({ unit }) => unit.name !== name && foldForSearch(unit.code ?? (code ? unit.name : "")) === shown,
  )?.unit;
}

export type UnitKey = Pick<Unit, "kind" | "name">;

/** Finds another unit that a title would give the same name as this one. Activities with codes differ by those. */
function findNamesake(
  core: Core,
  { kind, name }: UnitKey,
  before: Unit | undefined,
  change: UnitChange,
): Unit | undefined {
  const { title, code } = { ...before, ...change };
  const shown = foldTyping(title || name);
  if (code || (before && foldTyping(before.title ?? name) === shown)) return undefined;
  return listAllUnits(core, kind).find(
    ({ unit }) =>
      unit.name !== (before?.name ?? name) &&
      unit.code === undefined &&
      (change.title !== undefined || unit.title !== undefined) &&
      foldTyping(unit.title ?? unit.name) === shown,
  )?.unit;
}

/** Adds or changes a site, group, department or activity. Its manager is given by login. */
export async function setUnit(
  core: Core,
  { kind, name: typedName }: UnitKey,
  change: UnitChange,
  by: Actor,
): Promise<UnitView | Refusal> {
  const before = core.accounting.query({ name: "unit", kind, unit: typedName })?.unit;
  // Another spelling of a group's name changes that group, and makes no twin.
  const name = before?.version === undefined ? typedName : before.name;
  const { version, manager: typed, boxes, zone, parents, department, ...rest } = change;
  if (namesNewField(unitFields, rest) && !core.accounting.query({ name: "every-box-updated" }))
    return refuse("upgrade-under-way");
  const changesCode = kind === "activity" && (rest.code !== undefined || !before);
  const twin = changesCode ? findActivityCoded(core, name, rest.code) : undefined;
  if (twin) return refuse("already-exists", { kind, name: labelActivity(twin) });
  const namesake = findNamesake(core, { kind, name }, before, change);
  if (namesake) return refuse("already-exists", { kind, name: namesake.title ?? namesake.name });
  const manager = typed === undefined || typed === "" ? typed : withUser(core, typed, ({ id }) => id);
  if (isRefusal(manager)) return manager;
  const wrong = validateZone(zone);
  if (wrong) return wrong;
  const links = kind === "group" ? resolveLinks(core, name, defined({ parents, department })) : {};
  if (isRefusal(links)) return links;
  const known = core.accounting.query({ name: "boxes" });
  const found = boxes?.map((box) =>
    before?.boxes?.includes(box as BoxId) ? { id: box } : findNamedBox(known, box),
  );
  const unknown = found?.find(isRefusal);
  if (unknown) return unknown;
  const unit = {
    kind,
    name,
    ...rest,
    ...links,
    ...(manager === undefined ? {} : { manager: manager as NonNullable<Unit["manager"]> }),
    ...defined({ zone }),
    ...(found && { boxes: [...new Set(found.flatMap((box) => (isRefusal(box) ? [] : (box.id as BoxId))))] }),
  };
  const expectedVersion = defined({ version });
  // A unit (such as a group or department) can come from a user directory. Changing its title or closed state
  // detaches it from that directory, because the next sync would otherwise overwrite the change.
  const isOwn = (["title", "closed"] as const).some(
    (field) => rest[field] !== undefined && rest[field] !== (before?.[field] ?? fieldDefaults[field]),
  );
  const own = before?.source !== undefined && isOwn ? { source: "" as SourceName } : {};
  const outcome = await core.accounting.execute({
    name: "set-unit",
    by,
    unit: { ...unit, ...own },
    ...expectedVersion,
  });
  if (isRefusal(outcome)) return outcome;
  const members = core.accounting.query({ name: "unit", kind, unit: name })?.members ?? 0;
  return { unit: outcome, members };
}
