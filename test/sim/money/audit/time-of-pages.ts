// Checks that pages have the date, the groups, the quota period and the VAT of the moment when they were made,
// however late they are booked. `paper.ts` checks that of their price, and `payers.ts` of their payer.
import type { JobRow, MoneyRow } from "#domain/money/ledger.ts";
import { dateOf } from "./calendar.ts";
import { type Check, creditIn, type Observation, type Report } from "./observations.ts";
import type { CheckWindow, Records } from "./records.ts";

export class TimeOfPagesCheck implements Check {
  /** The VAT rate that an earlier part of each job bore. */
  readonly #rates = new Map<string, number>();
  readonly #records: Records;
  readonly #report: (text: string) => void;

  constructor(records: Records, report: Report) {
    this.#records = records;
    this.#report = (text) => report("time-of-pages", text);
  }

  observe(observation: Observation): void {
    if (observation.kind !== "booking") return;
    for (const row of observation.rows) {
      if (row.kind !== "job" && (row.kind !== "charge" || row.corrects)) continue;
      const window = this.#records.windows.get(row.job ?? "");
      // A print that ends because its box is declared dead has no pages. The box reports them in another row.
      if (!window || (row.kind === "job" && (row.ended === "canceled" || row.reason === "box-lost")))
        continue;
      this.#checkDays(row, window);
      if (row.kind === "job") this.#checkGroups(row, window);
      else if (creditIn(row) < 0) this.#checkVat(row, window);
    }
  }

  /** Pages that were lent to a cut-off box count to the period from which they were taken. */
  #checkDays({ id, at, counted }: JobRow | MoneyRow, { start, end, isCutOff }: CheckWindow): void {
    const made = dateOf(Math.min(end, this.#records.now()));
    if (dateOf(at) !== made) this.#report(`row ${id} is of ${dateOf(at)}, and its pages of ${made}`);
    for (const { owner, day } of counted?.quotas ?? [])
      if (day > made || (!isCutOff && day < dateOf(start)))
        this.#report(`row ${id} counts pages of ${made} to ${day} in the quota of ${owner.name}`);
  }

  #checkGroups({ id, user, service, report }: JobRow, { start, end }: CheckWindow): void {
    if (user === undefined || service === undefined) return;
    const named = report?.groups.toSorted().join();
    const profiles = this.#records.profiles.of(user).during(start, end);
    if (!profiles.some(({ groups }) => groups.toSorted().join() === named))
      this.#report(`row ${id} names the groups ${named}, in which ${user} was not then`);
  }

  #checkVat(row: MoneyRow, { start, end }: CheckWindow): void {
    const { prices, paymentVat, finishedByHand, now } = this.#records;
    const { id, vat } = row;
    const job = this.#records.outputIdOf(row.job ?? "");
    const wasAlwaysDueOnPages = paymentVat.versions.every(({ value }) => value === 0);
    if (wasAlwaysDueOnPages && (vat?.net ?? 0) + (vat?.amount ?? 0) !== -creditIn(row))
      this.#report(`row ${id} does not bear VAT on all of its ${-creditIn(row)}`);
    if (!vat) return;
    const earlier = this.#rates.get(job);
    const lists = prices.during(start, finishedByHand.has(job) ? now() : end);
    const rates = earlier === undefined ? lists.map((list) => list.vat) : [earlier];
    if (!rates.includes(vat.permille))
      this.#report(`row ${id} bears ${vat.permille} ‰ of VAT, not ${rates.join(" or ")} ‰`);
    this.#rates.set(job, vat.permille);
  }
}
