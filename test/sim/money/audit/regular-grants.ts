// Checks recurring grants of credit. When a person changes group, the new group's schedule of grants applies
// at once, taking into account the credit already granted. Credit is never granted twice for the same day.

import type { UserId } from "#domain/ids.ts";
import type { GrantPlan } from "#domain/money/grant-plan.ts";
import type { MoneyRow } from "#domain/money/ledger.ts";
import { dateOf, type Period, periodAt } from "./calendar.ts";
import {
  type Check,
  commandIdOf,
  creditIn,
  legOn,
  moneyRows,
  type Observation,
  type Report,
  sum,
} from "./observations.ts";
import type { Records } from "./records.ts";

type Plan = Omit<GrantPlan, "group"> | undefined;

const cent = 100;

interface Instalment {
  readonly at: number;
  /**
   * The periods that this instalment of a recurring grant could be for. There are several if the grant plan
   * was changed, because the change might take effect only in the next period.
   */
  readonly periods: readonly Period[];
  readonly amount: number;
  /** Amount of the grant that was taken back before its period ended. */
  returned: number;
}

/**
 * Returns how much of an instalment of a recurring grant certainly belongs to the given period. An instalment
 * that covers a longer time is spread evenly over its days, in whole cents. `mayBeCut` says that the
 * instalment was possibly ended early. The result is then 0, because it is unknown which days the amount that
 * the person kept is for.
 */
function shareIn(
  { start, end }: Period,
  { at, periods, amount, returned }: Instalment,
  mayBeCut: boolean,
): number {
  const shares = periods.map((period) => {
    if (period.start >= start && period.end <= end) return amount - returned;
    const overlap = Math.min(end, period.end) - Math.max(start, periodAt("day", at).start);
    return mayBeCut || overlap <= 0
      ? 0
      : Math.floor((amount * overlap) / (period.end - period.start) / cent) * cent;
  });
  return Math.min(amount, ...shares);
}

export class RegularGrantCheck implements Check {
  readonly #instalments = new Map<UserId, Instalment[]>();
  readonly #records: Records;
  readonly #report: Report;

  constructor(records: Records, report: Report) {
    this.#records = records;
    this.#report = report;
  }

  observe(observation: Observation): void {
    if (observation.kind !== "booking") return;
    for (const row of moneyRows(observation.rows))
      if (
        legOn(row, "grants") !== 0 &&
        commandIdOf(row) !== observation.command.id &&
        !this.#records.guests.has(row.user)
      )
        this.#post(row);
  }

  atRest(): void {
    const { logins, closed, guests } = this.#records;
    const now = this.#records.now();
    for (const user of logins.keys()) {
      if (closed.has(user) || guests.has(user)) continue;
      const instalments = this.#instalments.get(user) ?? [];
      // Returns the latest time until which a periodic grant may be valid, since a later grant plan may have
      // extended it to a longer period.
      const mayLastUntil = ({ at }: Instalment): number =>
        Math.max(...periodsOf(this.#plansOf(user, at, now), at).map(({ end }) => end));
      const lacks = (plan: Plan): boolean => {
        const running = plan
          ? instalments.filter((each) => mayLastUntil(each) > periodAt(plan.span, now).start)
          : [];
        return plan !== undefined && sum(running.map(({ amount }) => amount)) < plan.amount;
      };
      if (this.#plansOf(user, now, now).every(lacks))
        this.#report("plan-changes", `${user} has not been given the regular grant of their group`);
    }
  }

  /**
   * Returns the grant plans that the person's groups had between `start` and `end`, including replaced plans
   * whose last period was still running.
   */
  #plansOf(user: UserId, start: number, end: number): readonly Plan[] {
    const { profiles, plans } = this.#records;
    return profiles
      .of(user)
      .during(start, end)
      .flatMap(({ group = "" }) => {
        const { versions } = plans.of(group);
        return versions.flatMap(({ value }, i) => {
          const replacedAt = versions[i + 1]?.from ?? end;
          return replacedAt >= start || (value && periodAt(value.span, replacedAt).end > start)
            ? [value]
            : [];
        });
      });
  }

  #post(row: MoneyRow): void {
    const instalments = this.#instalments.get(row.user) ?? [];
    this.#instalments.set(row.user, instalments);
    const { at } = row;
    if (creditIn(row) < 0)
      return takeBack(
        instalments,
        sum((row.grants ?? []).filter(({ next }) => next > dateOf(at)).map(({ amount }) => amount)),
      );
    // A ledger row from a box's journal carries the time at which the box acted, not the time of booking. So
    // consider every grant plan since that time.
    const plans = this.#plansOf(row.user, at, this.#records.now()).filter((plan) => plan !== undefined);
    instalments.push({ at, periods: periodsOf(plans, at), amount: creditIn(row), returned: 0 });
    // An instalment was possibly ended early in two cases: some granted credit was taken back since, or a
    // cumulative plan (`adds`) has applied since. Under such a plan, unspent grants accumulate until the
    // school year ends. It can therefore replace a yearly grant without writing a ledger row.
    const mayBeCut = ({ at: since }: Instalment): boolean =>
      instalments.some((each) => each.at >= since && each.returned > 0) ||
      this.#plansOf(row.user, since, at).some((plan) => plan?.adds);
    const givenIn = (period: Period): number =>
      sum(instalments.map((each) => shareIn(period, each, mayBeCut(each))));
    if (plans.every(({ span, amount }) => givenIn(periodAt(span, at)) > amount))
      this.#report(
        "plan-changes",
        `row ${row.id} grants ${row.user} more for the same days than the plan of their group`,
      );
  }
}

const periodsOf = (plans: readonly Plan[], at: number): readonly Period[] =>
  plans.map((plan) => periodAt(plan?.span ?? "day", at));

/** Takes an amount back from a person's periodic grants, newest first. */
function takeBack(instalments: readonly Instalment[], amount: number): void {
  let rest = amount;
  for (const instalment of instalments.toReversed()) {
    const part = Math.min(rest, instalment.amount - instalment.returned);
    instalment.returned += part;
    rest -= part;
  }
}
