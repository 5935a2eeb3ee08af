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
  return {
    run: ({ bytes, isLong, signal }, work) =>
      lanes[chooseLane({ bytes, isLong })].run(
        () =>
          memoryQueue.run(
            {
              bytes,
              isLong,
              urgency,
              signal: signal ? AbortSignal.any([signal, closing.signal]) : closing.signal,
            },
            work,
          ),
        { signal },
      ),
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
