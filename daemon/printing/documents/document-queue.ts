// Queues work on documents for the processors, and then for memory. Large or long work has a lane of its own, so
// that it never takes the place of an everyday document.
import { type BoundedQueueOptions, createBoundedQueue } from "../../runtime/bounded-queue.ts";
import { Fault } from "../../runtime/faults.ts";
import { isLargeNeed, memoryTurns, type RepeatableWork, type Urgency } from "../../runtime/memory-turns.ts";

interface DocumentQueueOptions extends BoundedQueueOptions {
  readonly urgency: Urgency;
  readonly maxRunningLarge: number;
}

interface DocumentNeed {
  readonly bytes: number;
  readonly isLong?: boolean;
  readonly signal?: AbortSignal | undefined;
}

export interface DocumentQueue {
  /** Throws the Fault overloaded if the queue is full or closed, and out-of-memory as `MemoryTurns` does. */
  run<T>(need: DocumentNeed, work: RepeatableWork<T>): Promise<T>;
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
  const small = createBoundedQueue(options);
  const large = createBoundedQueue({ ...options, maxRunning: maxRunningLarge });
  const closing = new AbortController();
  return {
    run: ({ bytes, isLong, signal }, work) =>
      (isLong || isLargeNeed({ bytes }) ? large : small).run(
        () =>
          memoryTurns.run(
            { bytes, urgency, signal: signal ? AbortSignal.any([signal, closing.signal]) : closing.signal },
            work,
          ),
        { signal },
      ),
    pause() {
      const resumes = [small.pause(), large.pause()];
      return () => {
        for (const resume of resumes) resume();
      };
    },
    async idle() {
      await Promise.all([small.idle(), large.idle()]);
    },
    async close() {
      closing.abort(new Fault("overloaded", `${options.name} is closed`, { retry: "later" }));
      await Promise.all([small.close(), large.close()]);
    },
  };
}
