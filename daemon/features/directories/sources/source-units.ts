// Closes the groups, departments and activities that a directory or list file no longer puts any user in.
// Reopens them when they have members again. Their history is kept.
import type { Accounting } from "#accounting.ts";
import type { Actor } from "#domain/access/actor.ts";
import type { SourceName } from "#domain/ids.ts";
import { everyActivity } from "#domain/people/organisational-unit.ts";
import type { PersonSource, User } from "#domain/people/user.ts";

const kinds = ["group", "department", "activity"] as const;

/**
 * The groups, departments and activities that a directory or list had assigned to users before the current
 * synchronisation.
 */
export class SourceUnits {
  readonly #names = { group: new Set<string>(), department: new Set<string>(), activity: new Set<string>() };

  add({ groups = [], department, activities = [] }: User, { fields }: PersonSource): void {
    if (fields.includes("groups")) for (const name of groups) this.#names.group.add(name);
    if (fields.includes("department") && department !== undefined) this.#names.department.add(department);
    if (fields.includes("activities"))
      for (const name of activities) if (name !== everyActivity) this.#names.activity.add(name);
  }

  /**
   * Closes the groups, departments and activities that are now empty, and reopens those that have members
   * again. Only those linked to a user source are reopened. One that an administrator closed has no such
   * link, so it stays closed.
   */
  async update(
    accounting: Pick<Accounting, "query" | "execute">,
    by: Actor,
    source: SourceName,
  ): Promise<void> {
    for (const kind of kinds) {
      const found = accounting.query({ name: "units", kind });
      const countRehearsed = accounting.query({ name: "rehearsed-members", kind });
      for (const given of this.#names[kind]) {
        const { unit, members = 0 } = accounting.query({ name: "unit", kind, unit: given }) ?? {};
        if (members + countRehearsed(given) > 0 || unit?.closed) continue;
        // An activity with a code follows the list of activities, and needs no members.
        if (unit?.code !== undefined) continue;
        const name = unit?.name ?? given;
        await accounting.execute({ name: "set-unit", by, unit: { kind, name, source, closed: true } });
      }
      for (const { unit, members } of found)
        if (unit.closed && unit.source !== undefined && members + countRehearsed(unit.name) > 0)
          await accounting.execute({
            name: "set-unit",
            by,
            unit: { kind, name: unit.name, source: unit.source, closed: false },
          });
    }
  }
}
