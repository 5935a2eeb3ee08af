// After a restart, finds out what became of a job at a raw (port 9100 or USB) printer. Such a printer keeps
// no job history, so its page counter is used instead.

import type { ReservationId } from "#domain/ids.ts";
import type { Evidence } from "#domain/jobs/charges/page-count-evidence.ts";
import { createUnreachableFault } from "#runtime/faults.ts";
import type { JobWatcher } from "../driver-interface.ts";
import { jobTokenOf } from "../ipp/ipp-messages.ts";
import { buildPjlEvidence } from "../pjl/pjl-evidence.ts";
import { RawJob } from "./raw-job.ts";
import type { RawPrinterPort } from "./raw-port.ts";

/** Builds the handle for recovery after a restart: the printer's page counter before the job. */
export const buildCounterHandle = (before: number | undefined): string =>
  before === undefined ? "uncounted" : `counter:${before}`;

/**
 * How long to wait for a printer that becomes unreachable again while it finishes a job from before the box's
 * restart. After that, only the pages proven to have printed count.
 */
const lostAfterMs = 15 * 60_000;
/** A new job waits for such a job, but no longer than this after its last page or the end of a jam. */
const stillPrintingMs = 30_000;

/**
 * Counts the pages printed since the job began. The counter alone cannot show whether the job is complete.
 */
export async function recallRawJob(
  port: RawPrinterPort,
  reference: ReservationId,
  handle: string | undefined,
  watcher: Pick<JobWatcher, "progress" | "signal">,
): Promise<Evidence> {
  if (handle === undefined) return { source: "pjl", final: "canceled", sent: false };
  const before = Number(/^counter:(\d{1,9})$/.exec(handle)?.[1]);
  if (Number.isNaN(before)) return { source: "quote", final: "unknown", sent: true };
  let counted: number | undefined;
  const job = new RawJob(port, jobTokenOf(reference), (progress) => {
    if (progress.impressions !== counted || progress.state === "stopped")
      port.earlierJobUntil = port.clock.monotonic() + stillPrintingMs;
    counted = progress.impressions;
    watcher.progress(progress);
  });
  const unwatched = { ...job.report, before };
  job.report = unwatched;
  // The pages after the start of a newer job are not this one's. That job may also begin while this one is watched.
  const countUpToNewerJob = (): Evidence | undefined =>
    port.firstCount !== undefined && port.firstCount >= before
      ? buildPjlEvidence({ ...unwatched, counter: port.firstCount }, "unknown", true)
      : undefined;
  const overtaken = countUpToNewerJob();
  if (overtaken) return overtaken;
  try {
    if (!(await job.resume(watcher.signal)))
      throw createUnreachableFault("the printer does not tell its count");
    const final = (await job.watch(watcher.signal, lostAfterMs)) ?? "unknown";
    if (job.report.end) return buildPjlEvidence(job.report, final, true);
    const evidence = port.noteEnd(
      buildPjlEvidence(job.report, final === "aborted" ? final : "unknown", true),
    );
    return countUpToNewerJob() ?? evidence;
  } finally {
    port.earlierJobUntil = Number.NEGATIVE_INFINITY;
    job.close();
  }
}
