// A suspension keeps a person from printing, copying and scanning. They still sign in to their page, and keep their
// money, cards, documents and roles.
import { dateAt } from "../calendar.ts";
import { defined } from "../defined.ts";
import { type Refusal, refuse } from "../refusal.ts";

/** What an operator enters. */
export interface SuspensionTerms {
  /** The suspended person reads it. */
  readonly reason: string;
  /** The suspension holds to the end of this day. Without it, it holds until it is lifted. */
  readonly lastDay?: string;
}

export interface Suspension extends SuspensionTerms {
  /** The time zone of `lastDay`. */
  readonly zone: string;
  /** In ms since 1970. */
  readonly since: number;
}

type Suspendable = { readonly suspension?: Suspension } | undefined;

/** Returns a user's suspension, unless it has run out. */
export function suspensionOf(user: Suspendable, now: number): Suspension | undefined {
  const suspension = user?.suspension;
  const isOver = suspension?.lastDay !== undefined && dateAt(now, suspension.zone) > suspension.lastDay;
  return isOver ? undefined : suspension;
}

export function refuseIfSuspended(user: Suspendable, now: number): Refusal<"account-suspended"> | undefined {
  const suspension = suspensionOf(user, now);
  return (
    suspension &&
    refuse("account-suspended", { grounds: suspension.reason, ...defined({ on: suspension.lastDay }) })
  );
}

/** The same without the reason, for a refusal that others read too, such as a job's. */
export function refuseIfOwnerSuspended(
  owner: Suspendable,
  now: number,
): Refusal<"account-suspended"> | undefined {
  const suspension = suspensionOf(owner, now);
  return suspension && refuse("account-suspended", defined({ on: suspension.lastDay }));
}

/** A scanner that asks nobody to sign in cannot refuse a scan, so the box withholds it. Earlier scans stay available. */
export function refuseIfScanWithheld(
  owner: Suspendable,
  scannedAt: number,
  now: number,
): Refusal<"account-suspended"> | undefined {
  return scannedAt >= (owner?.suspension?.since ?? 0) ? refuseIfSuspended(owner, now) : undefined;
}
