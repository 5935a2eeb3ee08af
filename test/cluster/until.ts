// Waits for a condition, with a limit that only a broken thing reaches.
import { systemClock as clock } from "../../daemon/runtime/clock.ts";
import { DeadlineError } from "../runner/deadline.ts";

const limitMs = 30_000;

export async function until(what: string, look: () => boolean | Promise<boolean>): Promise<void> {
  const endAt = clock.monotonic() + limitMs;
  while (!(await look())) {
    if (clock.monotonic() > endAt) throw new DeadlineError(`waited for ${what}`);
    await clock.sleep(20);
  }
}
