// Closes accounts: one that an administrator closes, and those whose owners left or whose time has ended.
import type { Accounting } from "../../accounting.ts";
import type { BoxId } from "../../domain/ids.ts";
import { isHeld } from "../../domain/job.ts";
import type { Actor } from "../../domain/ledger.ts";
import { isRefusal, refuse } from "../../domain/refusal.ts";
import type { User } from "../../domain/user.ts";
import type { Clock } from "../../runtime/clock.ts";
import type { Log } from "../../runtime/log.ts";
import { every, type ScheduledTask } from "../../runtime/schedule.ts";
import type { Outcome } from "../../state/commands.ts";

type Store = Pick<Accounting, "query" | "execute">;

/** Jobs that go in the transaction that closes their owner, which takes 512 operations; the others go one by one before it. */
const mostClosedWith = 20;

/** Closes a user and cancels their waiting jobs; one that is printing prevents it. */
export async function closePerson(
  accounting: Store,
  user: User,
  by: Actor,
  reason = "closed",
): Promise<Outcome<"close-user">> {
  const live = accounting.query({ name: "jobs", user: user.id });
  if (!live.every(isHeld)) return refuse("still-in-use", { kind: "user", name: user.login });
  const jobs = live.map((job) => job.id);
  for (const job of jobs.slice(mostClosedWith))
    await accounting.execute({ name: "cancel-job", by, job, reason });
  return accounting.execute({
    name: "close-user",
    by,
    user: user.id,
    jobs: jobs.slice(0, mostClosedWith),
    reason,
  });
}

const closeEveryMs = 60_000;

/** Closes who left or ended as soon as nothing of theirs is being printed. Their money stays and is listed. */
export const closeEndedUsers = (parts: {
  accounting: Store;
  box: BoxId;
  clock: Clock;
  log: Log;
}): ScheduledTask => every(closeEveryMs, "close ended accounts", () => closeEnded(parts), parts);

/** Closes the users who left or whose time has ended. One with reserved money waits until it is settled. */
export async function closeEnded({
  accounting,
  box,
  log,
}: {
  accounting: Store;
  box: BoxId;
  log: Pick<Log, "info">;
}): Promise<void> {
  // An observer may close no user by itself.
  if (accounting.query({ name: "box", id: box })?.role === "observer") return;
  const by: Actor = { kind: "box", name: box };
  for (const user of accounting.query({ name: "ended-users" })) {
    if ((accounting.query({ name: "user-credit", user: user.id })?.reserved ?? 0) > 0) continue;
    const outcome = await closePerson(
      accounting,
      user,
      by,
      user.leavingSince === undefined ? "account ended" : "left",
    );
    if (!isRefusal(outcome)) log.info("an account has ended", { user: user.id });
  }
}
