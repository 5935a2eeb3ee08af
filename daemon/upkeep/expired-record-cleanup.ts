// Deletes expired records from the store, which would otherwise grow forever: idempotency records, failed
// sign-in attempts, ended sessions, delegations and more.
import type { BoxAccounting } from "#accounting.ts";
import type { Books } from "#books/index.ts";
import { isSessionLapsed } from "#domain/access/session-lifetime.ts";
import { hasLapsed } from "#domain/access/shared-address.ts";
import type { Allowance } from "#domain/boxes/offline-allowance.ts";
import { dateAt, firstDayOfNextSpan, spans } from "#domain/calendar.ts";
import {
  type AccountId,
  type CommandId,
  executedCommandId,
  isUserAccount,
  ownerOf,
  type UserId,
} from "#domain/ids.ts";
import { isOpenOrder, type PrintRoomOrder } from "#domain/jobs/print-room-order.ts";
import { isGenericName, resemblesPerson } from "#domain/jobs/taught-name.ts";
import { isQuotaAccount, type QuotaAccount } from "#domain/limits/quota.ts";
import type { QuotaUsage } from "#domain/limits/quota-usage.ts";
import type { Account } from "#domain/money/account.ts";
import { readBookedPayment } from "#domain/money/booked-payment.ts";
import { type Payment, type PaymentState, reversalWindowMs } from "#domain/money/payment.ts";
import type { RefundRequest } from "#domain/money/refund-request.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal } from "#domain/refusal.ts";
import {
  isMailOrderOld,
  type MailOrder,
  mailWays,
  type ReceivedMail,
  receivedMailRetentionMs,
} from "#domain/reports/mail-queue.ts";
import { hourMs } from "#domain/time-units.ts";
import { isTooOldToUndo } from "#domain/undo.ts";
import type { Clock } from "#runtime/clock.ts";
import type { Command } from "#state/commands.ts";
import type { IdempotencyRecord } from "#state/storage/keys.ts";

/**
 * How long a command's result is stored so that a retry can be answered from it (an idempotency record). A
 * client that lost its response retries within minutes, and is then answered without a ledger lookup.
 */
export const idempotencyRetentionMs = 24 * hourMs;
/**
 * How long the result of a command that wrote no ledger row is stored. The ledger cannot rebuild that result,
 * so a later repeat is refused.
 */
const resultWithoutRowRetentionMs = 60 * 24 * hourMs;
/** Commands recorded per transaction. A stored result can be 64 KiB long, and a transaction 1 MB. */
const recordingBatchSize = 12;
/**
 * How long quota counters are kept after their period ends, so that setting the clock forward a few days and
 * back does not reset them.
 */
const quotaRetentionMs = 14 * 24 * hourMs;
/**
 * How long failed sign-in attempts are kept. A lockout looks back an hour at most. The attempts are kept
 * longer so that setting the clock forward a day and then back does not clear them.
 */
export const failedAttemptRetentionMs = 48 * hourMs;

/** How long a delegation is kept after it ends, so that a clock briefly set forward does not delete it. */
const delegationRetentionMs = 48 * hourMs;

/**
 * How long the store keeps the record of a credited payment after the record's last change. After that, the
 * payment is looked up in the ledger.
 */
const paidRetentionMs = 60 * 24 * hourMs;
/**
 * How long failed payments and decided refunds stay visible: longer than any bank takes to confirm a debit.
 */
const unpaidRetentionMs = 30 * 24 * hourMs;

export interface TrimmingParts {
  readonly accounting: Pick<BoxAccounting, "trim" | "amend" | "query" | "execute">;
  readonly books: Pick<Books, "findCommand">;
  readonly clock: Pick<Clock, "now">;
  /** The store revision up to which every box of the cluster has copied rows into its ledger. */
  readonly allHave?: number;
  /** False while the clock is in doubt. The cleanup then keeps the records that people can still see. */
  readonly isClockRight?: boolean;
  /** False while another box is silent, or has done something alone that is not booked yet. */
  readonly areJournalsBooked?: boolean;
}

/** Deletes obsolete records from the store and returns how many were deleted. */
export async function trimStore({
  accounting,
  books,
  clock,
  allHave = Number.POSITIVE_INFINITY,
  isClockRight = true,
  areJournalsBooked = true,
}: TrimmingParts): Promise<{ receipts: number; locks: number; sessions: number }> {
  const now = clock.now();
  const isOld = isOldAt(now);
  const receipts = await trimIdempotencyRecords({ accounting, books, clock, allHave, isClockRight });
  const locks = await accounting.trim("/q/lock/", ({ tries }) =>
    tries.every((at) => isOld(at, failedAttemptRetentionMs)),
  );
  const sessions = await accounting.trim("/q/session/", (session) => isSessionLapsed(session, now));
  await trimKeptActs({ accounting, clock });
  await trimTaughtNames(accounting);
  if (!isClockRight) return { receipts, locks, sessions };
  await trimQuotas({ accounting, clock });
  await accounting.trim("/q/delegation/", ({ endsAt }) => now >= endsAt + delegationRetentionMs);
  await accounting.trim("/q/noticed-address/", (each) => hasLapsed(each, now));
  await trimMoney({ accounting, clock }, areJournalsBooked);
  await trimPayments({ accounting, books, clock, allHave });
  await trimVisits({ accounting, clock });
  await trimMails({ accounting, clock });
  return { receipts, locks, sessions };
}

