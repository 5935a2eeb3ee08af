// Lets other work run during a long task on the main thread.
import { type LongWork, mapInSteps } from "../domain/long-work.ts";
import { systemClock } from "./clock.ts";
import { holdHeapGrowth } from "./memory.ts";

export const yieldToEventLoop = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

/**
 * How long a computation goes on before others get a turn. A release takes dozens of turns until its first
 * byte, and waits this long in each of them.
 */
const turnMs = 1;
/** How many bytes a reader works through before others get a turn. */
const turnBytes = 64 * 1024;
/** What an item costs apart from its length, expressed in bytes. */
const itemBytes = 64;

/**
 * Hands out the items one by one, and yields to the event loop whenever their sizes add up to one turn, or
 * the reader has spent a turn's time on them.
 */
export async function* inTurns<Item>(
  items: Iterable<Item>,
  sizeOf: (item: Item) => number = () => 0,
): AsyncGenerator<Item> {
  let bytes = 0;
  let since = systemClock.monotonic();
  let release: (() => void) | undefined;
  try {
    for (const item of items) {
      yield item;
      bytes += itemBytes + sizeOf(item);
      if (bytes < turnBytes && systemClock.monotonic() - since < turnMs) continue;
      bytes = 0;
      release ??= holdHeapGrowth();
      await yieldToEventLoop();
      since = systemClock.monotonic();
    }
  } finally {
    release?.();
  }
}

/** Hands out bytes in slices, and yields to the event loop after each. */
export async function* inSlices(bytes: Buffer): AsyncGenerator<Buffer> {
  for (let at = 0; at < bytes.length; at += turnBytes) {
    if (at > 0) await yieldToEventLoop();
    yield bytes.subarray(at, at + turnBytes);
  }
}

/**
 * Does long work, and yields to the event loop whenever it has taken one turn. Throws once `signal` aborts.
 */
export async function finishInTurns<Result>(work: LongWork<Result>, signal?: AbortSignal): Promise<Result> {
  for (let since = systemClock.monotonic(); ; ) {
    const step = work.next();
    if (step.done) return step.value;
    if (systemClock.monotonic() - since < turnMs) continue;
    await yieldToEventLoop();
    signal?.throwIfAborted();
    since = systemClock.monotonic();
  }
}

/** Converts the items one by one, and yields to the event loop whenever that has taken one turn. */
export const mapInTurns = <Item, Result>(
  items: Iterable<Item>,
  convert: (item: Item) => Result,
  signal?: AbortSignal,
): Promise<Result[]> => finishInTurns(mapInSteps(items, convert), signal);
