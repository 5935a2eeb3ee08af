// Waits for the box to restart. A response from the box counts as proof of the restart in two cases: an
// earlier request went unanswered, or enough time has passed for the box to have stopped.
import { callApi, UnreachableError } from "#shared/api.ts";

const pollMs = 300;
/** A box that has announced a restart goes down within this time. */
const stopWithinMs = 3_000;
/** Timeout for the restart. A small box with a large ledger needs several seconds to start. */
const timeoutMs = 60_000;

export async function waitForRestart(): Promise<void> {
  const pause = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, pollMs));
  const startedAt = performance.now();
  let wasDown = false;
  while (performance.now() - startedAt < timeoutMs) {
    await pause();
    const isUp = await callApi("GET /api/v1/setup").then(
      () => true,
      (error: unknown) => !(error instanceof UnreachableError),
    );
    if (!isUp) wasDown = true;
    else if (wasDown || performance.now() - startedAt > stopWithinMs) return;
  }
  throw new UnreachableError("the box did not come back");
}
