// Runs one job at a time at each printer, first come first served, with a limit on those that wait.
import type { Clock } from "#runtime/clock.ts";
import { Fault, printerFault } from "#runtime/faults.ts";

export interface PrinterQueues<Name> {
  /**
   * Runs `action` when the printer is free. `onWaiting` gets the number of jobs ahead, at first and on every
   * change. Throws Fault overloaded if the queue is full or the wait is too long, and Fault printer-failed if
   * the signal aborts; `action` is then not run. `jobId` lets the method `next` find this job in the queue.
   */
  runExclusive<T>(
    name: Name,
    signal: AbortSignal,
    onWaiting: (ahead: number) => void,
    action: () => Promise<T>,
    jobId?: string,
  ): Promise<T>;
  /**
   * Moves a waiting job to the front, or directly behind `after`. Returns false if the job is not waiting at
   * this printer.
   */
  next(name: Name, jobId: string, after?: string): boolean;
  length(name: Name): number;
}

/** At 20 s per job the 50th would wait a quarter of an hour, so further jobs are refused. */
export const maxWaitingPerPrinter = 50;
/**
 * The longest that a job waits for its printer. No user stays at a terminal longer than this, and the money
 * reserved for the job should not stay blocked for nothing.
 */
export const maxPrinterWaitMs = 30 * 60_000;

const abortedFault = (): Fault => printerFault("given up while waiting for the printer", "later");

interface QueueEntry {
  readonly who: string | undefined;
  ahead: number;
  readonly onPosition: (ahead: number) => void;
  readonly begin: () => void;
}

/** Creates the queues. A printer's queue exists only while a job is running or waiting there. */
export function createPrinterQueues<Name>(clock: Clock): PrinterQueues<Name> {
  /** The first entry of each queue is the running job. */
  const queues = new Map<Name, QueueEntry[]>();

  const notifyPositions = (queue: readonly QueueEntry[]): void => {
    for (const [ahead, each] of queue.entries())
      if (ahead > 0 && ahead !== each.ahead) each.onPosition((each.ahead = ahead));
  };

  const leave = (name: Name, entry: QueueEntry): void => {
    const queue = queues.get(name) ?? [];
    const at = queue.indexOf(entry);
    queue.splice(at, 1);
    if (queue.length === 0) queues.delete(name);
    if (at === 0) queue[0]?.begin();
    notifyPositions(queue);
  };

  const enqueue = (
    name: Name,
    signal: AbortSignal,
    onWaiting: (ahead: number) => void,
    jobId?: string,
  ): { entry: QueueEntry; reached: Promise<void> } => {
    const queue = queues.get(name) ?? [];
    if (queue.length > maxWaitingPerPrinter)
      throw new Fault("overloaded", `${maxWaitingPerPrinter} jobs wait for this printer already`, {
        retry: "later",
        trouble: "printer-busy",
      });
    queues.set(name, queue);
    let begin = (): void => undefined;
    const turn = new Promise<void>((resolve, reject) => {
      const giveUp = (fault: Fault): void => {
        stopTimer();
        leave(name, entry);
        reject(fault);
      };
      const abort = (): void => giveUp(abortedFault());
      const stopTimer = clock.after(maxPrinterWaitMs, () => {
        signal.removeEventListener("abort", abort);
        giveUp(
          new Fault("overloaded", "the printer did not become free in time", {
            retry: "later",
            trouble: "printer-busy",
          }),
        );
      });
      signal.addEventListener("abort", abort, { once: true });
      begin = () => {
        stopTimer();
        signal.removeEventListener("abort", abort);
        resolve();
      };
    });
    const entry: QueueEntry = {
      who: jobId,
      ahead: queue.length,
      onPosition: onWaiting,
      begin: () => begin(),
    };
    queue.push(entry);
    if (entry.ahead === 0) entry.begin();
    else onWaiting(entry.ahead);
    return { entry, reached: turn };
  };

  return {
    async runExclusive(name, signal, onWaiting, action, jobId) {
      if (signal.aborted) throw abortedFault();
      const { entry, reached: turn } = enqueue(name, signal, onWaiting, jobId);
      await turn;
      try {
        return await action();
      } finally {
        leave(name, entry);
      }
    },
    next(name, jobId, after) {
      const queue = queues.get(name) ?? [];
      const before = after === undefined ? 0 : queue.findIndex((entry) => entry.who === after);
      const at = queue.findIndex((entry, i) => i > 0 && entry.who === jobId);
      const [entry] = at < 0 || before < 0 || at === before ? [] : queue.splice(at, 1);
      if (!entry) return false;
      queue.splice(at < before ? before : before + 1, 0, entry);
      notifyPositions(queue);
      return true;
    },
    length: (name) => queues.get(name)?.length ?? 0,
  };
}
