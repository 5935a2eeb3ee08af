// An account's balance, reservations and spendable credit. The balance is the sum of free credit granted to
// the user and the user's own money. Negative own money is a debt, and granted credit never pays it off.
import { assert } from "../bug.ts";
import type { AccountId } from "../ids.ts";
import { type Refusal, refuse } from "../refusal.ts";
import type { CopierSlice } from "./copier-slice.ts";
import {
  addGrants,
  type Grant,
  type GrantedMoney,
  limitGranted,
  listRemainingGrants,
  removeGrants,
  sumOfGrants,
  takeFromGrants,
} from "./grant.ts";
import { type Money, money } from "./money.ts";

export interface Account extends GrantedMoney {
  readonly id: AccountId;
  readonly limited: boolean;
  readonly balance: Money;
  /** Sum of the open reservations on this account. */
  readonly reserved: Money;
  /**
   * Total credit set aside for boxes to spend while they are cut off from the cluster, and not yet reported
   * as spent or returned.
   */
  readonly allowances: Money;
  /** What sessions at copiers have reserved, besides `reserved`. */
  readonly slices?: readonly CopierSlice[];
  readonly overdraft: Money;
  /**
   * For an account with a spending limit, the amount by which it has gone beyond its allowed overdraft. This
   * can happen after a payment is reversed, or after printing at a box that was cut off from the cluster.
   * Absent if the account is within its limit.
   */
  readonly owed?: Money;
  /** Number of rows posted to this account. Rows are numbered without gaps, so a gap reveals a lost row. */
  readonly n: number;
  /**
   * What corrections that lowered the balance have taken from the user's own money and from free credit
   * (`grants`). Counting starts with the first correction that took free credit. A correction that raises the
   * balance puts these amounts back (see `correction.ts`).
   */
  readonly corrected?: { readonly own: Money; readonly grants: readonly Grant[] };
  /**
   * Debt that the site has written off, and when it last did. Refunding the charge that caused the debt
   * reverses the write-off. `left` is the debt that was not written off then, which refunds cancel first.
   */
  readonly writtenOff?: { readonly amount: Money; readonly at: number; readonly left?: Money };
  /** The day on which the user's next recurring free credit is due. If absent, it is due now. */
  readonly nextGrant?: string;
  /** Free credit that was taken back only because the account was closed. It returns if the account reopens. */
  readonly suspended?: readonly Grant[];
  /**
   * Marks the temporary version of an account that a box uses while it is cut off from the cluster. That
   * version holds only the credit that was set aside for the box. Never stored.
   */
  readonly lent?: true;
  /** With `lent`: the part of what can be spent that comes from the box's allowance. Never stored. */
  readonly lentAmount?: number;
  /** Ended free credit that `toShownAccount` has left out of `balance` and `allowances`. Never stored. */
  readonly hidden?: number;
  /** At a cut-off box, set for a person whom the plan for a cut covers. Never stored. */
  readonly planRoom?: PlanRoom;
}

/** What the plan for a cut still allows one person at a cut-off box. */
export interface PlanRoom {
  /** The value of all that they may still print beyond what is lent to the box. */
  readonly left: number;
  /** How much of that their own credit may bear, given what they owe. */
  readonly mayOwe: number;
  /** What they may print without a limit before they need the plan. */
  readonly unlimited: number;
  /** What the box's unfinished prints hold of each account beyond its allowance. */
  readonly unsettled: Readonly<Record<AccountId, number>>;
}

/** Makes an empty account, without an overdraft. */
export const openAccount = (id: AccountId, limited: boolean): Account => ({
  id,
  limited,
  balance: money(0),
  reserved: money(0),
  allowances: money(0),
  overdraft: money(0),
  n: 0,
});

/**
 * Returns the balance plus the allowed overdraft, minus the credit reserved for jobs and the credit set aside
 * for boxes to spend offline. For an account without a spending limit, the result can be negative. For an
 * account with a limit, it is negative only by the amount in `owed`.
 */
export const availableCredit = ({ balance, reserved, allowances, overdraft }: Account): number =>
  balance - reserved - allowances + overdraft;

/**
 * Returns the credit that one box can spend from this account now. `otherAllowances` is the credit set aside
 * for other boxes to spend offline, which this box cannot use. Never negative.
 */
export const spendableCredit = (account: Account, otherAllowances: Money = account.allowances): Money =>
  money(Math.max(0, account.balance - account.reserved - otherAllowances + account.overdraft));

/** Returns what an account can spend once all that is set aside for boxes has come back. Can be negative. */
export const fundsOf = ({ balance, reserved, overdraft }: Account): number => balance - reserved + overdraft;

/** Returns what people read as their credit. It is the same at every box, connected or not. */
export const creditOf = ({ balance, reserved }: Pick<Account, "balance" | "reserved">): Money =>
  money(Math.max(0, balance - reserved));

/** `cut-off`: this box is. `box-away`: a box that does not answer holds a part of the credit. */
export const usableReasons = ["cut-off", "box-away", "overdraft"] as const;

/** What can be spent at this box now, where that is more or less than the credit. */
export interface UsableAmount {
  readonly amount: Money;
  readonly reason: (typeof usableReasons)[number];
}

/**
 * Returns the account by which a refusal of `amount` is worded. What is set aside for boxes comes back when it is
 * needed, so it is not missing. It matters only if the money exists, since the refusal then asks for it back.
 */
