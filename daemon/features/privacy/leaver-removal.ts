// Removes from the replicated state the users whose account was closed long ago and has no money left.
// Records keyed by their user id are removed too.
import type { BoxAccounting } from "#accounting.ts";
import type { Books } from "#books/index.ts";
import { type Allowance, outstandingAllowance } from "#domain/boxes/offline-allowance.ts";
import { defined } from "#domain/defined.ts";
import { type BoxId, isUserAccount, ownerOf, type UserId, userAccount } from "#domain/ids.ts";
import { isOpenOrder } from "#domain/jobs/print-room-order.ts";
import {
  closedUserRetentionDays,
  daysAfter,
  daysAgo,
  minClosedUserRetentionDays,
} from "#domain/people/personal-data-retention.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal } from "#domain/refusal.ts";
import { deriveUserId } from "#features/directories/index.ts";
import { forEachConcurrently } from "#features/lists/index.ts";
import type { Clock } from "#runtime/clock.ts";
import { yieldToEventLoop } from "#runtime/event-loop.ts";

interface LeaverParts {
  readonly accounting: Pick<BoxAccounting, "query" | "execute" | "outbox" | "trim">;
  readonly books: Pick<Books, "statement">;
  readonly box: BoxId;
  readonly clock: Pick<Clock, "now">;
}

/** Users or rows scanned before yielding to the event loop (about 10 ms). */
const scanBatchSize = 200;

/** Removes the closed user accounts whose retention period is over, and returns how many were removed. */
export async function removeLeavers(parts: LeaverParts): Promise<number> {
  const { accounting, box } = parts;
  let removed = 0;
  await forEachConcurrently(await findLeavers(parts), async ({ id, sources = [] }) => {
    const linked = sources.map((source) => deriveUserId(source.name, source.id));
    const outcome = await accounting.execute({
      name: "remove-user",
      by: { kind: "box", name: box },
      user: id,
      linked,
    });
    if (!isRefusal(outcome) && outcome.removed) removed += 1;
  });
  const isGone = (id: UserId): boolean => accounting.query({ name: "user", id }) === undefined;
  await accounting.trim("/q/token/", ({ user }) => isGone(user));
  await accounting.trim("/q/linked/", isGone);
  await accounting.trim("/q/delegation/", ({ from, to }) => isGone(from) || isGone(to));
  const isSpent = (lent: Allowance): boolean =>
    isUserAccount(lent.account) && outstandingAllowance(lent) === 0 && isGone(ownerOf(lent.account));
  await accounting.trim("/q/allowance/", isSpent);
  return removed;
}

/** Finds closed users whose retention period is over, or whose closing time has yet to be recorded. */
async function findLeavers({ accounting, books, box, clock }: LeaverParts): Promise<readonly User[]> {
  const now = clock.now();
  const days = closedUserRetentionDays(accounting.query({ name: "retention" }));
  const lastContactAt = oldestContactTime(accounting, box);
  const isDue = ({ closed, visit, closedAt = Number.POSITIVE_INFINITY }: User): boolean =>
    closed &&
    visit === undefined &&
    (closedAt > now || (daysAfter(closedAt, days) <= now && closedAt < lastContactAt));
  const found: User[] = [];
  for (let after: UserId | undefined; ;) {
    const users = accounting.query({ name: "users-after", limit: scanBatchSize, ...defined({ after }) });
    found.push(...users.filter(isDue));
    after = users.at(-1)?.id;
    if (users.length < scanBatchSize || after === undefined) break;
    await yieldToEventLoop();
  }
  if (found.length === 0) return found;
  const busy = await findBusyUsers(accounting);
  const isFree = ({ id }: User): boolean =>
    !busy.has(id) && accounting.query({ name: "jobs", user: id }).length === 0;
  const hasNothing = ({ id }: User): boolean =>
    (accounting.query({ name: "user-credit", user: id })?.balance ?? 0) === 0;
  const isInactive = ({ id }: User): boolean =>
    (books.statement(userAccount(id), { limit: 1 })[0]?.at ?? 0) <= daysAgo(now, minClosedUserRetentionDays);
  return found.filter((user) => isFree(user) && hasNothing(user) && isInactive(user));
}

/**
 * Looks at when each of the other boxes was last in contact, and returns the earliest of those times. A box
 * that is out of contact does not know which accounts were closed since then, so it could still be printing
 * for those users.
 */
const oldestContactTime = (accounting: LeaverParts["accounting"], box: BoxId): number =>
  Math.min(
    ...accounting
      .query({ name: "boxes" })
      .filter(({ id, removed }) => id !== box && !removed)
      .map(({ saidAt = 0 }) => saidAt),
  );

/**
 * Finds the users who cannot be removed yet: those with an open order, payment or refund, or with a ledger
 * row that has not reached every box.
 */
async function findBusyUsers(accounting: LeaverParts["accounting"]): Promise<ReadonlySet<UserId>> {
  const busy = new Set<UserId>([
    ...accounting.query({ name: "orders" }).flatMap((order) => (isOpenOrder(order) ? [order.user] : [])),
    ...accounting.query({ name: "payments" }).map(({ user }) => user),
    ...accounting
      .query({ name: "refund-requests" })
      .flatMap(({ decision, user }) => (decision ? [] : [user])),
  ]);
  for await (const rows of accounting.outbox(scanBatchSize))
    for (const { row } of rows) if ("user" in row && row.user !== undefined) busy.add(row.user);
  return busy;
}
