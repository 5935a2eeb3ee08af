// Gives a user their recurring free credit (regular grant) once per period. If the user's grant plan changes,
// the new plan takes effect at once, minus what was already granted.

import { withSpendable } from "../boxes/cut-plan.ts";
import { type Calendar, dateAt, firstDayOfNextSpan, firstDayOfSpan, schoolCalendar } from "../calendar.ts";
import { defined } from "../defined.ts";
import {
  type Account,
  addMoney,
  availableCredit,
  endGrants,
  fundsOf,
  grantMoney,
  takeMoney,
} from "./account.ts";
import {
  addGrants,
  type Grant,
  type GrantedMoney,
  haveSameExpiry,
  isGrantExpired,
  listRemainingGrants,
  listTakenFromGrants,
  sumOfGrants,
  takeFromGrants,
} from "./grant.ts";
import type { GrantTerms } from "./grant-plan.ts";
import { addGrantedDays, type DayRange, type GrantedDays, sumGrantedForDays } from "./granted-days.ts";
import { type Money, money, zero } from "./money.ts";

/**
 * The record of a user's recurring free credit. It is stored with their account once they first receive any.
 */
export interface RegularGrants {
  /**
   * The terms of the plan for recurring free credit at the time the account's `nextGrant` (the next due day)
   * was last set.
   */
  readonly terms: GrantTerms;
  /** The free credit granted under `terms` for the period that ends at the account's `nextGrant`, if any. */
  readonly current?: DayRange & { readonly amount: Money };
  readonly earlier: readonly GrantedDays[];
}

export type GrantedAccount = Account & { readonly regular?: RegularGrants };

/**
 * One change to an account's recurring free credit: some was added or expired, or only its bookkeeping was
 * updated.
 */
export interface GrantStep {
  readonly before: GrantedAccount;
  readonly after: GrantedAccount;
  /** The grants that this step added, if any. */
  readonly grants?: readonly Grant[];
}

export interface Entitlement {
  /** The user's plan for recurring free credit, if they have one. */
  readonly plan?: GrantTerms;
  readonly calendar?: Calendar;
  /** True if the user's account is closed, in which case all their free credit is taken back. */
  readonly closed: boolean;
}

/**
 * Lists the changes to a user's free (granted) credit that are now due. Returns none if `account` is only the
 * partial view that a box works with while it is cut off from the cluster.
 */
export function listDueGrantSteps(
  account: GrantedAccount,
  { plan, closed, calendar = schoolCalendar }: Entitlement,
  now: number,
): readonly GrantStep[] {
  if (account.lent || !(plan || account.granted || account.suspended)) return [];
  if (closed) return listClosingSteps(account, now);
  const steps = listExpiryAndReturn(account, now);
  if (!plan) return steps;
  const current = steps.at(-1)?.after ?? account;
  const zone = zoneInForce(account, plan, now);
  const today = dateAt(now, zone);
  // The last period is over in its own zone, and the next has yet to begin in the new one.
  if (zone !== (account.regular?.terms.zone ?? zone) && today < (account.nextGrant ?? today)) return steps;
  return [...steps, ...followPlan(current, termsOf({ ...plan, zone }), today, calendar)];
}

function listClosingSteps(before: Account, now: number): readonly GrantStep[] {
  const after = endGrants(before, () => true);
  if (after === before) return [];
  const unexpired = listTakenFromGrants(before, after).filter((grant) => !isGrantExpired(grant, now));
  const { grants: suspended } = addGrants<GrantedMoney>({}, [...(before.suspended ?? []), ...unexpired]);
  return [{ before, after: suspended ? { ...after, suspended } : after }];
}

/** Ends an open account's expired grants, and gives back what its closing took and has not expired since. */
function listExpiryAndReturn(account: Account, now: number): readonly GrantStep[] {
  const ended = endGrants(account, (grant) => isGrantExpired(grant, now));
  const steps = ended === account ? [] : [{ before: account, after: ended }];
  const { suspended, ...reopened } = ended;
  if (!suspended) return steps;
  const grants = suspended.filter((grant) => !isGrantExpired(grant, now));
  const after = grants.length > 0 ? addMoney(reopened, sumOfGrants(grants), grants) : reopened;
  return [...steps, { before: ended, after, grants }];
}

