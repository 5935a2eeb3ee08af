// Runs the steps of an import, some at once. Pure.

/** The executor takes many commands in one batch: one after the other each would wait for the disk. */
const atOnce = 64;

export async function together<T>(all: readonly T[], act: (one: T) => Promise<void>): Promise<void> {
  const waiting = all.values();
  const worker = async (): Promise<void> => {
    for (const one of waiting) await act(one);
  };
  await Promise.all(Array.from({ length: atOnce }, worker));
}
