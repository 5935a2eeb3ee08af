// Pauses of the drivers for payments.
import type { Timers } from "../contract.ts";

export const sleep = (timers: Timers, ms: number): Promise<void> =>
  new Promise((resolve) => timers.after(ms, resolve));
