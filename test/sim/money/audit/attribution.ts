// Checks the department and activity that each ledger row names. They must be the ones that the job was
// really checked against and charged to, and never ones that a client merely claimed.
import type { JobRow, MoneyRow } from "#domain/money/ledger.ts";
import type { Check, Observation, Report } from "./observations.ts";
import type { Records } from "./records.ts";

export class AttributionCheck implements Check {
  readonly #records: Records;
  readonly #report: Report;

  constructor(records: Records, report: Report) {
    this.#records = records;
    this.#report = report;
  }

  observe(observation: Observation): void {
    if (observation.kind !== "booking") return;
    for (const row of observation.rows) {
      if (row.kind === "job") this.#checkRow(row, row.report?.department);
      if (row.kind === "charge" && observation.command.name !== "move-charge")
        this.#checkRow(row, row.department);
      const charge = row.kind === "refund" && row.corrects ? this.#records.rows.get(row.corrects) : undefined;
      if (
        row.kind === "refund" &&
        charge?.kind === "charge" &&
        (charge.department !== row.department || charge.activity !== row.activity)
      )
        this.#report(
          "attribution",
          `refund ${row.id} counts to another department or activity than its charge`,
        );
    }
  }

  #checkRow(row: JobRow | MoneyRow, department: string | undefined): void {
    const { windows, paper, profiles, now } = this.#records;
    const { job = "", user = "", activity } = row;
    // A canceled job was charged to no department. If a box that was cut off from the cluster printed the job
    // anyway, that print has a separate ledger row.
    const isPrinted = paper.has(job) && user !== "" && (row.kind !== "job" || row.ended !== "canceled");
    const window = isPrinted ? windows.get(job) : undefined;
    const checked = profiles.of(user).during(window?.start ?? 0, window?.end ?? now());
    // Whatever an activity's budget pays bears its code. Who may charge that budget is audited with the purses.
    const isPaidByIt = row.purse === `activity:${activity}`;
    if (
      activity !== undefined &&
      !isPaidByIt &&
      !checked.some(({ activities }) => activities.includes(activity))
    )
      this.#report(
        "attribution",
        `row ${row.id} names the activity ${activity}, to which ${user} did not belong`,
      );
    if (isPrinted && !checked.some((profile) => profile.department === department))
      this.#report(
        "attribution",
        `row ${row.id} names the department ${department}, and ${checked[0]?.department} was checked`,
      );
  }
}
