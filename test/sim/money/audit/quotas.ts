// Checks three rules about quotas. A person's quota follows that person. The limits shown are ones that an
// administrator set. Each page printed in the quota's period is counted once, minus refunded pages.

import type { ReservationAnswer } from "#domain/jobs/charges/reservation.ts";
import type { Quota, QuotaLine, QuotaOwner, QuotaUnit } from "#domain/limits/quota.ts";
import { dateOf, periodAt } from "./calendar.ts";
import {
  type Answer,
  type Check,
  type Observation,
  type Report,
  type RunQuery,
  refusalOf,
} from "./observations.ts";
import { type Terms, termsAt, termsDuring } from "./quota-terms.ts";
import { measureOf, quotaUseOf } from "./quota-use.ts";
import type { Records } from "./records.ts";

const units: readonly QuotaUnit[] = ["pages", "color", "amount"];
const unitOf = ({ unit }: QuotaLine): QuotaUnit => (unit === "sheets" ? "pages" : unit);

export class QuotaCheck implements Check {
  readonly #records: Records;
  readonly #report: Report;

  constructor(records: Records, report: Report) {
    this.#records = records;
    this.#report = report;
  }

  observe(observation: Observation): void {
    if (observation.kind === "answer" && !observation.isCutOff && !refusalOf(observation.outcome))
      this.#checkRelease(observation);
  }

  atRest(ask: RunQuery): void {
    const { logins, closed, guests, quotas } = this.#records;
    const people = [...logins.keys()]
      .filter((user) => !closed.has(user) && !guests.has(user))
      .map((user) => `user:${user}`);
    for (const key of [...people, ...quotas.names.filter((name) => /^(department|activity):/.test(name))]) {
      const [kind, name] = key.split(":");
      const lines = ask({ name: "quota-lines", owner: { kind, name } as QuotaOwner }).filter(
        ({ owner }) => owner.kind === kind,
      );
      const terms = termsAt(this.#records, key, this.#records.now());
      for (const line of lines) this.#checkLine(key, line, terms);
      for (const unit of units)
        if (
          terms.every((each) => each?.limits[unit] !== undefined) &&
          !lines.some((line) => unitOf(line) === unit)
        )
          this.#report("plan-changes", `${key} has a quota of ${unit}, which is not shown`);
    }
  }

  #checkLine(owner: string, line: QuotaLine, terms: readonly Terms[]): void {
    const unit = unitOf(line);
    const shown = `${line.limit} ${line.unit} a ${line.span}`;
    const quota = terms.find(
      (each) =>
        each?.limits[unit] === line.limit &&
        each.span === line.span &&
        each.offered?.beyond === line.beyond &&
        measureOf(unit, each) === line.unit,
    );
    if (!quota)
      return this.#report(
        "plan-changes",
        `${owner} is shown ${shown}, which are not the terms of their quota`,
      );
    const next = dateOf(periodAt(quota.span, this.#records.now()).end);
    if (line.next !== next)
      this.#report("plan-changes", `the ${shown} of ${owner} begin anew on ${line.next}, not on ${next}`);
    if (line.used < 0 || line.left > line.limit)
      return this.#report("refunds", `${owner} has ${line.left} left of ${shown}`);
    const { min, max, hasChanged, hasRefundOrOrder } = quotaUseOf(this.#records, owner, quota, unit);
    if (line.used >= min && line.used <= max) return;
    const rule = hasChanged ? "plan-changes" : hasRefundOrOrder ? "refunds" : "attribution";
    this.#report(
      rule,
      `${owner} is shown ${line.used} used of ${shown}, paper and rows say ${min === max ? min : `${min} to ${max}`}`,
    );
  }

  /**
   * Checks that a job fits the person's own quota if the cluster approved printing it. Several versions of
   * the quota's settings could be in force, and fitting one of them is enough.
   */
  #checkRelease({ command, outcome, sentAt }: Answer): void {
    const records = this.#records;
    const user =
      command.name === "reserve" && !records.orders.has(command.job)
        ? records.owners.get(command.job)
        : undefined;
    if (user === undefined || records.guests.has(user)) return;
    const owner = `user:${user}`;
    const { impressions, impressionsColor, sheets, total, offered, purse } = (outcome as ReservationAnswer)
      .quote;
    const sizes = {
      pages: impressions,
      color: impressionsColor,
      sheets,
      amount: total + (offered?.use.amount ?? 0),
    };
    const mayPayAnyway = this.#mayPayBeyondSharedOffer(user, sentAt);
    for (const unit of units) {
      const exceeds = (quota: Quota | undefined): boolean => {
        const limit = quota?.limits[unit];
        // Beyond an offer the person may be allowed to pay. It does not bind a budget or the establishment.
        const counted =
          quota?.offered && (purse || mayPayAnyway || quota.offered.beyond === "credit")
            ? offered?.use
            : sizes;
        const size = quota ? (counted?.[measureOf(unit, quota)] ?? 0) : 0;
        return (
          quota !== undefined &&
          limit !== undefined &&
          size > 0 &&
          quotaUseOf(records, owner, quota, unit).min + size > limit
        );
      };
      const wasBookedMeanwhile = records.lastEndingAt >= sentAt;
      if (!wasBookedMeanwhile && termsDuring(records, owner, sentAt, records.now()).every(exceeds))
        this.#report("plan-changes", `${user} may print beyond their quota of ${unit}`);
    }
  }

  /**
   * Tells whether the offer of the person's department or activity lets them pay beyond it. If it ends before
   * their own, the paid sides do not go beyond their own.
   */
  #mayPayBeyondSharedOffer(user: string, since: number): boolean {
    const records = this.#records;
    return records.profiles
      .of(user)
      .during(since, records.now())
      .flatMap(({ department, activities }) => [
        `department:${department}`,
        ...activities.map((name) => `activity:${name}`),
      ])
      .flatMap((owner) => termsDuring(records, owner, since, records.now()))
      .some((quota) => quota?.offered?.beyond === "credit");
  }
}
