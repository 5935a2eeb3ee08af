// The sites, groups, departments and activities (the "units") that people belong to, indexed by unit. People
// who agree in `UserTraits` share one label, so a unit's members are counted without a walk through all people.

import { isWithinReach, type Reach } from "#domain/access/role-permissions.ts";
import { expandGroups, type Membership, type Nesting } from "#domain/people/group-nesting.ts";
import { everyActivity, type UnitKind } from "#domain/people/organisational-unit.ts";
import type { User } from "#domain/people/user.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { pickDeciding } from "../fields/deciding-fields.ts";

export interface UnitName {
  readonly kind: UnitKind;
  readonly name: string;
}

export interface UnitLabel {
  /** Their `UserTraits` as JSON. */
  readonly key: string;
  /** The names of the units as text, by which the user list is sorted and searched. */
  readonly department: string;
  readonly groups: string;
  readonly units: readonly UnitName[];
  readonly site: string | undefined;
  readonly departmentName: string | undefined;
  /** Number of active users who have this label. */
  members: number;
  /** Number of users who have it, closed ones included. */
  holders: number;
  /** Serial number of the last count that included this label. */
  countedBy: number;
}

const unitsOf = ({ site, groups = [], department, activities = [] }: Partial<User>): readonly UnitName[] => [
  ...(site === undefined ? [] : [{ kind: "site" as const, name: site }]),
  ...groups.map((name) => ({ kind: "group" as const, name })),
  ...(department === undefined ? [] : [{ kind: "department" as const, name: department }]),
  ...activities.flatMap((name) => (name === everyActivity ? [] : [{ kind: "activity" as const, name }])),
];

const createLabel = (key: string, user: Partial<User>): UnitLabel => ({
  key,
  department: foldForSearch(user.department ?? ""),
  groups: foldForSearch(user.groups?.join(", ") ?? ""),
  units: unitsOf(user),
  site: user.site,
  departmentName: user.department,
  members: 0,
  holders: 0,
  countedBy: 0,
});

export const noUnits: UnitLabel = createLabel("", {});

export const isLabelWithin = ({ site, departmentName: department }: UnitLabel, reach: Reach): boolean =>
  reach === "everywhere" || isWithinReach(reach, { site, department });

type Labels = ReadonlySet<UnitLabel>;

/** One group under the first of its spellings, with the labels of every group and department that is in it. */
interface NestedLabels {
  name: string;
  readonly sources: Labels[];
}

export class UnitLabels {
  readonly #byKey = new Map<string, UnitLabel>();
  readonly #byUnit: Readonly<Record<UnitKind, Map<string, Set<UnitLabel>>>> = {
    site: new Map(),
    group: new Map(),
    department: new Map(),
    activity: new Map(),
  };
  /** The groups by their names without capitals and accents. */
  #nested: { readonly nesting: Nesting; readonly groups: ReadonlyMap<string, NestedLabels> } | undefined;
  #countSerial = 0;

  /** Returns the label of a user's units, which is kept until it is released. */
  hold(user: User): UnitLabel {
    const key = JSON.stringify({ groups: [], activities: [], ...pickDeciding.user(user) });
    const label = this.#byKey.get(key) ?? this.#add(createLabel(key, user));
    label.holders += 1;
    return label;
  }

  release(label: UnitLabel): void {
    if (label === noUnits || --label.holders > 0) return;
    this.#byKey.delete(label.key);
    for (const { kind, name } of label.units) {
      const labels = this.#byUnit[kind].get(name);
      labels?.delete(label);
      if (labels?.size !== 0) continue;
      this.#byUnit[kind].delete(name);
      this.#nested = undefined;
    }
  }

  #add(label: UnitLabel): UnitLabel {
    this.#byKey.set(label.key, label);
    for (const { kind, name } of label.units) {
      const labels = this.#byUnit[kind].get(name);
      if (labels) labels.add(label);
      else {
        this.#byUnit[kind].set(name, new Set([label]));
        this.#nested = undefined;
      }
    }
    return label;
  }

  /**
   * Counts the active members of each unit that has any. With `nesting`, a group has those of the groups in
   * it.
   */
  countAll(kind: UnitKind, nesting?: Nesting): ReadonlyMap<string, number> {
    const counts = new Map<string, number>();
    const groups = kind === "group" && nesting && this.#nest(nesting).values();
    for (const name of groups ? groups.map(({ name }) => name) : this.#byUnit[kind].keys()) {
      const members = this.count({ kind, name }, nesting);
      if (members > 0) counts.set(name, members);
    }
    return counts;
  }

  /** Lists the units that any person is in, even a closed one. */
  listNames(kind: UnitKind): MapIterator<string> {
    return this.#byUnit[kind].keys();
  }

  count(unit: UnitName, nesting?: Nesting, within: Reach = "everywhere"): number {
    const serial = ++this.#countSerial;
    let members = 0;
    for (const labels of this.#listSources(unit, nesting))
      for (const label of labels) {
        if (label.countedBy !== serial && isLabelWithin(label, within)) members += label.members;
        label.countedBy = serial;
      }
    return members;
  }

  /** Counts the active people that an operator may see. */
  countWithin(reach: Reach): number {
    let members = 0;
    for (const label of this.#byKey.values()) if (isLabelWithin(label, reach)) members += label.members;
    return members;
  }

  /** Returns the spelling under which `countAll` lists a group. */
  spellGroup(name: string, nesting: Nesting): string | undefined {
    return this.#nest(nesting).get(foldForSearch(name))?.name;
  }

  findInUnit(unit: UnitName, nesting?: Nesting): Labels {
    return joinLabels(this.#listSources(unit, nesting));
  }

  /** Like a rule, this ignores the capitals and accents of a group's name. */
  #listSources({ kind, name }: UnitName, nesting: Nesting | undefined): readonly Labels[] {
    if (kind === "group" && nesting) return this.#nest(nesting).get(foldForSearch(name))?.sources ?? [];
    const labels = this.#byUnit[kind].get(name);
    return labels ? [labels] : [];
  }

  #nest(nesting: Nesting): ReadonlyMap<string, NestedLabels> {
    if (this.#nested?.nesting === nesting) return this.#nested.groups;
    const groups = new Map<string, NestedLabels>();
    const add = (membership: Membership, labels: Labels): void => {
      for (const name of expandGroups(nesting, membership)) {
        const group = groups.get(foldForSearch(name)) ?? { name, sources: [] };
        if (name < group.name) group.name = name;
        group.sources.push(labels);
        groups.set(foldForSearch(name), group);
      }
    };
    for (const [name, labels] of this.#byUnit.group) add({ groups: [name] }, labels);
    for (const [department, labels] of this.#byUnit.department) add({ department }, labels);
    this.#nested = { nesting, groups };
    return groups;
  }
}

function joinLabels(sources: readonly Labels[]): Labels {
  if (sources.length === 1) return sources[0] as Labels;
  const joined = new Set<UnitLabel>();
  for (const labels of sources) for (const label of labels) joined.add(label);
  return joined;
}
