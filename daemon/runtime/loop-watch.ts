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
 * Threshold for counting a stall. Users notice 100 ms, and a request usually takes several turns of the loop.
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
 * Reads the run-queue wait from schedstat: the second of three numbers, in ns (Linux,
 * Documentation/scheduler/sched-stats).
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
