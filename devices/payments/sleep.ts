// A sleep on the injected timers, for the payment drivers.
import type { Timers } from "../driver-interface.ts";

export const sleep = (timers: Timers, ms: number): Promise<void> =>
  new Promise((resolve) => timers.after(ms, resolve));
