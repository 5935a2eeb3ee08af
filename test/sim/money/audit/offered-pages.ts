// Checks that offered pages have their value at list price, that only a quota
// offers pages, and that a refund of money returns paid pages before offered ones.
import type { JobId } from "#domain/ids.ts";
import type { JobRow, MoneyRow } from "#domain/money/ledger.ts";
import { type Check, changeOfPurse, type Observation, type Report } from "./observations.ts";
import { termsDuring } from "./quota-terms.ts";
import { type PriceList, priceOf, type Records } from "./records.ts";

export class OfferedPagesCheck implements Check {
  readonly #records: Records;
  readonly #report: Report;

  constructor(records: Records, report: Report) {
    this.#records = records;
    this.#report = report;
  }

  observe(observation: Observation): void {
    if (observation.kind !== "booking") return;
    for (const row of observation.rows) {
      if (row.kind === "job" && row.impressions > 0) this.#checkJob(row);
      if (row.kind === "refund" && observation.command.name === "refund") this.#checkRefund(row);
    }
  }

  #checkJob(row: JobRow): void {
    const records = this.#records;
    const paper = records.paper.get(row.job);
    const { id, offered, purse } = row;
    if (!offered || !paper) return;
    const start = records.windows.get(row.job)?.start ?? 0;
    const owners = [`user:${row.user}`, `department:${row.report?.department}`, `activity:${row.activity}`];
    const terms = owners.flatMap((owner) => termsDuring(records, owner, start, records.now()));
    if (purse !== undefined || !terms.some((quota) => quota?.offered))
      this.#report("offered-pages", `row ${id} offers pages, paid by ${purse ?? "credit"}, and no quota may`);
    if (offered.pages > paper.sides || offered.color > paper.colorSides)
      this.#report("offered-pages", `row ${id} offers ${offered.pages} of ${paper.sides} sides`);
    // An order has the price of its quote.
    if (records.orders.has(row.job)) return;
    const isPricedBy = (list: PriceList): boolean =>
      offered.amount === priceOf({ sides: offered.pages, colorSides: offered.color }, list);
    if (!records.listPrices(row.job, row.user).some(isPricedBy))
      this.#report(
        "offered-pages",
        `row ${id} offers ${offered.amount}, which is not the price of its offered sides`,
      );
  }

  /** A refund without money is for the pages that a quota counted, which are the offered ones. */
  #checkRefund(row: MoneyRow): void {
    const { id, job = "" as JobId, pages = 0, offered } = row;
    const ending = this.#records.billOf(job);
    if (!ending?.offered || ending.impressions === 0) return;
    const paidPages = changeOfPurse(row) > 0 ? ending.impressions - ending.offered.pages : 0;
    const due = Math.min(ending.offered.pages, Math.max(0, pages - paidPages));
    if ((offered?.pages ?? 0) !== due)
      this.#report(
        "offered-pages",
        `refund ${id} of ${pages} pages returns ${offered?.pages ?? 0} offered, not ${due}`,
      );
  }
}
