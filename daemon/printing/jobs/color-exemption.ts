// Says whether a job's owner may print in colour although a print rule changed the job to greyscale. They may
// if one of their groups is allowed colour.
import type { Accounting } from "#accounting.ts";
import type { PrinterName } from "#domain/ids.ts";
import type { Job } from "#domain/jobs/job.ts";
import { mayOverrideBlackRule } from "#domain/limits/access-right.ts";

export function mayKeepColor(
  accounting: Pick<Accounting, "query">,
  { sender: { user: id } }: Job,
  printer: PrinterName,
): boolean {
  const user = id === undefined ? undefined : accounting.query({ name: "user", id });
  const groups = accounting.query({ name: "groups-of", member: user });
  const at = accounting.query({ name: "printer", printer });
  return mayOverrideBlackRule(accounting.query({ name: "rights", groups, printer: at }), groups, at);
}
