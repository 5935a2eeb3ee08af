// Checks two rules. First: a person with a debt or an open payment is not erased silently. Second: a transfer
// of credit between users respects the credit that is set aside for boxes to spend offline. The transfer
// first takes that credit back from connected boxes, and never gives away credit that a cut-off box still
// holds.
import type { JobId, UserId } from "#domain/ids.ts";
import type { MoneyRow } from "#domain/money/ledger.ts";
import {
  type Answer,
  type Check,
  creditIn,
  moneyRows,
  type Observation,
  type Report,
  type RunQuery,
  refusalOf,
} from "./observations.ts";
import type { Records } from "./records.ts";

/**
 * Lookups that the other checks provide: a user's debt, and whether they have an unfinished online payment.
 */
export interface Obligations {
  readonly debtOf: (user: UserId) => number;
  readonly hasOpenPayment: (user: UserId) => boolean;
}

export class ErasureAndTransferCheck implements Check {
  /** Each person's own money, as shown the last time that all boxes were linked and idle. */
  readonly #shownOwn = new Map<UserId, number>();
  /**
   * Time of each person's last outgoing transfer. The map declared next holds the time of each person's last
   * payment reversal.
   */
  readonly #transferredAt = new Map<UserId, number>();
  readonly #reversedAt = new Map<UserId, number>();
  readonly #records: Records;
  readonly #obligations: Obligations;
  readonly #report: Report;

  constructor(records: Records, obligations: Obligations, report: Report) {
    this.#records = records;
    this.#obligations = obligations;
    this.#report = report;
  }

  observe(observation: Observation): void {
    if (observation.kind === "answer" && observation.isQuiet) this.#checkTransfer(observation);
    if (observation.kind !== "booking") return;
    if (observation.command.name === "erase-user") this.#checkErasure(observation.command.user);
    for (const row of moneyRows(observation.rows)) {
      if (creditIn(row) < 0 && row.means === "transfer") this.#transferredAt.set(row.user, row.at);
      if (creditIn(row) < 0 && (row.means === "reversal" || row.till?.act === "taken-back"))
        this.#reversedAt.set(row.user, row.at);
      if (row.suspense === "not-covered") this.#checkUncovered(row);
    }
  }

  atRest(ask: RunQuery): void {
    for (const user of this.#records.logins.keys())
      this.#shownOwn.set(user, ask({ name: "user-credit", user })?.own ?? 0);
  }

  #checkErasure(user: UserId): void {
    const debt = Math.max(this.#obligations.debtOf(user), -this.#records.balanceOf(user));
    if (debt > 0) this.#report("erasures-and-transfers", `${user} was erased with a debt of ${debt}`);
    if (this.#obligations.hasOpenPayment(user))
      this.#report("erasures-and-transfers", `${user} was erased with an open payment`);
  }

  #checkTransfer({ command, outcome }: Answer): void {
    const refusal = refusalOf(outcome);
    if (command.name !== "transfer" || !refusal || command.amount <= 0) return;
    // A refusal for lack of a browser session is legitimate, because the sign-in request may have been lost
    // like any other.
    if (refusal === "browser-needed") return;
    const own = this.#shownOwn.get(command.user) ?? 0;
    if (command.amount <= own)
      this.#report(
        "erasures-and-transfers",
        `${command.user} cannot give ${command.amount} of ${own} while all boxes are linked: ${refusal}`,
      );
  }

  /**
   * Checks a charge that exceeded the user's credit. That must not happen for a print paid from credit that
   * was set aside for a box. The exception is when a reversed payment took that money away from the user.
   */
  #checkUncovered({ id, user, job = "" as JobId }: MoneyRow): void {
    const lentAt = this.#records.lastRestBefore(this.#records.windows.get(job)?.start ?? 0);
    if ((this.#reversedAt.get(user) ?? -1) >= lentAt) return;
    const rule = (this.#transferredAt.get(user) ?? -1) >= lentAt ? "erasures-and-transfers" : "books";
    this.#report(rule, `charge ${id} is not covered: what its box was lent has left the account of ${user}`);
  }
}
