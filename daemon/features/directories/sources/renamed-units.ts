// Finds the departments and groups that a source seems to have renamed, and keeps their people in them until an
// operator says whether they are the same. A unit that was renamed keeps its stored name, and gets the new one as its
// title and as `knownAs`, by which the source's people then find it.
import type { Accounting } from "#accounting.ts";
import type { LongWork } from "#domain/long-work.ts";
import { type DoubtedUnit, doubtedUnitKinds, maxDoubts } from "#domain/people/user-source.ts";
import type { FoundPerson } from "./source-person.ts";
import type { ChangedPerson, KnownPerson } from "./sync-plan.ts";

type Queries = Pick<Accounting, "query">;
type Kind = DoubtedUnit["kind"];
type Membership = Pick<FoundPerson["fields"], "department" | "groups">;

/** For each kind of unit, the stored name that stands for a name in the source. */
export type UnitNames = Readonly<Record<Kind, ReadonlyMap<string, string>>>;

const listUnits = ({ department, groups = [] }: Membership, kind: Kind): readonly string[] =>
  kind === "group" ? groups : department ? [department] : [];

const toUnitNames = (list: (kind: Kind) => (readonly [string, string])[]): UnitNames => ({
  department: new Map(list("department")),
  group: new Map(list("group")),
});

/** A unit that was `answered` for is read by itself, because a rehearsal's lists lack what it has changed. */
export const readUnitNames = (accounting: Queries, answered?: DoubtedUnit): UnitNames =>
  toUnitNames((kind) =>
    [
      ...accounting.query({ name: "units", kind }),
      answered?.kind === kind ? accounting.query({ name: "unit", kind, unit: answered.name }) : undefined,
    ].flatMap((found) => (found?.unit.knownAs ? [[found.unit.knownAs, found.unit.name] as const] : [])),
  );

/** Returns the very same person if none of their units has another name. */
export function withUnitNames(person: FoundPerson, names: UnitNames): FoundPerson {
  const { department, groups } = person.fields;
  const hasOther = (kind: Kind): boolean =>
    listUnits(person.fields, kind).some((name) => names[kind].has(name));
  if (!doubtedUnitKinds.some(hasOther)) return person;
  const fields = {
    ...person.fields,
    ...(department && { department: names.department.get(department) ?? department }),
    ...(groups && { groups: [...new Set(groups.map((name) => names.group.get(name) ?? name))] }),
  };
  return { ...person, fields };
}

/** How many people leave a unit, and how many of them come to each other one. */
interface Departures {
  people: number;
  readonly to: Map<string, number>;
}

function* countDepartures(
  accounting: Queries,
  changed: readonly ChangedPerson[],
  known: ReadonlyMap<string, KnownPerson>,
): LongWork<Record<Kind, Map<string, Departures>>> {
  const departures = { department: new Map<string, Departures>(), group: new Map<string, Departures>() };
  for (const { person } of changed) {
    const id = known.get(person.id)?.user;
    const user = id && accounting.query({ name: "user", id });
    if (!user || user.closed) continue;
    for (const kind of doubtedUnitKinds) {
      const [before, now] = [listUnits(user, kind), listUnits({ ...user, ...person.fields }, kind)];
      const gained = now.filter((name) => !before.includes(name));
      for (const lost of before.filter((name) => !now.includes(name))) {
        const from = departures[kind].get(lost) ?? { people: 0, to: new Map<string, number>() };
        departures[kind].set(lost, from);
        from.people += 1;
        for (const name of gained) from.to.set(name, (from.to.get(name) ?? 0) + 1);
      }
    }
    yield;
  }
  return departures;
}

/**
 * Lists the units that all their people leave, most of them for one that is new. Nothing is asked about a single
 * person, or about a unit on which nobody's printing depends. An `open` doubt stays while the source has its new name.
 */
export function* findDoubtedUnits(
  accounting: Queries,
  changed: readonly ChangedPerson[],
  known: ReadonlyMap<string, KnownPerson>,
  open: readonly DoubtedUnit[] = [],
): LongWork<DoubtedUnit[]> {
  const departures = yield* countDepartures(accounting, changed, known);
  const doubts = open.filter(({ kind, name, now }) => departures[kind].get(name)?.to.has(now));
  for (const kind of doubtedUnitKinds) {
    const find = (unit: string) => accounting.query({ name: "unit", kind, unit });
    const candidates = [...departures[kind]].flatMap(([name, { people, to }]) => {
      const isAsked = doubts.some((doubt) => doubt.kind === kind && doubt.name === name);
      if (isAsked || people < (find(name)?.members ?? 0)) return [];
      const [likeliest] = [...to].filter(([now]) => !find(now)).sort(([, a], [, b]) => b - a);
      return likeliest && likeliest[1] > Math.max(1, people / 2)
        ? [{ kind, name, now: likeliest[0], people: likeliest[1] }]
        : [];
    });
    if (candidates.length === 0) continue;
    const units = candidates.map(({ name }) => name);
    const deciding = yield* accounting.query({ name: "deciding-units", kind, units });
    // Two units that become one are merged, not renamed.
    const byNewName = Map.groupBy(
      candidates.filter(({ name }) => deciding.has(name)),
      ({ now }) => now,
    );
    doubts.push(...byNewName.values().flatMap((same) => (same.length === 1 ? same : [])));
  }
  return doubts.slice(0, maxDoubts);
}

/** Keeps people in the units that are in doubt. Without a digest, the next run reads them again. */
export function holdBack(changed: readonly ChangedPerson[], doubts: readonly DoubtedUnit[]): ChangedPerson[] {
  const names = toUnitNames((kind) =>
    doubts.flatMap((doubt) => (doubt.kind === kind ? [[doubt.now, doubt.name] as const] : [])),
  );
  return changed.map((each) => {
    const person = withUnitNames(each.person, names);
    return person === each.person ? each : { ...each, person, digest: "" };
  });
}
