// Measures event-loop stalls by timing each turn of the loop, so that the watch never wakes an idle box. Time
// spent waiting for a CPU is excluded if the kernel reports it.
import { closeSync, openSync, readSync } from "node:fs";
import { type Clock, readLoopBusyMs } from "./clock.ts";

export interface LoopDelays {
  /** The longest stall since start-up. */
  readonly longestMs: number;
  /** Number of stalls longer than 50 ms. */
  readonly long: number;
  /** The total length of those stalls. Unlike `longestMs`, it grows with each. */
  readonly totalMs: number;
}

export interface LoopWatch {
  delays(): LoopDelays;
  stop(): void;
}

/**
 * How long the event loop must be blocked for that to count as a stall. Users notice a delay of 100 ms. The
 * threshold is lower, because a request usually takes several turns of the event loop.
 */
const stallThresholdMs = 50;
/** Turns within this time are measured as one, because asking the kernel in each would slow a busy box. */
const resolutionMs = 2;

/** Start-up and the first sync with other boxes are over after this time. */
const startedAfterMs = 5_000;
/** Until then, only stalls count that are longer than any step of start-up. */
const startupStallMs = 500;

/** Starts measuring. `finishStartup` runs when start-up is over, and its time is not counted. */
export function watchLoop(
  clock: Clock,
  finishStartup: () => void,
  loop: EventLoop = openEventLoop(),
): LoopWatch {
  let longestMs = 0;
  let long = 0;
  let totalMs = 0;
  let isStarting = true;
  let measuredAt = clock.monotonic();
  let workedBefore = loop.workedMs();
  /** Returns how long the event loop has worked since the last call. */
  const measureWork = (): number => {
    const before = workedBefore;
    workedBefore = loop.workedMs();
    measuredAt = clock.monotonic();
    return workedBefore - before;
  };
  const record = (): void => {
    const ms = measureWork();
    if (isStarting && ms <= startupStallMs) return;
    longestMs = Math.max(longestMs, ms);
    if (ms <= stallThresholdMs) return;
    long++;
    totalMs += ms;
  };
  loop.onEachTurn(() => {
    if (clock.monotonic() - measuredAt >= resolutionMs) record();
  });
  const cancelStartup = clock.after(startedAfterMs, () => {
    record();
    finishStartup();
    measureWork();
    isStarting = false;
  });
  let isStopped = false;
  return {
    delays() {
      // A request that waited through a stall may be answered in the same turn of the event loop.
      if (!isStopped) record();
      return { longestMs: Math.round(longestMs), long, totalMs: Math.round(totalMs) };
    },
    stop() {
      isStopped = true;
      cancelStartup();
      loop.close();
    },
  };
}

interface EventLoop {
  /** Total time in which the loop waited neither for an event nor for a CPU. */
  workedMs(): number;
  onEachTurn(listener: () => void): void;
  close(): void;
}

function openEventLoop(): EventLoop {
  const waited = openProcessorWait();
  let nextTurn: NodeJS.Immediate | undefined;
  return {
    workedMs: () => readLoopBusyMs() - waited.ms(),
    onEachTurn(listener) {
      const onTurn = (): void => {
        // An unreferenced immediate lets the loop sleep, and runs once something else has woken it.
        nextTurn = setImmediate(onTurn).unref();
        listener();
      };
      onTurn();
    },
    close() {
      clearImmediate(nextTurn);
      waited.close();
    },
  };
}

/** Total time for which this thread was runnable but waited for a CPU. */
interface ProcessorWait {
  ms(): number;
  close(): void;
}

/**
 * Reads how long this thread has waited for a CPU. That is the second of the three numbers in the kernel's
 * schedstat file, in ns (Linux, Documentation/scheduler/sched-stats).
 */
function openProcessorWait(): ProcessorWait {
  let file: number;
  try {
    file = openSync("/proc/thread-self/schedstat", "r");
  } catch {
    return { ms: () => 0, close: () => undefined };
  }
  const bytes = Buffer.alloc(80);
  return {
    ms: () =>
      Number(bytes.toString("latin1", 0, readSync(file, bytes, 0, bytes.length, 0)).split(" ")[1]) / 1e6,
    close: () => closeSync(file),
  };
}
