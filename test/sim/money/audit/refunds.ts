// Checks that every charge can be refunded, only to the account that paid, and never beyond the amount paid.
// Also checks that once a print room order is accepted, no quota refuses it later.
import type { MoneyRow } from "#domain/money/ledger.ts";
import type { Command } from "#state/commands.ts";
import { dayMs } from "./calendar.ts";
import {
  type Answer,
  type Check,
  changeOfPurse,
  chargeIdOf,
  moneyRows,
  type Observation,
  type Paper,
  type Report,
  refusalOf,
} from "./observations.ts";
import type { Records } from "./records.ts";

/**
 * Refusal codes that stem from the box's situation, such as being disconnected, and say nothing about whether
 * the charge is refundable.
 */
const refusalsOfBoxes: ReadonlySet<string> = new Set(["box-cut-off", "browser-needed", "box-takes-no-more"]);

export class RefundCheck implements Check {
  /** Amount that can still be refunded of each charge. */
  readonly #refundable = new Map<string, number>();
  /** Ids of accepted orders and of their jobs. */
  readonly #accepted = new Set<string>();
  readonly #records: Records;
  readonly #report: Report;

  constructor(records: Records, report: Report) {
    this.#records = records;
    this.#report = report;
  }

  observe(observation: Observation): void {
    if (observation.kind === "answer") this.#checkAnswer(observation);
    if (observation.kind !== "booking") return;
    for (const row of moneyRows(observation.rows)) {
      if (row.kind === "charge") this.#refundable.set(chargeIdOf(row), -changeOfPurse(row));
      if (row.kind === "refund") this.#checkRow(row, observation.command);
    }
  }

  #checkRow(row: MoneyRow, command: Command): void {
    const key = "reservation" in command ? String(command.reservation) : "";
    const amount = changeOfPurse(row);
    const refundable = this.#refundable.get(key) ?? 0;
    const charge = this.#records.rows.get(row.corrects ?? "");
    const { paper, output } = this.#records;
    if ((paper.get(row.job ?? "") ?? output.get(this.#records.outputIdOf(row.job ?? "")))?.user !== row.user)
      this.#report("refunds", `refund ${row.id} goes to ${row.user}, who did not pay`);
    else if (charge?.kind === "charge" && charge.purse !== row.purse)
      this.#report("refunds", `refund ${row.id} goes to ${row.purse ?? "credit"}, which did not pay`);
    else if (amount > refundable)
      this.#report("refunds", `refund ${row.id} gives ${amount} back of ${refundable}`);
    else if ("amount" in command && command.amount !== amount)
      this.#report("refunds", `refund ${row.id} gives ${amount}, not ${command.amount}`);
    this.#refundable.set(key, refundable - amount);
  }

  #checkAnswer({ command, outcome }: Answer): void {
    const refusal = refusalOf(outcome);
    if (command.name === "answer-order" && !refusal)
      this.#accepted.add(command.order).add((outcome as { job: string }).job);
    const subject =
      command.name === "finish-order" ? command.order : command.name === "reserve" ? command.job : "";
    if (refusal === "quota-reached" && this.#accepted.has(subject))
      this.#report("refunds", `${subject} was accepted, and is refused for a quota`);
    if (command.name === "refund" && refusal && !refusalsOfBoxes.has(refusal) && this.#isDue(command))
      this.#report(
        "refunds",
        `a refund of ${command.amount} for ${command.reservation} is refused as ${refusal}`,
      );
  }

  /**
   * Tells whether a refund must succeed: it is the job's first refund, goes to the job's payer, and does not
   * exceed the job's amount or pages.
   */
  #isDue({ reservation, user, amount, pages }: Command<"refund">): boolean {
    const { refunds, erased, endings } = this.#records;
    const printed = this.#records.paperOfCharge(reservation);
    if (
      printed?.user !== user ||
      refunds.has(printed.job) ||
      // A box that was declared dead has yet to report these pages.
      endings.get(printed.job)?.reason === "box-lost" ||
      this.#records.wasMoved(reservation) ||
      erased.has(user) ||
      this.#isForgottenGuest(printed)
    )
      return false;
    return (
      amount <= (this.#refundable.get(reservation) ?? 0) &&
      (pages ?? 0) <= printed.sides &&
      amount + (pages ?? 0) > 0
    );
  }

  /** Tells whether the payer may be a deleted guest. A guest's empty account is deleted after two months. */
  #isForgottenGuest({ job, user }: Paper): boolean {
    const { guests, endings, now } = this.#records;
    return guests.has(user) && now() - (endings.get(job)?.at ?? 0) >= 60 * dayMs;
  }
}
