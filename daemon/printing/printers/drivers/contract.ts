// Interface of a printer's driver, whatever the protocol. A driver reports what the device said; it decides nothing about money.
import type { AccountingCode } from "../../../domain/accounting-code.ts";
import type { Ticket } from "../../../domain/document.ts";
import type { Evidence, ExpectedPages } from "../../../domain/evidence.ts";
import type { ReservationId } from "../../../domain/ids.ts";
import type { PaperLevel } from "../../../domain/paper-level.ts";
import type { LoadedTray } from "../../../domain/print-options.ts";
import type { Capabilities, LifeCount, Supply } from "../../../domain/printing.ts";
import type { PrinterTrouble } from "../../../runtime/faults.ts";

export interface PrinterStatus {
  readonly state: "idle" | "processing" | "stopped";
  /** The device's own reasons, such as media-empty or media-jam. */
  readonly reasons: readonly string[];
  /** Absent where it tells of none. */
  readonly supplies?: readonly Supply[];
  /** Levels of its trays; absent where it does not say. */
  readonly paperLevels?: readonly PaperLevel[];
  /** Paper that lies in it; absent where it does not say. */
  readonly mediaReady?: readonly string[];
  /** Paper in each tray; absent: not reported. */
  readonly loaded?: readonly LoadedTray[];
  /** Absent where it tells none, or is printing for this box. */
  readonly lifeCount?: LifeCount;
  /** Reason why it reported less than it could: its SNMP agent refuses the user. */
  readonly snmp?: PrinterTrouble;
}

export interface PrintOrder {
  /** Identity of this attempt; also written into the device's job name where it can be searched for after a crash. */
  readonly reference: ReservationId;
  readonly title: string;
  /** Shown on the device as the job's owner. */
  readonly user: string;
  /** Format as the printer spells it. */
  readonly format: string;
  readonly ticket: Ticket;
  /** Absent: the printer asks for none. */
  readonly accountingCode?: AccountingCode;
  readonly bytes: number;
  readonly expected: ExpectedPages;
  /** The box has written every copy into the document. */
  readonly repeated?: true;
  /** The printer is asked for all copies at once, whatever is on record about it: calibration tests that. */
  readonly inOneJob?: true;
  /** The document says everything itself, and passes with its own commands: the printer is told nothing of the ticket. */
  readonly original?: {
    /** Nothing at all is added to it. */
    readonly raw?: true;
    /** The printer is told to print in grey. */
    readonly gray?: true;
    /** The printer keeps it until its owner types a PIN there: it is done once the printer has it. */
    readonly locked?: true;
  };
  readonly document: () => AsyncIterable<Uint8Array>;
}

export interface Progress {
  /** `waiting`: another job has this printer. */
  readonly state: "waiting" | "sending" | "printing" | "stopped";
  /** Impressions the device says are out so far. */
  readonly impressions?: number;
  /** Reasons why the printer has stopped: for this job, or for the one before it. */
  readonly reasons?: readonly string[];
  /** Jobs before this one at this box, while it waits; absent: the printer has another sender's job. */
  readonly ahead?: number;
  /** Said by delivery once a printer has been stopped for long: the user may wait, or stop and be refunded. */
  readonly mayStop?: boolean;
  /** The printer has stopped with the whole document, and cannot be told to drop it. */
  readonly keeps?: true;
}

export interface JobWatcher {
  /** Called before the first byte of the document, with what finds the job again after a restart; waited for (it is fsynced). The last handle counts. */
  readonly started: (handle: string) => Promise<void>;
  readonly progress: (progress: Progress) => void;
  /** Aborting asks the device to cancel, confirms it, and still answers with the evidence. */
  readonly signal: AbortSignal;
}

export interface PrinterDevice {
  capabilities(signal: AbortSignal): Promise<Capabilities>;
  status(signal: AbortSignal): Promise<PrinterStatus>;
  /** Sends and watches to the final state. Never throws after the first byte: what went wrong is in the evidence. Throws Fault printer-failed before it. */
  print(order: PrintOrder, following: JobWatcher): Promise<Evidence>;
  /**
   * After a restart: what became of a job that was being sent, watched to its end if it still prints. Never sends; a job whose document had
   * not arrived in full is canceled, and so is one still printing when the signal aborts. `handle` is undefined when `started` was never
   * answered: then no byte left, and `sent` is false. `final: "unknown"` when the device answers and cannot tell, or was lost again while it
   * printed. Throws Fault printer-failed while the device cannot be reached at all: ask again.
   */
  recall(
    reference: ReservationId,
    handle: string | undefined,
    following: Pick<JobWatcher, "progress" | "signal">,
  ): Promise<Evidence>;
}
