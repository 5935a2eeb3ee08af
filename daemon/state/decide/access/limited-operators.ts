// Finds out whose rights stand behind a command, and whether another person has more rights than that.

import { type Actor, isTrustedProgram } from "#domain/access/actor.ts";
import { type ApiKey, isKeyExpired } from "#domain/access/api-key.ts";
import {
  hasPermission,
  isSubScope,
  isWithinReach,
  type Permission,
  reachOf,
  scopesGrantPermission,
} from "#domain/access/role-permissions.ts";
import { budgetOwnerOf, type Purse } from "#domain/limits/purse.ts";
import { isAdministrator, isUserActive, type User } from "#domain/people/user.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import { hasOwnAdminRightAnywhere } from "#state/access/trusted-credentials.ts";
import { isBudgetWithin } from "#state/money/budgets.ts";
import { groupsOf } from "#state/people/groups.ts";
import { findActingKey, findActingUser } from "#state/people/people-behind.ts";
import { keys } from "#state/storage/keys.ts";
import type { Stamp, View } from "#state/storage/transaction-view.ts";

/** A member of staff or an API key that may do some things, but not everything. */
export type LimitedOperator = { readonly user: User } | { readonly key: ApiKey };

/** What the checks of rights read: single records, the time, and three searches. */
export type RightsView = Pick<View, "get" | "at"> &
  Pick<Stamp, "departmentsHeadedBy" | "delegatingOperators" | "userSigningInBy">;

/**
 * Returns `unlimited` for the box, its token and socket, and for administrators of everything and their keys.
 * Returns undefined for whoever is no active user and no valid key.
 */
export function findOperator(view: RightsView, by: Actor): LimitedOperator | "unlimited" | undefined {
  if (by.kind === "box" || isTrustedProgram(by)) return "unlimited";
  const key = findActingKey(view, by);
  if (key && !isKeyExpired(key, view.at)) return key.scopes.includes("administrator") ? "unlimited" : { key };
  const user = findActingUser(view, by);
  if (!user || !isUserActive(user, view.at)) return undefined;
  return isAdministrator(user) ? "unlimited" : { user };
}

export const hasPermissionSomewhere = (operator: LimitedOperator, permission: Permission): boolean =>
  "key" in operator
    ? scopesGrantPermission(operator.key.scopes, permission, false)
    : hasPermission(operator.user, permission);

/** Whether the operator has a permission for this person, at the person's site or department. */
export const hasPermissionFor = (operator: LimitedOperator, permission: Permission, person: User): boolean =>
  "key" in operator
    ? scopesGrantPermission(operator.key.scopes, permission, false)
    : isWithinReach(reachOf(operator.user, permission, []), person);

/**
 * Whether the operator may let people charge a budget or the establishment. That takes the right to allocate to
 * it, which an operator who is limited to sites or departments has only for their own budgets.
 */
export function mayGivePurse(view: RightsView, operator: LimitedOperator, purse: Purse): boolean {
  if ("key" in operator) return scopesGrantPermission(operator.key.scopes, "money.correct", false);
  const owner = budgetOwnerOf(purse);
  const reach = reachOf(operator.user, "money.correct", []);
  return owner ? isBudgetWithin(view, reach, owner) : reach === "everywhere";
}

export const isSamePerson = (operator: LimitedOperator, { id }: Pick<User, "id">): boolean =>
  "user" in operator && operator.user.id === id;

/** Whether the operator could give a person the roles that they have, wherever these roles apply. */
export function mayGiveRolesOf(view: RightsView, operator: LimitedOperator, person: User): boolean {
  const { roles = [], scope } = person;
  if (roles.length === 0) return true;
  if ("key" in operator || !hasPermission(operator.user, "roles.give")) return false;
  if (!isSubScope(scope, operator.user.scope)) return false;
  return !roles.includes("department-head") || administersDepartmentsOf(view, operator, person);
}

/** Whether the operator administers every department that names this person as its head. */
export function administersDepartmentsOf(view: RightsView, operator: LimitedOperator, { id }: User): boolean {
  const headed = view.departmentsHeadedBy?.(id) ?? [];
  return headed.every(
    (department) =>
      "user" in operator && isWithinReach(reachOf(operator.user, "roles.give", []), { department }),
  );
}

/** Whether the operator may release anybody's documents. */
export const releasesEverywhere = (operator: LimitedOperator): boolean =>
  "key" in operator
    ? scopesGrantPermission(operator.key.scopes, "jobs.release", false)
    : reachOf(operator.user, "jobs.release", []) === "everywhere";

/**
 * Whether a person can release anybody's documents at some printer, through the right "Admin" of a group,
 * while the operator cannot. Whoever could sign in as that person would gain this right.
 */
export const releasesMoreThan = (view: RightsView, person: User, operator: LimitedOperator): boolean =>
  !releasesEverywhere(operator) && hasOwnAdminRightAnywhere(view, groupsOf(view, person));

/** Whether a person releases the documents of somebody whose roles the operator could not give. */
export const isDelegateAbove = (view: RightsView, { id }: User, operator: LimitedOperator): boolean =>
  (view.delegatingOperators?.(id) ?? []).some((from) => {
    const owner = view.get(keys.user(from));
    return owner !== undefined && !isSamePerson(operator, owner) && !mayGiveRolesOf(view, operator, owner);
  });

/** Whether a person has rights that the operator lacks. */
export const hasMoreRights = (view: RightsView, person: User, operator: LimitedOperator): boolean =>
  !isSamePerson(operator, person) &&
  (!mayGiveRolesOf(view, operator, person) || releasesMoreThan(view, person, operator));

/** Refuses an operator who wants to act for a person who has more rights, or to export that person's data. */
export const checkNotAbove = (
  view: RightsView,
  operator: LimitedOperator,
  person: User,
): Refusal | undefined =>
  hasMoreRights(view, person, operator)
    ? refuse("account-authorization-failed", { above: person.login })
    : undefined;
