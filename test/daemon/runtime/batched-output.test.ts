// Tests reading a program's many small writes in batches.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { getDefaultHighWaterMark } from "node:stream";
import { text } from "node:stream/consumers";
import { test } from "node:test";
import { readInBatches, startWithoutReadAhead } from "../../../daemon/runtime/batched-output.ts";

test("every line arrives in order, also those that wait in the kernel when the program ends", async () => {
  const child = startWithoutReadAhead(() => spawn("sh", ["-c", "for n in $(seq 5000); do echo $n; done"]));
  assert.equal(child.stdout.readableHighWaterMark, 0);
  const lines = Array.from({ length: 5000 }, (_, n) => `${n + 1}\n`);
  assert.equal(await text(readInBatches(child.stdout)), lines.join(""));
});

test("other streams keep reading ahead, also after a program could not be started", () => {
  const usual = getDefaultHighWaterMark(false);
  assert.throws(() => startWithoutReadAhead(() => spawn("")), /empty/);
  assert.equal(getDefaultHighWaterMark(false), usual);
});
