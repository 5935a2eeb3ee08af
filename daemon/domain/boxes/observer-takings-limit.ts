// Limits the money that a non-voting box (an observer) may take in per day, because a stolen box could
// otherwise create unlimited credit.
import { currencyUnit, type Money, money } from "../money/money.ts";
import { dayMs } from "../time-units.ts";

/**
 * The most money that a non-voting box may take in per day. More than a busy school cash desk takes on the
 * first day of term.
 */
export const dailyTakingsLimit = money(500 * currencyUnit);

/**
 * Limit on the money that a box may take in while it is cut off from the cluster. The box later reports all
 * the money from that outage at once, so the limit is seven times the daily one.
 */
export const cutOffTakingsLimit = money(7 * dailyTakingsLimit);

/** How much a box has used of its daily limit on money taken in. The limit refills evenly over a day. */
export interface DayTakings {
  readonly amount: Money;
  /** ms since 1970. */
  readonly at: number;
}

/** Returns how much of the daily limit is in use now. Setting the clock back refills nothing. */
export const currentTakings = (before: DayTakings | undefined, now: number): Money =>
  before === undefined
    ? money(0)
    : money(
        Math.max(0, before.amount - Math.floor((dailyTakingsLimit * Math.max(0, now - before.at)) / dayMs)),
      );
