// An allowance: an amount of one account set aside for one box, which may spend it while it is cut off.
import type { AccountId, BoxId } from "../ids.ts";
import { isBudgetAccount } from "../limits/purse.ts";
import { isQuotaAccount, parseQuotaAccountId } from "../limits/quota.ts";
import { type Account, availableCredit } from "../money/account.ts";
import { applyPermille, currencyUnit, type Money, money, zero } from "../money/money.ts";

/**
 * An allowance is credit from one account that is set aside for one box. These are the totals that the box
 * has recorded against the allowance in its offline journal. The totals only ever grow.
 */
export interface AllowanceUse {
  /** How much of the credit set aside for the box has been charged for prints. */
  readonly spent: Money;
  /** How much of the credit set aside for the box has been returned to the user's account unspent. */
  readonly returned: Money;
  /**
   * Money paid in at this box while it was cut off from the cluster. The user can spend the money at this box
   * at once. Other boxes can use it only after this box has returned it to the user's account.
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
  /**
   * Total credit set aside for the box so far. Only the box that runs the cluster's commands increases it.
   */
  readonly granted: Money;
  /** Set when another box needs the credit; this box must return what it can. */
  readonly recalled?: true;
  /** When `granted` was last increased, in ms since 1970. */
  readonly at: number;
}

/**
 * Makes an empty allowance: the record of one account's credit that is set aside for a box to spend while it
 * is cut off.
 */
export const openAllowance = (box: BoxId, account: AccountId, epoch: number, at: number): Allowance => ({
  box,
  account,
  epoch,
  granted: zero,
  ...noAllowanceUse,
  at,
});

/** The part of the credit set aside for a box that it has neither spent nor returned, as far as is known. */
export const outstandingAllowance = ({
  granted,
  paidIn,
  spent,
  returned,
}: AllowanceUse & Pick<Allowance, "granted">): Money => money(granted + paidIn - spent - returned);

interface AllowancePolicy {
  /** A box gets `min` as long as the account has it. Beyond that it gets `usual`, or what it wants up to `max`. */
  readonly min: number;
  readonly usual: number;
  readonly max: number;
  /** People read their allowance of money during a cut, so it is in whole hundredths. */
  readonly step: number;
}

/** An allowance is enough for a few documents. Many people share a budget, so a box gets more of that. */
export const allowancePolicies = {
  credit: { min: currencyUnit, usual: 0, max: 5 * currencyUnit, step: currencyUnit / 100 },
  budget: { min: currencyUnit, usual: 10 * currencyUnit, max: 100 * currencyUnit, step: currencyUnit / 100 },
  moneyQuota: { min: currencyUnit, usual: 5 * currencyUnit, max: 5 * currencyUnit, step: 1 },
  pageQuota: { min: 10, usual: 100, max: 100, step: 1 },
} as const satisfies Record<string, AllowancePolicy>;

/** Beyond its `min`, one box never gets more than this part of an account. */
const maxSharePermille = 250;

function policyOf(id: AccountId): AllowancePolicy {
  const { credit, budget, moneyQuota, pageQuota } = allowancePolicies;
  if (isQuotaAccount(id)) return parseQuotaAccountId(id)?.unit === "amount" ? moneyQuota : pageQuota;
  return isBudgetAccount(id) ? budget : credit;
}

interface AllowanceNeed {
  /** The unspent part of the allowance that the box already has from this account. */
  readonly there: Money;
  /** The price of the person's held jobs. For a budget, also the box's use of it in the last hours. */
  readonly wanted: Money;
  /** What sessions at the copiers of other boxes have reserved. */
  readonly copiedElsewhere?: number;
}

/** Returns how much more to lend a box of a quota, or of the payable account of a purse. */
export function computeAllowanceIncrease(
  account: Account,
  { there, wanted, copiedElsewhere = 0 }: AllowanceNeed,
): Money {
  const { min, usual, max, step } = policyOf(account.id);
  const free = Math.max(0, availableCredit(account) - copiedElsewhere);
  const share = applyPermille(money(free + there), maxSharePermille);
  const target = Math.max(min, Math.min(Math.max(wanted, usual), max, share - (share % step)));
  return money(Math.max(0, Math.min(free, target - there)));
}
