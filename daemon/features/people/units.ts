// Lists, changes and removes sites, groups, departments and activities.
import { withUser } from "../../http/find-user.ts";
import { displayName } from "../../domain/printing.ts";
import { defined } from "../../domain/defined.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import type { Outcome } from "../../state/commands.ts";
import type { Core } from "../../core.ts";
import type { Actor } from "../../domain/actor.ts";
import type { BoxId, SourceName } from "../../domain/ids.ts";
import type { Unit, UnitKind, UnitView as Found } from "../../domain/unit.ts";
import type { UnitChange } from "./routes/units.ts";
import { plain } from "../../domain/plain.ts";

/** Values of fields that a unit does not have. */
const absent = { title: "", closed: false } as const;

/** Units that were set up, that people belong to, or that a price (of groups) or a printer (of sites) names. */
export function unitsOf({ accounting }: Core, kind: UnitKind): readonly Found[] {
  const found = accounting.query({ name: "units", kind });
  if (kind !== "group" && kind !== "site") return found;
  const known = new Set(found.map(({ unit }) => plain(unit.name)));
  const named =
    kind === "site"
      ? accounting.query({ name: "printers" }).flatMap(({ site = [] }) => site)
      : accounting
          .query({ name: "prices" })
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

type UnitKey = Pick<Unit, "kind" | "name">;

/** Adds or changes a unit. Its manager is given by login. */
export async function setUnit(
  deps: Core,
  { kind, name }: UnitKey,
  change: UnitChange,
  by: Actor,
): Promise<Found | Refusal> {
  const { version, manager: typed, boxes, zone, ...rest } = change;
  const manager = typed === undefined || typed === "" ? typed : withUser(deps, typed, ({ id }) => id);
  if (isRefusal(manager)) return manager;
  const wrong = wrongZone(zone);
  if (wrong) return wrong;
  const unit = {
    kind,
    name,
    ...rest,
    ...(manager === undefined ? {} : { manager: manager as NonNullable<Unit["manager"]> }),
    ...defined({ zone }),
    ...(boxes === undefined ? {} : { boxes: boxes as BoxId[] }),
  };
  const seen = version === undefined ? {} : { version };
  const before = deps.accounting.query({ name: "unit", kind, unit: name })?.unit;
  // A directory names, closes and opens its units again and again, but for those that were changed here.
  const isOwn = (["title", "closed"] as const).some(
    (field) => rest[field] !== undefined && rest[field] !== (before?.[field] ?? absent[field]),
  );
  const own = before?.source !== undefined && isOwn ? { source: "" as SourceName } : {};
  const outcome = await deps.accounting.execute({
    name: "set-unit",
    by,
    unit: { ...unit, ...own },
    ...seen,
  });
  if (isRefusal(outcome)) return outcome;
  const members = deps.accounting.query({ name: "unit", kind, unit: name })?.members ?? 0;
  return { unit: outcome, members };
}

/** Removes a unit, unless it has members or printers. */
export async function removeUnit(
  deps: Core,
  { kind, name }: UnitKey,
  by: Actor,
): Promise<Outcome<"remove-unit">> {
  const found = deps.accounting.query({ name: "unit", kind, unit: name });
  if (!found) return refuse("no-such-thing", { kind, name });
  const printer =
    kind === "site" ? deps.accounting.query({ name: "printers" }).find(({ site }) => site === name) : undefined;
  if (printer) return refuse("still-in-use", { kind: "printer", name: displayName(printer) });
  if (found.members > 0) return refuse("still-in-use", { kind, name: found.unit.title ?? found.unit.name });
  return deps.accounting.execute({ name: "remove-unit", by, kind, unit: name });
}
