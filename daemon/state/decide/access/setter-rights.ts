// Finds the rights with which the sender of a command sets or confirms a user's credential.
import type { Actor } from "#domain/access/actor.ts";
import { intersectRights } from "#domain/access/credential-trust.ts";
import { hasPermission } from "#domain/access/role-permissions.ts";
import { defined } from "#domain/defined.ts";
import type { UserId } from "#domain/ids.ts";
import type { SetterRights } from "#domain/people/user.ts";
import { listBrowserCredentials } from "#state/access/trusted-credentials.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { findOperator, isSamePerson, releasesEverywhere } from "./limited-operators.ts";

/** Whoever can sign in as a user may be the one who acts in their name. */
export function findOwnRights(
  view: View,
  id: UserId,
  list = listBrowserCredentials,
): SetterRights | undefined {
  const user = view.getStored(keys.user(id));
  return user && intersectRights(list(view.earlier, user).map(({ rights }) => rights));
}

/** Returns undefined for the box and for whoever may give every role. */
export function findSetter(view: View, by: Actor, id: UserId): SetterRights | "self" | undefined {
  if (by.kind === "user") return "self";
  const operator = findOperator(view.earlier, by);
  if (operator === "unlimited") return undefined;
  if (operator === undefined) return {};
  if (isSamePerson(operator, { id })) return "self";
  const givesRoles = "user" in operator && hasPermission(operator.user, "roles.give");
  return {
    ...(givesRoles ? defined({ givesRolesIn: operator.user.scope }) : {}),
    ...(releasesEverywhere(operator) ? { releasesAll: true } : {}),
  };
}
