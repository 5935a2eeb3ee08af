// Puts groups into groups, and makes groups of the classes that came in as departments.
import type { Core } from "#core.ts";
import type { Actor } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import { money } from "#domain/money/money.ts";
import { includesGroup } from "#domain/people/group-nesting.ts";
import type { Unit, UnitKind, UnitView } from "#domain/people/organisational-unit.ts";
import { isRefusal, notFound, type Refusal } from "#domain/refusal.ts";
import { foldForSearch } from "#domain/search-text.ts";
import type { ActSize } from "#http/approvals/request-size.ts";

type Links = Pick<Unit, "parents" | "department">;

/** Finds a unit by its name, or else by a name that differs only in capitals and accents. */
const findByName = (units: readonly UnitView[], name: string): UnitView | undefined =>
  units.find(({ unit }) => unit.name === name) ??
  units.find(({ unit }) => foldForSearch(unit.name) === foldForSearch(name));

const findUnit = ({ accounting }: Core, kind: UnitKind, name: string): UnitView | undefined =>
  findByName(accounting.query({ name: "units", kind }), name);

/** Lists the groups that are directly in a group, or that hold a department. */
export function listLinkedGroups({ accounting }: Core, { kind, name }: Unit): string[] {
  if (kind !== "group" && kind !== "department") return [];
  return accounting.query({ name: "units", kind: "group" }).flatMap(({ unit }) => {
    const linked = kind === "group" ? unit.parents : [unit.department ?? ""];
    return includesGroup(linked, name) ? [unit.name] : [];
  });
}

/** Returns the links that somebody typed for a group, with the names spelt as their units are. */
export function resolveLinks(core: Core, name: string, typed: Links): Links | Refusal {
  const groups = core.accounting.query({ name: "units", kind: "group" });
  const before = findByName(groups, name)?.unit;
  const parents = typed.parents && [
    ...new Map(
      typed.parents.map((parent) => [foldForSearch(parent), findByName(groups, parent)?.unit.name ?? parent]),
    ).values(),
  ];
  const isNew = typed.department && typed.department !== before?.department;
  const department = isNew ? findUnit(core, "department", typed.department)?.unit.name : typed.department;
  if (isNew && department === undefined) return notFound("department", typed.department);
  return defined({ parents, department });
}

/** Measures what a group's new parents or department give in a year, at most. */
export function measureLinks(core: Core, name: string, { parents, department }: Links): ActSize | undefined {
  const group = { name, ...defined({ parents, department }) };
  const { toMembers, toDepartment, unlimited } = core.accounting.query({ name: "nesting-gifts", group });
  if (toMembers + toDepartment === 0 && !unlimited) return undefined;
  const members = findUnit(core, "group", name)?.members ?? 0;
  const joining = department ? (findUnit(core, "department", department)?.members ?? 0) : 0;
  const people = members + joining;
  // An empty group counts as one member, because it could gain members later.
  const amount = money(toMembers * Math.max(1, members) + toDepartment * joining);
  return unlimited ? { kind: "unlimited", people, amount, unlimited } : { kind: "grant", people, amount };
}

/** Leaves room for a number in a group's name of 64 characters. */
const maxStemLength = 60;

/**
 * Returns the group that holds a department's people, and adds it if there is none. The new group never takes
 * the name of a group that exists or is given money, so adding it moves no money.
 */
export async function ensureDepartmentGroup(
  core: Core,
  name: string,
  by: Actor,
): Promise<UnitView | Refusal> {
  const { accounting } = core;
  const department = findUnit(core, "department", name);
  if (!department) return notFound("department", name);
  const groups = accounting.query({ name: "units", kind: "group" });
  const [linked] = listLinkedGroups(core, department.unit);
  const known = linked === undefined ? undefined : findByName(groups, linked);
  if (known) return known;
  const isTaken = (group: string): boolean => {
    const gifts = accounting.query({ name: "nesting-gifts", group: { name: group, department: name } });
    return (
      group === "*" || findByName(groups, group) !== undefined || gifts.toDepartment > 0 || gifts.unlimited
    );
  };
  const stem =
    department.unit.name
      .replaceAll(/\s*[,=]\s*/g, " ")
      .slice(0, maxStemLength)
      .trim() || "-";
  let group = stem;
  for (let n = 2; isTaken(group); n++) group = `${stem} ${n}`;
  const unit = {
    kind: "group",
    name: group,
    department: department.unit.name,
    ...defined({ title: department.unit.title }),
  } as const;
  const saved = await accounting.execute({ name: "set-unit", by, unit, version: 0 });
  return isRefusal(saved) ? saved : { unit: saved, members: department.members };
}
