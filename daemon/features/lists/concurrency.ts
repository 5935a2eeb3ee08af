// Runs the steps of an import with bounded concurrency.
import { yieldToEventLoop } from "#runtime/event-loop.ts";

/**
 * How many import steps run at once. Commands submitted together are committed in one batch, whereas
 * sequential commands would each wait for the disk.
 */
const importConcurrency = 64;
/** Steps that find nothing to write never wait for the disk, so each worker yields after this many. */
const stepsPerTurn = 4;

export async function forEachConcurrently<T>(
  items: readonly T[],
  action: (item: T) => Promise<void>,
  concurrency = importConcurrency,
): Promise<void> {
  const waiting = items.values();
  const worker = async (): Promise<void> => {
    let steps = 0;
    for (const item of waiting) {
      await action(item);
      if (++steps % stepsPerTurn === 0) await yieldToEventLoop();
    }
  };
  await Promise.all(Array.from({ length: concurrency }, worker));
}
