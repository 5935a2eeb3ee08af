// Limits the money that an observer may take in each day: a stolen one could otherwise create any amount of credit.
import { type Money, money, unit } from "./money.ts";
import { dayMs } from "./time-units.ts";

/** A busy cash desk of a school takes less on the first day of a term. */
export const mostTakenADay = money(500 * unit);

/** A box tells of an outage at once: of a week, what a week may bring. */
export const mostTakenCutOff = money(7 * mostTakenADay);

/** Part of its daily limit that a box has used; it refills evenly over a day. */
export interface DayTakings {
  readonly amount: Money;
  /** ms since 1970. */
  readonly at: number;
}

/** A clock that was set back gives nothing back. */
export const takenNow = (before: DayTakings | undefined, now: number): Money =>
  before === undefined
    ? money(0)
    : money(Math.max(0, before.amount - Math.floor((mostTakenADay * Math.max(0, now - before.at)) / dayMs)));
