// Decides the commands that add, change and remove units: sites, groups, departments and activities.

import { budgetAccount } from "#domain/limits/purse.ts";
import type { Unit, UnitKind } from "#domain/people/organisational-unit.ts";
import { notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { isEveryBoxUpdated } from "#state/feature-levels.ts";
import { withoutEmpty } from "#state/fields/empty-fields.ts";
import { namesNewField } from "#state/fields/field-facts.ts";
import { unitFields } from "#state/fields/people.ts";
import { keys } from "#state/storage/keys.ts";
import type { SeenVersion } from "#state/storage/seen-version.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import { adoptUnitName, bookDueRefill } from "../limits/budget-booking.ts";
import { removeBudget } from "../limits/budgets.ts";
import { isStale, nextVersion } from "../optimistic-locking.ts";
import { appendAuditRow } from "../reports/audit.ts";
import { relinkGroup } from "./group-links.ts";

export interface UnitCommands {
  /** Adds or changes a site, group, department or activity. An empty string removes a field. */
  "set-unit": {
    input: {
      unit: Pick<Unit, "kind" | "name"> & Partial<Omit<Unit, "closed">> & { closed?: boolean };
    } & SeenVersion;
    answer: Unit;
  };
  /**
   * Removes a unit with all that is set for it. Users keep its name in their records. `onlyRecord` takes back the
   * making of its record, and leaves what was set for its name before.
   */
  "remove-unit": { input: { kind: UnitKind; unit: string; onlyRecord?: true }; answer: Done };
}

export const unitCommands: CommandTable<UnitCommands> = {
  "set-unit": {
    decide: setUnit,
    observer: "administrator",
    // A list or directory closes and reopens its own units, in the name of whoever had it read.
    permission: ({ unit: { kind: _kind, name: _name, source, closed: _closed, ...rest } }) => {
      // Making a group staff frees its members from the limits of pupils, at every site.
      if (rest.audience) return "administrator";
      return source !== undefined && Object.keys(rest).length === 0 ? "people.import" : "local.change";
    },
    offline: "never",
    repeat: "by-id",
  },
  "remove-unit": { decide: removeUnit, ...usualRules.operator("local.change") },
};

type Command<N extends keyof UnitCommands> = CommandOf<UnitCommands, N>;

export function setUnit(command: Command<"set-unit">, view: View): Unit | Refusal {
  const { kind, name } = command.unit;
  const before = view.get(keys.unit(kind, name));
  if (isStale(command, before)) return refuse("changed-meanwhile", { kind, name });
  if (namesNewField(unitFields, command.unit) && !isEveryBoxUpdated(view)) return refuse("upgrade-under-way");
  const { manager } = command.unit;
  if (manager !== undefined && manager !== "" && view.get(keys.user(manager))?.closed !== false)
    return notFound("user", manager);
  const unit = withoutEmpty<Unit>({ ...before, ...command.unit, version: nextVersion(before) });
  const refused = kind === "group" ? relinkGroup(view, name, before ?? {}, unit) : undefined;
  if (refused) return refused;
  // A closed unit gets no refills, so those that are due go by how it stood until now.
  if ((kind === "department" || kind === "activity") && unit.closed !== before?.closed)
    bookDueRefill(view, budgetAccount({ kind, name }));
  view.put(keys.unit(kind, name), unit);
  if (kind === "department" || kind === "activity") adoptUnitName(view, { kind, name });
  appendAuditRow(view, command, `${kind} changed`, name, Object.keys(command.unit).slice(2).join(", "));
  return unit;
}

/** Deletes the record of a unit, and its budget, which must be empty. Users who belong to it are not changed. */
function removeUnit({ kind, unit: name, ...command }: Command<"remove-unit">, view: View): Done | Refusal {
  const inUse = (kind === "department" || kind === "activity") && removeBudget(view, command, { kind, name });
  if (inUse) return inUse;
  const before = view.get(keys.unit(kind, name));
  // A unit without a record can still have settings, which go with it.
  if (!before && command.onlyRecord) return done;
  const refused = before && kind === "group" ? relinkGroup(view, name, before, {}) : undefined;
  if (refused) return refused;
  view.deleteExisting(keys.unit(kind, name));
  appendAuditRow(view, command, `${kind} removed`, name);
  return done;
}
