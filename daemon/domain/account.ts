// An account: its balance, what is set aside of it, and what may still be spent.
import { assert } from "./bug.ts";
import { addGrants, type Grant, type GrantedMoney, hasEnded, leftOfGrants, limitGranted } from "./grant.ts";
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
  /** Overdraft granted by a box that was cut off, by its policy, and not paid yet. Absent: nothing. */
  readonly owed?: Money;
  /** Counter of rows on this account, dense: a hole is a lost row. */
  readonly n: number;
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
export const left = ({ balance, reserved, allowances, overdraft }: Account): number => balance - reserved - allowances + overdraft;

/** Credit that a box may spend now, while `elsewhere` is set aside for other boxes; never below 0. */
export const spendable = (account: Account, elsewhere: Money = account.allowances): Money =>
  money(Math.max(0, account.balance - account.reserved - elsewhere + account.overdraft));

/** Sets `amount` aside. An unlimited account is never refused. */
export function reserve(account: Account, amount: Money): Account | Refusal {
  assert(amount >= 0, "a reservation is never negative");
  const left = spendable(account);
  if (account.limited && amount > left) return refuse("account-limit-reached", { missing: amount - left, account: account.id });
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
 * Adds one row of `amount` to the account. What comes in pays first what is owed. What goes out is granted money `first`, or the person's own
 * where money is paid out.
 */
export function post(account: Account, amount: Money, first: "granted" | "own" = "granted"): Account {
  const moved = { ...account, balance: money(account.balance + amount), n: account.n + 1 };
  const granted = amount < 0 && first === "granted" ? (account.granted ?? 0) + amount : moved.balance;
  const after = limitGranted(moved, Math.max(0, granted));
  return account.owed === undefined || amount < 0 ? after : owing(after, account.owed);
}

/** Part of the balance that belongs to the person: paid in, and paid out when they leave. Never below 0. */
export const ownMoney = ({ balance, granted = money(0) }: Pick<Account, "balance" | "granted">): Money =>
  money(Math.max(0, balance - granted));

/** Adds granted money. What it pays of a debt is granted no more. */
export function grantMoney(account: Account, grant: Grant): Account {
  const after = post(account, grant.amount);
  return limitGranted(addGrants(after, [grant]), Math.max(0, after.balance));
}

/** Takes back grants whose time is over. What is set aside for a print or a box stays until it is spent or free again. */
export function endGrants(account: Account, today: number): Account {
  const grants = leftOfGrants(account);
  const over = grants.filter((grant) => hasEnded(grant, today)).reduce((sum, { amount }) => sum + amount, 0);
  const amount = over - Math.min(over, Math.max(0, account.reserved + account.allowances));
  return amount > 0 ? post(account, money(-amount)) : account;
}

/** Records as owed what the account still lacks, up to `most`. */
export function owing(account: Account, most: number): Account {
  const { owed: _before, ...rest } = account;
  const owed = Math.min(most, -left(rest));
  return owed > 0 ? { ...rest, owed: money(owed) } : rest;
}
