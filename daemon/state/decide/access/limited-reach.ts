// Finds the sites and departments to which the sender of a command is limited.

import type { Actor } from "#domain/access/actor.ts";
import { type Reach, reachOf } from "#domain/access/role-permissions.ts";
import { findActingUser } from "#state/people/people-behind.ts";
import type { View } from "#state/storage/transaction-view.ts";
import type { PermissionRule } from "../command-table.ts";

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
  if (by.kind !== "operator") return undefined;
  if (permission === "none" || permission === "administrator") return undefined;
  const operator = findActingUser(view, by);
  const reach = operator && reachOf(operator, permission, []);
  return reach === "everywhere" ? undefined : reach;
}
