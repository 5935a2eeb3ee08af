// Invariants of the state at every revision. Checked at start, by the simulator after every step, and by
// `quoin doctor`.

import { outstandingAllowance } from "#domain/boxes/offline-allowance.ts";
import type { AccountId, ReservationId } from "#domain/ids.ts";
import { isJournalled } from "#domain/jobs/charges/reservation.ts";
import type { Job } from "#domain/jobs/job.ts";
import { holdsOfOrder } from "#domain/jobs/print-room-order.ts";
import type { Budget } from "#domain/limits/budget.ts";
import { isBudgetAccount } from "#domain/limits/purse.ts";
import { isQuotaAccount } from "#domain/limits/quota.ts";
import { availableCredit } from "#domain/money/account.ts";
import { findUnbalancedCurrency, isPosted, type Row } from "#domain/money/ledger.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { keys, type Prefix, type Records } from "./storage/keys.ts";

export interface WholeState {
  get(key: string): unknown;
  scan<P extends Prefix>(prefix: P): Iterable<Records[P]>;
}

/** Yields one sentence for each violated invariant, and nothing if the state is consistent. */
export function* findViolations(state: WholeState): Generator<string> {
  yield* findMoneyViolations(state);
  yield* findBudgetViolations(state);
  yield* findJobViolations(state);
  yield* findIndexViolations(state);
  yield* findGroupLinkViolations(state);
  for (const row of state.scan("/k/row/")) yield* findRowViolations(row);
}

/**
 * Checks each account against its open reservations and its allowances. One with a credit limit may be below
 * 0 only by what it owes.
 */
function* findMoneyViolations(state: WholeState): Generator<string> {
  const reserved = new Map<AccountId, number>();
  const ofOrders = Array.from(state.scan("/q/order/"), holdsOfOrder);
  for (const { holds, quotas = [] } of [...state.scan("/q/reservation/"), ...ofOrders])
    for (const { account, amount, allowance } of [...holds, ...quotas])
      if (allowance === undefined) reserved.set(account, (reserved.get(account) ?? 0) + amount);
  const allowed = new Map<AccountId, number>();
  for (const record of state.scan("/q/allowance/")) {
    allowed.set(record.account, (allowed.get(record.account) ?? 0) + outstandingAllowance(record));
    if (outstandingAllowance(record) < 0)
      yield `box ${record.box} spent ${-outstandingAllowance(record)} more of account ${record.account} than it was given`;
  }
  for (const account of state.scan("/q/account/")) {
    const open = reserved.get(account.id) ?? 0;
    if (account.reserved !== open)
      yield `account ${account.id} says ${account.reserved} is set aside, its reservations and orders say ${open}`;
    const allowanceTotal = allowed.get(account.id) ?? 0;
    if (account.allowances !== allowanceTotal)
      yield `account ${account.id} says ${account.allowances} is set aside for boxes, they say ${allowanceTotal}`;
    const free = availableCredit(account) + (account.owed ?? 0);
    // Quotas are exempt: a lowered quota stays below 0 until its next day, month or year.
    if (account.limited && free < 0 && !isQuotaAccount(account.id))
      yield `account ${account.id} is limited and ${-free} below what it may spend`;
    reserved.delete(account.id);
    allowed.delete(account.id);
  }
  for (const [account, amount] of reserved)
    if (amount !== 0) yield `reservations of ${amount} stand on account ${account}, which is not there`;
  for (const [account, amount] of allowed)
    if (amount !== 0) yield `${amount} is set aside for boxes on account ${account}, which is not there`;
}

/** Checks that a budget's account fits its terms, and that no budget holds money without being listed. */
function* findBudgetViolations(state: WholeState): Generator<string> {
  for (const { id, limited, balance, granted } of state.scan("/q/account/")) {
    if (!isBudgetAccount(id)) continue;
    const budget = state.get(keys.budget(id)) as Budget | undefined;
    if (!budget && balance !== 0) yield `account ${id} stands at ${balance} and has no budget`;
    if (budget && limited === (budget.unlimited ?? false))
      yield `account ${id} and its budget differ on the limit`;
    if (granted !== undefined) yield `account ${id} holds a person's free credit`;
  }
}

function* findJobViolations(state: WholeState): Generator<string> {
  const open = new Set<ReservationId>();
  for (const reservation of state.scan("/q/reservation/")) {
    open.add(reservation.id);
    const job = state.get(keys.job(reservation.job)) as Job | undefined;
    if (job?.reservation !== reservation.id && !isJournalled(reservation))
      yield `reservation ${reservation.id} is open and its job does not know it`;
    if (state.get(keys.resolve(reservation.id)) !== undefined)
      yield `reservation ${reservation.id} is open and resolved`;
  }
  for (const job of state.scan("/q/job/")) {
    if (job.reservation !== undefined && !open.has(job.reservation))
      yield `job ${job.id} names reservation ${job.reservation}, which is not there`;
    if ((job.state === "processing") !== (job.reservation !== undefined))
      yield `job ${job.id} is ${job.state} ${job.reservation ? "with" : "without"} a reservation`;
    if (job.sender.user !== undefined && !state.get(keys.user(job.sender.user)))
      yield `job ${job.id} belongs to nobody known`;
  }
}

function* findIndexViolations(state: WholeState): Generator<string> {
  let open = 0;
  let visits = 0;
  for (const user of state.scan("/q/user/")) {
    if (user.closed) continue;
    if (user.visit === undefined) open += 1;
    else visits += 1;
    if (state.get(keys.login(user.realm, user.login)) !== user.id)
      yield `login ${user.login} does not lead to its user`;
    for (const card of user.cards) {
      if ((state.get(keys.card(card)) as { user?: string } | undefined)?.user !== user.id)
        yield `a card of ${user.login} does not lead to them`;
    }
    if (
      user.code !== undefined &&
      (state.get(keys.code(user.code)) as { user?: string } | undefined)?.user !== user.id
    )
      yield `the code of ${user.login} does not lead to them`;
  }
  const counted = state.get(keys.userCount) ?? 0;
  if (counted !== open) yield `${counted} users counted, ${open} there`;
  const countedVisits = state.get(keys.visitCount) ?? 0;
  if (countedVisits !== visits) yield `${countedVisits} visits counted, ${visits} there`;
}

/** Yields a sentence if the legs of a row do not sum to zero. */
function* findRowViolations(row: Row): Generator<string> {
  if (!isPosted(row)) return;
  const currency = findUnbalancedCurrency(row.legs);
  if (currency) yield `row ${row.id} does not sum to zero in ${currency}`;
}

/** Checks that the tables of links say exactly what the groups' own records say. */
function* findGroupLinkViolations(state: WholeState): Generator<string> {
  const own = new Set<string>();
  for (const { kind, name, parents = [], department } of state.scan("/q/unit/")) {
    if (kind !== "group") continue;
    for (const parent of parents) own.add(`group ${name} is in ${parent}`);
    if (department !== undefined) own.add(`group ${name} holds department ${foldForSearch(department)}`);
  }
  const shared = new Set<string>();
  for (const page of state.scan("/q/page/group-parents/"))
    for (const { name, parents } of Object.values(page))
      for (const parent of parents) shared.add(`group ${name} is in ${parent}`);
  for (const page of state.scan("/q/page/department-groups/"))
    for (const [department, names] of Object.entries(page))
      for (const name of names) shared.add(`group ${name} holds department ${department}`);
  for (const link of [...own, ...shared])
    if (own.has(link) !== shared.has(link)) yield `only one of two records says that ${link}`;
}
