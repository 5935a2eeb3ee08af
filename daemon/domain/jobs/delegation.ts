// Delegations: a user lets another user release their waiting documents, until a date or for good.
import { type Actor, isUser } from "../access/actor.ts";
import type { UserId } from "../ids.ts";
import { isUserActive, type User } from "../people/user.ts";
import { type Refusal, refuse } from "../refusal.ts";
import { dayMs } from "../time-units.ts";
import { isOwnerOnly, isUnverifiedMail, type Job } from "./job.ts";

export interface Delegation {
  /** Owner of the documents, who pays for them. */
  readonly from: UserId;
  readonly to: UserId;
  /** When the delegation expires, in ms since 1970. */
  readonly endsAt: number;
  readonly createdAt: number;
}

/** The end of a delegation that is valid until somebody revokes it: the first day of the year 9999. */
export const noDelegationEnd = 253_370_764_800_000;

/** The latest last day that can be typed: a little over a year ahead, to catch typing mistakes. */
export const maxDelegationMs = 400 * dayMs;

/** Says whether a delegation exists and has not ended. It ends for good when either of its two people leaves. */
export const isDelegationActive = (
  delegation: Delegation | undefined,
  now: number,
  findUser: (id: UserId) => User | undefined,
): delegation is Delegation =>
  delegation !== undefined &&
  now < delegation.endsAt &&
  [delegation.from, delegation.to]
    .map(findUser)
    .every((user) => user && isUserActive(user, now) && (user.returnedAt ?? 0) <= delegation.createdAt);

/** Whether a delegate may release this job. Confidential, PIN-protected, ownerless and unverified ones are excluded. */
export const isShareable = (job: Pick<Job, "confidential" | "pin" | "sender" | "source">): boolean =>
  !job.confidential && job.pin === undefined && job.sender.user !== undefined && !isUnverifiedMail(job);

/** Refuses a private job to all but its owner, and an unverified mail to a queue that prints by itself. */
export function checkReleaser(job: Job, by: Actor, owner: User | undefined): Refusal | undefined {
  if (by.kind === "box")
    return isOwnerOnly(job) || isUnverifiedMail(job) ? refuse("strength-too-low") : undefined;
  return isUser(by, owner) ? undefined : refuseIfOwnerOnly(job);
}

export const refuseIfOwnerOnly = (job: Job): Refusal<"account-authorization-failed"> | undefined =>
  isOwnerOnly(job) && job.sender.user ? refuse("account-authorization-failed", { ownerOnly: 1 }) : undefined;
