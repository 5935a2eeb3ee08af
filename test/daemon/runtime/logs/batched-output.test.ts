// Tests reading a program's many small writes in batches.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { closeSync, fstatSync } from "node:fs";
import { text } from "node:stream/consumers";
import { test } from "node:test";
import { openPipe, readInBatches } from "#runtime/logs/batched-output.ts";

test("every line arrives in order, also those that wait in the kernel when the program ends", async () => {
  const { writeEnd, output } = await openPipe();
  spawn("sh", ["-c", "for n in $(seq 50000); do echo $n; done"], { stdio: ["ignore", writeEnd, "ignore"] });
  closeSync(writeEnd);
  assert.equal(output.readableHighWaterMark, 0);
  const lines = Array.from({ length: 50_000 }, (_, n) => `${n + 1}\n`);
  assert.equal(await text(readInBatches(output)), lines.join(""));
});

test("a pipe keeps no name by which another program could read the document", async () => {
  const { writeEnd, output } = await openPipe();
  const stats = fstatSync(writeEnd);
  closeSync(writeEnd);
  assert.deepEqual([stats.isFIFO(), stats.nlink, stats.mode & 0o777], [true, 0, 0o600]);
  assert.equal(await text(readInBatches(output)), "");
});

test("a pipe that cannot be made is an error that names the folder", async () => {
  await assert.rejects(openPipe("/nonexistent"), /nonexistent/);
});
