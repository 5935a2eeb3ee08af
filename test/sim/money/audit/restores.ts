// Checks what follows a restore. A payment or a charge that a box had decided alone is booked again from its
// journal, and no job is charged for more sides than came out.
import type { Row } from "#domain/money/ledger.ts";
import { type Check, commandIdOf, type Observation, type Report, sum } from "./observations.ts";
import type { Records } from "./records.ts";

/** A print is a second one only while the ledger has its job's end, which a restore may take back. */
const asFirstPrint = (reservation: string): string => reservation.replace(/^also-\w+-/, "");

/** Names a payment or a charge, whichever way it is booked. */
function nameOf(row: Row): readonly string[] {
  if (row.kind === "top-up") return [commandIdOf(row)];
  return row.kind === "charge" && row.reservation ? [asFirstPrint(row.reservation)] : [];
}

export class RestoreCheck implements Check {
  readonly #journalled = new Set<string>();
  readonly #visitorsJobs = new Set<string>();
  #awaited: Set<string> | undefined;
  readonly #records: Records;
  readonly #report: (text: string) => void;

  constructor(records: Records, report: Report) {
    this.#records = records;
    this.#report = (text) => report("restores", text);
  }

  observe(observation: Observation): void {
    if (observation.kind === "restore") this.#await(observation.lost);
    if (observation.kind !== "booking") return;
    for (const row of observation.rows) {
      if (observation.command.name === "drain") this.#journalled.add(row.id);
      for (const name of nameOf(row)) this.#awaited?.delete(name);
      // A visitor who came after the backup has no account any more, so their copies are listed as nobody's.
      if (row.kind === "job" && row.review === "copied-by-nobody" && this.#visitorsJobs.has(row.job))
        this.#awaited?.delete(row.reservation ?? "");
    }
  }

  #await(lost: readonly Row[]): void {
    this.#awaited = new Set(lost.filter(({ id }) => this.#journalled.has(id)).flatMap(nameOf));
    for (const row of lost)
      if (row.kind === "job" && row.login?.startsWith("visit-")) this.#visitorsJobs.add(row.job);
  }

  atRest(): void {
    if (!this.#awaited) return;
    const records = this.#records;
    for (const name of this.#awaited) this.#report(`${name} is in a journal, and not in the restored ledger`);
    const charges = [...records.rows.values()].flatMap((row) =>
      row.kind === "charge" && !row.corrects ? row : [],
    );
    for (const [job, rows] of Map.groupBy(charges, (row) => records.outputIdOf(row.job ?? ""))) {
      const charged = sum(rows.flatMap(({ lines = [] }) => lines.map(({ impressions }) => impressions)));
      const { sides = 0 } = records.output.get(job) ?? {};
      if (charged > sides && !records.orders.has(job))
        this.#report(`${charged} sides of ${job} are charged, of ${sides}`);
    }
  }
}
