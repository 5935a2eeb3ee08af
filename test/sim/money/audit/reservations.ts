// Checks that nothing stays reserved for a print or for copies once the sessions and the printers have come to rest.
import type { Check, Report, RunQuery } from "./observations.ts";
import type { Records } from "./records.ts";

export class ReservationCheck implements Check {
  readonly #records: Records;
  readonly #report: (text: string) => void;

  constructor(records: Records, report: Report) {
    this.#records = records;
    this.#report = (text) => report("reservations", text);
  }

  atRest(ask: RunQuery): void {
    for (const { id } of ask({ name: "reservations" })) this.#report(`${id} outlives its print`);
    for (const user of this.#records.logins.keys()) {
      const { reserved = 0, reservedAtCopier = 0 } = ask({ name: "user-credit", user }) ?? {};
      if (reserved !== 0) this.#report(`${reserved} of ${user} stay reserved`);
      if (reservedAtCopier !== 0) this.#report(`${reservedAtCopier} of ${user} stay reserved at a copier`);
    }
  }
}
