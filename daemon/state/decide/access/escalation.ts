// Keeps operators and API keys from gaining rights through what they change. The checks compare records
// before and after a decision, so they hold for every command, also for one that names a person indirectly.

import type { PrinterName, UserId } from "#domain/ids.ts";
import { listScanTargets, noScanning, rightByScanTarget } from "#domain/jobs/scans/scan.ts";
import { type GroupedPrinter, judgeRight, listNamedPrinters } from "#domain/limits/access-right.ts";
import type { QuotaOwner } from "#domain/limits/quota.ts";
import { yearlyAmount } from "#domain/money/grant-plan.ts";
import { fieldsOfKind } from "#domain/people/person-fields.ts";
import type { User } from "#domain/people/user.ts";
import { parseAccount, splitWindowsNames } from "#domain/people/windows-name.ts";
import { isRefusal, oneFact, type Refusal, refuse } from "#domain/refusal.ts";
import type { Command } from "#state/commands.ts";
import { gainsOfferedPages } from "#state/limits/offering-quotas.ts";
import { judgeStoredRight, listGroupsWithRights, readRightsOf } from "#state/limits/rights.ts";
import { findPlanOfGroups } from "#state/money/grant-plans.ts";
import { listGainedPurses, listOwnPurses } from "#state/money/purse-choice.ts";
import { groupsOf } from "#state/people/groups.ts";
import { calendarOf } from "#state/place-time.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { userOfLogin } from "../users.ts";
import {
  administersDepartmentsOf,
  checkNotAbove,
  findOperator,
  hasMoreRights,
  hasPermissionFor,
  hasPermissionSomewhere,
  isDelegateAbove,
  isSamePerson,
  type LimitedOperator,
  mayGivePurse,
  mayGiveRolesOf,
  type RightsView,
  releasesMoreThan,
} from "./limited-operators.ts";

const notAllowed = refuse("account-authorization-failed");
/** Each variant has a sentence of its own (`daemon/words/problems/refusals.ts`). */
const refuseBecause = (reason: "above" | "groups" | "purses" | "scans", name: string): Refusal =>
  refuse("account-authorization-failed", oneFact(reason, name));

/**
 * Refuses a command, after its decision has written to `view`, if it would let its operator act for somebody
 * who has more rights, hand out a right that the operator lacks, or redirect scans.
 */
export function checkNoEscalation(command: Command, view: View): Refusal | undefined {
  if (command.by.kind !== "operator") return undefined;
  const written = listWritten(view, keys.user("" as UserId)).map((id) => keys.user(id as UserId));
  const checkCommand = commandChecks[command.name] as CommandCheck<Command> | undefined;
  if (written.length === 0 && !checkCommand) return undefined;
  const earlier: RightsView = { ...view.stamp, get: (key) => view.getStored(key) };
  const operator = findOperator(earlier, command.by);
  // Under a name that nobody has, only commands that need no permission get this far.
  if (operator === "unlimited" || operator === undefined) return undefined;
  for (const key of written) {
    const refused = checkUserChange(earlier, operator, earlier.get(key), view.get(key));
    if (refused) return refused;
  }
  return checkNamesakes(view, earlier, operator) ?? checkCommand?.(command, earlier, operator, view);
}

/** Lists what follows `prefix` in each key that the command has written below it. */
const listWritten = (view: View, prefix: string): readonly string[] =>
  [...view.writes.keys()].flatMap((key) => (key.startsWith(prefix) ? [key.slice(prefix.length)] : []));

/** A login that two people share names neither, so a new namesake would shut out whoever had it alone. */
function checkNamesakes(view: View, earlier: RightsView, operator: LimitedOperator): Refusal | undefined {
  for (const key of listWritten(view, keys.namesakes("")).map(keys.namesakes)) {
    const before = earlier.get(key) ?? [];
    for (const id of view.get(key) ?? []) {
      const person = before.includes(id) ? undefined : earlier.get(keys.user(id));
      const refused = person && checkNotAbove(earlier, operator, person);
      if (refused) return refused;
    }
  }
  return undefined;
}

