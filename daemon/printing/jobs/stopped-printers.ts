// Reports why jobs wait behind a stopped one: the printer's reasons, told to each of them and again whenever they change.
import type { PrinterName } from "../../domain/ids.ts";
import type { Progress } from "../printers/drivers/contract.ts";

export interface Standstills {
  /** Records the running job's progress; undefined once it is over. */
  note(printer: PrinterName, running: Progress | undefined): void;
  /** Registers a waiting job: `waiting` is told how many are ahead, `begun` ends it, once or more often. */
  wait(
    printer: PrinterName,
    tell: (progress: Progress) => void,
  ): { readonly waiting: (ahead: number) => void; readonly begun: () => void };
}

/** Reasons of a stopped printer that does not say why (RFC 8011 §5.4.12). */
const unsaid: readonly string[] = ["none"];

/** Creates the record of stopped printers, and of the jobs that wait behind each. */
export function createStandstills(): Standstills {
  const stopped = new Map<PrinterName, readonly string[]>();
  const waiters = new Map<PrinterName, Set<() => void>>();

  return {
    note(printer, running) {
      const before = stopped.get(printer);
      const now = running?.state === "stopped" ? (running.reasons ?? unsaid) : undefined;
      if (now === undefined) stopped.delete(printer);
      else stopped.set(printer, now);
      if (before?.join() !== now?.join()) for (const again of waiters.get(printer) ?? []) again();
    },

    wait(printer, tell) {
      let ahead = 0;
      const again = (): void =>
        tell({
          state: "waiting",
          ahead,
          ...(stopped.has(printer) ? { reasons: stopped.get(printer) ?? unsaid } : {}),
        });
      const begun = (): void => {
        const others = waiters.get(printer);
        others?.delete(again);
        if (others?.size === 0) waiters.delete(printer);
      };
      const waiting = (now: number): void => {
        ahead = now;
        waiters.set(printer, (waiters.get(printer) ?? new Set()).add(again));
        again();
      };
      return { waiting, begun };
    },
  };
}
