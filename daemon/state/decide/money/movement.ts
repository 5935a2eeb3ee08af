// Changes one user's credit and writes a ledger row with two legs: one for the user's account and one for the
// balancing account. Each command id takes effect once. Used for payments, corrections, grants and refunds.

import { dailyTakingsLimit } from "#domain/boxes/observer-takings-limit.ts";
import { defined } from "#domain/defined.ts";
import { type RowId, type UserId, userAccount } from "#domain/ids.ts";
import {
  type Account,
  addMoney,
  availableCredit,
  freeOwnBalance,
  ownBalance,
  takeMoney,
} from "#domain/money/account.ts";
import { listSlices } from "#domain/money/copier-slice.ts";
import type { Grant } from "#domain/money/grant.ts";
import type { MoneyRow } from "#domain/money/ledger.ts";
import { type Money, money } from "#domain/money/money.ts";
import {
  contraAccountOf,
  type MovementChoice,
  maxMovementAmount,
  movements,
} from "#domain/money/movement.ts";
import type { User } from "#domain/people/user.ts";
import { badInput, isRefusal, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { sumBy } from "#domain/sum.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { countObserverTakings } from "../boxes/observers.ts";
import type { CommandHeader } from "../command-table.ts";
import { clearLowCreditMessages } from "../reports/notifications.ts";
import { findHeir } from "../users.ts";
import { bookDueGrants } from "./grant-booking.ts";
import { contraLeg, customerLeg, toRowUserFields } from "./legs.ts";
import { reclaimWriteOff } from "./write-offs.ts";

/**
 * How much of the user's own money (paid in, not granted) a debit is allowed to take. `payable` allows only
 * own money that is not reserved, and is used for pay-outs, transfers and vouchers. `overdraft` also allows
 * the user's overdraft, or any amount if the account has no credit limit. `none` sets no limit, and is used
 * to book a payment reversal that has already happened; the user then owes any shortfall.
 */
export type DebitLimit = "payable" | "overdraft" | "none";

/** The fields of a command that changes a user's credit. A negative `amount` takes credit away. */
export interface MovementRequest extends CommandHeader {
  readonly user: UserId;
  readonly amount: Money;
  readonly reason: string;
}

interface MovementOptions {
  /**
   * Extra fields for the ledger row. `grants` is the part of the amount that is granted money. The rest is
   * money that the user paid in.
   */
  readonly names?: Partial<
    Pick<MoneyRow, "corrects" | "job" | "vat" | "moreVat" | "untaxed" | "grants" | "till" | "voucher">
  >;
  /** For a refund: the refunded pages, and the department and activity of the original charge. */
  readonly refunded?: Pick<MoneyRow, "department" | "activity" | "purse" | "pages" | "colorPages" | "quotas">;
  /** Set for a transfer between accounts, which does not count as money that the box has taken in. */
  readonly within?: true;
  /** The most that an observer may take in per day. "any" is for a movement that brings no money in. */
  readonly takingsLimit?: Money | "any";
  /** Time of the charge that a refund undoes, ms since 1970. */
  readonly chargedAt?: number;
  /** How far a debit is allowed to lower the balance. Defaults to `overdraft`. */
  readonly limit?: DebitLimit;
}

/** Like `moveCreditWithRow`, but returns only the new balance. */
export function moveCredit(...args: Parameters<typeof moveCreditWithRow>): { balance: Money } | Refusal {
  const moved = moveCreditWithRow(...args);
  return isRefusal(moved) ? moved : { balance: moved.balance };
}

/** Moves a user's credit, and returns the new balance and the id of the row written. */
export function moveCreditWithRow(
  command: MovementRequest,
  view: View,
  options: MovementChoice & MovementOptions,
): { balance: Money; row: RowId } | Refusal {
  const { names, refunded, within, takingsLimit = dailyTakingsLimit, chargedAt } = options;
  const { kind, means } = movements[options.movement];
  if (command.id === undefined) return badInput("id", "key");
  if (Math.abs(command.amount) > maxMovementAmount)
    return badInput("amount", "most-money", { total: maxMovementAmount });
  if (command.reason.trim() === "") return badInput("reason", "too-short", { n: 1 });
  const user = view.get(keys.user(command.user));
  const before = view.get(keys.account(userAccount(command.user)));
  if (!user || !before) return notFound("user", command.user);
  const account = bookDueGrants(view, user, before);
  const { amount } = command;
  const parts: readonly Grant[] = names?.grants ?? [];
  const after = amount < 0 ? takeMoney(account, money(-amount), parts) : addMoney(account, amount, parts);
  const heir = isCorrection(options) ? findHeirsCredit(view, user) : undefined;
  const notBorne = checkBearable(view, heir ?? { user, account }, amount, options);
  if (notBorne) return notBorne;
  const refused =
    command.amount > 0 && !within && takingsLimit !== "any"
      ? countObserverTakings(view, { amount: command.amount, now: view.at, takingsLimit })
      : undefined;
  if (refused) return refused;
  view.put(keys.account(account.id), after);
  if (command.amount > 0) clearLowCreditMessages(view, user.id);
  const row = view.append(command.id, {
    kind,
    by: command.by,
    reason: command.reason,
    legs: [customerLeg(after, command.amount), contraLeg(contraAccountOf(options), command.amount)],
    ...toRowUserFields(user, refunded),
    ...refunded,
    ...defined({ means }),
    ...names,
  });
  const reclaimed =
    chargedAt === undefined
      ? after
      : reclaimWriteOff(view, user, { before: account, after, causedAt: chargedAt });
  // Expire grants again, since the refund may have returned money to a grant that has expired.
  const { balance } = bookDueGrants(view, user, reclaimed);
  const passedOn = heir && view.get(keys.account(heir.account.id));
  return { balance: money(balance + (passedOn?.balance ?? 0)), row };
}

interface UsersCredit {
  readonly user: User;
  readonly account: Account;
}

const isCorrection = ({ movement, names }: MovementChoice & MovementOptions): boolean =>
  names?.corrects !== undefined || movement === "correction" || movement === "carry-over";

/** A correction is booked on the joined account that it concerns. The heir bears it, by `followJoinedUsers`. */
function findHeirsCredit(view: View, joined: User): UsersCredit | undefined {
  const user = findHeir(view, joined);
  const stored = user && view.get(keys.account(userAccount(user.id)));
  return user && stored && { user, account: bookDueGrants(view, user, stored) };
}

function checkBearable(
  view: View,
  { user, account }: UsersCredit,
  amount: Money,
  { movement, names, limit = "overdraft" }: MovementChoice & MovementOptions,
): Refusal | undefined {
  // A closed user's balance may only move towards zero. Refunds and reversals are exempt, unless the user's
  // data has been erased.
  const isUndoing =
    user.erasedAt === undefined && (movements[movement].kind === "refund" || limit === "none");
  if (user.closed && !isUndoing && !movesTowardsZero(ownBalance(account), amount))
    return refuse("account-closed", { balance: ownBalance(account) });
  if (amount >= 0) return undefined;
  const after = takeMoney(account, money(-amount), names?.grants ?? []);
  return checkDebitLimit(account, withUnbookedCopies(after, view.at), limit);
}

/** The refusal includes `lent` if recalling the allowances could make the debit possible. */
function checkDebitLimit(before: Account, after: Account, limit: DebitLimit): Refusal | undefined {
  if (limit === "none" || (limit === "overdraft" && !before.limited)) return undefined;
  const overdraft = limit === "overdraft" ? before.overdraft : 0;
  const missingAfter = (account: Account): number => {
    // A debit of granted money alone need only leave enough for the reservations and allowances.
    const takesOwn = ownBalance(account) < ownBalance(before);
    return takesOwn
      ? -(freeOwnBalance(account) + overdraft)
      : Math.min(-availableCredit(account), account.reserved + account.allowances);
  };
  if (missingAfter(after) <= 0) return undefined;
  const amount = before.balance - after.balance;
  const recalled = { ...after, allowances: money(0) };
  const isLent = missingAfter(recalled) <= 0;
  // What boxes hold would come back, so it is not missing (see `toRefusedAccount`).
  const missing = missingAfter(isLent || before.lent ? after : recalled);
  return refuse("account-limit-reached", {
    missing: money(Math.min(missing, amount)),
    spendable: money(Math.max(0, amount - missing)),
    account: before.id,
    ...(isLent ? { lent: before.allowances } : {}),
    // If the overdraft funds part of the allowances, more than the debit must come back.
    ...(isLent && missing > amount ? { toRecall: money(missing) } : {}),
  });
}

/** Money for copies that are coming out cannot be taken out or given away. */
const withUnbookedCopies = (account: Account, now: number): Account => ({
  ...account,
  reserved: money(account.reserved + sumBy(listSlices(account, now), ({ made }) => made)),
});

const movesTowardsZero = (balance: Money, amount: Money): boolean =>
  Math.sign(amount) === -Math.sign(balance) && Math.abs(amount) <= Math.abs(balance);
