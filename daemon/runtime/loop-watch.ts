// Measures event-loop stalls: the times in which the daemon's one thread was busy and answered nothing. Time that the machine gave to other
// programs is left out, where the kernel tells it.
import { closeSync, openSync, readSync } from "node:fs";
import type { Clock } from "./clock.ts";

export interface LoopDelays {
  /** Since the box had started. */
  readonly longestMs: number;
  /** Times it was longer than 50 ms. */
  readonly long: number;
}

export interface LoopWatch {
  delays(): LoopDelays;
  stop(): void;
}

/** Duration from which a stall is counted: users of a page notice a tenth of a second, and a request is seldom one turn. */
const noticedMs = 50;
/** Interval of the measurement; shorter stalls may be missed. */
const everyMs = 20;

/** Starting is over then, with what other boxes had to tell. */
const startedAfterMs = 5_000;

/** Starts measuring a while after the start. `last`: what ends the start, and is not counted. */
export function watchLoop(
  clock: Clock,
  last: () => void,
  waited: ProcessorWait = waitedForProcessor(),
): LoopWatch {
  let longestMs = 0;
  let long = 0;
  let before = 0;
  let waitedBefore = 0;
  const look = (): void => {
    const now = clock.monotonic();
    const waitedNow = waited.ms();
    const late = now - before - everyMs - (waitedNow - waitedBefore);
    longestMs = Math.max(longestMs, late);
    if (late > noticedMs) long++;
    before = now;
    waitedBefore = waitedNow;
    cancel = clock.after(everyMs, look);
  };
  let cancel = clock.after(startedAfterMs, () => {
    last();
    before = clock.monotonic();
    waitedBefore = waited.ms();
    cancel = clock.after(everyMs, look);
  });
  return {
    delays: () => ({ longestMs: Math.round(longestMs), long }),
    stop() {
      cancel();
      waited.close();
    },
  };
}

/** Time for which this thread was ready to run, and another had the processor. */
interface ProcessorWait {
  ms(): number;
  close(): void;
}

/** Second of three numbers, in ns (Linux, Documentation/scheduler/sched-stats). */
function waitedForProcessor(): ProcessorWait {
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
