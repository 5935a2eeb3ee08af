// A cable for simulated serial devices: two pseudo-terminals that socat connects.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { rm } from "node:fs/promises";
import { systemClock } from "#runtime/clock.ts";
import { DeadlineError } from "#test/runner/deadline.ts";
import { toolPath } from "#test/setup/tools.ts";

interface Cable {
  /** The path of the device's end. */
  readonly far: string;
  unplug(): Promise<void>;
}

const plugMs = 5_000;

/** Resolves once the box's end exists at `path`, which is a symlink like those of udev. */
export async function plugInCable(path: string): Promise<Cable> {
  const far = `${path}.far`;
  const links = [path, far];
  const ends = links.map((link) => `pty,raw,echo=0,link=${link}`);
  const socat = spawn(toolPath("socat") ?? "socat", ends, { stdio: "ignore" });
  const gone = once(socat, "exit");
  const until = systemClock.monotonic() + plugMs;
  while (!links.every((link) => existsSync(link))) {
    if (systemClock.monotonic() > until) throw new DeadlineError("socat made no line");
    await systemClock.sleep(5);
  }
  return {
    far,
    unplug: async () => {
      // A link that stayed would lead to the next pseudo-terminal that gets the same number.
      await Promise.all(links.map((link) => rm(link, { force: true })));
      socat.kill("SIGKILL");
      await gone;
    },
  };
}
