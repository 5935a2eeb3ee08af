// Understands the names that a list gives to sites, groups, departments and activities, and finds the new ones.
import type { Accounting } from "#accounting.ts";
import { defined } from "#domain/defined.ts";
import { everyActivity, type Unit, type UnitKind, unitKinds } from "#domain/people/organisational-unit.ts";
import { toUnitKey, UnitSpellings } from "#domain/people/unit-spellings.ts";
import { foldForSearch, foldTyping } from "#domain/search-text.ts";
import { inTurns, yieldToEventLoop } from "#runtime/event-loop.ts";
import type { PersonRow } from "./user-import-plan.ts";

export type NewUnit = Pick<Unit, "kind" | "name">;

export class ListedUnits {
  readonly spellings = new UnitSpellings<Unit>();
  readonly #groups: Unit[] = [];
  readonly #byCode = new Map<string, Unit>();
  readonly #byTypedCode = new Map<string, Unit>();

  /** A large site has thousands of each kind, so each kind is read in a turn of its own. */
  static async read(accounting: Pick<Accounting, "query">): Promise<ListedUnits> {
    const units = new ListedUnits();
    for (const kind of unitKinds) {
      await yieldToEventLoop();
      for await (const { unit } of inTurns(accounting.query({ name: "units", kind }))) units.#add(unit);
    }
    return units;
  }

  #add(unit: Unit): void {
    this.spellings.add(unit);
    if (unit.kind === "group") this.#groups.push(unit);
    if (!unit.code) return;
    this.#byCode.set(foldForSearch(unit.code), unit);
    this.#byTypedCode.set(foldTyping(unit.code), unit);
  }

  /** An activity's code comes first, then a unit's stored name, as scripts send it, then a title or another spelling. */
  toName(kind: UnitKind, listed: string): string {
    const stored = this.spellings.findStored(kind, listed);
    if (kind !== "activity" || (stored && stored.code === undefined))
      return this.spellings.toName(kind, listed);
    const coded =
      this.#byCode.get(foldForSearch(listed)) ?? stored ?? this.#byTypedCode.get(foldTyping(listed));
    return coded?.name ?? this.spellings.toName(kind, listed);
  }

  titleOfGroup(name: string): string {
    return this.spellings.findStored("group", name)?.title ?? name;
  }

  /** Lists the groups of pupils and of staff, as the first run sets them up. */
  listAudienceGroups(): string[] {
    return this.#groups.flatMap(({ name, audience }) =>
      audience === "pupils" || audience === "staff" ? name : [],
    );
  }

  hasGroups = (): boolean => this.#groups.length > 0;

  /** Returns the row with the stored name of each unit. `reused` has those of the names that were given again. */
  withNames(row: PersonRow, reused: ReadonlyMap<string, string>): PersonRow {
    const toName = (kind: UnitKind, listed: string): string =>
      reused.get(toUnitKey(kind, listed)) ?? this.toName(kind, listed);
    const toNames = (kind: UnitKind, listed: readonly string[] | undefined) =>
      listed && [...new Set(listed.map((each) => toName(kind, each)))];
    const names = {
      site: row.site && toName("site", row.site),
      department: row.department && toName("department", row.department),
      groups: toNames("group", row.groups),
      activities: toNames("activity", row.activities),
    };
    return { ...row, ...defined(names) };
  }

  async findNew(rows: readonly PersonRow[]): Promise<NewUnit[]> {
    const found = new Map<string, NewUnit>();
    const note = (kind: UnitKind, name: string | undefined): void => {
      const key = toUnitKey(kind, name ?? "");
      if (name && !this.spellings.findStored(kind, name) && !found.has(key)) found.set(key, { kind, name });
    };
    for await (const { site, department, groups = [], activities = [] } of inTurns(rows)) {
      note("site", site);
      note("department", department);
      for (const name of groups) note("group", name);
      for (const name of activities) if (name !== everyActivity) note("activity", name);
    }
    return [...found.values()];
  }
}
