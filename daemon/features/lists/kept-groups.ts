// Decides which groups a list leaves to its people although its column of groups lacks them, and which
// ones its newcomers join.
import { includesGroup, type Membership, subtractGroups } from "#domain/people/group-nesting.ts";
import type { RememberedList } from "#domain/people/remembered-list.ts";
import type { User } from "#domain/people/user.ts";
import { inTurns, mapInTurns } from "#runtime/event-loop.ts";
import { cellsOfField } from "#runtime/sheets/table.ts";
import { commonShare, findClassGroups, type SitePeople } from "./classmates.ts";
import type { ListedUnits } from "./listed-units.ts";
import { hasField } from "./reading/columns.ts";
import type { RecalledList } from "./reading/recalled-list.ts";
import type { ImportPlan, PersonRow } from "./user-import-plan.ts";

export interface GroupChoices {
  readonly group?: string | undefined;
  /** The groups that nobody leaves. Given, it replaces whatever would be kept by itself. */
  readonly keep?: readonly string[] | undefined;
  /** Whether the choices for an earlier list with these headings apply. */
  readonly recall?: boolean | undefined;
  /** The product that exported the list. Its people come with the rights that they had there, and no others. */
  readonly from?: string;
}

export interface KeptGroup {
  readonly name: string;
  readonly title: string;
  /** The people who stay in it, and the newcomers who join it. */
  readonly staying: number;
  readonly joining: number;
}

type GroupsOf = (member: Membership) => readonly string[];

export class KeptGroups {
  /** What to remember for the next list. */
  readonly remembered: Pick<RememberedList, "givenGroups" | "keptGroups">;
  readonly #units: ListedUnits;
  readonly #choices: GroupChoices;
  /** The groups that Quoin gave. A row that names one of them moves the person out of the others on purpose. */
  readonly #given: readonly string[];
  readonly #kept: readonly string[];
  /** The groups that some row names. The list itself says who is in them. */
  readonly #listed = new Set<string>();
  readonly #hasColumn: boolean;
  readonly #staying = new Map<string, Set<string>>();
  readonly #joining = new Map<string, Set<string>>();

  private constructor(units: ListedUnits, { list, earlier }: RecalledList, choices: GroupChoices) {
    const { group, recall } = choices;
    const keep = choices.keep?.map((name) => units.toName("group", name));
    const given = (earlier?.givenGroups ?? []).filter((name) => !keep || includesGroup(keep, name));
    this.#units = units;
    this.#choices = choices;
    this.#hasColumn = hasField(list, "groups");
    // A script that passes `group` or `keep` decides the groups itself, so no earlier one is kept for it.
    this.#given =
      keep || (group && !recall)
        ? []
        : [...new Set([...given, ...(recall ? units.listAudienceGroups() : [])])];
    this.#kept = keep ?? ((recall && earlier?.keptGroups) || []);
    this.remembered = {
      givenGroups: [...given, ...subtractGroups(group ? [group] : [], given)],
      keptGroups: keep ?? earlier?.keptGroups ?? [],
    };
  }

