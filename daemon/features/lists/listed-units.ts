// Understands the names that a list gives to sites, groups, departments and activities, and finds the new ones.
import type { Accounting } from "#accounting.ts";
import { defined } from "#domain/defined.ts";
import { everyActivity, type Unit, type UnitKind, unitKinds } from "#domain/people/organisational-unit.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { inTurns, yieldToEventLoop } from "#runtime/event-loop.ts";
import type { PersonRow } from "./user-import-plan.ts";

export type NewUnit = Pick<Unit, "kind" | "name">;

/** A group is one group whatever its capitals and accents. */
const toKey = (kind: UnitKind, name: string): string =>
  `${kind} ${kind === "group" ? foldForSearch(name) : name}`;

export class ListedUnits {
  readonly #byName = new Map<string, Unit>();
  readonly #byCode: ReadonlyMap<string, Unit>;
  readonly #byTitle: ReadonlyMap<string, readonly Unit[]>;

  /** A large site has thousands of each kind, so each kind is read in a turn of its own. */
  static async read(accounting: Pick<Accounting, "query">): Promise<ListedUnits> {
    const units: Unit[][] = [];
    for (const kind of unitKinds) {
      await yieldToEventLoop();
      units.push(accounting.query({ name: "units", kind }).map(({ unit }) => unit));
    }
    return new ListedUnits(units.flat());
  }

  private constructor(units: readonly Unit[]) {
    for (const unit of units) this.#byName.set(toKey(unit.kind, unit.name), unit);
    this.#byCode = new Map(
      units.flatMap((unit) => (unit.code ? [[foldForSearch(unit.code), unit] as const] : [])),
    );
    this.#byTitle = Map.groupBy(
      units.filter(({ title }) => title),
      ({ kind, title = "" }) => `${kind} ${foldForSearch(title)}`,
    );
  }

  /**
   * An activity's code comes first, then a unit's stored name, as scripts send it, then a title that only one has.
   * An accent may be saved as a character of its own, which looks the same and must not make a second unit.
   */
  toName(kind: UnitKind, listed: string): string {
    const named = this.#byName.get(toKey(kind, listed));
    if (named && named.code === undefined) return listed;
    const coded = kind === "activity" && this.#byCode.get(foldForSearch(listed));
    if (coded) return coded.name;
    if (named) return listed;
    const composed = listed.normalize("NFC");
    if (this.#byTitle.size === 0 || this.#byName.has(toKey(kind, composed))) return composed;
    const [unit, another] = this.#byTitle.get(`${kind} ${foldForSearch(listed)}`) ?? [];
    return unit && !another ? unit.name : composed;
  }

  titleOfGroup(name: string): string {
    return this.#byName.get(toKey("group", name))?.title ?? name;
  }

  /** Lists the groups of pupils and of staff, as the first run sets them up. */
  listAudienceGroups(): string[] {
    return [...this.#byName.values()].flatMap(({ name, audience }) =>
      audience === "pupils" || audience === "staff" ? name : [],
    );
  }

  /** Returns the row with the stored name of each unit. */
  withNames(row: PersonRow): PersonRow {
    const toNames = (kind: UnitKind, listed: readonly string[] | undefined) =>
      listed && [...new Set(listed.map((each) => this.toName(kind, each)))];
    const names = {
      site: row.site && this.toName("site", row.site),
      department: row.department && this.toName("department", row.department),
      groups: toNames("group", row.groups),
      activities: toNames("activity", row.activities),
    };
    return { ...row, ...defined(names) };
  }

  async findNew(rows: readonly PersonRow[]): Promise<NewUnit[]> {
    const found = new Map<string, NewUnit>();
    const note = (kind: UnitKind, name: string | undefined): void => {
      const key = toKey(kind, name ?? "");
      if (name && !this.#byName.has(key) && !found.has(key)) found.set(key, { kind, name });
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
