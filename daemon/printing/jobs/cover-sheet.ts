// Prints a cover sheet with owner and title before a document, for shared output trays
// (`job-sheets=standard`). The cover sheet is a separate print and is free. To prevent abuse, a user gets no
// further cover sheet until document pages have printed after the previous one.
import type { Accounting } from "#accounting.ts";
import type { JobId, PrinterName, ReservationId } from "#domain/ids.ts";
import type { Job } from "#domain/jobs/job.ts";
import type { Clock } from "#runtime/clock.ts";
import { printerFault } from "#runtime/faults.ts";
import type { Log } from "#runtime/logs/log.ts";
import { formatMoment } from "#words/format.ts";
import type { Language } from "#words/index.ts";
import { drawFrame, toPdfString, writeSimplePdf } from "../documents/plain-pdf.ts";
import type { PrinterDevice } from "../printers/drivers/driver-interface.ts";

export interface CoverSheetDeps {
  readonly accounting: Pick<Accounting, "query">;
  readonly language: () => Language;
  /** The site's time zone; defaults to the box's. */
  readonly zone?: string | undefined;
  /** Wraps a printer that does not accept PDF so that it does. */
  readonly taking: (device: PrinterDevice, printer: PrinterName) => PrinterDevice;
  /** Reports pages that the box printed for its own purposes, and that no job's ledger row accounts for. */
  readonly own: (printer: PrinterName, pages: number) => void;
  readonly clock: Clock;
  readonly log: Log;
}

export interface CoverSheets {
  /**
   * Prints a job's cover sheet during that job's turn at the printer. Never throws, because a missing cover
   * sheet must not block the document.
   */
  print(job: JobId, device: PrinterDevice, printer: PrinterName, signal: AbortSignal): Promise<void>;
  /**
   * Notes that pages of the document were printed after its cover sheet. Until then, its owner gets no
   * further cover sheet at this printer.
   */
  followed(job: JobId, printer: PrinterName): void;
}

/**
 * Timeout for printing a cover sheet, long enough for a printer that must wake up first. If the printer has
 * stopped, that is reported later, when the document itself is sent.
 */
const timeoutMs = 90_000;
/** A driver that has not returned by then is abandoned as hung, because other jobs need the printer. */
const hungDriverMs = 3 * timeoutMs;

/**
 * Creates the service that prints cover sheets. It remembers each cover sheet after which no document page
 * has printed yet.
 */
export function createCoverSheets({
  accounting,
  language,
  zone,
  taking: withPdfSupport,
  own: countOwnPages,
  clock,
  log,
}: CoverSheetDeps): CoverSheets {
  /**
   * The pairs of owner and printer for which no document page followed the last cover sheet. They get no
   * further cover sheet. Otherwise every retry would print one, and users could print titles for free by
   * cancelling each document.
   */
  const unfollowedSheets = new Set<string>();
  const keyOf = ({ sender }: Job, printer: PrinterName): string =>
    `${sender.user ?? sender.address} ${printer}`;

  const print: CoverSheets["print"] = async (id, device, printer, signal) => {
    const job = accounting.query({ name: "job", id });
    if (!job?.coverSheet || unfollowedSheets.has(keyOf(job, printer))) return;
    const owner = job.sender.user && accounting.query({ name: "user", id: job.sender.user });
    const bytes = buildCoverPdf(
      owner ? owner.name : job.sender.named,
      job.title,
      `${formatMoment(language(), job.createdAt, zone)} · ${job.queue}`,
      job.coverMarking,
    );
    const hanging = Promise.withResolvers<never>();
    const stopTimer = clock.after(hungDriverMs, () =>
      hanging.reject(printerFault("the driver does not end", "later")),
    );
    try {
      const printing = withPdfSupport(device, printer).print(
        {
          reference: `cover.${id}` as ReservationId,
          format: "application/pdf",
          bytes: bytes.length,
          ticket: { copies: 1, sides: "one-sided", color: "auto", numberUp: 1 },
          expected: { impressions: 1, copies: 1, duplex: false },
          document: async function* () {
            yield bytes;
          },
        },
        {
          signal: AbortSignal.any([signal, clock.timeout(timeoutMs)]),
          progress: () => undefined,
          started: async () => undefined,
        },
      );
      const { sent, final } = await Promise.race([printing, hanging.promise]);
      // Remember the cover sheet even if its print was stopped, because it may have come out anyway.
      if (sent) unfollowedSheets.add(keyOf(job, printer));
      if (sent && final !== "canceled" && final !== "aborted") countOwnPages(printer, 1);
    } catch (error) {
      log.warn("cover sheet not printed", { job: id, printer, error });
    } finally {
      stopTimer();
    }
  };
  return {
    print,
    followed: (id, printer) => {
      const job = accounting.query({ name: "job", id });
      if (job) unfollowedSheets.delete(keyOf(job, printer));
    },
  };
}

const buildCoverPdf = (name: string, title: string, dateLine: string, marking?: string): Uint8Array => {
  const lines = [
    `/F 32 Tf 72 680 Td ${toPdfString(name)} Tj`,
    `/F 18 Tf 0 -40 Td ${toPdfString(title)} Tj`,
    `/F 12 Tf 0 -28 Td ${toPdfString(dateLine)} Tj`,
    ...(marking === undefined ? [] : [`/F 40 Tf 0 -120 Td ${toPdfString(marking)} Tj`]),
  ];
  return writeSimplePdf([`BT ${lines.join(" ")} ET ${drawFrame()}`]);
};
