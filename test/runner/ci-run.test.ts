// Tests the last lines of `.ci/run`, with a stand-in for npm that prints the runner's closing lines.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { chmodSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createScratchTree } from "#test/architecture/scratch.ts";
import { closingLines } from "./closing.ts";

const printRun = (passed: number, skipped: number, secondTries: readonly string[]): string =>
  closingLines([{ name: "unit", passed, failed: 0, skipped, failures: [], secondTries }], 0).join("\n");

test("the last line of the CI script sums both runs, and counts as skipped only what neither ran", (t) => {
  const root = createScratchTree(t, {
    npm: '#!/bin/sh\ncat "$(dirname "$0")/$1.txt"\n',
    "test.txt": `${printRun(30, 9, ["a.test.ts: waited"])}\n`,
    "run.txt": `${printRun(12, 2, ["b.test.ts: waited", "c.test.ts: waited"])}\n`,
  });
  chmodSync(join(root, "npm"), 0o755);
  const { status, stdout } = spawnSync("bash", [join(import.meta.dirname, "../../.ci/run")], {
    env: { PATH: `${root}:${process.env["PATH"]}` },
    encoding: "utf8",
  });
  assert.equal(status, 0);
  assert.deepEqual(stdout.trim().split("\n").slice(-2), [
    "quoin: 42 passed, 0 failed, 2 skipped",
    "quoin: 42 passed, 0 failed, 2 skipped, 3 second tries",
  ]);
});
