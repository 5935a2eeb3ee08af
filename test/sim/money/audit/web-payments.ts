// Checks that every payment notification that a box acknowledged with HTTP 200 is either booked or reported
// as a discrepancy, however late it came. Also checks that nothing is credited twice.
import type { UserId } from "#domain/ids.ts";
import {
  type Check,
  creditIn,
  moneyRows,
  type Observation,
  type ProviderEntry,
  type Report,
  type RunQuery,
} from "./observations.ts";

interface PaymentHistory {
  /** The payment's states at the provider, oldest first. */
  readonly changes: ProviderEntry[];
  /** Index of the newest change whose notification a box acknowledged. */
  acknowledged: number;
  credited: number;
}

export class WebPaymentCheck implements Check {
  readonly #payments = new Map<string, PaymentHistory>();
  readonly #now: () => number;
  readonly #report: Report;

  constructor(now: () => number, report: Report) {
    this.#now = now;
    this.#report = report;
  }

  hasOpenPayment(user: UserId): boolean {
    const latest = [...this.#payments.values()].flatMap(({ changes }) => changes.slice(-1));
    return latest.some((entry) => entry.user === user && entry.openUntil > this.#now());
  }

  observe(observation: Observation): void {
    if (observation.kind === "provider") this.#history(observation.payment).changes.push(observation);
    if (observation.kind === "acknowledgement") {
      const history = this.#history(observation.payment);
      history.acknowledged = Math.max(history.acknowledged, observation.change);
    }
    if (observation.kind !== "booking") return;
    for (const row of moneyRows(observation.rows)) {
      if (row.payment === undefined) continue;
      const history = this.#history(row.payment);
      history.credited += creditIn(row);
      // A visitor's rest is debited before the provider is asked. Both must agree once the boxes are at rest.
      if (observation.command.name === "reverse-payment" && observation.command.isRest) continue;
      if (!history.changes.some(({ user, kept }) => user === row.user && kept === history.credited))
        this.#report(
          "web-payments",
          `row ${row.id} leaves ${row.user} ${history.credited} of a payment, which its provider never did`,
        );
    }
  }

  /**
   * The ledger must reflect every payment notification that a box acknowledged. It is also allowed to show
   * later changes, because boxes poll the payment provider too.
   */
  atRest(query: RunQuery): void {
    const findings = query({ name: "payment-findings" });
    for (const [payment, { changes, acknowledged, credited }] of this.#payments) {
      const since = changes.slice(acknowledged).map(({ kept }) => kept);
      if (!since.includes(credited) && !findings.some((finding) => finding.payment === payment))
        this.#report(
          "web-payments",
          `${payment} stands with ${credited} in the books, was notified with ${since[0]}, and is no finding`,
        );
    }
  }

  #history(payment: string): PaymentHistory {
    const history = this.#payments.get(payment) ?? { changes: [], acknowledged: 0, credited: 0 };
    this.#payments.set(payment, history);
    return history;
  }
}
