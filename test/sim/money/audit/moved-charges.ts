// Checks that a charge moves to another payer as one whole refund and one charge in one transaction, with a reason.
// The job keeps its value at list price, and only a member's charge goes to a budget.
import type { JobRow, MoneyRow } from "#domain/money/ledger.ts";
import type { Command } from "#state/commands.ts";
import {
  type Answer,
  type Check,
  changeOfPurse,
  moneyRows,
  type Observation,
  type Report,
  refusalOf,
} from "./observations.ts";
import { listPurses, settingsAt } from "./payers.ts";
import { termsDuring } from "./quota-terms.ts";
import { applyMove, type Records } from "./records.ts";

/** Returns what was paid and offered for a job, or what the establishment gave. */
const listPriceOf = ({ purse, price, charged, offered }: JobRow): number =>
  purse === "establishment" ? (price ?? 0) : charged + (offered?.amount ?? 0);

export class MovedChargeCheck implements Check {
  readonly #records: Records;
  readonly #report: (text: string) => void;

  constructor(records: Records, report: Report) {
    this.#records = records;
    this.#report = (text) => report("moved-charges", text);
  }

  observe(observation: Observation): void {
    if (observation.kind === "answer") this.#checkAnswer(observation);
    if (observation.kind !== "booking" || observation.command.name !== "move-charge") return;
    const { command } = observation;
    const rows = moneyRows(observation.rows).filter(({ kind }) => kind !== "adjustment");
    const [refund, charge] = rows;
    if (rows.length !== 2 || refund?.kind !== "refund" || charge?.kind !== "charge")
      return this.#report(`${command.id} writes ${rows.map(({ kind }) => kind)}, not a refund and a charge`);
    const { endings, moves, refunds } = this.#records;
    const job = charge.job ?? "";
    const before = applyMove(endings.get(job) as JobRow, moves.get(job)?.at(-2));
    if (refunds.has(job)) this.#report(`${job} was refunded, and is moved`);
    if (rows.some(({ reason }) => reason !== command.reason)) this.#report(`${command.id} loses its reason`);
    if (refund.purse !== before.purse || changeOfPurse(refund) !== before.charged)
      this.#report(
        `row ${refund.id} gives ${changeOfPurse(refund)} to ${refund.purse ?? "credit"}, and ${before.purse ?? "credit"} paid ${before.charged}`,
      );
    this.#checkCharge(command, charge, before);
    this.#checkOffer(charge, before);
  }

  #checkCharge({ purse, user }: Command<"move-charge">, charge: MoneyRow, before: JobRow): void {
    const { id, at, department, activity } = charge;
    const after = applyMove(before, charge);
    if ((charge.purse ?? "credit") !== purse || charge.user !== before.user || charge.purse === before.purse)
      this.#report(`row ${id} charges ${charge.purse ?? "credit"} of ${charge.user}, and ${purse} was asked`);
    const settings = [at - 1, at].map((moment) => settingsAt(this.#records, user, moment));
    if (purse !== "credit" && !settings.some((each) => listPurses(each, undefined, purse).length > 0))
      this.#report(`row ${id} charges ${purse}, of which ${user} is no member`);
    if (listPriceOf(after) !== listPriceOf(before))
      this.#report(`row ${id} is worth ${listPriceOf(after)}, and its job ${listPriceOf(before)}`);
    if (
      department !== before.report?.department ||
      (activity !== before.activity && purse !== `activity:${activity}`)
    )
      this.#report(`row ${id} counts to another department or activity than its job`);
  }

  /** Pages are offered only to a person who pays, by a quota that offers at the time of the move. */
  #checkOffer({ id, at, user, purse, counted }: MoneyRow, { job, activity }: JobRow): void {
    const records = this.#records;
    if (!counted?.offered) return;
    const { department } = records.profiles.of(user).current;
    const owners = [`user:${user}`, `department:${department}`, `activity:${activity}`];
    const isOffered = owners.some((owner) =>
      termsDuring(records, owner, at - 1, at).some((quota) => quota?.offered),
    );
    if (purse !== undefined || !isOffered || counted.offered.pages > (records.paper.get(job)?.sides ?? 0))
      this.#report(`row ${id} offers ${counted.offered.pages} pages that no quota may offer`);
  }

  /** Reports a refused move of a paid job that was not refunded. Refused moves to the establishment are not checked. */
  #checkAnswer({ command, outcome }: Answer): void {
    const refusal = refusalOf(outcome);
    if (
      command.name !== "move-charge" ||
      (refusal !== "charge-not-movable" && refusal !== "job-not-possible")
    )
      return;
    const records = this.#records;
    const { job = "" } = records.paperOfCharge(command.reservation) ?? {};
    const bill = records.billOf(job);
    if (!bill || records.refunds.has(job) || records.wasMoved(command.reservation)) return;
    const isOtherPayer = ![bill.purse ?? "credit", "establishment"].includes(command.purse);
    if (isOtherPayer && listPriceOf(bill) > 0)
      this.#report(`the move of ${command.reservation} to ${command.purse} is refused as ${refusal}`);
  }
}
