// Books recurring grants of free credit, and their expiry, on a timer so that the ledger stays up to date.
// This is needed for users who have not printed or paid since the grant or expiry fell due.
import type { Accounting } from "#accounting.ts";
import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import type { UserId } from "#domain/ids.ts";
import { isFault } from "#runtime/faults.ts";
import { runEvery, type ScheduledTask } from "#runtime/periodic-tasks.ts";

interface DueGrantsParts extends Pick<Core, "box" | "clock" | "log"> {
  readonly accounting: Pick<Accounting, "query" | "execute">;
}

const checkIntervalMs = 10 * 60_000;
/** Users processed per batch. */
const batchSize = 40;
/** The pause between batches, which lets other work run. */
const pauseMs = 8;

/** Starts the task that regularly gives users the recurring free credit that is due. */
export const startBookingDueGrants = (parts: DueGrantsParts): ScheduledTask =>
  runEvery(checkIntervalMs, "book regular grants", () => bookGrants(parts), parts);

/**
 * Books the grants that are due, one batch of users at a time. Any voting box of the cluster may run this,
 * because each grant is booked only once, whichever box submits it.
 */
async function bookGrants({ accounting, box, clock }: Omit<DueGrantsParts, "log">): Promise<void> {
  if (accounting.query({ name: "box", id: box })?.role === "observer") return;
  for (let after: UserId | undefined; ; await clock.sleep(pauseMs)) {
    const { users, next } = accounting.query({ name: "due-grants", limit: batchSize, ...defined({ after }) });
    if (users.length > 0)
      await accounting.execute({ name: "book-grants", by: { kind: "box", name: box }, users });
    if (next === undefined) return;
    after = next;
  }
}

/**
 * A balance counts free credit from the moment it is due. Call this before reading a statement, so that its rows add
 * up to that balance. A box that cannot book now shows the rows that it has.
 */
export async function bookBeforeStatement({ accounting, box, catchUp }: Core, user: UserId): Promise<void> {
  if (!accounting.query({ name: "has-due-grants", user })) return;
  await accounting
    .execute({ name: "book-grants", by: { kind: "box", name: box }, users: [user] })
    .catch((error: unknown) => {
      // The periodic task books the credit later, and logs its own failures.
      if (!isFault(error)) throw error;
    });
  await catchUp();
}
