// Waits for a condition, with a timeout so long that only a real failure reaches it.
import { systemClock as clock } from "#runtime/clock.ts";
import { DeadlineError } from "#test/runner/deadline.ts";

const limitMs = 30_000;

export async function until(description: string, isMet: () => boolean | Promise<boolean>): Promise<void> {
  const endAt = clock.monotonic() + limitMs;
  while (!(await isMet())) {
    if (clock.monotonic() > endAt) throw new DeadlineError(`waited for ${description}`);
    await clock.sleep(20);
  }
}