/** What is kept for an undo is personal data that no ledger has, so it goes whatever the ledger's condition. */
export async function trimKeptActs({ accounting, clock }: TrimmingAccess): Promise<void> {
  await accounting.trim("/q/kept-act/", (act) => isTooOldToUndo(act, clock.now()));
  await accounting.trim("/k/kept-step/", (step, name) => {
    const act = accounting.query({ name: "kept-act", act: name.slice(0, name.lastIndexOf("/")) });
    return isTooOldToUndo(act ?? step, clock.now());
  });
}

/** Earlier releases let a claim teach any name. One that is not the claimant's own may be another person's. */
const trimTaughtNames = (accounting: TrimmingParts["accounting"]): Promise<number> =>
  accounting.amend("/q/taught-names/", (record) => {
    const user = accounting.query({ name: "user", id: record.user });
    const names = record.names.filter(
      ({ named }) => user && !isGenericName(named) && resemblesPerson(named, user),
    );
    return names.length === 0 ? undefined : { ...record, names };
  });

/**
 * Says whether a record is old. One dated far in the future counts too, since the clock must have been set
 * back.
 */
const isOldAt =
  (now: number) =>
  (at: number, retentionMs: number): boolean =>
    Math.abs(now - at) >= retentionMs;

type TrimmingAccess = Pick<TrimmingParts, "accounting" | "clock">;

/**
 * Deletes the stored results of commands (idempotency records), which prevent a command from running twice.
 * One is deleted only once a repeat can be detected in another way: every ledger has a row for the command
 * or, for a command that releases a job, the job is gone. So a wrong clock cannot make a command run twice. A
 * command that wrote no row under its id is given one, and a later call deletes its result.
 */
async function trimIdempotencyRecords(
  parts: Required<Omit<TrimmingParts, "areJournalsBooked">>,
): Promise<number> {
  const { accounting, books, clock, allHave, isClockRight } = parts;
  const isOld = isOldAt(clock.now());
  const withoutRow: CommandId[] = [];
  const isRedundant = ({ fingerprint, outcome, at, recorded }: IdempotencyRecord, id: CommandId): boolean => {
    if (isRefusal(outcome)) return true; // any retry of a refused command has long since arrived
    const command = JSON.parse(fingerprint) as Command;
    if (command.name === "reserve") return accounting.query({ name: "job", id: command.job }) === undefined;
    if (books.findCommand(recorded ? executedCommandId(id) : id).length > 0) return true;
    if (!recorded && isClockRight && isOld(at, resultWithoutRowRetentionMs)) withoutRow.push(id);
    return false;
  };
  const deleted = await accounting.trim(
    "/k/receipt/",
    (record, id, revision) =>
      revision <= allHave && isOld(record.at, idempotencyRetentionMs) && isRedundant(record, id as CommandId),
  );
  const by = { kind: "box", name: "cleanup" } as const;
  for (let i = 0; i < withoutRow.length; i += recordingBatchSize) {
    const commands = withoutRow.slice(i, i + recordingBatchSize);
    if (isRefusal(await accounting.execute({ name: "record-executed", by, commands }))) break;
  }
  return deleted;
}

/** Deletes the queued mails that no box has sent in time, and forgets old incoming mails. */
async function trimMails({ accounting, clock }: TrimmingAccess): Promise<void> {
  const now = clock.now();
  const isUnsent = (order: MailOrder): boolean => isMailOrderOld(order, now);
  for (const way of mailWays) await accounting.trim(`/q/mail-order/${way}/`, isUnsent);
  await accounting.trim("/q/mail-orders", (orders) => orders.every(isUnsent));
  const isForgotten = ({ at }: ReceivedMail): boolean => isOldAt(now)(at, receivedMailRetentionMs);
  await accounting.trim("/q/received-mail/", isForgotten);
  await accounting.trim("/q/received-mails", (mails) => Object.values(mails).every(isForgotten));
}

/** Says whether this is an allowance of a quota that is old enough to be deleted once its account is gone. */
export const isOldQuotaAllowance = ({ account, at }: Allowance, now: number): boolean =>
  isQuotaAccount(account) && isOldAt(now)(at, quotaRetentionMs);

