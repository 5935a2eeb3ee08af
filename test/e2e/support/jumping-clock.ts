// Lets a test advance a real box's clocks by minutes instead of waiting, through libfaketime controlled by a
// file.
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { TestContext } from "node:test";
import { preloadFaketime } from "#test/setup/tools.ts";
import { type BoxProcess, newDirectory, removeDirectory, until } from "./box-process.ts";

export interface JumpingClock {
  /** Environment variables to start the box with. */
  readonly env: Readonly<Record<string, string>>;
  /**
   * Advances the wall and monotonic clocks, and resolves once the box reports the new time. Requests in
   * flight may time out.
   */
  forward(box: BoxProcess, seconds: number): Promise<void>;
  /** Advances the clocks without waiting for a box, for example while it is off. */
  jump(seconds: number): Promise<void>;
}

/** Creates the clock; it starts `ahead` seconds ahead of real time. */
export async function createJumpingClock(t: Pick<TestContext, "after">, ahead = 0): Promise<JumpingClock> {
  const directory = await newDirectory();
  t.after(() => removeDirectory(directory));
  const file = join(directory, "offset");
  let offset = ahead;
  const jump = (seconds: number): Promise<void> => {
    offset += seconds;
    return writeFile(file, `+${offset}s\n`);
  };
  await jump(0);
  return {
    jump,
    env: { ...preloadFaketime(), FAKETIME_TIMESTAMP_FILE: file, FAKETIME_CACHE_DURATION: "1" },
    forward: async (box, seconds) => {
      const from = await fetchBoxTime(box);
      await jump(seconds);
      await until(
        "the box to see its clock move",
        async () => (await fetchBoxTime(box).catch(() => from)) >= from + seconds * 1000 || undefined,
      );
    },
  };
}

const fetchBoxTime = async (box: BoxProcess): Promise<number> =>
  (await box.client.call("GET /api/v1/status", {})).now;
