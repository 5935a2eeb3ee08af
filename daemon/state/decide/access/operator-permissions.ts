// Checks an operator's permission for a command, from their roles and the affected user's site and
// department.
import { isTrustedProgram } from "#domain/access/actor.ts";
import { type ApiKey, isKeyExpired } from "#domain/access/api-key.ts";
import {
  hasPermission,
  isWithinReach,
  mayChangePrinter,
  type Permission,
  type Reach,
  reachOf,
  scopesGrantPermission,
} from "#domain/access/role-permissions.ts";
import type { JobId, UserId } from "#domain/ids.ts";
import { isAdministrator, isUserActive, type User } from "#domain/people/user.ts";
import { badInput, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { actsAsHead } from "#state/access/trusted-credentials.ts";
import type { Command } from "#state/commands.ts";
import { findActingKey, findActingUser } from "#state/people/people-behind.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import type { PermissionRule } from "../command-table.ts";
import { findJobEndRow } from "../jobs/job-ending.ts";
import { checkNotAbove, type LimitedOperator } from "./limited-operators.ts";

const notAllowed = refuse("account-authorization-failed");

/**
 * Refuses a command that the operator may not request. Programs that use the API token or the local socket
 * may request anything.
 */
export function checkOperatorPermission(
  command: Command,
  rule: PermissionRule,
  view: View,
): Refusal | undefined {
  const { by } = command;
  if (by.kind !== "operator" || isTrustedProgram(by) || rule === "none") return undefined;
  const permission = printsOrder(command, view) ? "orders.handle" : rule;
  const key = findActingKey(view, by);
  if (key) return checkApiKeyScopes(command, permission, key, view);
  const user = findActingUser(view, by);
  // An operator who was closed or erased since their request has no rights.
  if (!user || !isUserActive(user, view.at)) return notAllowed;
  if (permission === "administrator") return isAdministrator(user) ? undefined : notAllowed;
  if (isAdministrator(user)) return locksSelfOut(command, user) ? refuse("shuts-you-out") : undefined;
  if (!hasPermission(user, permission)) return notAllowed;
  if (permission === "printers.change")
    return checkPrinterReach(command, view, reachOf(user, permission, []));
  const isInReach = (person: Pick<User, "site" | "department"> | undefined): boolean => {
    const department = person?.department;
    const unit = department === undefined ? undefined : view.get(keys.unit("department", department));
    const reach = reachOf(
      user,
      permission,
      department && unit && actsAsHead(view, user, unit) ? [department] : [],
    );
    return reach === "everywhere" || (person !== undefined && isWithinReach(reach, person));
  };
  for (const person of listAffectedUsers(command, view))
    if (!isInReach(person)) return refuseAsUnknown(command);
  const moved = command.name === "change-user" ? view.get(keys.user(command.user)) : undefined;
  if (command.name === "change-user" && moved && !isInReach({ ...moved, ...command.change }))
    return badInput("site", "outside");
  return checkNamedUser(command, permission, view, { user });
}

/** Whether the command prints the job of an order, or says where its rest begins. */
const printsOrder = (command: Command, view: View): boolean =>
  (command.name === "reserve" || command.name === "change-job") &&
  view.get(keys.job(command.job))?.order !== undefined;

function checkApiKeyScopes(
  command: Command,
  required: Permission | "administrator",
  key: ApiKey,
  view: View,
): Refusal | undefined {
  if (isKeyExpired(key, view.at)) return notAllowed;
  if (key.scopes.includes("administrator")) return undefined;
  const permission = addsCountedPrinter(command) ? "prints.count" : required;
  if (permission === "administrator" || !scopesGrantPermission(key.scopes, permission, false))
    return notAllowed;
  return checkNamedUser(command, permission, view, { key });
}

/** Whether the command adds a new printer for an imported print log. */
const addsCountedPrinter = (command: Command): boolean =>
  command.name === "set-printer" && command.version === 0 && command.uri.startsWith("counted:");

/** Whether an administrator would remove their own access, which nobody might be left to restore. */
function locksSelfOut(command: Command, { id }: User): boolean {
  if (!("user" in command) || command.user !== id) return false;
  if (command.name === "close-user" || command.name === "erase-user") return true;
  if (command.name !== "change-user") return false;
  const { roles, scope = {}, endsAt } = command.change;
  const losesAdministrator = roles !== undefined && !roles.includes("administrator");
  return losesAdministrator || Object.values(scope).some((units) => units.length > 0) || (endsAt ?? 0) > 0;
}

/** A voucher is its bearer's at any site. It is paid whole, so the visit that it passes through keeps its balance. */
export const paysOutVoucher = (command: Command): boolean =>
  command.name === "pay-out-cash" && Boolean(command.voucher);

/** Lists the users whom a command affects, with undefined for an unknown user or an unowned job. */
function listAffectedUsers(
  command: Command,
  view: View,
): readonly (Pick<User, "site" | "department"> | undefined)[] {
  if (command.name === "add-user") return [command];
  if (paysOutVoucher(command)) return [];
  const person = (id: UserId | undefined): User | undefined =>
    id === undefined ? undefined : view.get(keys.user(id));
  const owner = (id: JobId): User | undefined =>
    person((view.get(keys.job(id))?.sender ?? findJobEndRow(view, id))?.user);
  return [
    ...("job" in command && typeof command.job === "string" ? [owner(command.job)] : []),
    ...("user" in command ? [person(command.user)] : []),
  ];
}

/** To an operator of one site, other sites' printers appear not to exist, and none can be moved there. */
function checkPrinterReach(command: Command, view: View, reach: Reach): Refusal | undefined {
  if (!("printer" in command) || typeof command.printer !== "string") return undefined;
  const before = view.get(keys.printer(command.printer));
  if (before && !mayChangePrinter(reach, before)) return notFound("printer", command.printer);
  const site = (command.name === "set-printer" ? command.site : undefined) ?? before?.site ?? "";
  return mayChangePrinter(reach, { site }) ? undefined : badInput("site", "outside");
}

const refuseAsUnknown = (command: Command): Refusal => {
  if ("job" in command) return refuse("job-not-found");
  if (command.name === "add-user") return badInput("site", "outside");
  return notFound("user", "user" in command ? command.user : "");
};

/**
 * Permissions with which staff serve everybody, also those who have more rights: a cashier tops up an
 * administrator's account. Under any other permission, such a person is out of the operator's reach.
 */
const servingPermissions: ReadonlySet<Permission> = new Set<Permission>([
  "money.add",
  "money.refund",
  "money.correct",
  "jobs.release",
  "jobs.change",
  "orders.see",
  "orders.handle",
  "prints.count",
]);

/** Commands whose changes to a user's record `escalation.ts` judges field by field. */
const judgedByEffect: ReadonlySet<Command["name"]> = new Set<Command["name"]>([
  "change-user",
  "close-user",
  "sync-person",
  "leave-source",
  "doubt-entry",
]);

/** Refuses a command that names a user who has more rights than the operator. */
function checkNamedUser(
  command: Command,
  permission: Permission,
  view: View,
  operator: LimitedOperator,
): Refusal | undefined {
  if (servingPermissions.has(permission) || judgedByEffect.has(command.name)) return undefined;
  const person = "user" in command && command.user ? view.get(keys.user(command.user)) : undefined;
  return person && checkNotAbove({ ...view.stamp, get: (key) => view.get(key) }, operator, person);
}
