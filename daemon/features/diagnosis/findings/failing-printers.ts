// Finds the printers that answer, but failed their last two prints. It follows from the ledger alone.
import { printedNothingReason } from "#domain/jobs/charges/page-count-evidence.ts";
import { splitCauses } from "#domain/jobs/print-end.ts";
import type { AttemptRow, JobRow } from "#domain/money/ledger.ts";
import { isPrinterStalled } from "#domain/printers/pool.ts";
import type { Printer } from "#domain/printers/printing.ts";
import { listCauses } from "#domain/printers/state-reasons.ts";
import { dayMs } from "#domain/time-units.ts";
import { mapInTurns } from "#runtime/event-loop.ts";
import { remedySentence } from "#words/printing/ways-round.ts";
import { causesSentence } from "#words/reasons.ts";
import type { Language } from "#words/say.ts";
import type { DiagnosisContext } from "../service.ts";
import type { FindingFacts } from "./finding.ts";

const failuresInARow = 2;
/** A printer that nobody has tried for this long is not reported. */
const windowMs = 30 * dayMs;

/** Causes that lie with the box or a person, and stops that have their own alert, such as a jam. */
const otherCauses =
  /^(?:bug|box-lost|data-damaged|disk-full|document-elsewhere|engine-failed|out-of-memory|watermark-failed|job-canceled-by-operator|paused|(?:media|marker|toner|input-tray|output-area)-.+|.+-open)$/;

/** The printer may be over these by now, so they are only advice, which is not mailed. */
const passingCauses: readonly string[] = ["printer-busy", "printer-failed", "printer-unreachable"];

export async function checkFailingPrinters(
  context: DiagnosisContext,
  language: Language,
): Promise<FindingFacts[]> {
  const printers = context.accounting.query({ name: "printers" });
  return (await mapInTurns(printers, (printer) => checkPrinter(context, printer, language))).flat();
}

function checkPrinter(
  { books, clock, printers }: DiagnosisContext,
  { name, calibration }: Printer,
  language: Language,
): FindingFacts[] {
  // A printer that has stopped or cannot be polled is reported as that.
  if (isPrinterStalled(printers.condition(name))) return [];
  // A calibration either came out, or has a finding of its own.
  const since = Math.max(clock.now() - windowMs, calibration?.at ?? 0);
  const failures = listFailures(books.printEndsAt(name, since));
  const [causes] = failures;
  if (!causes || failures.length < failuresInARow) return [];
  return [
    {
      level: causes.every((cause) => passingCauses.includes(cause)) ? "advice" : "needs",
      code: "printer-fails",
      subject: name,
      facts: { name, reasons: causesSentence(language, causes) },
      remedy: remedySentence(language, causes),
    },
  ];
}

/** Lists the causes of each print that the printer has failed since it last completed one, newest first. */
function listFailures(rows: readonly (JobRow | AttemptRow)[]): string[][] {
  const completed = rows.findIndex(
    (row) => row.kind === "job" && row.ended === "completed" && !isUncounted(row),
  );
  return (completed < 0 ? rows : rows.slice(0, completed))
    .map(listCausesOfFailure)
    .filter((causes) => causes.length > 0 && !causes.some((cause) => otherCauses.test(cause)));
}

const isUncounted = ({ ended, evidence }: JobRow): boolean =>
  ended === "completed" && evidence?.reasons?.includes(printedNothingReason) === true;

function listCausesOfFailure(row: JobRow | AttemptRow): string[] {
  const causes = listCauses(splitCauses(row.reason));
  if (row.kind === "attempt") return causes;
  if (isUncounted(row)) return [printedNothingReason];
  if (row.ended !== "aborted" || row.evidence?.stoppedBy) return [];
  return causes.length === 0 && row.evidence?.final === "aborted" ? ["aborted-by-system"] : causes;
}
