// Decides what it means when a scanner has no page to give. By the specification 404 is the end and 503 "not yet", but feeders also answer
// 404 and 410 for a page that is late, and after a jam. So their status is asked before the end is believed.
import type { ScanJobStatus, ScannerStatus } from "./escl-messages.ts";
import type { ScannerQuirks } from "./escl-quirks.ts";

export interface MissingPage {
  /** The answer to NextDocument. */
  readonly httpStatus: number;
  /** undefined: the scanner gave none. */
  readonly status: ScannerStatus | undefined;
  /** This job, where the status lists it. */
  readonly job: ScanJobStatus | undefined;
  /** Requests for this page so far, a second apart. */
  readonly tries: number;
  readonly quirks: Pick<ScannerQuirks, "hidesLatePages">;
}

/** Requests for one page, by what the scanner reports meanwhile. */
const maxTries = {
  /** The scanner announces a page. */
  pending: 90,
  /** The scanner is at work. Where its feeder is empty, the last sheet may still be inside. */
  busy: 30,
  /** Its status means little: see `isFeeding` and `hidesLatePages`. */
  unreliable: 10,
  /** The scanner reports nothing left to do. Brother's do so for a moment between two sheets. */
  idle: 3,
} as const;

/** `wait`: ask again; `end`: the scan is whole; else the reason why it is cut off. */
export function judgeMissingPage({
  httpStatus,
  status,
  job,
  tries,
  quirks,
}: MissingPage): "wait" | "end" | "jam" | "scanner" {
  const waitFor = <Verdict>(limit: number, verdict: Verdict): Verdict | "wait" =>
    tries < limit ? "wait" : verdict;
  if (status?.isJammed) return "jam";
  if (job?.state === "Aborted" || job?.state === "Canceled") return "scanner";
  if (httpStatus === 503 && job?.state !== "Completed") return waitFor(maxTries.pending, "scanner");
  const soundsEnded =
    [404, 410, 503].includes(httpStatus) || (httpStatus === 409 && status?.isLoaded === false);
  if (!soundsEnded || status === undefined) return waitFor(maxTries.idle, "scanner");
  if (job !== undefined && job.pagesToTransfer > 0) return waitFor(maxTries.pending, "scanner");
  if (job?.state === "Completed") return "end";
  const isBusy = status.isBusy || job?.state === "Processing" || job?.state === "Pending";
  if (isBusy && status.isLoaded) return waitFor(maxTries.busy, "scanner");
  if (isBusy && !status.isFeeding) return waitFor(maxTries.busy, "end");
  return waitFor(status.isFeeding || quirks.hidesLatePages ? maxTries.unreliable : maxTries.idle, "end");
}
