// Regular grant of one person: given once a period. When their plan changes, the new one holds at once, less what they have had.
import { type Account, endGrants, grantMoney, takeMoney } from "./account.ts";
import { dateAt, dayAfter, firstDay } from "./calendar.ts";
import { defined } from "./defined.ts";
import { addGiven, type Days, type GivenDays, sumGiven } from "./given-days.ts";
import type { GrantTerms } from "./grant-plan.ts";
import { endTogether, type Grant, hasEnded, leftOfGrants } from "./grant.ts";
import { type Money, money } from "./money.ts";

/** Stored with an account from its first regular grant on. */
export interface RegularGrants {
  /** Terms under which `nextGrant` was set. */
  readonly terms: GrantTerms;
  /** Given under them for the period that ends at `nextGrant`. Absent: nothing. */
  readonly current?: Days & { readonly amount: Money };
  readonly earlier: readonly GivenDays[];
}

export type GrantedAccount = Account & { readonly regular?: RegularGrants };

/** One change of an account: a grant was given, or ended, or only the record changed. */
export interface GrantStep {
  readonly before: GrantedAccount;
  readonly after: GrantedAccount;
  /** Absent: nothing was given. */
  readonly grant?: Grant;
}

export interface Entitlement {
  /** Absent: the person has no regular grant. */
  readonly plan?: GrantTerms;
  /** A closed user keeps no grant. */
  readonly closed: boolean;
  /** All boxes maintain the field `regular`. Until then a changed plan holds from the end of the last period. */
  readonly keepsRecord: boolean;
}

/** Changes that are due on an account. One of a box that is cut off shows what was lent to it, and is left alone. */
export function dueGrants(
  account: GrantedAccount,
  { plan, closed, keepsRecord }: Entitlement,
  now: number,
): readonly GrantStep[] {
  if (account.lent || (plan === undefined && account.granted === undefined)) return [];
  const ended = endGrants(account, (grant) => closed || hasEnded(grant, now));
  const steps: GrantStep[] = ended === account ? [] : [{ before: account, after: ended }];
  if (!plan) return steps;
  const today = dateAt(now, plan.zone);
  if (keepsRecord) return [...steps, ...followPlan(ended, termsOf(plan), today)];
  if (today < (account.nextGrant ?? today)) return steps;
  const period = periodOf(plan, today);
  const grant = grantOf(plan, plan.amount, today);
  return [...steps, { before: ended, after: { ...grantMoney(ended, grant), nextGrant: period.next }, grant }];
}

function followPlan(account: GrantedAccount, terms: GrantTerms, today: string): readonly GrantStep[] {
  const record = account.regular ?? assumeRecord(account, terms, today);
  const isRunning = today < (account.nextGrant ?? today);
  if (isRunning && areEqual(record.terms, terms))
    return account.regular ? [] : [{ before: account, after: { ...account, regular: record } }];

  const unspent = isRunning ? findUnspent(account, record) : undefined;
  const earlier = closeCurrent(record, unspent, today);
  const period = periodOf(terms, today);
  const due = grantOf(terms, amountDue(terms, earlier, period), today);
  // A grant that begins or changes in the middle of a period stands for the days that are left of it.
  const from = account.nextGrant === period.from ? period.from : today;
  const regular: RegularGrants = {
    terms,
    earlier,
    ...(due.amount > 0 ? { current: { ...period, from, amount: due.amount } } : {}),
  };

  // Grants with one end need one row, for their difference.
  const common = unspent && endTogether(unspent, due) ? Math.min(unspent.amount, due.amount) : 0;
  const steps: GrantStep[] = [];
  let after: GrantedAccount = { ...account, nextGrant: period.next, regular };
  if (unspent && unspent.amount > common) {
    const part = { ...unspent, amount: money(unspent.amount - common) };
    after = takeMoney(after, part.amount, [part]);
    steps.push({ before: account, after });
  }
  if (due.amount > common) {
    const grant = { ...due, amount: money(due.amount - common) };
    steps.push({ before: after, after: grantMoney(after, grant), grant });
  }
  return steps.length > 0 ? steps : [{ before: account, after }];
}

/** Record of all given days, once the current grant is over or its unspent rest is taken back. */
function closeCurrent(
  { terms: { span }, current, earlier }: RegularGrants,
  unspent: Grant | undefined,
  today: string,
): readonly GivenDays[] {
  if (!current) return earlier;
  const isWholePeriod = firstDay(span, current.from) === current.from;
  const kept = unspent && money(current.amount - unspent.amount);
  return addGiven(earlier, { ...current, ...(isWholePeriod ? { span } : {}), ...defined({ kept }) }, today);
}

/** Rest of the running period's grant. An amount that is set aside for a print or a box counts as spent. */
function findUnspent(account: Account, { terms, current }: RegularGrants): Grant | undefined {
  if (!current) return undefined;
  const given = grantOf(terms, current.amount, current.from);
  const left = leftOfGrants(account).find((grant) => endTogether(grant, given))?.amount ?? 0;
  const free = (account.granted ?? 0) - account.reserved - account.allowances;
  const amount = Math.min(given.amount, left, free);
  return amount > 0 ? { ...given, amount: money(amount) } : undefined;
}

/** Record of an account that an earlier version stored: the days before its `nextGrant` count as given by today's plan. */
function assumeRecord({ nextGrant }: Account, terms: GrantTerms, today: string): RegularGrants {
  if (nextGrant === undefined) return { terms, earlier: [] };
  const { span, amount } = terms;
  const period = periodOf(terms, today);
  const from = firstDay(span, firstDay("year", today));
  if (nextGrant !== period.next) return { terms, earlier: [{ from, next: nextGrant, span, amount }] };
  return { terms, earlier: [{ from, next: period.from, span, amount }], current: { ...period, amount } };
}

/** Periods that are searched for the next grant: a year of days. */
const maxPeriodsAhead = 366;

/** Next regular grant of an account that is up to date. Periods that an earlier plan has paid for are passed over. */
export function findNextGrant(
  { nextGrant, regular }: GrantedAccount,
  plan: GrantTerms,
  now: number,
): { readonly amount: Money; readonly day: string } {
  const today = dateAt(now, plan.zone);
  let day = nextGrant !== undefined && nextGrant > today ? nextGrant : today;
  for (let n = 0; n < maxPeriodsAhead; n++) {
    const period = periodOf(plan, day);
    const amount = amountDue(plan, regular?.earlier ?? [], period);
    if (amount > 0) return { amount, day };
    day = period.next;
  }
  return { amount: plan.amount, day };
}

const amountDue = ({ amount }: GrantTerms, earlier: readonly GivenDays[], period: Days): Money =>
  money(Math.max(0, amount - sumGiven(earlier, period)));

function periodOf({ span }: GrantTerms, day: string): Days {
  const from = firstDay(span, day);
  return { from, next: dayAfter(span, from) };
}

/** Grant of a plan that is given on `day`. */
const grantOf = (terms: GrantTerms, amount: Money, day: string): Grant => ({
  amount,
  next: periodOf(terms.adds ? { ...terms, span: "year" } : terms, day).next,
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
