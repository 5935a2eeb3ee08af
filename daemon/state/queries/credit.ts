// Queries about credit, grants, debts, refunds and VAT.
import { debtOf, ownMoney, spendable } from "../../domain/account.ts";
import type { GrantPlans } from "../../domain/grant-plan.ts";
import { type Grant, leftOfGrants } from "../../domain/grant.ts";
import type { UserId } from "../../domain/ids.ts";
import { money, type Money } from "../../domain/money.ts";
import type { RefundRequest } from "../../domain/payment.ts";
import { findNextGrant } from "../../domain/regular-grant.ts";
import type { User } from "../../domain/user.ts";
import type { VatRule } from "../../domain/vat.ts";
import { creditNow } from "../credit.ts";
import type { DebtorList, DebtorQuery } from "../debtors.ts";
import { keys } from "../keys.ts";
import type { StateReader } from "../reader.ts";
import type { QueryOf, QueryTable } from "./query-table.ts";

export interface CreditQueries {
  "user-credit": { input: { user: UserId }; answer: PersonCredit | undefined };
  debtors: { input: DebtorQuery; answer: DebtorList };
  "grant-plans": { input: object; answer: GrantPlans };
  /** People of one page whose regular grant, or the end of one, is not in the ledger yet. */
  "due-grants": {
    input: { after?: UserId; limit: number };
    answer: { readonly users: readonly UserId[]; readonly next?: UserId };
  };
  /** Newest first. */
  "refund-requests": { input: object; answer: readonly RefundRequest[] };
  /** Says whether people may give credit to each other. */
  transfers: { input: object; answer: boolean };
  vat: { input: object; answer: VatRule };
}

export interface CreditView {
  readonly balance: Money;
  readonly reserved: Money;
  readonly spendable: Money;
  readonly limited: boolean;
}

/** Credit with its parts. */
export interface PersonCredit extends CreditView {
  /** Part of the balance that belongs to the person, and is paid out when they leave. */
  readonly own: Money;
  /** Amount that the person owes, whatever was granted to them. */
  readonly debt: Money;
  /** Rest of what the place gave, the first to end first. */
  readonly grants: readonly Grant[];
  /** Next regular grant. Absent: none. */
  readonly coming?: { readonly amount: Money; readonly day: string };
}

export const creditQueries: QueryTable<CreditQueries> = {
  "user-credit": { answer: (state, query) => userCredit(state, query.user), scope: "unscoped" },
  debtors: {
    answer: (state, query) => state.people.debtors.list(query),
    scope: { narrow: (query, { reach }) => ({ ...query, within: reach }) },
  },
  "grant-plans": { answer: (state) => state.get(keys.grantPlans) ?? {}, scope: "unscoped" },
  "due-grants": { answer: dueGrants, scope: "unscoped" },
  "refund-requests": {
    answer: (state) => [...state.scan("/q/refund/")].sort((a, b) => b.at - a.at),
    scope: "unscoped",
  },
  transfers: { answer: (state) => state.get(keys.transfers)?.open ?? false, scope: "unscoped" },
  vat: { answer: (state) => state.get(keys.vat) ?? { due: "print", permille: 0 }, scope: "unscoped" },
};

type Query<N extends keyof CreditQueries> = QueryOf<CreditQueries, N>;

function userCredit(state: StateReader, id: UserId): PersonCredit | undefined {
  const credit = creditNow(state, id, state.at);
  if (!credit) return undefined;
  const { account, plan } = credit;
  return {
    balance: account.balance,
    reserved: money(account.reserved),
    spendable: spendable(account),
    limited: account.limited,
    own: ownMoney(account),
    debt: debtOf(account),
    grants: leftOfGrants(account),
    ...(plan ? { coming: findNextGrant(account, plan, state.at) } : {}),
  };
}

function dueGrants(
  state: StateReader,
  { after, limit }: Query<"due-grants">,
): CreditQueries["due-grants"]["answer"] {
  const page = [
    ...state.scan("/q/user/", { limit, ...(after === undefined ? {} : { after: keys.user(after) }) }),
  ];
  const isDue = ({ id }: User): boolean => creditNow(state, id, state.at)?.isDue ?? false;
  const last = page.at(-1);
  return {
    users: page.filter(isDue).map(({ id }) => id),
    ...(page.length === limit && last ? { next: last.id } : {}),
  };
}
