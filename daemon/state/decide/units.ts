// Sites, groups, departments and activities: set, changed, forgotten.
import { type Refusal, refuse } from "../../domain/refusal.ts";
import type { Unit, UnitKind } from "../../domain/unit.ts";
import { keys } from "../keys.ts";
import type { SeenVersion } from "../seen-version.ts";
import type { View } from "../view.ts";
import { audit } from "./audit.ts";
import type { CommandOf, CommandTable } from "./command-table.ts";
import { withoutEmpty } from "./emptied.ts";
import { isStale, nextVersion } from "./versions.ts";

export interface UnitCommands {
  /** Adds or changes a site, group, department or activity. An empty text takes the field away. */
  "set-unit": {
    input: {
      unit: Pick<Unit, "kind" | "name"> & Partial<Omit<Unit, "closed">> & { closed?: boolean };
    } & SeenVersion;
    answer: Unit;
  };
  /** Forgets what was set for a unit. The word stays on the people who have it. */
  "remove-unit": { input: { kind: UnitKind; unit: string }; answer: { done: true } };
}

export const unitCommands: CommandTable<UnitCommands> = {
  "set-unit": {
    decide: setUnit,
    level: 2,
    observer: "administrator",
    permission: "administrator",
    offline: "never",
    repeat: "by-id",
  },
  "remove-unit": {
    decide: removeUnit,
    level: 2,
    observer: "administrator",
    permission: "administrator",
    offline: "never",
    repeat: "by-id",
  },
};

type Command<N extends keyof UnitCommands> = CommandOf<UnitCommands, N>;

/** Adds or changes a site, a group, a department or an activity. Its manager must be a user who is not closed. */
function setUnit(command: Command<"set-unit">, view: View): Unit | Refusal {
  const { kind, name } = command.unit;
  const before = view.get(keys.unit(kind, name));
  if (isStale(command, before)) return refuse("changed-meanwhile", { kind, name });
  const { manager } = command.unit;
  if (manager !== undefined && manager !== "" && view.get(keys.user(manager))?.closed !== false)
    return refuse("no-such-thing", { kind: "user", name: manager });
  const unit = withoutEmpty<Unit>({ ...before, ...command.unit, version: nextVersion(before) });
  view.put(keys.unit(kind, name), unit);
  audit(view, command, `${kind} changed`, name, Object.keys(command.unit).slice(2).join(", "));
  return unit;
}

/** Forgets the record of a unit. Users who belong to it are not changed. */
function removeUnit({ kind, unit: name, ...command }: Command<"remove-unit">, view: View): { done: true } {
  if (!view.get(keys.unit(kind, name))) return { done: true };
  view.delete(keys.unit(kind, name));
  audit(view, command, `${kind} removed`, name);
  return { done: true };
}
