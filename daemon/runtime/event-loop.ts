// Yields to the event loop, so that other work can run during a long task on the main thread.
export const yieldToEventLoop = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
