// The interface that every printer driver implements, whatever its protocol. A driver reports what the device
// said and decides nothing about money.

import type { ReservationId } from "#domain/ids.ts";
import type { Evidence, ExpectedPages } from "#domain/jobs/charges/page-count-evidence.ts";
import type { Ticket } from "#domain/jobs/document.ts";
import type { LoadedTray } from "#domain/jobs/options/print-options.ts";
import type { AccountingCode } from "#domain/printers/accounting-code.ts";
import type { SeenDevice } from "#domain/printers/device-identity.ts";
import type { PaperLevel } from "#domain/printers/paper-level.ts";
import type { Capabilities } from "#domain/printers/printer-capabilities.ts";
import type { Habit } from "#domain/printers/printer-habits.ts";
import type { Supply } from "#domain/printers/printer-supply.ts";
import type { LifeCount } from "#domain/printers/printing.ts";
import type { Attribute, Message } from "#ipp-protocol/message.ts";
import type { PrinterTrouble } from "#runtime/faults.ts";
import type { IppMeter } from "./ipp/ipp-meter.ts";
import type { PjlMessage } from "./pjl/pjl-messages.ts";

export interface PrinterStatus {
  readonly state: "idle" | "processing" | "stopped";
  /** The device's own reasons, such as media-empty or media-jam. */
  readonly reasons: readonly string[];
  /** Toner, ink and waste levels; absent if the printer reports none. */
  readonly supplies?: readonly Supply[];
  /** Paper levels by tray; absent if the printer does not report them. */
  readonly paperLevels?: readonly PaperLevel[];
  /** Names of the loaded paper sizes; absent if the printer does not report them. */
  readonly mediaReady?: readonly string[];
  /** The paper in each tray; absent if the printer does not report it. */
  readonly loaded?: readonly LoadedTray[];
  /** The printer's lifetime page counter; absent if it reports none, or is printing for this box. */
  readonly lifeCount?: LifeCount;
  /** The counters for the daily reading, if the printer tells them over IPP. */
  readonly meter?: IppMeter;
  /** Which device answered; absent if it does not say. */
  readonly device?: SeenDevice;
  /** Set if the status is incomplete because the printer's SNMP agent rejected the credentials. */
  readonly snmp?: PrinterTrouble;
}

/** What a printer is told of a print. It has no title and no owner, because printers list their jobs to anybody. */
export interface PrintOrder {
  /**
   * Identifies this attempt. Its hash is the job's name at the device, so that the job can be found after a
   * crash.
   */
  readonly reference: ReservationId;
  /** The document's MIME type, spelled as the printer lists it. */
  readonly format: string;
  readonly ticket: Ticket;
  /** The accounting code to send; absent if the printer requires none. */
  readonly accountingCode?: AccountingCode;
  /** The document's length. Finding that of a converted one costs a copy on disk, so ask only if the printer demands it. */
  readonly bytes: number | (() => Promise<number>);
  /** Called when the job's turn at the printer has come, before anything is recorded or sent. */
  readonly prepare?: () => Promise<unknown>;
  readonly expected: ExpectedPages;
  /** For the second batch of a job's rest: the printer's report of the first, for the delivery record. */
  readonly firstBatch?: Evidence;
  /** The printer's habits as this print must follow them, with the formats in which it rejected this document. */
  readonly habits?: readonly Habit[];
  /** The box has written every copy into the document. */
  readonly repeated?: true;
  /**
   * Requests all copies in a single printer job, regardless of the printer's recorded limits. Calibration
   * uses this.
   */
  readonly inOneJob?: true;
  /**
   * Set if the file was made by the printer driver on the user's computer and is passed on with that driver's
   * own commands. The print options in `ticket` are then not sent to the printer.
   */
  readonly original?: {
    /** Send the file without adding anything. */
    readonly raw?: true;
    /** Tell the printer to print in greyscale. */
    readonly gray?: true;
    /**
     * The printer holds the job until its owner types a PIN there, so it counts as done once the printer has
     * it.
     */
    readonly locked?: true;
  };
  /** Called before the first byte with what the device says of itself. Throws if the price was another's. */
  readonly checkDevice?: (seen: SeenDevice) => void;
  readonly document: () => AsyncIterable<Uint8Array>;
}

