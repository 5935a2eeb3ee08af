// Joins two accounts of one person, however many documents wait in the one that ends.
import type { Accounting } from "#accounting.ts";
import type { UserId } from "#domain/ids.ts";
import { maxJobsPerJoining } from "#domain/jobs/job.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { isRefusal, isRefusedAs } from "#domain/refusal.ts";
import { yieldToEventLoop } from "#runtime/event-loop.ts";
import type { Outcome } from "#state/commands.ts";

/**
 * If the documents do not fit into the joining's transaction, they go first, in portions. A crash in between thus
 * leaves none of them in a closed account.
 */
export async function joinAccounts(
  accounting: Pick<Accounting, "query" | "execute">,
  joining: { readonly by: Actor; readonly from: UserId; readonly into: UserId },
): Promise<Outcome<"join-users">> {
  const join = { name: "join-users", ...joining } as const;
  const outcome = await accounting.execute(join);
  if (!isRefusedAs(outcome, "too-large-to-store") || !accounting.query({ name: "every-box-updated" }))
    return outcome;
  const { length: waiting } = accounting.query({ name: "jobs", user: joining.from });
  for (let left = waiting; left > maxJobsPerJoining; left -= maxJobsPerJoining) {
    const moved = await accounting.execute({ ...join, onlyJobs: true });
    if (isRefusal(moved)) return moved;
    await yieldToEventLoop();
  }
  return accounting.execute(join);
}
