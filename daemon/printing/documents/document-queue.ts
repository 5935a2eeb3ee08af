// Queues work on documents for the processors, and then for memory. Large work and long work each have a lane, so
// that neither takes the place of an everyday document.
import { type BoundedQueueOptions, createBoundedQueue } from "#runtime/bounded-queue.ts";
import { Fault } from "#runtime/faults.ts";
import {
  chooseLane,
  memoryQueue,
  type Need,
  type RepeatableWork,
  type Urgency,
} from "#runtime/memory-queue.ts";

interface DocumentQueueOptions extends BoundedQueueOptions {
  readonly urgency: Urgency;
  readonly maxRunningLarge: number;
}

export interface DocumentQueue {
  /** Throws the Fault overloaded if the queue is full or closed, and out-of-memory as `MemoryQueue` does. */
  run<T>(need: Omit<Need, "urgency">, work: RepeatableWork<T>): Promise<T>;
  pause(): () => void;
  idle(): Promise<void>;
  /** Stops all work, and resolves when it has ended. */
  close(): Promise<void>;
}

/** Large work that takes longer is overdue. No estimate foresees a small workbook with slow formulas. */
export const maxShortMs = 10_000;

export function createDocumentQueue({
  urgency,
  maxRunningLarge,
  ...options
}: DocumentQueueOptions): DocumentQueue {
  const lanes = {
    small: createBoundedQueue(options),
    large: createBoundedQueue({ ...options, maxRunning: maxRunningLarge }),
    long: createBoundedQueue({ ...options, maxRunning: maxRunningLarge }),
  };
  const queues = Object.values(lanes);
  const closing = new AbortController();

  /** Runs large work. Once it is overdue, it trades its place for one in the long lane, as soon as one is free. */
  function runLarge<T>(need: Need, work: RepeatableWork<T>, signal: AbortSignal | undefined): Promise<T> {
    const result = Promise.withResolvers<T>();
    const moved = Promise.withResolvers<void>();
    const ended = new AbortController();
    let isOverdue = false;
    const move = (): void => {
      isOverdue = true;
      const takePlace = (): Promise<T> => {
        moved.resolve();
        return result.promise;
      };
      // If the long lane has no room, the work just stays where it is.
      lanes.long.run(takePlace, { signal: ended.signal }).catch(() => {});
    };
    const timedWork: RepeatableWork<T> = (...turn) =>
      work(...turn).finally(options.clock.after(maxShortMs, () => isOverdue || move()));
    const start = (): Promise<unknown> => {
      const running = memoryQueue.run({ ...need, isOverdue: () => isOverdue }, timedWork);
      result.resolve(running.finally(() => ended.abort()));
      return Promise.race([result.promise, moved.promise]);
    };
    lanes.large.run(start, { signal }).catch(result.reject);
    return result.promise;
  }

  return {
    run({ bytes, isLong, signal }, work) {
      const stop = signal ? AbortSignal.any([signal, closing.signal]) : closing.signal;
      const need = { bytes, isLong, urgency, signal: stop };
      const lane = chooseLane(need);
      return lane === "large" && urgency !== "printer"
        ? runLarge(need, work, signal)
        : lanes[lane].run(() => memoryQueue.run(need, work), { signal });
    },
    pause() {
      const resumes = queues.map((queue) => queue.pause());
      return () => {
        for (const resume of resumes) resume();
      };
    },
    async idle() {
      await Promise.all(queues.map((queue) => queue.idle()));
    },
    async close() {
      closing.abort(new Fault("overloaded", `${options.name} is closed`, { retry: "later" }));
      await Promise.all(queues.map((queue) => queue.close()));
    },
  };
}