export const measureDocument = async ({ bytes }: Pick<PrintOrder, "bytes">): Promise<number> =>
  typeof bytes === "number" ? bytes : bytes();

export interface Progress {
  /** `waiting` means that the printer has no job of this print yet, because it is in use or in trouble. */
  readonly state: "waiting" | "sending" | "printing" | "stopped";
  /** Impressions printed so far, according to the device. */
  readonly impressions?: number;
  /** Why the printer has stopped, during this job or the one before it. */
  readonly reasons?: readonly string[];
  /**
   * While waiting: the number of this box's jobs ahead. Absent if this job is the first, and the printer
   * does not take it yet.
   */
  readonly ahead?: number;
  /**
   * Set by delivery once the printer has been stopped for a long time. The user may then wait, or stop the
   * job and be refunded.
   */
  readonly mayStop?: boolean;
  /** Set by the release while the printer is stopped, if the rest could be finished at another printer. */
  readonly resumable?: true;
  /** Set if the printer has stopped with the whole document in its memory, and cannot be told to drop it. */
  readonly keeps?: true;
  /** Set, with `stopped`, if the printer holds this job back and would print others. */
  readonly held?: true;
}

export interface JobWatcher {
  /**
   * Saves to disk (with fsync) a handle by which the printer's job can be found again after a restart. The
   * driver calls and awaits this before it sends the first byte. If it is called again, the last handle wins.
   */
  readonly started: (handle: string) => Promise<void>;
  /**
   * Takes `started` back: the printer has itself answered that it refused the document, and made no page. The
   * driver awaits this before it sends the document again, or throws.
   */
  readonly refused?: () => Promise<void>;
  readonly progress: (progress: Progress) => void;
  /**
   * Aborting this signal cancels the job at the printer. The driver confirms the cancellation and still
   * returns its report of what was printed.
   */
  readonly signal: AbortSignal;
}

/** What a printer says of itself, before any of it is interpreted or filtered. */
export interface RawAnswers {
  readonly ipp?: {
    readonly version: Message["version"];
    readonly attributes: readonly Attribute[];
    readonly byFormat: ReadonlyMap<string, readonly Attribute[]>;
  };
  readonly pjl?: readonly PjlMessage[] | undefined;
  /** Why the answers are missing or incomplete. */
  readonly trouble?: string;
}

export interface PrinterDevice {
  capabilities(signal: AbortSignal): Promise<Capabilities>;
  status(signal: AbortSignal): Promise<PrinterStatus>;
  /** Asks only which device answers, without opening a raw port. Absent if the driver cannot. */
  readonly identify?: ((signal: AbortSignal) => Promise<SeenDevice | undefined>) | undefined;
  /** Asks the printer for a recording, while no job prints. Absent if the driver has nobody to ask. */
  readonly record?: ((signal: AbortSignal) => Promise<RawAnswers>) | undefined;
  /**
   * Sends the job and watches it to its final state. Throws Fault printer-failed only before the first byte,
   * or after `JobWatcher.refused`; other failures are reported in the evidence.
   */
  print(order: PrintOrder, watcher: JobWatcher): Promise<Evidence>;
  /**
   * After a restart, finds out what became of a job that was being sent, and watches the job to its end.
   * Never resends. Cancels the job if its document is incomplete or the signal aborts. An undefined `handle`
   * means that `JobWatcher.started` never completed, so nothing was sent. Returns `final: "unknown"` if the
   * device cannot tell, or if contact is lost while watching. Throws Fault printer-failed if the device is
   * unreachable from the start; retry later.
   */
  recall(
    reference: ReservationId,
    handle: string | undefined,
    watcher: Pick<JobWatcher, "progress" | "signal">,
  ): Promise<Evidence>;
}
