// How long a webhook waits before a failed delivery is tried again.

const pausesMs = [5_000, 30_000, 2 * 60_000, 5 * 60_000] as const;
/** Returns the retry delay after a number of failed attempts, at most five minutes. */
export const webhookPauseMs = (tries: number): number => pausesMs[Math.min(tries, pausesMs.length) - 1] ?? 0;
