// Prints a cover sheet with owner and title before a document, for trays that many people reach into (`job-sheets=standard`). It is a print
// of its own, free of charge: no count of the document's pages includes it, so each user has at most one ahead of their pages.
import type { Accounting } from "../../accounting.ts";
import type { JobId, PrinterName, ReservationId } from "../../domain/ids.ts";
import type { Job } from "../../domain/job.ts";
import type { Clock } from "../../runtime/clock.ts";
import { Fault } from "../../runtime/faults.ts";
import type { Log } from "../../runtime/log.ts";
import { formatMoment } from "../../words/format.ts";
import type { Language } from "../../words/index.ts";
import { plainPdf, plainText } from "../documents/plain-pdf.ts";
import type { PrinterDevice } from "../printers/drivers/contract.ts";

export interface CoverSheetParts {
  readonly accounting: Pick<Accounting, "query">;
  readonly language: () => Language;
  /** The place's; undefined: the box's own. */
  readonly zone?: string | undefined;
  /** A printer that takes no PDF as one that does. */
  readonly taking: (device: PrinterDevice) => PrinterDevice;
  /** So many pages that are in no job's row came out there. */
  readonly own: (printer: PrinterName, pages: number) => void;
  readonly clock: Clock;
  readonly log: Log;
}

export interface CoverSheets {
  /**
   * Prints the sheet before a job's document, in its turn at the printer. Never throws: a missing sheet does not keep the document back.
   */
  print(job: JobId, device: PrinterDevice, printer: PrinterName, signal: AbortSignal): Promise<void>;
  /** Pages of the job's document came out there, too. */
  followed(job: JobId, printer: PrinterName): void;
}

/** Time limit for a cover sheet, enough for a printer that must wake up first; a stopped printer is reported by the document's delivery. */
const withinMs = 90_000;
/** A driver that does not end by then hangs, and others need the printer. */
const hangsMs = 3 * withinMs;

/** Creates the printing of cover sheets, and remembers which have no page behind them yet. */
export function coverSheets({
  accounting,
  language,
  zone,
  taking,
  own,
  clock,
  log,
}: CoverSheetParts): CoverSheets {
  /**
   * Owners and printers with a sheet and no page behind it. Without this the box would repeat the sheet with each try of the night, and a
   * user who stops every document after its sheet would print titles for nothing.
   */
  const lying = new Set<string>();
  const placeOf = ({ sender }: Job, printer: PrinterName): string =>
    `${sender.user ?? sender.address} ${printer}`;

  const print: CoverSheets["print"] = async (id, device, printer, signal) => {
    const job = accounting.query({ name: "job", id });
    if (!job?.coverSheet || lying.has(placeOf(job, printer))) return;
    const owner = job.sender.user && accounting.query({ name: "user", id: job.sender.user });
    const bytes = pageOf(
      owner ? owner.name : job.sender.named,
      job.title,
      `${formatMoment(language(), job.createdAt, zone)} · ${job.queue}`,
      job.coverMarking,
    );
    const hanging = Promise.withResolvers<never>();
    const stopTimer = clock.after(hangsMs, () =>
      hanging.reject(new Fault("printer-failed", "the driver does not end", { retry: "later" })),
    );
    try {
      const printing = taking(device).print(
        {
          reference: `cover.${id}` as ReservationId,
          title: "Quoin",
          user: "quoin",
          format: "application/pdf",
          bytes: bytes.length,
          ticket: { copies: 1, sides: "one-sided", color: "auto", numberUp: 1 },
          expected: { impressions: 1, copies: 1, duplex: false },
          document: async function* () {
            yield bytes;
          },
        },
        {
          signal: AbortSignal.any([signal, clock.timeout(withinMs)]),
          progress: () => undefined,
          started: async () => undefined,
        },
      );
      const { sent, final } = await Promise.race([printing, hanging.promise]);
      // Also one that was stopped on its way may have come out.
      if (sent) lying.add(placeOf(job, printer));
      if (sent && final !== "canceled" && final !== "aborted") own(printer, 1);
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
      if (job) lying.delete(placeOf(job, printer));
    },
  };
}

const pageOf = (name: string, title: string, when: string, marking?: string): Uint8Array => {
  const lines = [
    `/F 32 Tf 72 680 Td ${plainText(name)} Tj`,
    `/F 18 Tf 0 -40 Td ${plainText(title)} Tj`,
    `/F 12 Tf 0 -28 Td ${plainText(when)} Tj`,
    ...(marking === undefined ? [] : [`/F 40 Tf 0 -120 Td ${plainText(marking)} Tj`]),
  ];
  return plainPdf([`BT ${lines.join(" ")} ET 0 0 0 1 K 36 36 523 770 re S`]);
};
