// Reads the output of a program that writes many small pieces. Ghostscript writes each line of a raster by itself,
// and waking the daemon for each would cost half as much as rendering it.
import { getDefaultHighWaterMark, type Readable, setDefaultHighWaterMark } from "node:stream";
import { systemClock } from "./clock.ts";

/** After a larger piece the program writes so fast that it would fill the kernel's buffer during a pause. */
const batchBytes = 2 * 1024;
/** The pause between two reads. It is short, because the program stops once the kernel's buffer is full. */
const gatherMs = 1;

/** Starts a program whose output is read only when it is asked for. `spawn` has no option for that. */
export function startWithoutReadAhead<Child>(start: () => Child): Child {
  const usual = getDefaultHighWaterMark(false);
  setDefaultHighWaterMark(false, 0);
  try {
    return start();
  } finally {
    setDefaultHighWaterMark(false, usual);
  }
}

/** Yields the output of such a program, and after a small piece lets more gather in the kernel. */
export async function* readInBatches(output: Readable | null): AsyncGenerator<Uint8Array> {
  for await (const chunk of output ?? []) {
    const gathered = chunk.length < batchBytes && systemClock.sleep(gatherMs);
    yield chunk;
    await gathered;
  }
}
