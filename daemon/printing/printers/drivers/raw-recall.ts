// Finds out after a restart what became of a job, at a printer that forgets its jobs and keeps a counter.
import type { Evidence } from "../../../domain/evidence.ts";
import type { ReservationId } from "../../../domain/ids.ts";
import { unreachable } from "../../../runtime/faults.ts";
import type { JobWatcher } from "./contract.ts";
import { tokenOf } from "./ipp-messages.ts";
import { evidenceOf } from "./pjl-evidence.ts";
import { RawJob } from "./raw-job.ts";
import type { RawLine } from "./raw-line.ts";

/** Handle that finds the pages again after a restart: the printer's counter before them. */
export const handleOf = (before: number | undefined): string =>
  before === undefined ? "uncounted" : `counter:${before}`;

/** Time for which a printer is awaited that was lost again while it printed; then what is proven counts. */
const lostAfterMs = 15 * 60_000;

/** Counts the pages since the job began. The counter does not say whether they are all that will come. */
export async function recall(
  line: RawLine,
  reference: ReservationId,
  handle: string | undefined,
  following: Pick<JobWatcher, "progress" | "signal">,
): Promise<Evidence> {
  if (handle === undefined) return { source: "pjl", final: "canceled", sent: false };
  const before = Number(/^counter:(\d{1,9})$/.exec(handle)?.[1]);
  if (Number.isNaN(before)) return { source: "quote", final: "unknown", sent: true };
  const job = new RawJob(line, tokenOf(reference), following.progress);
  job.heard = { ...job.heard, before };
  // A later job began at this count, so it is where this one ended.
  if (line.firstCount !== undefined && line.firstCount >= before)
    return evidenceOf({ ...job.heard, counter: line.firstCount }, "unknown", true);
  try {
    if (!(await job.resume(following.signal))) throw unreachable("the printer does not tell its count");
    const final = (await job.watch(following.signal, lostAfterMs)) ?? "unknown";
    return evidenceOf(job.heard, job.heard.end || final === "aborted" ? final : "unknown", true);
  } finally {
    job.close();
  }
}
