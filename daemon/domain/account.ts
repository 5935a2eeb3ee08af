// An account: its balance, what is set aside of it, and what may still be spent. The balance is granted money plus own money; own money
// below 0 is a debt, which granted money never pays.
import { assert } from "./bug.ts";
import {
  addGrants,
  firstOfGrants,
  type Grant,
  type GrantedMoney,
  leftOfGrants,
  limitGranted,
  removeGrants,
  sumOfGrants,
} from "./grant.ts";
import type { AccountId } from "./ids.ts";
import { type Money, money } from "./money.ts";
import { type Refusal, refuse } from "./refusal.ts";

export interface Account extends GrantedMoney {
  readonly id: AccountId;
  readonly limited: boolean;
  readonly balance: Money;
  /** Sum of the open reservations on this account. */
  readonly reserved: Money;
  /** Sum of what is set aside for boxes, not yet reported spent or returned. */
  readonly allowances: Money;
  readonly overdraft: Money;
  /** Amount by which a limited account is past its overdraft: after a reversal, or by the policy of a cut-off box. Absent: nothing. */
  readonly owed?: Money;
  /** Counter of rows on this account, dense: a hole is a lost row. */
  readonly n: number;
  /** Money that corrections took, since the first that took from a grant: a correction upwards restores it (`correction.ts`). */
  readonly corrected?: { readonly own: Money; readonly grants: readonly Grant[] };
  /** Debts that the site gave up, and when it last did: a refund of their cause takes them back. */
  readonly writtenOff?: { readonly amount: Money; readonly at: number };
  /** Day from which the next regular grant is due. Absent: at once. */
  readonly nextGrant?: string;
  /** Never stored: the account as a box that is cut off sees it, with no more than what was lent to it. */
  readonly lent?: true;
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

/** Credit that is not set aside; below 0 only for unlimited users, and by what is `owed`. */
export const left = ({ balance, reserved, allowances, overdraft }: Account): number =>
  balance - reserved - allowances + overdraft;

/** Credit that a box may spend now, while `elsewhere` is set aside for other boxes; never below 0. */
export const spendable = (account: Account, elsewhere: Money = account.allowances): Money =>
  money(Math.max(0, account.balance - account.reserved - elsewhere + account.overdraft));

/** Sets `amount` aside. An unlimited account is never refused. */
export function reserve(account: Account, amount: Money): Account | Refusal {
  assert(amount >= 0, "a reservation is never negative");
  // A payment goes to a debt first, so the missing amount includes it.
  if (account.limited && amount > spendable(account))
    return refuse("account-limit-reached", {
      missing: amount - (account.lent ? spendable(account) : left(account)),
      account: account.id,
    });
  return { ...account, reserved: money(account.reserved + amount) };
}

/** Lifts a reservation of `reserved` and takes `captured` of it. */
export function capture(account: Account, reserved: Money, captured: Money): Account {
  assert(captured >= 0 && captured <= reserved, `captured ${captured} of ${reserved} reserved`);
  assert(account.reserved >= reserved, `account ${account.id} holds less than it reserved`);
  const released: Account = { ...account, reserved: money(account.reserved - reserved) };
  return captured === 0 ? released : post(released, money(-captured));
}

/**
 * Adds one row of `amount` to the account. Money that comes in is own money, and pays a debt first. A charge takes granted money first.
 * With `pocket` "own" granted money is left alone, and the part that own money does not cover is owed.
 */
export function post(account: Account, amount: Money, pocket: "granted" | "own" = "granted"): Account {
  const moved = { ...account, balance: money(account.balance + amount), n: account.n + 1 };
  if (amount < 0 && pocket === "granted")
    return limitGranted(moved, Math.max(0, (account.granted ?? 0) + amount));
  return moved.limited ? owing(moved, (account.owed ?? 0) + Math.max(0, -amount)) : owing(moved, 0);
}

type Pockets = Pick<Account, "balance" | "granted">;

/** Own money, or below 0 the debt. */
export const ownBalance = ({ balance, granted = money(0) }: Pockets): Money => money(balance - granted);

/** Part of the balance that belongs to the person: paid in, and paid out when they leave. Never below 0. */
export const ownMoney = (account: Pockets): Money => money(Math.max(0, ownBalance(account)));

/** Amount that the person owes, whatever was granted to them. Never below 0. */
export const debtOf = (account: Pockets): Money => money(Math.max(0, 0 - ownBalance(account)));

/** Own balance without the part that is set aside for prints and boxes; granted money covers those first. May be below 0. */
export const freeOwnBalance = (account: Account): Money =>
  money(ownBalance(account) - Math.max(0, account.reserved + account.allowances - (account.granted ?? 0)));

/** Adds one row of `amount`, of which `parts` go to grants and the rest to own money. */
export const addMoney = (account: Account, amount: Money, parts: readonly Grant[]): Account =>
  parts.length === 0 ? post(account, amount) : addGrants(post(account, amount), parts);

/** Takes one row of `amount`, of which `parts` come from grants and the rest from own money. */
export const takeMoney = (account: Account, amount: Money, parts: readonly Grant[]): Account =>
  removeGrants(post(account, money(0 - amount), "own"), parts);

/** Adds granted money. */
export const grantMoney = (account: Account, grant: Grant): Account =>
  addMoney(account, grant.amount, [grant]);

/** Takes back the grants that are over. An amount that is set aside for a print or a box stays until it is spent or free again. */
export function endGrants(account: Account, isOver: (grant: Grant) => boolean): Account {
  const over = leftOfGrants(account).filter(isOver);
  const kept = Math.min(sumOfGrants(over), Math.max(0, account.reserved + account.allowances));
  const parts = firstOfGrants(over, money(sumOfGrants(over) - kept));
  return parts.length > 0 ? takeMoney(account, sumOfGrants(parts), parts) : account;
}

/** Records as owed what the account still lacks, up to `most`. */
export function owing(account: Account, most: number): Account {
  const { owed: _before, ...rest } = account;
  const owed = Math.min(most, -left(rest));
  return owed > 0 ? { ...rest, owed: money(owed) } : rest;
}
