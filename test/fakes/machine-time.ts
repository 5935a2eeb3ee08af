// A machine whose uptime follows a test's clock, and whose trust in the time the test decides.
import type { ClockTrust } from "#domain/boxes/clock-trust.ts";
import type { Clock } from "#runtime/clock.ts";
import type { ClockWatch } from "#runtime/clock-watch.ts";

/** What has confirmed the clock, or why nothing has. */
export type ClockState = "network" | "chip" | "person" | "unset" | "stepped";

export interface FakeMachineTime extends Pick<ClockWatch, "boot" | "up" | "trust"> {
  state: ClockState;
}

export function createMachineTime(
  clock: Pick<Clock, "monotonic">,
  state: ClockState = "network",
  boot = "boot 1",
): FakeMachineTime {
  const trust = (by: ClockState): ClockTrust =>
    by === "unset" || by === "stepped"
      ? { trusted: false, why: by }
      : { trusted: true, by, anchor: { now: 0, up: 0, by } };
  const time: FakeMachineTime = { state, boot, up: () => clock.monotonic(), trust: () => trust(time.state) };
  return time;
}
