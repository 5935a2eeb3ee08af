// V8's settings for a process that runs many tests or boxes, whose heap is much larger than one box's.
import { setFlagsFromString } from "node:v8";
import { holdHeapGrowth, stopForcedCollections } from "#runtime/memory.ts";

/** A box sets these for itself, to save memory. */
const growth = ["--semi-space-growth-factor=2", "--heap-growing-percent=150"];

/** Node's options for such a process. Without them, garbage collection takes up to a quarter of a test's time. */
export const roomyHeap = [
  "--min-semi-space-size=32",
  "--max-semi-space-size=32",
  "--initial-old-space-size=400",
  // Otherwise every 64 MB of buffers start a full collection, and one uploaded list reserves 40 MB.
  "--external-memory-accounted-in-global-limit",
  ...growth,
] as const;

/** Keeps the boxes of this process from tuning its heap as if it were their own. */
export function keepHeapRoomy(): void {
  stopForcedCollections();
  // Only the first of several holds sets V8's flags, and this one never ends.
  holdHeapGrowth();
  for (const flag of growth) setFlagsFromString(flag);
}
