// An allowance: an amount of one account set aside for one box, which may spend it while it is cut off.
import type { AccountId, BoxId } from "./ids.ts";
import { type Money, money, share, unit, zero } from "./money.ts";

/** Amounts moved at a box on one account, as its journal says. Counters only grow. */
export interface AllowanceUse {
  /** Taken for prints. */
  readonly spent: Money;
  /** Given back unspent. */
  readonly returned: Money;
  /** Paid in there while it was cut off: it may be spent there at once, and nowhere else before it was given back. */
  readonly paidIn: Money;
}

export const nothingMoved: AllowanceUse = { spent: zero, returned: zero, paidIn: zero };

export interface Allowance extends AllowanceUse {
  readonly box: BoxId;
  readonly account: AccountId;
  /** Epoch of the box. An allowance of an earlier epoch belongs to the account again. */
  readonly epoch: number;
  /** Raised by the executor alone. */
  readonly granted: Money;
  /** Another box needs it: this one has to give back what it can. */
  readonly recalled?: true;
  /** Time of the last grant, ms since 1970. */
  readonly at: number;
}

/** Makes an allowance of which nothing is granted or spent yet. */
export const openAllowance = (box: BoxId, account: AccountId, epoch: number, at: number): Allowance => ({
  box,
  account,
  epoch,
  granted: zero,
  ...nothingMoved,
  at,
});

/** Amount still set aside of `granted`, after what is known to have moved. */
export const outstanding = ({
  granted,
  paidIn,
  spent,
  returned,
}: AllowanceUse & Pick<Allowance, "granted">): Money => money(granted + paidIn - spent - returned);

/** Size of a grant: enough for a few pages, more where more jobs wait, never most of a user's credit. */
export const allowancePolicy = {
  least: money(unit),
  most: money(5 * unit),
  /** Share of the credit that may be spent at the box, in permille. */
  share: 250,
} as const;

/** Amount to grant to a box that holds `there`, while `free` is set aside for no box. `wanted`: the price of the user's jobs there. */
export function grantOf({
  free,
  there,
  wanted,
}: {
  readonly free: Money;
  readonly there: Money;
  readonly wanted: Money;
}): Money {
  const { least, most, share: part } = allowancePolicy;
  const target = Math.max(least, Math.min(wanted, most, share(money(free + there), part)));
  return money(Math.max(0, Math.min(free, target - there)));
}