/**
 * Returns an account as people see it, once its due steps are applied. Ended free credit stays in the ledger while
 * it is set aside for boxes, which may have printed with it in time. Nobody can spend it, so it is left out.
 */
export function toShownAccount(account: Account, entitlement: Entitlement, now: number): Account {
  const { lent, lentAmount = 0, ...whole } = account;
  const recalled = { ...whole, allowances: zero };
  if (lent) {
    const current = listDueGrantSteps(recalled, entitlement, now).at(-1)?.after;
    if (!current) return account;
    const uncovered = Math.max(0, lentAmount - Math.max(0, fundsOf(current)));
    return withSpendable(current, availableCredit(account) - uncovered);
  }
  const shown = endGrants(recalled, (grant) => entitlement.closed || isGrantExpired(grant, now));
  const hidden = account.balance - shown.balance;
  return hidden === 0 ? account : { ...shown, allowances: money(account.allowances - hidden), hidden };
}

/** A period ends in the time zone in which it was granted. */
function zoneInForce({ regular, nextGrant = "" }: GrantedAccount, plan: GrantTerms, now: number): string {
  const former = regular?.terms.zone ?? plan.zone;
  return dateAt(now, former) < nextGrant ? former : plan.zone;
}

function followPlan(
  account: GrantedAccount,
  terms: GrantTerms,
  today: string,
  calendar: Calendar,
): readonly GrantStep[] {
  const record = account.regular ?? assumeRecord(account, terms, today, calendar);
  const isRunning = today < (account.nextGrant ?? today);
  if (isRunning && areEqual(record.terms, terms))
    return account.regular ? [] : [{ before: account, after: { ...account, regular: record } }];

  const period = periodOf(terms, today, calendar);
  const takeBack = (most: number) => {
    const unspent = isRunning ? findUnspent(account, record, calendar, most) : undefined;
    const earlier = closeCurrent(record, unspent, today, calendar);
    const due = grantOf(terms, amountDue(terms, earlier, period, calendar), today, calendar);
    return { unspent, earlier, due };
  };
  // Credit that is reserved or set aside for a box changes its terms too, unless too little would be left to cover it.
  const free = Math.max(0, (account.granted ?? 0) - account.reserved - account.allowances);
  const whole = takeBack(Number.POSITIVE_INFINITY);
  const isCovered = (whole.unspent?.amount ?? 0) - whole.due.amount <= free;
  const { unspent, earlier, due } = isCovered ? whole : takeBack(free);
  // A grant that starts or changes in mid-period covers only the remaining days.
  const from = account.nextGrant === period.from ? period.from : today;
  const regular: RegularGrants = {
    terms,
    earlier,
    ...(due.amount > 0 ? { current: { ...period, from, amount: due.amount } } : {}),
  };

  // If the old and new free credit expire together, record only their difference, in one ledger row.
  const common = unspent && haveSameExpiry(unspent, due) ? Math.min(unspent.amount, due.amount) : 0;
  const steps: GrantStep[] = [];
  let after: GrantedAccount = { ...account, nextGrant: period.next, regular };
  if (unspent && unspent.amount > common) {
    const part = { ...unspent, amount: money(unspent.amount - common) };
    after = takeMoney(after, part.amount, [part]);
    steps.push({ before: account, after });
  }
  if (due.amount > common) {
    const grant = { ...due, amount: money(due.amount - common) };
    steps.push({ before: after, after: grantMoney(after, grant), grants: [grant] });
  }
  return steps.length > 0 ? steps : [{ before: account, after }];
}

/**
 * Adds the current period's grant to the history of days already granted. Call it after that grant has
 * expired or its unspent part was taken back.
 */
function closeCurrent(
  { terms: { span }, current, earlier }: RegularGrants,
  unspent: Grant | undefined,
  today: string,
  calendar: Calendar,
): readonly GrantedDays[] {
  if (!current) return earlier;
  const isWholePeriod = firstDayOfSpan(span, current.from, calendar) === current.from;
  const keptAmount = unspent && money(current.amount - unspent.amount);
  return addGrantedDays(
    earlier,
    { ...current, ...(isWholePeriod ? { span } : {}), ...defined({ kept: keptAmount }) },
    today,
    calendar,
  );
}

