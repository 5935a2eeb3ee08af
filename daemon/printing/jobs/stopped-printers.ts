// Tells the jobs waiting at a stopped printer why it is stopped, and again whenever the reasons change.
import type { PrinterName } from "#domain/ids.ts";
import type { Progress } from "../printers/drivers/driver-interface.ts";
import { isAtStandstill } from "./stopped-print-policy.ts";

export interface StoppedPrinters {
  /** Records the progress of the printer's current job; pass undefined when that job ends. */
  note(printer: PrinterName, running: Progress | undefined): void;
  /**
   * Registers a waiting job. Call `waiting` with the number of jobs ahead of it, and `begun` (idempotent)
   * when it stops waiting.
   */
  wait(
    printer: PrinterName,
    listener: (progress: Progress) => void,
  ): { readonly waiting: (ahead: number) => void; readonly begun: () => void };
}

/** The reasons to report for a stopped printer that gives none (RFC 8011 §5.4.12). */
const noReasons: readonly string[] = ["none"];

/** Creates the tracker of stopped printers, and of the jobs that wait for each. */
export function createStoppedPrinters(): StoppedPrinters {
  const stopped = new Map<PrinterName, readonly string[]>();
  const waiters = new Map<PrinterName, Set<() => void>>();

  return {
    note(printer, running) {
      const before = stopped.get(printer);
      const reasons = running && isAtStandstill(running) ? (running.reasons ?? noReasons) : undefined;
      if (reasons === undefined) stopped.delete(printer);
      else stopped.set(printer, reasons);
      if (before?.join() !== reasons?.join()) for (const notify of waiters.get(printer) ?? []) notify();
    },

    wait(printer, listener) {
      let ahead = 0;
      const notify = (): void =>
        listener({
          state: "waiting",
          ahead,
          ...(stopped.has(printer) ? { reasons: stopped.get(printer) ?? noReasons } : {}),
        });
      const begun = (): void => {
        const others = waiters.get(printer);
        others?.delete(notify);
        if (others?.size === 0) waiters.delete(printer);
      };
      const waiting = (jobsAhead: number): void => {
        ahead = jobsAhead;
        waiters.set(printer, (waiters.get(printer) ?? new Set()).add(notify));
        notify();
      };
      return { waiting, begun };
    },
  };
}
