// Index of people who owe money, kept in memory beside the index of users.

import { isWithinReach, type Reach } from "#domain/access/role-permissions.ts";
import { defined } from "#domain/defined.ts";
import type { UserId } from "#domain/ids.ts";
import { type Account, debtOf } from "#domain/money/account.ts";
import { type Money, money } from "#domain/money/money.ts";
import type { User } from "#domain/people/user.ts";
import { totalAmount } from "#domain/sum.ts";

export const debtorStandings = ["left", "guest", "present"] as const;

export interface Debtor extends Pick<User, "id" | "site" | "department"> {
  readonly standing: (typeof debtorStandings)[number];
  readonly amount: Money;
}

export interface DebtorQuery {
  /** If true, include current users. Otherwise only guests and users who have left. */
  readonly all: boolean;
  /** Limits the list to users in the sites and departments that an operator manages. Defaults to everyone. */
  readonly within?: Reach;
  readonly limit: number;
}

export interface DebtorList {
  /** The largest debts first, up to the limit. */
  readonly debtors: readonly Debtor[];
  /** Number of all matching debts, including those beyond the limit; `total` is their sum. */
  readonly count: number;
  readonly total: Money;
}

export class Debtors {
  readonly #debtors = new Map<UserId, Debtor>();

  put(user: User, account: Account | undefined): void {
    const { id, site, department } = user;
    const amount = account ? debtOf(account) : money(0);
    const standing = standingOf(user);
    // For a user who has not left and has no credit limit, a negative balance only tallies their prints and
    // is not a debt.
    if (amount === 0 || (standing === "present" && !user.limited)) this.#debtors.delete(id);
    else this.#debtors.set(id, { id, standing, amount, ...defined({ site, department }) });
  }

  forget(id: UserId): void {
    this.#debtors.delete(id);
  }

  list({ all, within = "everywhere", limit }: DebtorQuery): DebtorList {
    const found = [...this.#debtors.values()].filter(
      (debtor) => (all || debtor.standing !== "present") && isWithinReach(within, debtor),
    );
    const total = money(totalAmount(found));
    const debtors =
      limit === 0
        ? []
        : found.sort((a, b) => b.amount - a.amount || a.id.localeCompare(b.id)).slice(0, limit);
    return { debtors, count: found.length, total };
  }
}

function standingOf({ kind, visit, closed, leavingSince }: User): Debtor["standing"] {
  if (kind === "guest" || visit !== undefined) return "guest";
  return closed || leavingSince !== undefined ? "left" : "present";
}
