// Finds the people who may approve a print.

import type { UserId } from "#domain/ids.ts";
import type { NamedPerson } from "#domain/limits/people-in-rules.ts";
import { type Approver, isSameApprover } from "#domain/limits/print-approval.ts";
import type { Rule, RuleBook } from "#domain/limits/print-rule.ts";
import { entryOf, includesGroup } from "#domain/people/group-nesting.ts";
import { gotLoginBy, noSpanEnd } from "#domain/people/login-spans.ts";
import { isUserActive, type User } from "#domain/people/user.ts";
import { notFound, type Refusal } from "#domain/refusal.ts";
import { groupsOf, readNesting } from "../people/groups.ts";
import { findStoredGroup } from "../people/units.ts";
import { keys } from "../storage/keys.ts";
import type { TimedReader } from "../storage/transaction-view.ts";
import { readRuleBook } from "./rule-books.ts";

/** The most approvers of one request who get a mail. All of them see the request in the portal. */
export const maxNotifiedApprovers = 20;

/** Lists those of these people who are active and are not the job's owner. */
const listOthers = (view: TimedReader, owner: User, ids: readonly (UserId | undefined)[]): User[] =>
  [...new Set(ids)].flatMap((id) => {
    const user = id === undefined || id === owner.id ? undefined : view.get(keys.user(id));
    return user && isUserActive(user, view.at) ? [user] : [];
  });

/** For reading more records than a transaction can have as conditions, such as a person's thousand groups. */
const toUncheckedReader = (view: TimedReader): TimedReader => ({
  at: view.at,
  today: view.today,
  get: (key) => (view.peek ? view.peek(key) : view.get(key)),
});

/** In rules without ids, a login means whoever had it at this time. */
export const findNamingTime = (book: RuleBook | undefined, login: string): number =>
  entryOf(book?.namedAt ?? {}, login) ?? book?.at ?? noSpanEnd;

/** Finds the person whom a rule names as its approver. */
export function findApprover(view: TimedReader, { login, user }: NamedPerson): User | undefined {
  const records = toUncheckedReader(view);
  const id = user ?? records.get(keys.login("local", login));
  const found = id ? records.get(keys.user(id)) : undefined;
  const isMeant = found && (user || gotLoginBy(found, login, findNamingTime(view.get(keys.rules), login)));
  return isMeant ? found : undefined;
}

function listDepartmentHeads(view: TimedReader, owner: User): User[] {
  const unit =
    owner.department === undefined ? undefined : view.get(keys.unit("department", owner.department));
  return listOthers(view, owner, [unit?.manager]);
}

/**
 * Lists the heads of the owner's own groups. Without any, the head of the department is taken, since a class
 * can be a department, and then the heads of the groups further up.
 */
function listClassHeads(view: TimedReader, owner: User): User[] {
  const { groups = [], department } = owner;
  const records = toUncheckedReader(view);
  const headsOf = (names: readonly string[]): User[] =>
    listOthers(
      records,
      owner,
      names.map((name) => findStoredGroup(view, name)?.manager),
    );
  const ofDepartment = department === undefined ? [] : readNesting(view).groupsOfDepartment(department);
  const nearest = headsOf([...ofDepartment, ...groups]);
  const next = nearest.length > 0 ? nearest : listDepartmentHeads(view, owner);
  return next.length > 0 ? next : headsOf(groupsOf(view, owner));
}

/**
 * Lists who may answer for a job of `owner`. A decision cannot search for the members of a group, so it picks
 * them from `candidates`.
 */
export function listApprovers(
  view: TimedReader,
  approver: Approver,
  owner: User,
  candidates: readonly UserId[],
): readonly User[] {
  switch (approver.kind) {
    case "person":
      return listOthers(view, owner, [findApprover(view, { login: approver.name, user: approver.user })?.id]);
    case "group":
      return listOthers(view, owner, candidates).filter((user) =>
        includesGroup(groupsOf(view, user), approver.name),
      );
    case "department-head":
      return listDepartmentHeads(view, owner);
    case "class-head":
      return listClassHeads(view, owner);
  }
}

/** Whether a person may answer a request: a rule that is on still names them, and the job is not their own. */
export function mayApprove(view: TimedReader, approver: Approver, owner: User, user: UserId): boolean {
  const asked = findAsked(readRuleBook(view)?.rules.filter(({ off }) => !off) ?? [], approver);
  return asked !== undefined && listApprovers(view, asked, owner, [user]).some(({ id }) => id === user);
}

/** Finds an approver as these rules name them. */
const findAsked = (rules: readonly Rule[], approver: Approver): Approver | undefined =>
  rules
    .flatMap(({ action }) => (action.do === "approve" ? action.approver : []))
    .find((each) => isSameApprover(each, approver));

/** Returns the name by which the owner knows who is asked, or undefined if there is nobody. */
export function nameApprover(view: TimedReader, approver: Approver, owner: User): string | undefined {
  if (approver.kind === "group") return findStoredGroup(view, approver.name)?.title ?? approver.name;
  const names = listApprovers(view, approver, owner, []).map(({ name, login }) => name || login);
  return names.slice(0, 3).join(", ") || undefined;
}

/** Refuses rules that name an unknown person. A person who has left since an earlier version blocks no change. */
export function checkApproversExist(
  view: TimedReader,
  rules: readonly Rule[],
  earlier: readonly Rule[],
): Refusal | undefined {
  for (const { action } of rules) {
    if (action.do !== "approve" || action.approver.kind !== "person") continue;
    const { name, user } = action.approver;
    if (!user && !findAsked(earlier, action.approver) && !view.get(keys.login("local", name)))
      return notFound("user", name);
  }
  return undefined;
}
