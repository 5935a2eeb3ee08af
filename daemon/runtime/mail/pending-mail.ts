// A mail that waits in the queue: when its turn comes, and what a failure does to it. Pure.
import { dayMs, minuteMs } from "../../domain/time-units.ts";
import { isAboutOneMail, type MailFailure } from "./mail-failure.ts";
import type { Haste } from "./server-pace.ts";
import type { Mail } from "./smtp.ts";

export interface QueueOptions {
  /** Pass the same `id` if the same mail may be queued twice. */
  readonly id?: string;
  /** A mail that somebody is waiting for passes all others, and all others pass a bulk. */
  readonly priority?: "awaited" | "bulk";
  /** When the mail's link or code stops working, in ms since 1970. It is not sent after that. */
  readonly expiresAt?: number;
  /** When an undelivered mail is deleted with its address, instead of staying listed. */
  readonly forgetAt?: number;
  /** The word by which the mail can be withdrawn. */
  readonly topic?: string;
}

/** A mail that is not delivered yet. */
export interface PendingMail extends QueueOptions {
  readonly id: string;
  readonly mail: Mail;
  /** When the mail was queued, in ms since 1970. */
  readonly at: number;
  readonly tries: number;
  /** How many of the tries failed because of the server or the account. These do not count against the mail. */
  readonly excusedTries?: number;
  /** The server refuses this mail as if it refused the sender, but takes others. So it goes after them. */
  readonly goesLast?: boolean;
  readonly nextAt: number;
  /** Why the last attempt failed. */
  readonly failure?: MailFailure;
  /** True once the whole mail was sent without an answer. */
  readonly mayHaveArrived?: boolean;
  /** When delivery was given up. */
  readonly failedAt?: number;
}

/** Retry delays for a mail that is put off. They total two days, so that it survives a weekend. */
const retryDelaysMs = [1, 5, 15, 60, 240, 480, 960, 1200].map((minutes) => minutes * minuteMs);
/** Mails name people and documents, so they do not wait for ever for a server that nobody repairs. */
const maxWaitMs = 30 * dayMs;

export const rankOf = ({ priority }: PendingMail): number => ["awaited", undefined, "bulk"].indexOf(priority);

/** The server may have been repaired during its pause, so an awaited mail gets one early try. */
export function hasteOf({ priority, tries }: Pick<PendingMail, "priority" | "tries">): Haste {
  if (priority !== "awaited") return "none";
  return tries === 0 ? "cuts-pause" : "skips-gap";
}

/** Says whether a failure pauses the whole queue, instead of counting against the mail that met it. */
export const isExcused = (failure: MailFailure): boolean =>
  !isAboutOneMail(failure) && !failure.mayHaveArrived && failure.problem !== "not-set-up";

export function applyFailure(pending: PendingMail, failure: MailFailure, now: number): PendingMail {
  const { tries, excusedTries = 0 } = pending;
  const tried = { ...pending, failure, tries: tries + 1 };
  if (isExcused(failure)) return { ...tried, excusedTries: excusedTries + 1 };
  // One lost answer may mean a lost mail. A server that never answers would get a copy at every try.
  if (failure.mayHaveArrived && pending.mayHaveArrived)
    return { ...tried, failure: { problem: "unconfirmed", told: "", isFinal: true }, failedAt: now };
  const delayMs = retryDelaysMs[tries - excusedTries];
  if (failure.isFinal || delayMs === undefined) return { ...tried, failedAt: now };
  return { ...tried, nextAt: now + delayMs, ...(failure.mayHaveArrived && { mayHaveArrived: true }) };
}

/** Returns why a mail has waited too long, if it has. `refusal` is why no server takes mail. */
export function findReasonToGiveUp(
  { at, expiresAt }: PendingMail,
  refusal: MailFailure | undefined,
  now: number,
): MailFailure | undefined {
  if (expiresAt !== undefined && now >= expiresAt) return { problem: "expired", told: "", isFinal: true };
  return now - at >= maxWaitMs && refusal?.problem !== "busy" ? refusal : undefined;
}
