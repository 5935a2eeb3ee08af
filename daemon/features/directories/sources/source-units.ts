// Closes groups, departments and activities that a source no longer has, and opens them again once people have them. Their history stays.
import type { Accounting } from "../../../accounting.ts";
import type { Actor } from "../../../domain/actor.ts";
import type { SourceName } from "../../../domain/ids.ts";
import { everyActivity } from "../../../domain/unit.ts";
import type { PersonSource, User } from "../../../domain/user.ts";

const kinds = ["group", "department", "activity"] as const;

/** Groups, departments and activities that a source gave to people before it is read. */
export class SourceUnits {
  readonly #names = { group: new Set<string>(), department: new Set<string>(), activity: new Set<string>() };

  add({ groups = [], department, activities = [] }: User, { fields }: PersonSource): void {
    if (fields.includes("groups")) for (const name of groups) this.#names.group.add(name);
    if (fields.includes("department") && department !== undefined) this.#names.department.add(department);
    if (fields.includes("activities"))
      for (const name of activities) if (name !== everyActivity) this.#names.activity.add(name);
  }

  /** Compares them with what people have now. A unit that an administrator closed has no source, and stays closed. */
  async update(
    accounting: Pick<Accounting, "query" | "execute">,
    by: Actor,
    source: SourceName,
  ): Promise<void> {
    for (const kind of kinds) {
      const found = accounting.query({ name: "units", kind });
      const present = new Set(
        found.flatMap(({ unit, members }) => (members > 0 || unit.closed ? [unit.name] : [])),
      );
      const empty = [...this.#names[kind]].filter((name) => !present.has(name));
      for (const name of empty)
        await accounting.execute({ name: "set-unit", by, unit: { kind, name, source, closed: true } });
      for (const { unit, members } of found)
        if (unit.closed && unit.source !== undefined && members > 0)
          await accounting.execute({ name: "set-unit", by, unit: { kind, name: unit.name, closed: false } });
    }
  }
}
