// Finds the sites and departments to which the sender of a command is limited.
import type { Actor } from "#domain/access/actor.ts";
import { programActorNames, type Reach, reachOf } from "#domain/access/role-permissions.ts";
import type { View } from "#state/storage/transaction-view.ts";
import type { PermissionRule } from "../command-table.ts";
import { userOfLogin } from "../users.ts";

/** The sites and departments to which the sender of a command is limited. */
export type LimitedReach = Exclude<Reach, "everywhere">;

/**
 * Returns the sites and departments of the operator who sent a command, or undefined if nothing limits the
 * sender. Department heads only read, so the departments that somebody manages do not count here.
 */
export function findLimitedReach(
  { by }: { readonly by: Actor },
  permission: PermissionRule,
  view: View,
): LimitedReach | undefined {
  if (by.kind !== "operator" || programActorNames.has(by.name)) return undefined;
  if (permission === "none" || permission === "administrator") return undefined;
  const operator = userOfLogin(view, by.name);
  const reach = operator && reachOf(operator, permission, []);
  return reach === "everywhere" ? undefined : reach;
}
