// Runs the steps of an import with bounded concurrency.

/**
 * How many import steps run at once. Commands submitted together are committed in one batch, whereas
 * sequential commands would each wait for the disk.
 */
const importConcurrency = 64;

export async function forEachConcurrently<T>(
  items: readonly T[],
  action: (item: T) => Promise<void>,
  concurrency = importConcurrency,
): Promise<void> {
  const waiting = items.values();
  const worker = async (): Promise<void> => {
    for (const item of waiting) await action(item);
  };
  await Promise.all(Array.from({ length: concurrency }, worker));
}
