// Checks for each job that paper = charged + offered + owed + listed. The paper is what the auditor saw come out, at
// the prices of that moment. An order is worth its share of the quote, whatever happened to it afterwards.
import type { JobRow, MoneyRow } from "#domain/money/ledger.ts";
import { dayMs } from "./calendar.ts";
import {
  type Check,
  changeOfPurse,
  chargeIdOf,
  legOn,
  type Observation,
  type Report,
  sum,
} from "./observations.ts";
import { priceOf, type Records } from "./records.ts";

type PaperRow = JobRow | MoneyRow;

/** How long the record of a visit is kept. */
const visitKeptMs = 60 * dayMs;

const shareNames = ["charged", "offered", "owed", "listed"] as const;
type Shares = Partial<Record<(typeof shareNames)[number], number>>;

/** Tells whether a charge's pages also stand in the row of a job. */
const hasJobRow = (charge: MoneyRow, rows: readonly PaperRow[]): boolean =>
  rows.some((row) => row.kind === "job" && chargeIdOf(row) === chargeIdOf(charge));

function sharesOfJob({ offered, price, purse, review }: JobRow): Shares {
  if (purse === "establishment") return { offered: price ?? 0 };
  return { offered: offered?.amount ?? 0, listed: review === undefined ? 0 : (price ?? 0) };
}

function sharesOfCharge(row: MoneyRow, isAlone: boolean): Shares {
  const taken = -changeOfPurse(row);
  const owed = Math.min(taken, Math.max(0, -(row.legs[0]?.balance ?? 0)));
  const offered =
    row.purse === "establishment"
      ? sum(row.lines?.map(({ amount }) => amount) ?? [])
      : row.counted?.offered?.amount;
  return {
    charged: taken - owed,
    owed,
    listed: -legOn(row, "suspense"),
    offered: isAlone ? (offered ?? 0) : 0,
  };
}

export class PaperCheck implements Check {
  /** The rows that first booked the pages, by the id of their output. */
  readonly #rows = new Map<string, PaperRow[]>();
  readonly #checked = new Set<string>();
  /** Ids of the rows that a cut-off box reported only after a visit of their day would have been deleted. */
  readonly #lateRows = new Set<string>();
  readonly #records: Records;
  readonly #report: Report;

  constructor(records: Records, report: Report) {
    this.#records = records;
    this.#report = report;
  }

  observe(observation: Observation): void {
    if (observation.kind !== "booking") return;
    for (const row of observation.rows) {
      if (row.kind !== "job" && (row.kind !== "charge" || row.corrects)) continue;
      const job = this.#records.outputIdOf(row.job ?? "");
      this.#rows.set(job, [...(this.#rows.get(job) ?? []), row]);
      this.#checked.delete(job);
      if (this.#records.now() - row.at > visitKeptMs) this.#lateRows.add(row.id);
    }
  }

  atRest(): void {
    for (const job of new Set([...this.#records.output.keys(), ...this.#rows.keys()])) {
      if (this.#checked.has(job)) continue;
      this.#checked.add(job);
      const rows = this.#rows.get(job) ?? [];
      this.#checkSides(job, rows);
      this.#checkValue(job, rows);
      for (const row of rows) this.#checkPerson(job, row);
    }
  }

  #checkSides(job: string, rows: readonly PaperRow[]): void {
    const { sides = 0 } = this.#records.output.get(job) ?? {};
    const booked = sum(
      rows.flatMap((row) => {
        if (row.kind === "job") return row.impressions;
        return hasJobRow(row, rows) ? 0 : (row.lines ?? []).map(({ impressions }) => impressions);
      }),
    );
    if (booked !== sides)
      this.#report("paper", `${sides} sides of ${job} came out, and its rows have ${booked}`);
  }

  #checkValue(job: string, rows: readonly PaperRow[]): void {
    const shares = rows.map((row) =>
      row.kind === "job" ? sharesOfJob(row) : sharesOfCharge(row, !hasJobRow(row, rows)),
    );
    const sums = shareNames.map((name) => sum(shares.map((each) => each[name] ?? 0)));
    const values = new Set(this.#listValues(job, rows));
    if (values.has(sum(sums))) return;
    const booked = shareNames.map((name, i) => `${sums[i]} ${name}`).join(" + ");
    this.#report("paper", `the paper of ${job} is worth ${[...values].join(" or ")}, not ${booked}`);
  }

  #listValues(job: string, rows: readonly PaperRow[]): readonly number[] {
    const records = this.#records;
    const paper = records.output.get(job);
    const order = records.orders.get(job);
    if (order && records.finishedByHand.has(job)) return [order.price];
    if (!paper) return [0];
    if (order) return [Math.floor((order.price * paper.sides) / order.sides)];
    // The pages of somebody who was erased meanwhile may be priced as nobody's.
    const users = [paper.user, ...rows.map(({ user }) => user)];
    return users.flatMap((user) => records.listPrices(job, user)).map((list) => priceOf(paper, list));
  }

  #checkPerson(job: string, { id, user }: PaperRow): void {
    const { output, erased, guests } = this.#records;
    const maker = output.get(job)?.user;
    if (maker === undefined || maker === (user ?? "") || erased.has(maker)) return;
    const isForgotten = user === undefined && guests.has(maker) && this.#lateRows.has(id);
    if (!isForgotten)
      this.#report("paper", `row ${id} books the pages of ${maker || "nobody"} to ${user || "nobody"}`);
  }
}