type CommandCheck<C> = (
  command: C,
  earlier: RightsView,
  operator: LimitedOperator,
  after: View,
) => Refusal | undefined;

const checkOwnerNotAbove: CommandCheck<QuotaOwner> = ({ kind, name }, earlier, operator) => {
  const person = kind === "user" ? earlier.get(keys.user(name as UserId)) : undefined;
  return person && checkNotAbove(earlier, operator, person);
};

/** Setting a payer opens a purse, and so can removing one, since a person's own payer hides their groups'. */
const checkOpenedPurses: CommandCheck<UserId> = (id, earlier, operator, after) => {
  const person = earlier.get(keys.user(id));
  if (!person) return undefined;
  const had = ["credit", ...listOwnPurses(earlier, person)];
  return listOwnPurses(after, person).every(
    (purse) => had.includes(purse) || mayGivePurse(earlier, operator, purse),
  )
    ? undefined
    : refuseBecause("purses", person.login);
};

/** An undo gives back what its act took away, which its author may have no right to give. */
const checkRestored: CommandCheck<unknown> = (_, earlier, operator, after) => {
  const people = [keys.payer, keys.budgetMember].flatMap((keyOf) => listWritten(after, keyOf("" as UserId)));
  const printers = listWritten(after, keys.printer("" as PrinterName)) as PrinterName[];
  const widened = printers.find((name) =>
    wouldWidenRights(earlier, name, after.get(keys.printer(name))?.groups ?? []),
  );
  if (widened !== undefined) return refuseBecause("groups", widened);
  return people.map((id) => checkOpenedPurses(id as UserId, earlier, operator, after)).find(isRefusal);
};

/** Checks of what the records of users do not show. */
const commandChecks: { readonly [N in Command["name"]]?: CommandCheck<Command<N>> } = {
  // Also if nothing would change: setting a password signs out its owner's browsers.
  "change-user": ({ user }, earlier, operator) => {
    const person = earlier.get(keys.user(user));
    return person && !isSamePerson(operator, person) && !mayGiveRolesOf(earlier, operator, person)
      ? refuseBecause("above", person.login)
      : undefined;
  },
  "confirm-credentials": ({ user }, earlier, operator) => {
    const person = earlier.get(keys.user(user));
    return person && checkNotAbove(earlier, operator, person);
  },
  "set-delegation": ({ user, to }, earlier, operator) => {
    const owner = earlier.get(keys.user(user));
    const delegate = earlier.get(keys.user(to));
    // A delegate releases the owner's documents, which the operator must be allowed to do as well.
    const mayRelease = (person: User | undefined): boolean =>
      person !== undefined && hasPermissionFor(operator, "jobs.release", person);
    return mayRelease(owner) && mayRelease(delegate) ? undefined : notAllowed;
  },
  "set-payer": ({ owner }, ...context) =>
    checkOwnerNotAbove(owner, ...context) ?? checkOpenedPurses(owner.name as UserId, ...context),
  "set-quota": ({ quota }, ...context) => checkOwnerNotAbove(quota.owner, ...context),
  "set-budget-member": ({ member }, ...context) => checkOpenedPurses(member, ...context),
  "join-users": ({ into }, ...context) => checkOpenedPurses(into, ...context),
  "set-source": ({ source }, earlier) =>
    (earlier.get(keys.source(source.name))?.kind ?? "list") !== "list" ? notAllowed : undefined,
  "set-scanning": ({ scanning }, earlier) => {
    const before = earlier.get(keys.scanning) ?? noScanning;
    const after = { ...before, ...scanning, folder: scanning.folder };
    const isKept = (["to", "folder"] as const).every((field) => isEqual(before[field], after[field]));
    const areListsKept = (["cloudServers", "recipients"] as const).every((field) =>
      isEqual(before[field] ?? [], after[field] ?? []),
    );
    return isKept && areListsKept && isEqual(before.groups ?? {}, after.groups ?? {})
      ? undefined
      : notAllowed;
  },
  "undo-act": checkRestored,
  "set-printer": ({ printer, groups }, earlier) =>
    groups !== undefined && wouldWidenRights(earlier, printer, groups)
      ? refuseBecause("groups", printer)
      : undefined,
};

