// Finds the job whose sides a terminal's touch screen may show. Pure.
import type { JobId, PrinterName, UserId } from "#domain/ids.ts";
import type { Ticket } from "#domain/jobs/document.ts";
import { lockOf } from "#domain/jobs/job.ts";
import { offerOf, priceOf, type Row, rowOf } from "./job-selection.ts";
import { type State, withoutCountdown } from "./states-and-timeouts.ts";

/** A job as the print key would release it. */
export interface PreviewableJob {
  readonly user: UserId;
  readonly job: JobId;
  readonly printer: PrinterName;
  readonly ticket: Ticket;
}

export const hasPreview = (row: Row): boolean =>
  row.job.hasPreview === true && !lockOf(row.job) && priceOf(row) !== undefined;

/** Only the job whose options are open counts. */
export function findPreviewableJob(state: State): PreviewableJob | undefined {
  const shown = withoutCountdown(state);
  if (shown.name !== "job") return undefined;
  const row = rowOf(shown.visit, shown.job);
  const printer = row && hasPreview(row) ? offerOf(row)?.printer : undefined;
  return row && printer
    ? { user: shown.visit.person.id, job: shown.job, printer, ticket: row.ticket }
    : undefined;
}
