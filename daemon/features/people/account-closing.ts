// Closes users' accounts, on an administrator's request or when the user has left or expired.

import type { Accounting } from "#accounting.ts";
import type { Core } from "#core.ts";
import { isClockInDoubt } from "#domain/boxes/clock-trust.ts";
import type { BoxId } from "#domain/ids.ts";
import { isHeld } from "#domain/jobs/job.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import type { Payment } from "#domain/money/payment.ts";
import { checkNoOpenMoney } from "#domain/people/erasure-blockers.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import type { Log } from "#runtime/logs/log.ts";
import { runEvery, type ScheduledTask } from "#runtime/periodic-tasks.ts";
import type { Outcome } from "#state/commands.ts";

type Store = Pick<Accounting, "query" | "execute">;

/**
 * The most jobs that are cancelled in the same transaction that closes their owner's account. A transaction
 * is limited to 512 operations, so any further jobs are cancelled one by one beforehand.
 */
const maxJobsPerClose = 20;

/** Closes a user and cancels their held jobs. Refused while one of their jobs is printing. */
export async function closeUser(
  accounting: Store,
  user: User,
  by: Actor,
  reason = "closed",
): Promise<Outcome<"close-user">> {
  const live = accounting.query({ name: "jobs", user: user.id });
  if (!live.every(isHeld)) return refuse("still-in-use", { kind: "user", name: user.login });
  const jobs = live.map((job) => job.id);
  for (const job of jobs.slice(maxJobsPerClose))
    await accounting.execute({ name: "cancel-job", by, job, reason });
  return accounting.execute({
    name: "close-user",
    by,
    user: user.id,
    jobs: jobs.slice(0, maxJobsPerClose),
    reason,
  });
}

/** Closes an account that is about to be erased. Refused while it has unsettled money. */
export async function closeForErasure(
  accounting: Store,
  user: User,
  by: Actor,
  payments: readonly Payment[],
  now: number,
): Promise<Refusal | undefined> {
  const { own = 0, debt = 0, reserved = 0 } = accounting.query({ name: "user-credit", user: user.id }) ?? {};
  // Credit that is set aside at boxes is taken back once the account is closed.
  const held = { own: money(own - debt), reserved: money(reserved), lent: money(0), payments };
  const open = checkNoOpenMoney(user.name || user.login || user.id, held, now);
  if (open || user.closed) return open;
  const closed = await closeUser(accounting, user, by, "erased");
  if (isRefusal(closed)) return closed;
  // A box whose state lags behind the closing might also miss a payment that began just before it.
  return accounting.query({ name: "user", id: user.id })?.closed
    ? undefined
    : refuse("changed-meanwhile", { kind: "user", name: user.login });
}

/** Rehearses an erasure, without the names and records that it deletes. */
export async function tryErasure(core: Core, user: User, by: Actor): Promise<object | undefined> {
  const accounting = core.accounting.rehearse();
  const payments = accounting.query({ name: "payments", user: user.id });
  const erasure = { user: user.id, marks: { salt: "", hashes: [] }, tokens: [], sessions: [] };
  const outcome =
    (await closeForErasure(accounting, user, by, payments, core.clock.now())) ??
    (await accounting.execute({ name: "erase-user", by, ...erasure }));
  // The real erasure recalls what is set aside at boxes.
  return isRefusal(outcome) && outcome.with?.lent ? undefined : outcome;
}

const closeEveryMs = 60_000;

/**
 * Starts the task that closes the accounts of users who have left or expired, once none of their jobs is
 * printing. Any money left in such an account is kept and listed. Closing deletes cards and passwords, so it
 * waits while the clock is in doubt.
 */
export function startClosingEndedUsers(core: Core): ScheduledTask {
  const close = async (): Promise<void> => {
    if (!isClockInDoubt(core.time.trust())) await closeEndedUsersOnce(core);
  };
  return runEvery(closeEveryMs, "close ended accounts", close, core);
}

/**
 * Closes the accounts of users who have left or expired. A user who has money reserved for a job is skipped
 * until that job is settled.
 */
export async function closeEndedUsersOnce({
  accounting,
  box,
  log,
}: {
  accounting: Store;
  box: BoxId;
  log: Pick<Log, "info">;
}): Promise<void> {
  // A box that has no vote in the cluster (an observer) is not allowed to close user accounts on its own.
  if (accounting.query({ name: "box", id: box })?.role === "observer") return;
  const by: Actor = { kind: "box", name: box };
  for (const user of accounting.query({ name: "ended-users" })) {
    if ((accounting.query({ name: "user-credit", user: user.id })?.reserved ?? 0) > 0) continue;
    const outcome = await closeUser(
      accounting,
      user,
      by,
      user.leavingSince === undefined ? "account ended" : "left",
    );
    if (!isRefusal(outcome)) log.info("an account has ended", { user: user.id });
  }
}