/** Fields of a user that neither identify them nor open their account. A new field is protected by default. */
const descriptiveFields: ReadonlySet<string> = new Set<keyof User>([
  "name",
  "comment",
  "department",
  "site",
  "groups",
  "activities",
  "optionalActivities",
  "asksActivity",
  "limited",
  "overdraft",
  "language",
  "endsAt",
  "suspension",
  "leavingSince",
  "closed",
  "closedAt",
  "wasUndone",
]);

/** A secretary must not make their own role last longer, or lift their own limits. */
const ownTerms: ReadonlySet<string> = new Set<keyof User>([
  "endsAt",
  "suspension",
  "limited",
  ...fieldsOfKind("limit"),
]);

function checkUserChange(
  view: RightsView,
  operator: LimitedOperator,
  before: User | undefined,
  after: User | undefined,
): Refusal | undefined {
  const changed = before && after ? listChangedFields(before, after) : undefined;
  if (changed?.length === 0) return undefined;
  if (before && !isSamePerson(operator, before)) {
    const isAbove =
      !mayGiveRolesOf(view, operator, before) ||
      // The head of a department gets its reports by mail, even without a role.
      (changed?.includes("email") && !administersDepartmentsOf(view, operator, before)) ||
      (after &&
        changed &&
        opensAccount(after, changed) &&
        (releasesMoreThan(view, before, operator) || isDelegateAbove(view, before, operator)));
    if (isAbove) return refuseBecause("above", before.login);
  }
  if (!after) return undefined;
  const changesOwnTerms = isSamePerson(operator, after) && changed?.some((field) => ownTerms.has(field));
  if (changesOwnTerms && !hasPermissionSomewhere(operator, "roles.give")) return notAllowed;
  const givesRoles = !changed || changed.includes("roles") || changed.includes("scope");
  if (givesRoles && !mayGiveRolesOf(view, operator, after)) return notAllowed;
  if (!mayGiveGroups(view, operator, before, after)) return refuseBecause("groups", after.login);
  if (listGainedPurses(view, before, after).some((purse) => !mayGivePurse(view, operator, purse)))
    return refuseBecause("purses", after.login);
  // Offered pages are money, as a regular grant is, and a person who is new gets both from anyone.
  if (before && !hasPermissionFor(operator, "money.correct", after) && gainsOfferedPages(view, before, after))
    return refuseBecause("groups", after.login);
  const shutOut = findShutOutByAddress(view, after, changed);
  if (shutOut && hasMoreRights(view, shutOut, operator)) return refuseBecause("above", shutOut.login);
  if (takesProtectedLogin(view, operator, before, after)) return notAllowed;
  const isRedirected = changed && redirectsScans(view, after, changed);
  return isRedirected && !hasPermissionFor(operator, "roles.give", after)
    ? refuseBecause("scans", after.login)
    : undefined;
}

/** The Windows name `SCHOOL\boss` would give its holder the documents of whoever has the login `boss`. */
function takesProtectedLogin(
  view: RightsView,
  operator: LimitedOperator,
  before: User | undefined,
  after: User,
): boolean {
  const known = splitWindowsNames(before?.windowsNames);
  return splitWindowsNames(after.windowsNames).some((name) => {
    const holder = known.includes(name) ? undefined : userOfLogin(view, parseAccount(name).account);
    if (!holder || holder.id === after.id) return false;
    return hasMoreRights(view, holder, operator) || !hasPermissionFor(operator, "people.change", holder);
  });
}

/** A mail address that two people share signs in neither. Finds the person who had it alone until now. */
function findShutOutByAddress(
  view: RightsView,
  { id, email, closed }: User,
  changed: readonly string[] | undefined,
): User | undefined {
  const isNew = changed?.some((field) => ["email", "enteredEmail", "sources"].includes(field)) ?? true;
  const holder = isNew && email && !closed ? view.userSigningInBy?.(email) : undefined;
  return holder === undefined || holder === id ? undefined : view.get(keys.user(holder));
}

