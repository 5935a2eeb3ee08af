// A card reader or display on a serial line: a pair of pseudo-terminals held by socat. The near end stands under a lasting name, as udev gives it.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { access, open } from "node:fs/promises";
import { systemClock } from "../../daemon/runtime/clock.ts";
import { toolPath } from "../setup/tools.ts";
import { DeadlineError } from "../runner/deadline.ts";

export interface SerialReader {
  /** Writes as the reader would, all at once. */
  send(bytes: string | Uint8Array): Promise<void>;
  /** All that the box wrote since it was asked last, at least one byte. */
  written(): Promise<Uint8Array>;
  /** Cuts the line at once, as a hand at the plug does: a reader sees it hang up, and the lasting name leads nowhere. */
  unplug(): Promise<void>;
}

const plugMs = 5_000;

/** Resolves when the line stands at `path`. */
export async function plugIn(path: string): Promise<SerialReader> {
  const far = `${path}.far`;
  const end = (link: string): string => `pty,raw,echo=0,link=${link}`;
  const socat = spawn(toolPath("socat") ?? "socat", [end(path), end(far)], { stdio: "ignore" });
  const gone = once(socat, "exit");
  const until = systemClock.monotonic() + plugMs;
  while (!((await exists(path)) && (await exists(far)))) {
    if (systemClock.monotonic() > until) throw new DeadlineError("socat made no line");
    await systemClock.sleep(5);
  }
  const hand = await open(far, "r+");
  return {
    written: async () => {
      const { buffer, bytesRead } = await hand.read(Buffer.alloc(4096), 0, 4096, null);
      return buffer.subarray(0, bytesRead);
    },
    send: async (bytes) => void (await hand.write(Buffer.from(bytes as string, "latin1"))),
    unplug: async () => {
      await hand.close();
      socat.kill("SIGKILL");
      await gone;
    },
  };
}

const exists = (path: string): Promise<boolean> =>
  access(path).then(
    () => true,
    () => false,
  );
