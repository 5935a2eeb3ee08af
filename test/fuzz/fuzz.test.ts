// Tests the fuzzer itself, and runs a short fuzzing pass. `npm run fuzz` runs the long one.
import assert from "node:assert/strict";
import { test } from "node:test";
import { decode } from "#ipp-protocol/codec.ts";
import { systemClock } from "#runtime/clock.ts";
import { MemoryService, startIppServer } from "#test/daemon/ipp/ipp-client.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { printMeanwhile } from "./good-client.ts";
import { type Kind, kinds, runMass } from "./mass.ts";
import { generateInput } from "./mutate.ts";
import { runSockets } from "./sockets.ts";

const seed = 11;

test("fuzz inputs are deterministic for a seed, and differ between seeds", () => {
  for (const index of [0, 1, 77, 12_345])
    assert.deepEqual(generateInput(seed, index), generateInput(seed, index));
  assert.notDeepEqual(generateInput(seed, 5), generateInput(seed + 1, 5));
  const whole = Array.from({ length: 400 }, (_, index) => {
    try {
      return decode(generateInput(seed, index)).message.groups.length;
    } catch {
      return 0;
    }
  });
  assert.ok(
    whole.filter((groups) => groups > 0).length > 40,
    "a fair part is still IPP, so that operations are reached",
  );
  assert.ok(whole.filter((groups) => groups === 0).length > 200, "and the most is not");
});

for (const kind of Object.keys(kinds) as Kind[]) {
  const count = isSweep && kind !== "answers of I/O modules" ? 2_000 : 500;
  test(`${count} fuzzed ${kind} are each parsed without loss or refused`, async () => {
    const { inputs, taken, wrong } = await runMass(kind, seed, count);
    assert.deepEqual([inputs, wrong], [count, []]);
    assert.ok(taken > count / 10 && taken < count * 0.9, `${taken} were taken`);
  });
}

test("200 fuzzed requests over sockets cause no hang or bug, and a valid client still prints", async (context) => {
  const service = new MemoryService();
  service.addQueue("main", { leastStrength: "none" });
  const limits = {
    drain: { withinMs: 1_000, quietMs: 20 },
    idleMs: 500,
    attributesMs: 500,
    headMs: 500,
    keepAliveMs: 300,
  };
  const port = await startIppServer(service, { limits }, context);
  const stop = { asked: false };
  const printing = printMeanwhile(port, stop, systemClock);
  const counts = await runSockets(
    port,
    seed,
    Array.from({ length: 200 }, (_, i) => i),
    systemClock,
  );
  stop.asked = true;
  const good = await printing;
  assert.deepEqual([counts.sent, counts.stuck, counts.internal], [200, [], 0]);
  assert.ok(counts.ipp > 20 && counts.http > 5 && counts.closed > 5, JSON.stringify(counts));
  assert.deepEqual(good.failed, []);
  assert.ok(good.tookMs.length > 0);
  assert.equal(service.incoming, 0);
});
