// Builds the detailed view of a job. For a waiting job, the view lists the printers that it can go to. For an
// ended job, it lists the charges.

import { defined } from "#domain/defined.ts";
import type { PrinterName } from "#domain/ids.ts";
import { isHeld } from "#domain/jobs/job.ts";
import { summarizeJobMoney } from "#features/credit/index.ts";
import type { Language } from "#words/index.ts";
import { printersForJob } from "./job-printers.ts";
import { findLiveJob, type JobRef, refuseJobRef, resolveJobId } from "./job-refs.ts";
import { buildEndedJobView, buildJobView, buildJustEndedView } from "./job-view.ts";
import type { JobsContext } from "./service.ts";

/**
 * Returns a job's details. A waiting job is priced at `printer`, or else at the cheapest printer of its
 * queue.
 */
export async function describeJob(
  context: JobsContext,
  ref: JobRef,
  language: Language,
  printer?: PrinterName,
) {
  const job = findLiveJob(context, ref);
  // A script that asks by number waits for the end of the print itself, whose view names its rest.
  if (job && !("number" in ref && job.id !== resolveJobId(context, ref))) {
    const places =
      isHeld(job) && job.document?.facts
        ? printersForJob(context, job, language, context.printers.conditions(), undefined, "staff")
        : undefined;
    return { ...buildJobView(context, job, language, { printer }), ...defined({ places, order: job.order }) };
  }
  // Only the ledger finds an ended job by its watermark.
  if ("watermark" in ref) await context.catchUp();
  const id = resolveJobId(context, ref);
  const just = id && context.accounting.query({ name: "ended-job", id });
  // Wait for the ledger to catch up, since the job might have ended after this request arrived. Only the
  // ledger knows how much of the job's charge can be refunded.
  if (just) await context.catchUp();
  const ended = id && context.books.endedJob(id);
  const money = summarizeJobMoney(context, ended);
  if (just && !money.moved && (ended?.job ?? id) === id)
    return {
      ...buildJustEndedView(context, just, language),
      // The ledger keeps no title of a job that did not print.
      ...(just.state === "canceled" ? { title: "" } : {}),
      // Where both know a field, the ledger's row counts, as in every list. An erasure changes only the row.
      ...(ended && buildEndedJobView(context, ended, language)),
      ...money,
    };
  return ended ? { ...buildEndedJobView(context, ended, language), ...money } : refuseJobRef(context, ref);
}
