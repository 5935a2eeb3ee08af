// Queries about credit, grants, debts, refunds and VAT.

import { defined } from "#domain/defined.ts";
import type { UserId } from "#domain/ids.ts";
import { creditOf, debtOf, ownMoney, type UsableAmount } from "#domain/money/account.ts";
import { listSlices } from "#domain/money/copier-slice.ts";
import { type Grant, isGrantExpired, listRemainingGrants } from "#domain/money/grant.ts";
import type { GrantPlans } from "#domain/money/grant-plan.ts";
import { type Money, money } from "#domain/money/money.ts";
import type { RefundRequest } from "#domain/money/refund-request.ts";
import { findNextGrant } from "#domain/money/regular-grant.ts";
import type { VatRule } from "#domain/money/vat.ts";
import { totalAmount } from "#domain/sum.ts";
import { listOfferCounters } from "#state/limits/offering-quotas.ts";
import { computeCurrentCredit } from "#state/money/current-credit.ts";
import type { DebtorList, DebtorQuery } from "#state/money/debtors.ts";
import { readPurse } from "#state/money/purse-funds.ts";
import { describeUsable, toRecalledAccount } from "#state/money/usable-accounts.ts";
import { calendarOf } from "#state/place-time.ts";
import { keys } from "#state/storage/keys.ts";
import { spendableBy } from "#state/storage/plan-room.ts";
import type { StateReader } from "#state/storage/reader.ts";
import { readTable } from "#state/storage/tables.ts";
import type { QueryOf, QueryTable } from "../query-table.ts";
import { ifUserInScope, recordsInScope, withinReach } from "../scope-rules.ts";

export interface CreditQueries {
  "user-credit": { input: { user: UserId }; answer: PersonCredit | undefined };
  debtors: { input: DebtorQuery; answer: DebtorList };
  "leavers-with-credit": { input: object; answer: readonly UserId[] };
  /** Whether anybody has money of their own or a debt, or a budget, a till or a batch of vouchers is open. */
  "holds-money": { input: object; answer: boolean };
  "grant-plans": { input: object; answer: GrantPlans };
  /** Scans one page of users for those with a regular grant or a grant expiry that is not booked yet. */
  "due-grants": {
    input: { after?: UserId; limit: number };
    answer: { readonly users: readonly UserId[]; readonly next?: UserId };
  };
  "has-due-grants": { input: { user: UserId }; answer: boolean };
  /** Newest first. */
  "refund-requests": { input: object; answer: readonly RefundRequest[] };
  /** Whether users may transfer credit to each other. */
  transfers: { input: object; answer: boolean };
  vat: { input: object; answer: VatRule };
}

export interface CreditView {
  readonly balance: Money;
  readonly reserved: Money;
  /** What this box can take without asking another. People are shown `creditOf` and `usable`. */
  readonly spendable: Money;
  readonly usable?: UsableAmount;
  /** Set at a cut-off box for a person with offered pages left, which may use up the same plan as `usable`. */
  readonly isSharedWithOffer?: true;
  readonly limited: boolean;
  readonly debt?: Money;
}

/** A user's credit, broken down into own money, debt and grants. */
export interface PersonCredit extends CreditView {
  /** Part of the balance that belongs to the person, and is paid out when they leave. */
  readonly own: Money;
  /** Amount that the person owes, regardless of any granted credit. */
  readonly debt: Money;
  /** Part of `spendable`, since the person may choose to print with it instead. */
  readonly reservedAtCopier: number;
  /** Unspent grants, the soonest to expire first. One that has expired but still pays for a print is left out. */
  readonly grants: readonly Grant[];
  /** The next regular grant, if there is one. */
  readonly coming?: { readonly amount: Money; readonly day: string };
}

export const creditQueries: QueryTable<CreditQueries> = {
  "user-credit": {
    answer: (state, query) => buildUserCredit(state, query.user),
    scope: ifUserInScope(undefined),
  },
  debtors: {
    answer: (state, query) => state.people.debtors.list(query),
    scope: withinReach,
  },
  "leavers-with-credit": {
    answer: (state) => state.people.listLeaversWithCredit(),
    scope: { filter: (ids, scope) => ids.filter((id) => scope.includesUser(id)) },
  },
  "holds-money": {
    answer: (state) =>
      state.people.withOwnMoney.size > 0 ||
      [...state.scan("/q/budget/")].length > 0 ||
      [...state.scan("/q/till-state/")].some(({ open }) => open) ||
      [...state.scan("/q/voucher-batch/")].some(({ ended }) => !ended),
    scope: "unscoped",
  },
  "grant-plans": {
    answer: (state) => Object.fromEntries(readTable(state, "grant-plans").entries()),
    scope: "unscoped",
  },
  "due-grants": { answer: listDueGrants, scope: { filter: () => ({ users: [] }) } },
  "has-due-grants": { answer: (state, { user }) => hasDueGrants(state, user), scope: ifUserInScope(false) },
  "refund-requests": {
    answer: (state) => [...state.scan("/q/refund/")].sort((a, b) => b.at - a.at),
    scope: recordsInScope,
  },
  transfers: { answer: (state) => state.get(keys.transfers)?.open ?? false, scope: "unscoped" },
  vat: { answer: (state) => state.get(keys.vat) ?? { due: "print", permille: 0 }, scope: "unscoped" },
};

function buildUserCredit(state: StateReader, id: UserId): PersonCredit | undefined {
  const funds = readPurse(state, id);
  if (!funds) return undefined;
  const { current: account, payable, plan } = funds;
  const here = spendableBy(state, id, funds, toRecalledAccount(state, payable, state.isBoxSilent));
  const user = state.isAlone && state.get(keys.user(id));
  const hasOffer = user && listOfferCounters(state, user, undefined).some(({ unused }) => unused > 0);
  return {
    balance: account.balance,
    reserved: money(account.reserved),
    spendable: spendableBy(state, id, funds),
    ...defined({ usable: account.limited ? describeUsable(state, creditOf(payable), here) : undefined }),
    ...(hasOffer ? { isSharedWithOffer: true } : {}),
    limited: account.limited,
    own: ownMoney(account),
    debt: debtOf(account),
    reservedAtCopier: totalAmount(listSlices(account, state.at)),
    grants: listRemainingGrants(account).filter((grant) => !isGrantExpired(grant, state.today)),
    ...(plan ? { coming: findNextGrant(account, plan, state.today, calendarOf(state)) } : {}),
  };
}

const hasDueGrants = (state: StateReader, user: UserId): boolean =>
  computeCurrentCredit(state, user, state.today)?.isDue ?? false;

function listDueGrants(
  state: StateReader,
  { after, limit }: QueryOf<CreditQueries, "due-grants">,
): CreditQueries["due-grants"]["answer"] {
  const page = [
    ...state.scan("/q/user/", { limit, ...(after === undefined ? {} : { after: keys.user(after) }) }),
  ];
  const last = page.at(-1);
  return {
    users: page.map(({ id }) => id).filter((id) => hasDueGrants(state, id)),
    ...(page.length === limit && last ? { next: last.id } : {}),
  };
}
