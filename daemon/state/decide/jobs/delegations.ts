// Decides delegations, and who may release another user's job.

import { isUser } from "#domain/access/actor.ts";
import { hasPermission, isWithinReach, reachOf } from "#domain/access/role-permissions.ts";
import type { PrinterName, UserId } from "#domain/ids.ts";
import {
  type Delegation,
  isDelegationActive,
  isShareable,
  maxDelegationMs,
  noDelegationEnd,
} from "#domain/jobs/delegation.ts";
import type { Job } from "#domain/jobs/job.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { suspensionOf } from "#domain/people/suspension.ts";
import { isUserActive, type User } from "#domain/people/user.ts";
import { badInput, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { isTrustedToRelease, isTrustedWithAdminRight } from "#state/access/trusted-credentials.ts";
import { judgeStoredRight } from "#state/limits/rights.ts";
import { groupsOf } from "#state/people/groups.ts";
import { findActingUser, isActingFor } from "#state/people/people-behind.ts";
import { keys } from "#state/storage/keys.ts";
import type { TimedReader, View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import { appendAuditRow } from "../reports/audit.ts";
import { ownerOfJob } from "../users.ts";

export interface DelegationCommands {
  /**
   * Lets user `to` release the held documents of `user` until `endsAt` (ms since 1970). Repeating the command
   * replaces the end time.
   */
  "set-delegation": { input: { user: UserId; to: UserId; endsAt: number }; answer: Delegation };
  "remove-delegation": { input: { user: UserId; to: UserId }; answer: Done };
}

export const delegationCommands: CommandTable<DelegationCommands> = {
  "set-delegation": { decide: setDelegation, ...usualRules.person("people.change") },
  "remove-delegation": { decide: removeDelegation, ...usualRules.person("people.change") },
};

type Command<N extends keyof DelegationCommands> = CommandOf<DelegationCommands, N>;

const mayDelegate = ({ by }: Command<"set-delegation" | "remove-delegation">, owner: User): boolean =>
  by.kind === "operator" || isUser(by, owner);

function setDelegation(command: Command<"set-delegation">, view: View): Delegation | Refusal {
  const from = view.get(keys.user(command.user));
  const to = view.get(keys.user(command.to));
  if (!from || !isUserActive(from, view.at)) return notFound("user", command.user);
  if (!to || !isUserActive(to, view.at)) return notFound("user", command.to);
  if (!mayDelegate(command, from)) return refuse("account-authorization-failed");
  if (from.id === to.id) return badInput("login", "self");
  if (isActingFor(view, command.by, to.id)) return refuse("account-authorization-failed", { toOneself: 1 });
  if (!isTrustedToRelease(view, to, from))
    return refuse("account-authorization-failed", { untrusted: to.login });
  const { endsAt } = command;
  if (endsAt <= view.at || (endsAt > view.at + maxDelegationMs && endsAt !== noDelegationEnd))
    return badInput("until", "delegation-end");
  const delegation: Delegation = { from: from.id, to: to.id, endsAt, createdAt: view.at };
  view.put(keys.delegation(from.id, to.id), { ...view.get(keys.delegation(from.id, to.id)), ...delegation });
  appendAuditRow(view, command, "delegation given", from.login, `to ${to.login}`);
  return delegation;
}

function removeDelegation(command: Command<"remove-delegation">, view: View): Done | Refusal {
  const from = view.get(keys.user(command.user));
  const to = view.get(keys.user(command.to));
  if (!view.get(keys.delegation(command.user, command.to))) return done;
  if (from && !mayDelegate(command, from)) return refuse("account-authorization-failed");
  view.delete(keys.delegation(command.user, command.to));
  appendAuditRow(
    view,
    command,
    "delegation ended",
    from?.login ?? command.user,
    `to ${to?.login ?? command.to}`,
  );
  return done;
}

/**
 * Whether a user may release a job at a printer. Allowed are the job's owner, the owner's delegate, an
 * operator for the owner's site or department, and a user with the "Admin" right at that printer. Anyone but
 * the owner must print the job as it was sent.
 */
export function mayReleaseAsUser(view: TimedReader, job: Job, by: Actor, printer: PrinterName): boolean {
  const owner = ownerOfJob(view, job);
  if (!owner) return false;
  if (isUser(by, owner)) return true;
  const user = isShareable(job) ? findActingUser(view, by) : undefined;
  if (!user || !isUserActive(user, view.at) || suspensionOf(user, view.at)) return false;
  return (
    (isDelegationActive(view.get(keys.delegation(owner.id, user.id)), view.at, (id) =>
      view.get(keys.user(id)),
    ) &&
      isTrustedToRelease(view, user, owner)) ||
    isOperatorFor(view, user, owner) ||
    hasAdminRightAt(view, user, printer)
  );
}

/** Says whether a group of the user has the right "Admin" at a printer, and the user's credentials open it. */
export function hasAdminRightAt(view: TimedReader, user: User, printer: PrinterName): boolean {
  const found = view.get(keys.printer(printer));
  return (
    found !== undefined &&
    judgeStoredRight(view, groupsOf(view, user), "admin", found).allowed &&
    isTrustedWithAdminRight(view, user, found)
  );
}

function isOperatorFor(view: TimedReader, user: User, owner: User): boolean {
  if (!hasPermission(user, "jobs.release") || !isTrustedToRelease(view, user)) return false;
  return isWithinReach(reachOf(user, "jobs.release", []), owner);
}
