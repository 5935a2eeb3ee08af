// Builds the detailed view of a job: with its possible printers while it waits, and with its charges once it
// has ended.

import { defined } from "../../domain/defined.ts";
import type { PrinterName } from "../../domain/ids.ts";
import { isHeld } from "../../domain/job.ts";
import type { Language } from "../../words/index.ts";
import { summarizeJobMoney } from "../credit/index.ts";
import { printersForJob } from "./job-printers.ts";
import { findLiveJob, type JobRef, resolveJobId, unknownJob } from "./job-refs.ts";
import { buildEndedJobView, buildJobView, buildJustEndedView } from "./job-view.ts";
import type { JobsContext } from "./service.ts";

/** A waiting job is priced at `printer`, or at the cheapest printer of its queue. */
export async function describeJob(
  context: JobsContext,
  ref: JobRef,
  language: Language,
  printer?: PrinterName,
) {
  const job = findLiveJob(context, ref);
  if (job) {
    const places =
      isHeld(job) && job.document?.facts
        ? printersForJob(context, job, language, context.printers.conditions())
        : undefined;
    return { ...buildJobView(context, job, language, printer), ...(places ? { places } : {}) };
  }
  const id = resolveJobId(context, ref);
  const just = id && context.accounting.query({ name: "ended-job", id });
  // Wait for the ledger to catch up: the job may have ended after this request arrived, and only the ledger
  // knows how much of its charge can be refunded.
  if (just) await context.catchUp();
  const ended = id && context.books.endedJob(id);
  if (just)
    return {
      ...buildJustEndedView(context, just),
      ...defined({ activity: ended?.activity, namedActivity: ended?.namedActivity }),
      ...summarizeJobMoney(context, ended),
    };
  return ended
    ? { ...buildEndedJobView(context, ended), ...summarizeJobMoney(context, ended) }
    : unknownJob(ref);
}
