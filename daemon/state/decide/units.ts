// Sites, groups, departments and activities: set, changed, forgotten.
import { type Refusal, refuse } from "../../domain/refusal.ts";
import type { Unit } from "../../domain/unit.ts";
import type { Command } from "../commands.ts";
import { keys } from "../keys.ts";
import type { View } from "../view.ts";
import { audit } from "./users.ts";
import { isStale, nextVersion } from "./versions.ts";
import { withoutEmpty } from "./emptied.ts";

/** Adds or changes a site, a group, a department or an activity. Its manager must be a user who is not closed. */
export function setUnit(command: Command<"set-unit">, view: View): Unit | Refusal {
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
export function removeUnit(
  { kind, unit: name, ...command }: Command<"remove-unit">,
  view: View,
): { done: true } {
  if (!view.get(keys.unit(kind, name))) return { done: true };
  view.delete(keys.unit(kind, name));
  audit(view, { kind, unit: name, ...command }, `${kind} removed`, name);
  return { done: true };
}