  static async of(recalled: RecalledList, units: ListedUnits, choices: GroupChoices): Promise<KeptGroups> {
    const { list } = recalled;
    const groups = new KeptGroups(units, recalled, choices);
    if (groups.#given.length + groups.#kept.length === 0) return groups;
    for await (const row of inTurns(list.rows))
      for (const name of cellsOfField(list, row, "groups").flatMap((cell) => cell.split(/[,;|]/)))
        for (const own of [...groups.#given, ...groups.#kept])
          if (includesGroup([own], units.toName("group", name.trim()))) groups.#listed.add(own);
    return groups;
  }

  /** Returns the row with the groups that its account keeps. */
  complete(row: PersonRow, user: User | undefined, groupsOf: GroupsOf): PersonRow {
    if (!user || !(row.groups || row.department)) return row;
    const { groups: own = [] } = user;
    const after = { groups: row.groups ?? own, department: row.department ?? user.department };
    // A person may have been in the group only through their former class or another group.
    const staying = this.#listMissing(row).filter((name) =>
      includesGroup(own, name)
        ? row.groups !== undefined
        : includesGroup(groupsOf(user), name) &&
          !includesGroup(groupsOf(after), name) &&
          this.#kept.includes(name),
    );
    if (staying.length === 0) return row;
    for (const name of staying) note(this.#staying, name, row);
    const groups = [...after.groups, ...staying];
    const isSame = groups.length === own.length && subtractGroups(own, groups).length === 0;
    return { ...row, groups: isSame ? own : groups };
  }

  /** Puts the newcomers into the groups of their class, and into the kept groups of the list's other people. */
  async addNewcomers(plan: ImportPlan, people: SitePeople, groupsOf: GroupsOf): Promise<ImportPlan> {
    const { from = "list" } = this.#choices;
    if (plan.added.length === 0) return plan;
    const ofList = await this.#listCommon(plan, people);
    const ofClass = from === "list" ? await findClassGroups(plan, people) : () => [];
    const added = await mapInTurns(plan.added, (row) => {
      const missing = this.#listMissing(row).filter((name) => !this.#listed.has(name));
      const usual = ofClass(row);
      const joining = this.#isOneOfClass(row, usual, groupsOf) ? this.#listJoinable(usual, missing) : [];
      joining.push(...subtractGroups(missing, joining).filter((name) => ofList.includes(name)));
      for (const name of joining) note(this.#joining, name, row);
      return joining.length === 0 ? row : { ...row, groups: [...(row.groups ?? []), ...joining] };
    });
    return { ...plan, added };
  }

  /** A list of staff may name the class that each of them teaches. */
  #isOneOfClass({ department }: PersonRow, groups: readonly string[], groupsOf: GroupsOf): boolean {
    const { group } = this.#choices;
    return !group || includesGroup(groupsOf({ department, groups }), group);
  }

  /** A column of groups says itself who is in what, so only the kept groups are added to it. */
  #listJoinable(usual: readonly string[], missing: readonly string[]): string[] {
    const { keep, group } = this.#choices;
    return usual.filter((name) =>
      this.#hasColumn || keep ? includesGroup(missing, name) : !includesGroup([name], group ?? ""),
    );
  }

  /** Lists of pupils and of staff may have the same headings, so most of the list must be known. */
  async #listCommon(plan: ImportPlan, people: SitePeople): Promise<string[]> {
    const { recall, keep, group } = this.#choices;
    const known = [...plan.changed.map(({ to }) => to), ...plan.same];
    if (!(recall || keep) || group || known.length < plan.added.length) return [];
    const memberships = await mapInTurns(known, ({ login }) => people.byLogin(login)?.groups);
    return [...this.#given, ...this.#kept].filter(
      (name) =>
        memberships.filter((groups) => includesGroup(groups, name)).length >= commonShare * known.length,
    );
  }

  list(): KeptGroup[] {
    return [...new Set([...this.#staying.keys(), ...this.#joining.keys()])].map((name) => ({
      name,
      title: this.#units.titleOfGroup(name),
      staying: this.#staying.get(name)?.size ?? 0,
      joining: this.#joining.get(name)?.size ?? 0,
    }));
  }

  /** Lists the groups that are kept for this row, and that it does not name. */
  #listMissing({ groups = [] }: PersonRow): string[] {
    const named = this.#choices.group ? [...groups, this.#choices.group] : groups;
    const isMoved = this.#given.some((name) => includesGroup(named, name));
    const given = isMoved ? [] : this.#given.filter((name) => !this.#listed.has(name));
    return subtractGroups([...this.#kept, ...subtractGroups(given, this.#kept)], named);
  }
}

function note(logins: Map<string, Set<string>>, group: string, { login }: PersonRow): void {
  logins.set(group, (logins.get(group) ?? new Set<string>()).add(login));
}