export const toRefusedAccount = <A extends Account>(account: A, amount: number): A =>
  account.lent || amount <= fundsOf(account) ? account : { ...account, allowances: money(0) };

/** Refuses more than an account can spend now. The refusal has `lent` if the money exists. */
export function checkSpendable(
  account: Account,
  amount: Money,
): Refusal<"account-limit-reached"> | undefined {
  if (!account.limited || amount <= spendableCredit(account)) return undefined;
  // A payment pays off any debt first, so the missing amount includes the debt.
  const has = account.lent ? spendableCredit(account) : availableCredit(toRefusedAccount(account, amount));
  return refuse("account-limit-reached", {
    missing: money(amount - has),
    account: account.id,
    ...(amount <= fundsOf(account) && { lent: account.allowances, spendable: spendableCredit(account) }),
  });
}

/** Sets `amount` aside. */
export function reserve<A extends Account>(account: A, amount: Money): A {
  assert(amount >= 0, "a reservation is never negative");
  return { ...account, reserved: money(account.reserved + amount) };
}

/** Frees an amount that was reserved. */
export function unreserve(account: Account, amount: Money): Account {
  assert(account.lent || account.reserved >= amount, `account ${account.id} holds less than it reserved`);
  return { ...account, reserved: money(account.reserved - amount) };
}

/**
 * Posts `amount` to the account. A positive amount counts as the user's own money and pays off any debt
 * first. A charge is taken from granted credit first. With `pocket` set to "own", it is taken only from own
 * money, and any shortfall becomes a debt.
 */
export function postAmount(account: Account, amount: Money, pocket: "granted" | "own" = "granted"): Account {
  const moved = { ...account, balance: money(account.balance + amount), n: account.n + 1 };
  if (amount < 0 && pocket === "granted")
    return limitGranted(moved, Math.max(0, (account.granted ?? 0) + amount));
  return moved.limited
    ? withOwedAmount(moved, (account.owed ?? 0) + Math.max(0, -amount))
    : withOwedAmount(moved, 0);
}

/**
 * Posts a charge, of which own money pays at least `minOwn`. Granted credit pays the rest as far as it goes. The
 * grants in `ended` are there for earlier prints, and pay only what would otherwise become a debt.
 */
export function spendMoney(account: Account, amount: Money, minOwn: Money, ended: readonly Grant[]): Account {
  const balance = money(account.balance - amount);
  const spared = takeFromGrants(ended, money(Math.max(0, balance)));
  const ofGrants = Math.max(0, amount - minOwn);
  return addGrants({ ...postAmount(removeGrants(account, spared), money(0 - ofGrants)), balance }, spared);
}

type Pockets = Pick<Account, "balance" | "granted">;

/**
 * The balance without the free credit that the site granted: the user's own money. Negative if it is a debt.
 */
export const ownBalance = ({ balance, granted = money(0) }: Pockets): Money => money(balance - granted);

/** The part of the balance that the user paid in and gets back on leaving. Never negative. */
export const ownMoney = (account: Pockets): Money => money(Math.max(0, ownBalance(account)));

/** The user's debt, which free credit granted by the site does not reduce. Never negative. */
export const debtOf = (account: Pockets): Money => money(Math.max(0, 0 - ownBalance(account)));

/**
 * Returns the part of the user's own money (as opposed to free credit) that is not tied up. Credit is tied up
 * when it is reserved for jobs or set aside for boxes to spend offline. Those amounts count against free
 * credit first, and only the rest against own money. The result can be negative.
 */
export const freeOwnBalance = (account: Account): Money =>
  money(ownBalance(account) - Math.max(0, account.reserved + account.allowances - (account.granted ?? 0)));

/**
 * Credits `amount` as one ledger row. The amounts in `parts` are added to granted credit, and the rest to the
 * user's own money.
 */
export const addMoney = (account: Account, amount: Money, parts: readonly Grant[]): Account =>
  parts.length === 0 ? postAmount(account, amount) : addGrants(postAmount(account, amount), parts);

/**
 * Debits `amount` as one ledger row. The amounts in `parts` are taken from granted credit, and the rest from
 * the user's own money.
 */
export const takeMoney = (account: Account, amount: Money, parts: readonly Grant[]): Account =>
  removeGrants(postAmount(account, money(0 - amount), "own"), parts);

/** Adds free credit granted by the site to an account. */
export const grantMoney = (account: Account, grant: Grant): Account =>
  addMoney(account, grant.amount, [grant]);

/**
 * Takes back expired free credit, except for what is needed to cover reserved prints and the credit set aside
 * for boxes to spend offline.
 */
export function endGrants(account: Account, isExpired: (grant: Grant) => boolean): Account {
  const expired = listRemainingGrants(account).filter(isExpired);
  const retained = Math.min(sumOfGrants(expired), Math.max(0, account.reserved + account.allowances));
  const parts = takeFromGrants(expired, money(sumOfGrants(expired) - retained));
  return parts.length > 0 ? takeMoney(account, sumOfGrants(parts), parts) : account;
}

/** Sets `owed` to the account's shortfall, capped at `maxOwed`. */
export function withOwedAmount(account: Account, maxOwed: number): Account {
  const { owed: _before, ...rest } = account;
  const owed = Math.min(maxOwed, -availableCredit(rest));
  return owed > 0 ? { ...rest, owed: money(owed) } : rest;
}
