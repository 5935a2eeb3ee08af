// Picks, among the keywords that a printer and the box give for a job, those that explain what happened.

/** Keywords that only name a stage of a job, or repeat that it ended. The box's own cancel is "by user" too. */
const stages: ReadonlySet<string> = new Set([
  "none",
  "job-canceled-by-user",
  "job-completed-successfully",
  "job-completed-with-warnings",
  "job-incoming",
  "job-interpreting",
  "job-outgoing",
  "job-printing",
  "job-queued",
  "job-restartable",
  "job-transforming",
  "processing-to-stop-point",
  "quoin-counter-went-back",
  "quoin-work-unseen",
]);

/** Keywords that accompany a cause, and say little without it. */
const vagueReasons: ReadonlySet<string> = new Set([
  "aborted-by-system",
  "errors-detected",
  "job-completed-with-errors",
  "job-end-untold",
  "other",
  "printer-stopped",
  "resources-are-not-ready",
]);

/** A printer works on while its supplies are merely low. */
const isAdvisory = (reason: string): boolean => /-(?:low|almost-full|almost-empty)$/.test(reason);

/** Drops the severity of a printer's state reason (RFC 8011 §5.4.12). In some keywords, `-error` is none. */
export const withoutSeverity = (reason: string): string =>
  /^(?:document-.+|compression|printer)-error$/.test(reason)
    ? reason
    : reason.replace(/-(?:error|warning|report)$/, "");

export const isVagueReason = (reason: string): boolean => vagueReasons.has(withoutSeverity(reason));

/** Lists the keywords that explain a job's trouble, known or not. A vague one is kept only if there is no other. */
export function listCauses(reasons: readonly string[] = []): string[] {
  const causes = [...new Set(reasons.map(withoutSeverity))].filter(
    (reason) => reason !== "" && !stages.has(reason) && !isAdvisory(reason),
  );
  const exact = causes.filter((reason) => !vagueReasons.has(reason));
  return exact.length > 0 ? exact : causes.slice(0, 1);
}

const busyReasons: readonly string[] = ["printer-busy", "spool-area-full"];

/** Whether a printer that delays a job for these reasons is itself in order: it is busy, or holds this one job. */
export function isPrinterWorking(reasons: readonly string[]): boolean {
  const causes = listCauses(reasons);
  if (causes.includes("printer-holds-job")) return true;
  return causes.length > 0 && causes.every((cause) => busyReasons.includes(cause));
}

/** The part of a print's progress that says why it waits. */
export interface PrintDelay {
  readonly state?: string | undefined;
  readonly reasons?: readonly string[] | undefined;
  /** The number of this box's jobs that print first. */
  readonly ahead?: number | undefined;
}

/** Whether a print waits for a printer that is known not to be printing, such as one that does not answer. */
export const waitsForTrouble = ({ state, reasons = [] }: PrintDelay): boolean =>
  state === "waiting" && reasons.length > 0 && !isPrinterWorking(reasons);

/**
 * Whether a print's printer has stopped or is in too much trouble to take it, also during somebody else's print.
 * Leaving such a print stops it, since its pages would come out with nobody there.
 */
export const isStuck = (delay: PrintDelay): boolean => delay.state === "stopped" || waitsForTrouble(delay);
