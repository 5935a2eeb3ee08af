// Trims the store: receipts that the ledger can answer for, tries that no longer lock, sessions and delegations that have ended. Without this it grows for
// ever.
import type { BoxAccounting } from "./accounting.ts";
import type { Books } from "./books/index.ts";
import type { Account } from "./domain/account.ts";
import { type Allowance, outstanding } from "./domain/allowance.ts";
import { readBookedPayment } from "./domain/booked-payment.ts";
import { dateAt, dayAfter } from "./domain/calendar.ts";
import { type CommandId, ownerOf, type UserId } from "./domain/ids.ts";
import { isOpenOrder, type PrintRoomOrder } from "./domain/order.ts";
import { type Payment, type PaymentState, type RefundRequest, reviewedForMs } from "./domain/payment.ts";
import { isQuotaAccount, type QuotaAccount } from "./domain/quota.ts";
import type { QuotaUsage } from "./domain/quota-usage.ts";
import { isRefusal } from "./domain/refusal.ts";
import { isOver, type User } from "./domain/user.ts";
import type { Clock } from "./runtime/clock.ts";
import type { Command } from "./state/commands.ts";
import type { Receipt } from "./state/keys.ts";
import { hourMs } from "./domain/time-units.ts";

/**
 * Time for which a receipt stays: a client that lost its answer asks again within minutes, and is answered without a look into the ledger.
 */
export const receiptKeptMs = 24 * hourMs;
/** Time for which the counters of quotas stay after their end: a clock that was set forward for some days and back again must give nothing anew. */
const quotasKeptMs = 14 * 24 * hourMs;
/** Time for which tries stay: no window is longer than an hour, but a clock set forward by a day and back again must forgive none. */
export const triesKeptMs = 48 * hourMs;

/** Time for which a delegation stays after its end: a clock that is set back gives it again, and none is lost to one set forward for an hour. */
const delegationKeptMs = 48 * hourMs;

/** Time for which the store keeps a credited payment after its last change. Later it is read from the ledger. */
const paidKeptMs = 60 * 24 * hourMs;
/** Time for which people see payments that came to nothing, and decided refunds: longer than any bank takes to say yes to a debit. */
const unpaidKeptMs = 30 * 24 * hourMs;

export interface TrimmingParts {
  readonly accounting: Pick<BoxAccounting, "trim" | "query">;
  readonly books: Pick<Books, "findCommand">;
  readonly clock: Pick<Clock, "now" | "sleep">;
  /** Revision that every ledger of the cluster has reached. */
  readonly allHave?: number;
}

/**
 * Deletes the records that are no longer needed, and counts them.
 * Trimming by a wrong clock does no harm: a receipt goes only when the ledger holds what its command did, and the ledger is asked before
 * anything is done. A release leaves no row under its own id: its receipt goes when its job has left the state, for what is not there
 * cannot be released once more. Of any other command that left no row nothing else would know: its receipt stays.
 */
export async function trimStore({
  accounting,
  books,
  clock,
  allHave = Number.POSITIVE_INFINITY,
}: TrimmingParts): Promise<{ receipts: number; locks: number; sessions: number }> {
  const now = clock.now();
  const breathe = (): Promise<void> => clock.sleep(0);
  const isOld = isOldAt(now);
  const isKnownWithout = ({ fingerprint, outcome }: Receipt, id: string): boolean => {
    if (isRefusal(outcome)) return true; // what was still under way then has arrived since
    const command = JSON.parse(fingerprint) as Command;
    if (command.name === "reserve") return accounting.query({ name: "job", id: command.job }) === undefined;
    return books.findCommand(id as CommandId).length > 0;
  };
  const receipts = await accounting.trim(
    "/k/receipt/",
    (receipt, id, revision) =>
      revision <= allHave && isOld(receipt.at, receiptKeptMs) && isKnownWithout(receipt, id),
    breathe,
  );
  const locks = await accounting.trim(
    "/q/lock/",
    ({ tries }) => tries.every((at) => isOld(at, triesKeptMs)),
    breathe,
  );
  // Pages that are lent to a box, or on their way to a printer, count in the span that they were taken from.
  const lately = dateAt(now - quotasKeptMs, "UTC");
  const isFormer = (account: Account): boolean =>
    isQuotaAccount(account.id) &&
    account.reserved === 0 &&
    account.allowances === 0 &&
    (account as QuotaAccount).next < lately;
  await accounting.trim("/q/account/", isFormer, breathe);
  const isFormerUsage = ({ periods: { year } }: QuotaUsage): boolean =>
    year !== undefined && dayAfter("year", year.first) < lately;
  await accounting.trim("/q/usage/", isFormerUsage, breathe);
  const isSpent = (lent: Allowance): boolean =>
    isQuotaAccount(lent.account) && outstanding(lent) === 0 && isOld(lent.at, quotasKeptMs);
  await accounting.trim("/q/allowance/", isSpent, breathe);
  const sessions = await accounting.trim("/q/session/", (session) => isOver(session, now), breathe);
  await accounting.trim("/q/delegation/", ({ endsAt }) => now >= endsAt + delegationKeptMs, breathe);
  await trimMoney({ accounting, clock });
  await trimPayments({ accounting, books, clock, allHave });
  await trimVisits({ accounting, clock });
  return { receipts, locks, sessions };
}

