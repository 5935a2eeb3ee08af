// Granted money: credit that the place gives, with an end. It is spent before a person's own money, and never paid out.
import { dateAt } from "./calendar.ts";
import { type Money, money, zero } from "./money.ts";

export interface Grant {
  readonly amount: Money;
  /** First day on which it cannot be spent, by the clock of `zone`. */
  readonly next: string;
  readonly zone: string;
}

/** Granted part of an account's balance. */
export interface GrantedMoney {
  /** Absent: nothing. A number beside the list, so that a box that is cut off can take from it. */
  readonly granted?: Money;
  /** Grants that it is left of; the first to end comes first. */
  readonly grants?: readonly Grant[];
}

/** Sums up the amounts of grants. */
export const sumOfGrants = (grants: readonly Grant[]): Money =>
  money(grants.reduce((sum, { amount }) => sum + amount, 0));

/** Rest of each grant: the first to end is spent first. */
export function leftOfGrants({ granted = zero, grants = [] }: GrantedMoney): readonly Grant[] {
  let rest: number = granted;
  const left = grants.toReversed().map((grant) => {
    const amount = money(Math.max(0, Math.min(rest, grant.amount)));
    rest -= amount;
    return { ...grant, amount };
  });
  return left.toReversed().filter(({ amount }) => amount > 0);
}

/** The account with just these grants. */
export function withGrants<A extends GrantedMoney>(account: A, grants: readonly Grant[]): A {
  const { granted: _granted, grants: _grants, ...rest } = account;
  const granted = sumOfGrants(grants);
  return (granted === 0 ? rest : { ...rest, granted, grants }) as A;
}

/** The account with at most so much granted money. */
export function limitGranted<A extends GrantedMoney>(account: A, most: number): A {
  const { granted } = account;
  return granted === undefined
    ? account
    : withGrants(account, leftOfGrants({ ...account, granted: money(Math.min(granted, most)) }));
}

/** The account with these grants besides its own. Those that end on the same day are one. */
export function addGrants<A extends GrantedMoney>(account: A, more: readonly Grant[]): A {
  const all = [...leftOfGrants(account)];
  for (const grant of more) {
    const same = all.findIndex((each) => endTogether(each, grant));
    const before = all[same];
    if (before) all[same] = { ...before, amount: money(before.amount + grant.amount) };
    else all.push(grant);
  }
  return withGrants(
    account,
    all.filter(({ amount }) => amount > 0).sort((a, b) => (a.next < b.next ? -1 : 1)),
  );
}

/** Granted money that a movement took, by grant. */
export function takenFromGrants(before: GrantedMoney, after: GrantedMoney): readonly Grant[] {
  const rest = leftOfGrants(after);
  return leftOfGrants(before).flatMap((grant) => {
    const { amount = zero } = rest.find((each) => endTogether(each, grant)) ?? {};
    return grant.amount > amount ? [{ ...grant, amount: money(grant.amount - amount) }] : [];
  });
}

/** The account without these parts of its grants. */
export function removeGrants<A extends GrantedMoney>(account: A, parts: readonly Grant[]): A {
  if (parts.length === 0) return account;
  // Earlier versions stored several grants with one end on closed accounts.
  const merged = leftOfGrants(addGrants<GrantedMoney>({}, leftOfGrants(account)));
  const rest = merged.map((grant) => ({
    ...grant,
    amount: money(grant.amount - sumOfGrants(parts.filter((part) => endTogether(part, grant)))),
  }));
  return withGrants(
    account,
    rest.filter(({ amount }) => amount > 0),
  );
}

/** Parts of the grants that make up `amount`, or all of them, taken from the front of the list. */
export function firstOfGrants(grants: readonly Grant[], amount: Money): readonly Grant[] {
  let rest: number = amount;
  return grants.flatMap((grant) => {
    const part = money(Math.min(rest, grant.amount));
    rest -= part;
    return part > 0 ? [{ ...grant, amount: part }] : [];
  });
}

/**
 * Part of a refund of `amount` that goes back to the grants that paid the charge. The money spent last comes back first, so own money
 * before any grant. `refundedBefore`: the sum of earlier refunds of the same charge.
 */
export function givenBackToGrants(
  taken: readonly Grant[],
  paid: Money,
  amount: Money,
  refundedBefore: Money = zero,
): readonly Grant[] {
  const own = paid - sumOfGrants(taken);
  const returnedAfter = (refunded: number): GrantedMoney =>
    withGrants({}, firstOfGrants(taken.toReversed(), money(Math.max(0, refunded - own))));
  return takenFromGrants(returnedAfter(refundedBefore + amount), returnedAfter(refundedBefore));
}

/** Says whether two grants have the same end, which makes them one in an account. */
export const endTogether = (a: Pick<Grant, "next" | "zone">, b: Pick<Grant, "next" | "zone">): boolean =>
  a.next === b.next && a.zone === b.zone;

/** Says whether a grant can no longer be spent, by the date in its own time zone. */
export const hasEnded = ({ next, zone }: Pick<Grant, "next" | "zone">, today: number): boolean =>
  dateAt(today, zone) >= next;
