// Runs one job at a time at each printer, first come first served, with a limit on those that wait.
import type { Clock } from "../../runtime/clock.ts";
import { Fault } from "../../runtime/faults.ts";

export interface PrinterQueues<Name> {
  /**
   * Runs `act` when the printer is free. `waiting` is told how many are ahead, first and whenever that changes. Throws Fault overloaded when too
   * many wait or the wait was too long, and Fault printer-failed when the signal aborted first: `act` was not called. `who`: for `next`.
   */
  runExclusive<T>(
    name: Name,
    signal: AbortSignal,
    waiting: (ahead: number) => void,
    act: () => Promise<T>,
    who?: string,
  ): Promise<T>;
  /** Moves a waiting job to the front, or right after another. False: it does not wait there. */
  next(name: Name, who: string, after?: string): boolean;
  length(name: Name): number;
}

/** Limit of waiting jobs: at 20 s a job the 50th would wait for a quarter of an hour, and is refused instead. */
export const mostWaiting = 50;
/** Longest wait: no user stays at a terminal for longer, and a reservation must not bind money for nothing. */
export const longestWaitMs = 30 * 60_000;

const givenUp = (): Fault =>
  new Fault("printer-failed", "given up while waiting for the printer", { retry: "later" });

interface QueueEntry {
  readonly who: string | undefined;
  ahead: number;
  readonly tell: (ahead: number) => void;
  readonly begin: () => void;
}

/** Creates the queues; a printer has one only while a job runs or waits there. */
export function createPrinterQueues<Name>(clock: Clock): PrinterQueues<Name> {
  /** The first of each queue is running. */
  const queues = new Map<Name, QueueEntry[]>();

  const count = (queue: readonly QueueEntry[]): void => {
    for (const [ahead, each] of queue.entries())
      if (ahead > 0 && ahead !== each.ahead) each.tell((each.ahead = ahead));
  };

  const leave = (name: Name, entry: QueueEntry): void => {
    const queue = queues.get(name) ?? [];
    const at = queue.indexOf(entry);
    queue.splice(at, 1);
    if (queue.length === 0) queues.delete(name);
    if (at === 0) queue[0]?.begin();
    count(queue);
  };

  const enqueue = (
    name: Name,
    signal: AbortSignal,
    tell: (ahead: number) => void,
    who?: string,
  ): { entry: QueueEntry; reached: Promise<void> } => {
    const queue = queues.get(name) ?? [];
    if (queue.length > mostWaiting)
      throw new Fault("overloaded", `${mostWaiting} jobs wait for this printer already`, {
        retry: "later",
        trouble: "printer-busy",
      });
    queues.set(name, queue);
    let begin = (): void => undefined;
    const reached = new Promise<void>((resolve, reject) => {
      const giveUp = (fault: Fault): void => {
        stopTimer();
        leave(name, entry);
        reject(fault);
      };
      const abort = (): void => giveUp(givenUp());
      const stopTimer = clock.after(longestWaitMs, () => {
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
    const entry: QueueEntry = { who, ahead: queue.length, tell, begin: () => begin() };
    queue.push(entry);
    if (entry.ahead === 0) entry.begin();
    else tell(entry.ahead);
    return { entry, reached };
  };

  return {
    async runExclusive(name, signal, waiting, act, who) {
      if (signal.aborted) throw givenUp();
      const { entry, reached } = enqueue(name, signal, waiting, who);
      await reached;
      try {
        return await act();
      } finally {
        leave(name, entry);
      }
    },
    next(name, who, after) {
      const queue = queues.get(name) ?? [];
      const before = after === undefined ? 0 : queue.findIndex((entry) => entry.who === after);
      const at = queue.findIndex((entry, i) => i > 0 && entry.who === who);
      const [entry] = at < 0 || before < 0 || at === before ? [] : queue.splice(at, 1);
      if (!entry) return false;
      queue.splice(at < before ? before : before + 1, 0, entry);
      count(queue);
      return true;
    },
    length: (name) => queues.get(name)?.length ?? 0,
  };
}
