// Moves credit of one person by a row with two legs, once per command id: payments, corrections, grants, refunds.
import { type Account, addMoney, freeOwnBalance, left, ownBalance, takeMoney } from "../../domain/account.ts";
import { defined } from "../../domain/defined.ts";
import type { Grant } from "../../domain/grant.ts";
import { type RowId, userAccount, type UserId } from "../../domain/ids.ts";
import type { MoneyRow } from "../../domain/ledger.ts";
import { type Money, money, unit } from "../../domain/money.ts";
import { contraAccountOf, type MovementChoice, movements } from "../../domain/movement.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import { mostTakenADay } from "../../domain/takings.ts";
import { keys } from "../keys.ts";
import type { Stamp, View } from "../view.ts";
import type { CommandHeader } from "./command-table.ts";
import { accountNow } from "./grants.ts";
import { contraLeg, customerLeg, whose } from "./legs.ts";
import { forgetLack } from "./notifications.ts";
import { takeIn } from "./observers.ts";
import { reclaimWriteOff } from "./write-offs.ts";

/** A slip of the keyboard must not make a millionaire: 10 000.00 in one go. */
const mostAtOnce = money(10_000 * unit);

/**
 * Limit of a movement that takes money, beside the granted money that its row names.
 * - `payable`: own money that is not set aside. For money that leaves: cash, a transfer, a voucher.
 * - `overdraft`: the same plus the overdraft; an unlimited account has no limit.
 * - `none`: for a reversal that has already happened. The part that own money does not cover is owed.
 */
export type TakingLimit = "payable" | "overdraft" | "none";

/** The fields of a command that `move` carries out. A negative `amount` takes credit. */
export interface MovementRequest extends CommandHeader {
  readonly user: UserId;
  readonly amount: Money;
  readonly reason: string;
}

interface MovementOptions {
  /** References of the row. `grants`: the part of the amount that is granted money; the rest is own money. */
  readonly names?: Partial<
    Pick<MoneyRow, "corrects" | "job" | "vat" | "moreVat" | "untaxed" | "grants" | "till" | "voucher">
  >;
  /** Pages of a refund, and the department and activity of its charge. */
  readonly refunded?: Pick<MoneyRow, "department" | "activity" | "pages" | "colorPages" | "quotas">;
  /** The same amount leaves another account: it is nothing that the box took in. */
  readonly within?: true;
  /** Money that an observer may take in a day; "any": no money came in. */
  readonly most?: Money | "any";
  /** Time of the charge that a refund undoes, ms since 1970. */
  readonly chargedAt?: number;
  /** Absent: `overdraft`. */
  readonly limit?: TakingLimit;
}

/** Moves credit as `moveWithRow` does, and answers only the new balance. */
export function move(...asked: Parameters<typeof moveWithRow>): { balance: Money } | Refusal {
  const moved = moveWithRow(...asked);
  return isRefusal(moved) ? moved : { balance: moved.balance };
}

/** The same, with the row that it left. */
export function moveWithRow(
  command: MovementRequest,
  view: View,
  { box, at: now }: Stamp,
  options: MovementChoice & MovementOptions,
): { balance: Money; row: RowId } | Refusal {
  const { names, refunded, within, most = mostTakenADay, limit = "overdraft", chargedAt } = options;
  const { kind, means } = movements[options.movement];
  if (command.id === undefined) return refuse("bad-input", { field: "id", detail: "key" });
  if (Math.abs(command.amount) > mostAtOnce)
    return refuse("bad-input", { field: "amount", detail: "most-money", total: mostAtOnce });
  if (command.reason.trim() === "")
    return refuse("bad-input", { field: "reason", detail: "too-short", n: 1 });
  const user = view.get(keys.user(command.user));
  const before = view.get(keys.account(userAccount(command.user)));
  if (!user || !before) return refuse("no-such-thing", { kind: "user", name: command.user });
  const account = accountNow(view, user, before);
  const { amount } = command;
  const parts: readonly Grant[] = names?.grants ?? [];
  const after = amount < 0 ? takeMoney(account, money(-amount), parts) : addMoney(account, amount, parts);
  // Closed users are paid out or pay their debt. Refunds and reversals still reach them, until they are erased.
  const isUndoing = user.erasedAt === undefined && (kind === "refund" || limit === "none");
  if (user.closed && !isUndoing && !settles(ownBalance(account), amount))
    return refuse("account-closed", { balance: ownBalance(account) });
  const beyond = amount < 0 ? refusesTaking(account, after, limit) : undefined;
  if (beyond) return beyond;
  const refused =
    command.amount > 0 && !within && most !== "any"
      ? takeIn(view, box, { amount: command.amount, now, most })
      : undefined;
  if (refused) return refused;
  view.put(keys.account(account.id), after);
  if (command.amount > 0) forgetLack(view, user.id);
  const row = view.append(command.id, {
    kind,
    by: command.by,
    reason: command.reason,
    legs: [customerLeg(after, command.amount), contraLeg(contraAccountOf(options), command.amount)],
    ...whose(user, refunded),
    ...refunded,
    ...defined({ means }),
    ...names,
  });
  const reclaimed =
    chargedAt === undefined
      ? after
      : reclaimWriteOff(view, user, { before: account, after, causedAt: chargedAt });
  // A refund may go back to a grant that has ended.
  return { balance: accountNow(view, user, reclaimed).balance, row };
}

/** Refuses to take more than the limit allows. `lent` in the refusal: boxes hold the missing amount, and a recall may free it. */
function refusesTaking(before: Account, after: Account, limit: TakingLimit): Refusal | undefined {
  if (limit === "none" || (limit === "overdraft" && !before.limited)) return undefined;
  const overdraft = limit === "overdraft" ? before.overdraft : 0;
  const missingAfter = (account: Account): number => {
    // Taking granted money alone only has to leave what is set aside covered.
    const takesOwn = ownBalance(account) < ownBalance(before);
    return takesOwn
      ? -(freeOwnBalance(account) + overdraft)
      : Math.min(-left(account), account.reserved + account.allowances);
  };
  const missing = missingAfter(after);
  if (missing <= 0) return undefined;
  const amount = before.balance - after.balance;
  const isLent = missingAfter({ ...after, allowances: money(0) }) <= 0;
  return refuse("account-limit-reached", {
    missing: Math.min(missing, amount),
    spendable: Math.max(0, amount - missing),
    account: before.id,
    ...(isLent ? { lent: before.allowances } : {}),
    // Boxes that were lent an overdraft have to give back more than the whole amount.
    ...(isLent && missing > amount ? { toRecall: missing } : {}),
  });
}

const settles = (balance: Money, amount: Money): boolean =>
  Math.sign(amount) === -Math.sign(balance) && Math.abs(amount) <= Math.abs(balance);
