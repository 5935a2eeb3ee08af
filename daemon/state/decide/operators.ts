// Permissions of operators, judged from the records: the roles of who asks, and the site and department of the person concerned.
import { isKeyOver, keyOfActor } from "../../domain/api-key.ts";
import type { JobId, UserId } from "../../domain/ids.ts";
import {
  hasPermission,
  isPartOf,
  isWithin,
  mayChangePrinter,
  programs,
  type Reach,
  reachOf,
  scopesHave,
  type Permission,
} from "../../domain/permissions.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import { isAdministrator, isPresent, type RoleScope, type User } from "../../domain/user.ts";
import type { Command } from "../commands.ts";
import { keys } from "../keys.ts";
import type { Stamp, View } from "../view.ts";
import { apiKeyOf } from "./api-keys.ts";
import type { PermissionRule } from "./command-table.ts";
import { endingOf } from "./ending.ts";
import type { EarlierRows } from "./repeat.ts";

const notAllowed = refuse("account-authorization-failed");

/** Reason why an operator may not request the command. Programs that come with the token or by the socket may request all. */
export function refusesOperator(
  command: Command,
  permission: PermissionRule,
  view: View,
  stamp: Stamp,
  past: EarlierRows,
): Refusal | undefined {
  const { by } = command;
  if (by.kind !== "operator" || programs.has(by.name) || permission === "none") return undefined;
  const key = keyOfActor(by.name);
  if (key !== undefined) return refusesKey(command, permission, key, view, stamp);
  const id = view.get(keys.login("local", by.name));
  const user = id === undefined ? undefined : view.get(keys.user(id));
  // The name of a program.
  if (!user) return undefined;
  if (!isPresent(user, stamp.at) || permission === "administrator")
    return isAdministrator(user) ? undefined : notAllowed;
  if (isAdministrator(user)) return shutsOut(command, user) ? refuse("shuts-you-out") : undefined;
  if (!hasPermission(user, permission)) return notAllowed;
  if (permission === "printers.change") return refusesPrinter(command, view, reachOf(user, permission, []));
  const isSeen = (person: Pick<User, "site" | "department"> | undefined): boolean => {
    const department = person?.department;
    const isHead =
      department !== undefined && view.get(keys.unit("department", department))?.manager === user.id;
    const reach = reachOf(user, permission, isHead ? [department] : []);
    return reach === "everywhere" || (person !== undefined && isWithin(reach, person));
  };
  for (const person of concerned(command, view, past)) if (!isSeen(person)) return unseen(command);
  return refusesTaking(command, permission, view, user, isSeen);
}

/** A key acts within its scopes, and takes over no user who has a role. */
function refusesKey(
  command: Command,
  required: Permission | "administrator",
  name: string,
  view: View,
  { at }: Stamp,
): Refusal | undefined {
  const key = apiKeyOf(view, name);
  if (!key || isKeyOver(key, at)) return notAllowed;
  if (key.scopes.includes("administrator")) return undefined;
  const permission = addsCountedPrinter(command) ? "prints.count" : required;
  if (permission === "administrator" || !scopesHave(key.scopes, permission, false)) return notAllowed;
  const isOfPeople = permission === "people.change" || permission === "cards.change";
  const roles = isOfPeople && "user" in command ? view.get(keys.user(command.user))?.roles : undefined;
  return (roles ?? []).length > 0 ? notAllowed : undefined;
}

/** Says whether the command adds the printer that a log names, and replaces none. */
const addsCountedPrinter = (command: Command): boolean =>
  command.name === "set-printer" && command.version === 0 && command.uri.startsWith("counted:");

/** Says whether an administrator would lose everything by their own act: there may be no other to give it back. */
function shutsOut(command: Command, { id }: User): boolean {
  if (!("user" in command) || command.user !== id) return false;
  if (command.name === "close-user" || command.name === "erase-user") return true;
  if (command.name !== "change-user") return false;
  const { roles, scope = {}, endsAt } = command.change;
  const isLess = roles !== undefined && !roles.includes("administrator");
  return isLess || Object.values(scope).some((units) => units.length > 0) || (endsAt ?? 0) > 0;
}

/** People whose affairs the command changes. undefined: an unknown user, or a job without an owner. None: it concerns no person. */
function concerned(
  command: Command,
  view: View,
  past: EarlierRows,
): readonly (Pick<User, "site" | "department"> | undefined)[] {
  if (command.name === "add-user") return [command];
  const person = (id: UserId | undefined): User | undefined =>
    id === undefined ? undefined : view.get(keys.user(id));
  const owner = (id: JobId): User | undefined =>
    person((view.get(keys.job(id))?.sender ?? endingOf(view, id, past))?.user);
  return [
    ...("job" in command && typeof command.job === "string" ? [owner(command.job)] : []),
    ...("user" in command ? [person(command.user)] : []),
  ];
}

/** Keeps those who answer for a site to its printers: others do not exist, and none is sent away. */
function refusesPrinter(command: Command, view: View, reach: Reach): Refusal | undefined {
  if (!("printer" in command) || typeof command.printer !== "string") return undefined;
  const before = view.get(keys.printer(command.printer));
  if (before && !mayChangePrinter(reach, before))
    return refuse("no-such-thing", { kind: "printer", name: command.printer });
  const site = (command.name === "set-printer" ? command.site : undefined) ?? before?.site ?? "";
  return mayChangePrinter(reach, { site })
    ? undefined
    : refuse("bad-input", { field: "site", detail: "outside" });
}

/** Refuses as if the subject did not exist. */
const unseen = (command: Command): Refusal => {
  if ("job" in command) return refuse("job-not-found");
  if (command.name === "add-user") return refuse("bad-input", { field: "site", detail: "outside" });
  return refuse("no-such-thing", { kind: "user", name: "user" in command ? command.user : "" });
};

/** Keeps roles from growing: an operator gives no role or scope that they lack, and takes over no user who has more. */
function refusesTaking(
  command: Command,
  permission: Permission,
  view: View,
  asker: User,
  isSeen: (person: Pick<User, "site" | "department">) => boolean,
): Refusal | undefined {
  if (permission !== "people.change" && permission !== "cards.change" && permission !== "roles.give")
    return undefined;
  const before = "user" in command ? view.get(keys.user(command.user)) : undefined;
  if (!before) return undefined;
  const has = ({ roles = [], scope }: { roles?: User["roles"]; scope?: RoleScope }): boolean =>
    roles.length === 0 || (hasPermission(asker, "roles.give") && isPartOf(scope, asker.scope));
  if (before.id !== asker.id && !has(before)) return notAllowed;
  if (command.name !== "change-user") return undefined;
  const after = { ...before, ...command.change };
  if (permission === "roles.give" && !has(after)) return notAllowed;
  return isSeen(after) ? undefined : refuse("bad-input", { field: "site", detail: "outside" });
}
