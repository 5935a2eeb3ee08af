// Measures this process's memory, and gives back what it no longer needs: after the start, and after each small request, since fresh pages
// cost a virtual machine more than the bytes in them. The heap may double between full collections: V8 counts documents that stream through
// as growth.
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import type { Clock } from "./clock.ts";

/** Resident memory of this process, in bytes. */
export const memoryBytes = (): number => process.memoryUsage.rss();

/** V8 lets its heap grow by a tenth between two full collections where it finds them cheap, and counts the documents streaming through as
 * growth: 8 MB of them, a hundred and thirty small jobs, cost one. Doubled, the same jobs cost a fifth of that. */
const growingPercent = 100;

const shrinkEveryMs = 8_000;

type Collector = (how: { readonly type: "major" | "minor"; readonly execution: "sync" }) => void;

let collector: Collector | undefined;

/** Lets V8's heap grow further between two full collections. */
export function growInLargeSteps(): void {
  setFlagsFromString(`--heap-growing-percent=${growingPercent}`);
}

/**
 * Collects garbage once, when starting has left 30 MB that an idle box would keep for hours. V8 gives the pages back in the seconds after it.
 * Its flavour "last-resort" would do so at once, but stops a box that knows 10,000 people for most of a second, and a cluster that it decides for.
 */
export function giveBackMemory(): void {
  collect("major");
}

/**
 * Collects young objects at short intervals, which takes less than a millisecond in a quiet box. V8 leaves the 30 MB that a busy second made
 * it take for them until two collections have found little to do.
 */
export function shrinkWhenQuiet(clock: Clock): () => void {
  const shrink = (): void => {
    collect("minor");
    stop = clock.after(shrinkEveryMs, shrink);
  };
  let stop = clock.after(shrinkEveryMs, shrink);
  return () => stop();
}

function collect(type: "major" | "minor"): void {
  setFlagsFromString("--expose-gc");
  collector ??= runInNewContext("gc") as Collector;
  collector({ type, execution: "sync" });
}

/**
 * Frees the memory of unused bytes, instead of leaving it to the collector: the next ones then get the same, which the processor still has
 * at hand. Memory that is shared is left alone.
 */
export function free(bytes: Uint8Array): void {
  const { buffer } = bytes;
  if (bytes.length > 0 && buffer instanceof ArrayBuffer && buffer.byteLength === bytes.length)
    buffer.transfer(0);
}
