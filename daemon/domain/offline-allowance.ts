// An allowance: an amount of one account set aside for one box, which may spend it while it is cut off.
import type { AccountId, BoxId } from "./ids.ts";
import { applyPermille, currencyUnit, type Money, money, zero } from "./money.ts";

/**
 * The totals that a box's offline journal has recorded for the credit set aside for that box from one
 * account. The totals only ever grow.
 */
export interface AllowanceUse {
  /** Charged for prints. */
  readonly spent: Money;
  /** Returned to the account unspent. */
  readonly returned: Money;
  /**
   * Money paid in at the box while it was cut off. It can be spent at that box at once, but at other boxes
   * only after that box has returned it to the account.
   */
  readonly paidIn: Money;
}

export const noAllowanceUse: AllowanceUse = { spent: zero, returned: zero, paidIn: zero };

export interface Allowance extends AllowanceUse {
  readonly box: BoxId;
  readonly account: AccountId;
  /**
   * The box's epoch number when the allowance was made. Once the box has a later epoch, the allowance is void
   * and its credit belongs to the account again.
   */
  readonly epoch: number;
  /** Total set aside for the box so far. Only the executor increases it. */
  readonly granted: Money;
  /** Set when another box needs the credit; this box must return what it can. */
  readonly recalled?: true;
  /** When `granted` was last increased, in ms since 1970. */
  readonly at: number;
}

/** Makes an allowance of which nothing is granted or spent yet. */
export const openAllowance = (box: BoxId, account: AccountId, epoch: number, at: number): Allowance => ({
  box,
  account,
  epoch,
  granted: zero,
  ...noAllowanceUse,
  at,
});

/** The part of an allowance that the box still holds, as far as is known. */
export const outstandingAllowance = ({
  granted,
  paidIn,
  spent,
  returned,
}: AllowanceUse & Pick<Allowance, "granted">): Money => money(granted + paidIn - spent - returned);

/**
 * Size of an allowance: enough for a few pages, more if more jobs are waiting, but never most of a user's
 * credit.
 */
export const allowancePolicy = {
  least: money(currencyUnit),
  most: money(5 * currencyUnit),
  /** The share of a user's credit that may be spent at the box, in permille. */
  share: 250,
} as const;

/**
 * Returns how much to add to a box's allowance. `there` is its current allowance, `free` the credit not set
 * aside for any box, and `wanted` the price of the user's held jobs.
 */
export function computeAllowanceIncrease({
  free,
  there,
  wanted,
}: {
  readonly free: Money;
  readonly there: Money;
  readonly wanted: Money;
}): Money {
  const { least, most, share: sharePermille } = allowancePolicy;
  const target = Math.max(least, Math.min(wanted, most, applyPermille(money(free + there), sharePermille)));
  return money(Math.max(0, Math.min(free, target - there)));
}
