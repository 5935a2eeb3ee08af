// A task queue that limits how many tasks run and wait, and rejects further ones as overloaded. It can be
// paused to yield to other work.
import { assert } from "#domain/bug.ts";
import type { Clock } from "./clock.ts";
import { Fault } from "./faults.ts";

export interface BoundedQueueOptions {
  /** Name used in the Fault's message, such as "inspection". */
  readonly name: string;
  readonly clock: Clock;
  readonly maxRunning: number;
  readonly maxWaiting: number;
  /** While paused, a task that has waited this long starts anyway, one at a time, to prevent starvation. */
  readonly maxPauseMs: number;
}

export interface BoundedQueue {
  /** Runs `work` in FIFO order. Throws the Fault overloaded if the queue is full or closed. */
  run<T>(work: () => Promise<T>, options?: { signal?: AbortSignal | undefined }): Promise<T>;
  /** Starts no new tasks until the returned function is called. Pauses nest, and running tasks continue. */
  pause(): () => void;
  /** Resolves when nothing runs and nothing waits. */
  idle(): Promise<void>;
  /** Rejects waiting and new tasks, and resolves when the running ones have ended. */
  close(): Promise<void>;
  readonly waiting: number;
  readonly running: number;
}

interface WaitingTask {
  readonly since: number;
  readonly start: () => void;
  readonly drop: (reason: unknown) => void;
}

/** Creates a queue that runs tasks within a limit on their number. */
export function createBoundedQueue(options: BoundedQueueOptions): BoundedQueue {
  const { clock } = options;
  assert(options.maxRunning >= 1 && options.maxWaiting >= 0, "a queue runs at least one thing");
  const queue: WaitingTask[] = [];
  const idleWaiters: (() => void)[] = [];
  let running = 0;
  let pauses = 0;
  let closed = false;
  let cancelStarvationTimer: (() => void) | undefined;

  const createOverloadedFault = (): Fault =>
    new Fault(
      "overloaded",
      closed ? `${options.name} is closed` : `${options.name} is full: ${queue.length} wait`,
      { retry: "later" },
    );

  const mayStart = (next: Pick<WaitingTask, "since">): boolean => {
    if (running >= options.maxRunning) return false;
    return pauses === 0 || (running === 0 && clock.monotonic() - next.since >= options.maxPauseMs);
  };

  const startReadyTasks = (): void => {
    cancelStarvationTimer?.();
    cancelStarvationTimer = undefined;
    for (let next = queue[0]; next !== undefined && mayStart(next); next = queue[0]) {
      queue.shift();
      running += 1;
      next.start();
    }
    const first = queue[0];
    if (first !== undefined && pauses > 0) {
      const left = options.maxPauseMs - (clock.monotonic() - first.since);
      if (left > 0) cancelStarvationTimer = clock.after(left, startReadyTasks);
    }
    if (running === 0 && queue.length === 0) for (const notifyIdle of idleWaiters.splice(0)) notifyIdle();
  };

  const onTaskEnded = (): void => {
    running -= 1;
    startReadyTasks();
  };

  const waitTurn = (signal: AbortSignal | undefined): Promise<void> =>
    new Promise((resolve, reject) => {
      const leave = (): void => {
        const at = queue.indexOf(entry);
        if (at >= 0) queue.splice(at, 1);
        entry.drop(signal?.reason);
        startReadyTasks();
      };
      const entry: WaitingTask = {
        since: clock.monotonic(),
        start: () => {
          signal?.removeEventListener("abort", leave);
          resolve();
        },
        drop: (reason) => {
          signal?.removeEventListener("abort", leave);
          reject(reason);
        },
      };
      signal?.addEventListener("abort", leave, { once: true });
      queue.push(entry);
      startReadyTasks();
    });

  const idle = (): Promise<void> =>
    running === 0 && queue.length === 0
      ? Promise.resolve()
      : new Promise((resolve) => idleWaiters.push(resolve));

  return {
    async run(work, { signal } = {}) {
      signal?.throwIfAborted();
      const startsAtOnce = queue.length === 0 && mayStart({ since: clock.monotonic() });
      if (closed || (!startsAtOnce && queue.length >= options.maxWaiting)) throw createOverloadedFault();
      await waitTurn(signal);
      try {
        return await work();
      } finally {
        onTaskEnded();
      }
    },
    pause() {
      let paused = true;
      pauses += 1;
      return () => {
        if (!paused) return;
        paused = false;
        pauses -= 1;
        startReadyTasks();
      };
    },
    idle,
    async close() {
      closed = true;
      for (const entry of queue.splice(0)) entry.drop(createOverloadedFault());
      cancelStarvationTimer?.();
      await idle();
    },
    get waiting() {
      return queue.length;
    },
    get running() {
      return running;
    },
  };
}