/** Whether a change could let somebody else sign in as this user. Ending a user's access never does. */
const opensAccount = ({ closed, leavingSince }: User, changed: readonly string[]): boolean =>
  !closed && leavingSince === undefined && changed.some((field) => !descriptiveFields.has(field));

/** Lists the fields that differ, without those that only help Quoin to keep track. */
function listChangedFields(before: User, after: User): readonly string[] {
  const comparable = ({ version: _version, lastActivity: _activity, sources, ...user }: User) =>
    ({ ...user, sources: sources?.map(({ name, id }) => [name, id]) }) as Record<string, unknown>;
  const old = comparable(before);
  const current = comparable(after);
  return Object.keys({ ...old, ...current }).filter((field) => !isEqual(old[field], current[field]));
}

/** Compares stored values. An empty list is the same as none. */
const isEqual = (a: unknown, b: unknown): boolean => JSON.stringify(a ?? []) === JSON.stringify(b ?? []);

/**
 * Whether the operator may give what a person gains by joining or leaving groups. The right "Admin" is given
 * only by an administrator of everything. Free printing and a higher regular grant are money. A person who is
 * new gets the regular grant of their groups from anyone who may add people.
 */
function mayGiveGroups(
  view: RightsView,
  operator: LimitedOperator,
  before: User | undefined,
  after: User,
): boolean {
  const old = groupsOf(view, before);
  const groups = groupsOf(view, after);
  if (isEqual(old, groups)) return true;
  const rights = readRightsOf(view, [...old, ...groups], "every");
  const gains = (right: "admin" | "free"): boolean =>
    listNamedPrinters(rights, [right]).some(
      (printer) =>
        judgeRight(rights, groups, right, printer).allowed &&
        !judgeRight(rights, old, right, printer).allowed,
    );
  if (gains("admin")) return false;
  if (hasPermissionFor(operator, "money.correct", after)) return true;
  const getsMore =
    yearlyAmount(findPlanOfGroups(view, groups), calendarOf(view)) >
    yearlyAmount(findPlanOfGroups(view, old), calendarOf(view));
  return !gains("free") && !(before && getsMore);
}

/** Whether a printer's new groups would give some user group the right "Admin" or free printing there. */
function wouldWidenRights(view: RightsView, name: PrinterName, groups: readonly string[]): boolean {
  const before: GroupedPrinter = view.get(keys.printer(name)) ?? { name };
  return [[], ...listGroupsWithRights(view).map((group) => [group])].some((userGroups) =>
    (["admin", "free"] as const).some((right) => {
      const old = judgeStoredRight(view, userGroups, right, before);
      const now = judgeStoredRight(view, userGroups, right, { name, groups });
      // Without its `never`, a member may have the right through another group.
      return (now.allowed && !old.allowed) || (old.never && !now.never);
    }),
  );
}

/** Whether a change of an existing user sends their scans to another mail address or folder. */
function redirectsScans(view: RightsView, user: User, changed: readonly string[]): boolean {
  const isNew = (field: keyof User): boolean => changed.includes(field) && user[field] !== undefined;
  if (user.closed || !(isNew("email") || isNew("login") || isNew("homeFolder"))) return false;
  const scanning = view.get(keys.scanning) ?? noScanning;
  if (scanning.folder !== undefined && (isNew("login") || isNew("homeFolder"))) return true;
  const rights = readRightsOf(view, groupsOf(view, user), "every");
  const isInUse = scanning.scanners.length > 0 || scanning.to === "mail";
  const mayMail = (printer: GroupedPrinter | undefined): boolean =>
    listScanTargets(scanning, rights, groupsOf(view, user), printer).includes("mail");
  return isNew("email") && isInUse && listNamedPrinters(rights, [rightByScanTarget.mail]).some(mayMail);
}
