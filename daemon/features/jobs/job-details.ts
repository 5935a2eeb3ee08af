// One job in full, live or ended: with its printers while it waits, and with its money once it has ended.
import { endedView, jobView, justEndedView } from "./job-view.ts";
import { jobId, type JobRef, liveJob, unknownJob } from "./job-refs.ts";
import { isHeld } from "../../domain/job.ts";
import type { JobsContext } from "./service.ts";
import type { Language } from "../../words/index.ts";
import type { PrinterName } from "../../domain/ids.ts";
import { printersForJob } from "./job-printers.ts";
import { defined } from "../../domain/defined.ts";
import { moneyOf } from "../credit/index.ts";

/** A waiting job is priced at `printer`, or at the cheapest printer of its queue. */
export async function describeJob(deps: JobsContext, ref: JobRef, language: Language, printer?: PrinterName) {
  const job = liveJob(deps, ref);
  if (job) {
    const places =
      isHeld(job) && job.document?.facts
        ? printersForJob(deps, job, language, deps.printers.conditions())
        : undefined;
    return { ...jobView(deps, job, language, printer), ...(places ? { places } : {}) };
  }
  const id = jobId(deps, ref);
  const just = id && deps.accounting.query({ name: "ended-job", id });
  // The job may have ended after this request arrived, and the refundable part of its charge is in the ledger only.
  if (just) await deps.catchUp();
  const ended = id && deps.books.endedJob(id);
  if (just)
    return {
      ...justEndedView(deps, just),
      ...defined({ activity: ended?.activity, namedActivity: ended?.namedActivity }),
      ...moneyOf(deps, ended),
    };
  return ended ? { ...endedView(deps, ended), ...moneyOf(deps, ended) } : unknownJob(ref);
}
