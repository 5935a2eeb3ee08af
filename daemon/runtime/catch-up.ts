// Lets a client read back at once what this box has answered as done. The box answers as soon as a change is durable, and records jobs
// and ledger rows a moment later, in batches; every request waits for those batches before its handler runs.
import type { Clock } from "./clock.ts";

/** Resolves when a part of the box has written what was acknowledged before the call. Never rejects. */
export type CatchUp = () => Promise<void>;

/** Batches take milliseconds. Past this limit a request is served from what is there. */
export const maxCatchUpMs = 2_000;

/** Waits for each part in turn, and for none longer than {@link maxCatchUpMs}. */
export function createCatchUp(parts: readonly CatchUp[], clock: Pick<Clock, "after">): CatchUp {
  const waits = parts.map((part) => limitWait(part, clock));
  return async () => {
    for (const wait of waits) await wait();
  };
}

/** A part that overran the limit is not waited for again until it is through: a full disk or a long download must not slow every request. */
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