/** Returns the unspent part of this period's free credit, up to `most`. */
function findUnspent(
  account: Account,
  { terms, current }: RegularGrants,
  calendar: Calendar,
  most: number,
): Grant | undefined {
  if (!current) return undefined;
  const currentGrant = grantOf(terms, current.amount, current.from, calendar);
  const left = listRemainingGrants(account).find((grant) => haveSameExpiry(grant, currentGrant))?.amount ?? 0;
  const amount = Math.min(currentGrant.amount, left, most);
  return amount > 0 ? { ...currentGrant, amount: money(amount) } : undefined;
}

/**
 * Builds the grant history for an account from an older version, which has none. Assumes that the days before
 * `nextGrant` were granted under the current plan.
 */
function assumeRecord(
  { nextGrant }: Account,
  terms: GrantTerms,
  today: string,
  calendar: Calendar,
): RegularGrants {
  if (nextGrant === undefined) return { terms, earlier: [] };
  const { span, amount } = terms;
  const period = periodOf(terms, today, calendar);
  const from = firstDayOfSpan(span, firstDayOfSpan("year", today, calendar), calendar);
  if (nextGrant !== period.next) return { terms, earlier: [{ from, next: nextGrant, span, amount }] };
  return { terms, earlier: [{ from, next: period.from, span, amount }], current: { ...period, amount } };
}

/**
 * Lists what to take back from `kept`, which holds the money of both, if two accounts of one person each got a
 * regular grant for the running period: the smaller of the two, as far as it is neither spent nor set aside.
 */
export function listDoubledGrants(
  kept: GrantedAccount,
  ended: GrantedAccount,
  now: number,
  calendar: Calendar,
): readonly Grant[] {
  const [one, other] = [kept, ended].map(({ regular }) =>
    regular?.current && dateAt(now, regular.terms.zone) < regular.current.next
      ? grantOf(regular.terms, regular.current.amount, regular.current.from, calendar)
      : undefined,
  );
  if (!one || !other) return [];
  const free = Math.max(0, (kept.granted ?? 0) - kept.reserved - kept.allowances);
  return takeFromGrants(
    listRemainingGrants(kept).filter((grant) => haveSameExpiry(grant, one) || haveSameExpiry(grant, other)),
    money(Math.min(one.amount, other.amount, free)),
  );
}

/** How many periods ahead to search for the next grant: a year of daily periods. */
const maxPeriodsAhead = 366;

/**
 * Returns the amount and day of a user's next regular grant of free credit. Periods that an earlier grant
 * plan has already covered are skipped. The account must already be up to date with the grants due so far.
 */
export function findNextGrant(
  { nextGrant, regular }: GrantedAccount,
  plan: GrantTerms,
  now: number,
  calendar = schoolCalendar,
): { readonly amount: Money; readonly day: string } {
  const today = dateAt(now, plan.zone);
  let day = nextGrant !== undefined && nextGrant > today ? nextGrant : today;
  for (let n = 0; n < maxPeriodsAhead; n++) {
    const period = periodOf(plan, day, calendar);
    const amount = amountDue(plan, regular?.earlier ?? [], period, calendar);
    if (amount > 0) return { amount, day };
    day = period.next;
  }
  return { amount: plan.amount, day };
}

const amountDue = (
  { amount }: GrantTerms,
  earlier: readonly GrantedDays[],
  period: DayRange,
  calendar: Calendar,
): Money => money(Math.max(0, amount - sumGrantedForDays(earlier, period, calendar)));

function periodOf({ span }: GrantTerms, day: string, calendar: Calendar): DayRange {
  const from = firstDayOfSpan(span, day, calendar);
  return { from, next: firstDayOfNextSpan(span, from, calendar) };
}

/** Builds the grant that a plan gives on `day`, with its expiry. */
const grantOf = (terms: GrantTerms, amount: Money, day: string, calendar: Calendar): Grant => ({
  amount,
  next: periodOf(terms.adds ? { ...terms, span: "year" } : terms, day, calendar).next,
  zone: terms.zone,
});

const termsOf = ({ amount, span, zone, adds }: GrantTerms): GrantTerms => ({
  amount,
  span,
  zone,
  ...defined({ adds }),
});

const areEqual = (a: GrantTerms, b: GrantTerms): boolean =>
  a.amount === b.amount && a.span === b.span && a.zone === b.zone && a.adds === b.adds;