/** Deletes the counters of quota periods that are over, and what was set aside for boxes in them. */
async function trimQuotas({ accounting, clock }: TrimmingAccess): Promise<void> {
  const now = clock.now();
  const cutoffDay = dateAt(now - quotaRetentionMs, "UTC");
  const kept = new Set<AccountId>();
  // Keep the quota account of a past period while some of its pages are still reserved for a job or set aside
  // for a box. Those pages count against that past period.
  const isFormer = (account: Account): boolean => {
    if (!isQuotaAccount(account.id)) return false;
    const isOver =
      account.reserved === 0 && account.allowances === 0 && (account as QuotaAccount).next < cutoffDay;
    if (!isOver) kept.add(account.id);
    return isOver;
  };
  await accounting.trim("/q/account/", isFormer);
  const calendar = accounting.query({ name: "calendar" });
  const isFormerUsage = ({ periods, accounts }: QuotaUsage): boolean =>
    periods.year
      ? spans.every(
          (span) => !periods[span] || firstDayOfNextSpan(span, periods[span].first, calendar) < cutoffDay,
        )
      : !Object.values(accounts).some((id) => kept.has(id));
  await accounting.trim("/q/usage/", isFormerUsage);
  // Keep an allowance as long as its account exists, even when it is empty. The box subtracts everything it
  // has ever returned from the record's granted total, so it could not use a record that restarted at zero.
  const isOrphan = (allowance: Allowance): boolean =>
    isOldQuotaAllowance(allowance, now) && !kept.has(allowance.account);
  await accounting.trim("/q/allowance/", isOrphan);
}

/** Deletes refund requests and print-room orders that ended some weeks ago. */
async function trimMoney({ accounting, clock }: TrimmingAccess, areJournalsBooked: boolean): Promise<void> {
  const isOld = isOldAt(clock.now());
  const isErased = (id: UserId): boolean => accounting.query({ name: "user", id })?.erasedAt !== undefined;
  const isDecided = ({ decision, user }: RefundRequest): boolean =>
    (decision !== undefined && isOld(decision.at, unpaidRetentionMs)) || isErased(user);
  await accounting.trim("/q/refund/", isDecided);
  // A cut-off box may have printed an order that the others have ended unpaid. Only the order has its price.
  const mayBeCharged = ({ state }: PrintRoomOrder): boolean =>
    !areJournalsBooked && (state === "canceled" || state === "refused");
  const isOverOrder = (order: PrintRoomOrder): boolean =>
    !isOpenOrder(order) &&
    ((isOld(order.changedAt, unpaidRetentionMs) && !mayBeCharged(order)) || isErased(order.user));
  await accounting.trim("/q/order/", isOverOrder);
}

/** Deletes online payments that have ended. A credited one is deleted only when every box's ledger has it. */
async function trimPayments({
  accounting,
  books,
  clock,
  allHave,
}: TrimmingAccess & Pick<Required<TrimmingParts>, "books" | "allHave">): Promise<void> {
  const isOld = isOldAt(clock.now());
  // Keep open and pending payments much longer. The provider has not confirmed how they ended (for example
  // after an old backup was restored), and must be asked before they are deleted.
  const retentionMs = (state: PaymentState): number =>
    state === "open" || state === "pending"
      ? reversalWindowMs
      : state === "doubt"
        ? paidRetentionMs
        : unpaidRetentionMs;
  await accounting.trim("/q/payment/", ({ at, endedAt = at, state }) => isOld(endedAt, retentionMs(state)));
  const isInLedger = (payment: Payment): boolean => {
    const booked = readBookedPayment(payment.id, (commandId) => books.findCommand(commandId));
    if (
      !booked ||
      (booked.reversed ?? 0) !== (payment.reversed ?? 0) ||
      booked.reinstatements !== payment.reinstatements
    )
      return false;
    // Ledger rows from older versions lack the provider's payment reference, which is needed to check for
    // disputes. Keep the payment's record in that case, until the payment can no longer be reversed.
    return booked.reference === payment.reference || isOld(payment.at, reversalWindowMs);
  };
  await accounting.trim(
    "/q/paid/",
    (payment, _name, revision) =>
      revision <= allHave && isOld(payment.reversedAt ?? payment.at, paidRetentionMs) && isInLedger(payment),
  );
}

/**
 * Deletes visitors who have no money left, once none of their payments can be reversed. The account is
 * deleted first, then the user.
 */
async function trimVisits({ accounting, clock }: TrimmingAccess): Promise<void> {
  const now = clock.now();
  const isOld = isOldAt(now);
  const isOverVisit = ({ visit, closed, endsAt = now }: User): boolean =>
    visit !== undefined && closed && isOld(endsAt, paidRetentionMs);
  const isEmpty = ({ id, balance, granted, reserved, allowances }: Account): boolean => {
    const owner =
      balance === 0 && granted === undefined && reserved === 0 && allowances === 0 && isUserAccount(id)
        ? ownerOf(id)
        : undefined;
    const user = owner && accounting.query({ name: "user", id: owner });
    return user !== undefined && isOverVisit(user);
  };
  await accounting.trim("/q/account/", isEmpty);
  await accounting.trim(
    "/q/user/",
    (user) => isOverVisit(user) && accounting.query({ name: "user-credit", user: user.id }) === undefined,
  );
}
