// Works out why an eSCL scanner did not deliver the next page. In the specification, HTTP 404 means that the
// scan is complete and 503 means "not yet". Real feeders also return 404 or 410 for a late page or a jam, so
// the scanner's status is checked too.
import type { ScanJobStatus, ScannerStatus } from "./escl-messages.ts";
import type { ScannerQuirks } from "./escl-quirks.ts";

export interface MissingPage {
  /** The HTTP status of the NextDocument response. */
  readonly httpStatus: number;
  /** The scanner's status, or undefined if it did not report one. */
  readonly status: ScannerStatus | undefined;
  /** This scan job as listed in the scanner's status, if it is listed. */
  readonly job: ScanJobStatus | undefined;
  /** How many times this page has been requested, at one-second intervals. */
  readonly tries: number;
  readonly quirks: Pick<ScannerQuirks, "hidesLatePages">;
}

/**
 * How many times to request a page from the scanner before giving up, depending on what the scanner reports.
 */
const maxTries = {
  /** The scanner says that another page is on its way. */
  pending: 90,
  /** The scanner is busy. Even with an empty feeder, the last sheet may still be inside. */
  busy: 30,
  /**
   * The scanner's status cannot be trusted: some models report a running feeder after the last page
   * (`isFeeding`), and some deny a page that is only late (`hidesLatePages`).
   */
  unreliable: 10,
  /** The scanner reports that it is idle, which Brother models briefly do between sheets. */
  idle: 3,
} as const;

/** Returns "wait" to ask again, "end" if the scan is complete, or else why it was cut off. */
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
