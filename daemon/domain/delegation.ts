// Delegations: a user lets another user release their waiting documents until a date.
import type { UserId } from "./ids.ts";
import type { Job } from "./job.ts";
import { dayMs } from "./time-units.ts";

export interface Delegation {
  /** Owner of the documents, who pays for them. */
  readonly from: UserId;
  readonly to: UserId;
  /** ms since 1970: it ends by itself. */
  readonly endsAt: number;
  readonly createdAt: number;
}

/** Longest delegation: a year with its holidays. A user who needs longer renews it. */
export const longestDelegationMs = 400 * dayMs;

/** Says whether a delegation exists and has not ended. */
export const isInForce = (delegation: Delegation | undefined, now: number): delegation is Delegation =>
  delegation !== undefined && now < delegation.endsAt;

/** Says whether others may be allowed to release a job: not one that its owner keeps to themselves, or that needs a PIN. */
export const isShareable = ({
  confidential,
  pin,
  sender,
}: Pick<Job, "confidential" | "pin" | "sender">): boolean =>
  confidential !== true && pin === undefined && sender.user !== undefined;
