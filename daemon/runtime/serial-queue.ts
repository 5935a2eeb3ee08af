// Runs asynchronous tasks one at a time, in the order in which they come.

/** Runs `task` once the earlier ones have ended. Its failure reaches its own caller, and stops no later task. */
export type SerialQueue = <Result>(task: () => Promise<Result>) => Promise<Result>;

export function createSerialQueue(): SerialQueue {
  let last: Promise<unknown> = Promise.resolve();
  return (task) => {
    const result = last.then(task);
    last = result.catch(() => undefined);
    return result;
  };
}
