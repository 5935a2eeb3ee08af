// Lets clients see their own changes at once (read-your-writes consistency). The box acknowledges a change as
// soon as it is durable, but writes jobs and ledger rows a moment later, in batches. So every request first
// waits for the pending batches.
import type { Clock } from "./clock.ts";

/** Resolves once a component has written everything that was acknowledged before the call. Never rejects. */
export type CatchUp = () => Promise<void>;

/** Batches take milliseconds. After this limit, a request is served from the data written so far. */
export const maxCatchUpMs = 2_000;

/**
 * Combines several catch-up functions, each of which waits for one component's pending writes. The result
 * waits for each in turn, for at most {@link maxCatchUpMs} each.
 */
export function createCatchUp(parts: readonly CatchUp[], clock: Pick<Clock, "after">): CatchUp {
  const waits = parts.map((part) => limitWait(part, clock));
  return async () => {
    for (const wait of waits) await wait();
  };
}

/**
 * Limits how long a request waits for a component's pending writes. After a timeout, requests do not wait for
 * that component until it has caught up, so that a full disk or a long download does not slow every request.
 */
function limitWait(catchUp: CatchUp, clock: Pick<Clock, "after">): CatchUp {
  let isOverdue = false;
  return async () => {
    if (isOverdue) return;
    const { promise, resolve } = Promise.withResolvers<void>();
    const cancelLimit = clock.after(maxCatchUpMs, () => {
      isOverdue = true;
      resolve();
    });
    void catchUp().then(() => {
      cancelLimit();
      isOverdue = false;
      resolve();
    });
    return promise;
  };
}
