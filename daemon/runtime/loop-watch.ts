// Measures event-loop stalls. Time spent waiting for a CPU is excluded if the kernel reports it.
import { closeSync, openSync, readSync } from "node:fs";
import type { Clock } from "./clock.ts";

export interface LoopDelays {
  /** The longest stall since start-up. */
  readonly longestMs: number;
  /** Number of stalls longer than 50 ms. */
  readonly long: number;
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
/** Interval of the measurement; shorter stalls may be missed. */
const sampleIntervalMs = 20;

/** Delay before measuring, by which start-up and the first sync with other boxes are over. */
const startedAfterMs = 5_000;

/** Starts measuring shortly after start-up. `finishStartup` runs just before, so its time is not counted. */
export function watchLoop(
  clock: Clock,
  finishStartup: () => void,
  waited: ProcessorWait = openProcessorWait(),
): LoopWatch {
  let longestMs = 0;
  let long = 0;
  let before = 0;
  let waitedBefore = 0;
  const sample = (): void => {
    const now = clock.monotonic();
    const waitedNow = waited.ms();
    const late = now - before - sampleIntervalMs - (waitedNow - waitedBefore);
    longestMs = Math.max(longestMs, late);
    if (late > stallThresholdMs) long++;
    before = now;
    waitedBefore = waitedNow;
    cancel = clock.after(sampleIntervalMs, sample);
  };
  let cancel = clock.after(startedAfterMs, () => {
    finishStartup();
    before = clock.monotonic();
    waitedBefore = waited.ms();
    cancel = clock.after(sampleIntervalMs, sample);
  });
  return {
    delays: () => ({ longestMs: Math.round(longestMs), long }),
    stop() {
      cancel();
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