/** Says whether a record is old. One from the future is old as well: it was made by a clock that has been set back since. */
const isOldAt =
  (now: number) =>
  (at: number, keptMs: number): boolean =>
    Math.abs(now - at) >= keptMs;

type TrimmingAccess = Pick<TrimmingParts, "accounting" | "clock">;

/** Refunds and orders of the print room that ended some weeks ago. */
async function trimMoney({ accounting, clock }: TrimmingAccess): Promise<void> {
  const isOld = isOldAt(clock.now());
  const breathe = (): Promise<void> => clock.sleep(0);
  const isErased = (id: UserId): boolean => accounting.query({ name: "user", id })?.erasedAt !== undefined;
  const isDecided = ({ decision, user }: RefundRequest): boolean =>
    (decision !== undefined && isOld(decision.at, unpaidKeptMs)) || isErased(user);
  await accounting.trim("/q/refund/", isDecided, breathe);
  const isOverOrder = (order: PrintRoomOrder): boolean =>
    !isOpenOrder(order) && (isOld(order.changedAt, unpaidKeptMs) || isErased(order.user));
  await accounting.trim("/q/order/", isOverOrder, breathe);
}

/** Payments on the web that have ended. A credited one goes only when every ledger can answer for it. */
async function trimPayments({ accounting, books, clock, allHave }: Required<TrimmingParts>): Promise<void> {
  const isOld = isOldAt(clock.now());
  const breathe = (): Promise<void> => clock.sleep(0);
  // One that is still open was never answered for, as after the restore of an old backup: its provider is asked first.
  const keptMs = (state: PaymentState): number =>
    state === "open" || state === "pending" ? reviewedForMs : state === "doubt" ? paidKeptMs : unpaidKeptMs;
  await accounting.trim(
    "/q/payment/",
    ({ at, endedAt = at, state }) => isOld(endedAt, keptMs(state)),
    breathe,
  );
  const isInLedger = (payment: Payment): boolean => {
    const booked = readBookedPayment(payment.id, (act) => books.findCommand(act));
    if (
      !booked ||
      (booked.reversed ?? 0) !== (payment.reversed ?? 0) ||
      booked.reinstatements !== payment.reinstatements
    )
      return false;
    // Older rows lack the provider's reference, by which it is asked for disputes.
    return booked.reference === payment.reference || isOld(payment.at, reviewedForMs);
  };
  await accounting.trim(
    "/q/paid/",
    (payment, _name, revision) =>
      revision <= allHave && isOld(payment.reversedAt ?? payment.at, paidKeptMs) && isInLedger(payment),
    breathe,
  );
}

/** Visits without money, once no payment of theirs can be taken back: first the account, then whose it was. */
async function trimVisits({ accounting, clock }: TrimmingAccess): Promise<void> {
  const now = clock.now();
  const isOld = isOldAt(now);
  const breathe = (): Promise<void> => clock.sleep(0);
  const isOverVisit = ({ visit, closed, endsAt = now }: User): boolean =>
    visit !== undefined && closed && isOld(endsAt, paidKeptMs);
  const isEmpty = ({ id, balance, granted, reserved, allowances }: Account): boolean => {
    const owner =
      balance === 0 && granted === undefined && reserved === 0 && allowances === 0 && !isQuotaAccount(id)
        ? ownerOf(id)
        : undefined;
    const user = owner && accounting.query({ name: "user", id: owner });
    return user !== undefined && isOverVisit(user);
  };
  await accounting.trim("/q/account/", isEmpty, breathe);
  await accounting.trim(
    "/q/user/",
    (user) => isOverVisit(user) && accounting.query({ name: "user-credit", user: user.id }) === undefined,
    breathe,
  );
}
