// Delegations: given, taken back, and what they allow.
import { type Delegation, isInForce, isShareable, longestDelegationMs } from "../../domain/delegation.ts";
import type { PrinterName, UserId } from "../../domain/ids.ts";
import type { Job } from "../../domain/job.ts";
import type { Actor } from "../../domain/ledger.ts";
import { hasPermission, isWithin, reachOf } from "../../domain/permissions.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import { judgeRight } from "../../domain/right.ts";
import { isPresent, type User } from "../../domain/user.ts";
import { keys } from "../keys.ts";
import type { Stamp, View } from "../view.ts";
import { audit } from "./audit.ts";
import type { CommandOf, CommandTable } from "./command-table.ts";

export interface DelegationCommands {
  /** `user` lets `to` release their waiting documents until `endsAt`, ms since 1970. Given again, the new end counts. */
  "set-delegation": { input: { user: UserId; to: UserId; endsAt: number }; answer: Delegation };
  "remove-delegation": { input: { user: UserId; to: UserId }; answer: { done: true } };
}

export const delegationCommands: CommandTable<DelegationCommands> = {
  "set-delegation": {
    decide: setDelegation,
    level: 2,
    observer: "person",
    permission: "people.change",
    offline: "never",
    repeat: "by-id",
  },
  "remove-delegation": {
    decide: removeDelegation,
    level: 2,
    observer: "person",
    permission: "people.change",
    offline: "never",
    repeat: "by-id",
  },
};

type Command<N extends keyof DelegationCommands> = CommandOf<DelegationCommands, N>;

/** Only the owner, or an administrator, gives the documents of a person into other hands. */
const mayGive = ({ by }: Command<"set-delegation" | "remove-delegation">, { login }: User): boolean =>
  by.kind === "operator" || (by.kind === "user" && by.name === login);

/** Gives or renews a delegation between two present users. Its end must be in the future, and within the longest time. */
function setDelegation(command: Command<"set-delegation">, view: View, { at }: Stamp): Delegation | Refusal {
  const from = view.get(keys.user(command.user));
  const to = view.get(keys.user(command.to));
  if (!from || !isPresent(from, at)) return refuse("no-such-thing", { kind: "user", name: command.user });
  if (!to || !isPresent(to, at)) return refuse("no-such-thing", { kind: "user", name: command.to });
  if (!mayGive(command, from)) return refuse("account-authorization-failed");
  if (from.id === to.id) return refuse("bad-input", { field: "login", detail: "self" });
  const { endsAt } = command;
  if (endsAt <= at || endsAt > at + longestDelegationMs)
    return refuse("bad-input", { field: "until", detail: "delegation-end" });
  const delegation: Delegation = { from: from.id, to: to.id, endsAt, createdAt: at };
  view.put(keys.delegation(from.id, to.id), { ...view.get(keys.delegation(from.id, to.id)), ...delegation });
  audit(view, command, "delegation given", from.login, `to ${to.login}`);
  return delegation;
}

/** Ends a delegation; one that does not exist is no refusal. */
function removeDelegation(command: Command<"remove-delegation">, view: View): { done: true } | Refusal {
  const from = view.get(keys.user(command.user));
  const to = view.get(keys.user(command.to));
  if (!view.get(keys.delegation(command.user, command.to))) return { done: true };
  if (from && !mayGive(command, from)) return refuse("account-authorization-failed");
  view.delete(keys.delegation(command.user, command.to));
  audit(view, command, "delegation ended", from?.login ?? command.user, `to ${to?.login ?? command.to}`);
  return { done: true };
}

/**
 * Says whether a user may release a job at a printer: its owner, whom the owner named, an operator of the owner's site or department, or
 * a user whose group has the right "Admin" at that printer. Those others print it as its owner sent it.
 */
export function mayReleaseAsUser(
  view: Pick<View, "get" | "at">,
  job: Job,
  { name }: Actor,
  printer: PrinterName,
): boolean {
  const owner = job.sender.user === undefined ? undefined : view.get(keys.user(job.sender.user));
  if (!owner) return false;
  if (owner.login === name) return true;
  const id = isShareable(job) ? view.get(keys.login("local", name)) : undefined;
  const user = id === undefined ? undefined : view.get(keys.user(id));
  if (!user || !isPresent(user, view.at)) return false;
  return (
    isInForce(view.get(keys.delegation(owner.id, user.id)), view.at) ||
    operatesFor(user, owner) ||
    administers(view, user, printer)
  );
}

/** Says whether a group of the user has the right "Admin" at a printer. */
export function administers(view: Pick<View, "get">, { groups = [] }: User, printer: PrinterName): boolean {
  const rights = view.get(keys.rights);
  const found = view.get(keys.printer(printer));
  return rights !== undefined && found !== undefined && judgeRight(rights, groups, "admin", found).allowed;
}

function operatesFor(user: User, owner: User): boolean {
  if (!hasPermission(user, "jobs.release")) return false;
  return isWithin(reachOf(user, "jobs.release", []), owner);
}
