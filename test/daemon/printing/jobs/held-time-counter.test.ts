// Tests that held jobs end by the calendar in a box that is switched off at the wall, and that no step of the
// clock ends one.
import assert from "node:assert/strict";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import type { Job } from "#domain/jobs/job.ts";
import { dayMs, hourMs, minuteMs } from "#domain/time-units.ts";
import { HoldTimes } from "#printing/jobs/held-time-counter.ts";
import { createRetention, type Retention } from "#printing/jobs/job-expiry.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { type ClockState, createMachineTime } from "#test/fakes/machine-time.ts";
import { buildSpoolJob, createTempDirectory, discardingLog } from "../spool-fixture.ts";

/** A box with one job that is held for a day. It is never stopped: each boot follows a power cut. */
async function createBox(t: TestContext) {
  const file = join(await createTempDirectory(t), "hold-times.json");
  let clock = new ManualClock();
  let stepMs = 0;
  let boots = 0;
  let time = createMachineTime(clock);
  let retention: Retention;
  const now = (): number => clock.now() + stepMs;
  const box = {
    job: undefined as Job | undefined,
    /** The expiry times that the owner was told. */
    warnings: [] as number[],
    now,
    send: (): void => void (box.job = buildSpoolJob({ createdAt: now() })),
    /** Moves the clock forward, then runs the check for expired jobs once. */
    run: (ms: number, state = time.state): Promise<void> => {
      clock.advance(ms);
      time.state = state;
      return retention.sweep();
    },
    step: (ms: number): void => void (stepMs += ms),
    boot: async (offMs: number, state: ClockState): Promise<void> => {
      clock = new ManualClock(clock.now() + offMs);
      time = createMachineTime(clock, state, `boot ${++boots}`);
      retention = createRetention({
        spool: { ids: async () => [], isBeingWritten: () => false, destroy: async () => undefined },
        holds: await HoldTimes.open({ clock: { now }, time, log: discardingLog }, file),
        clock,
        log: discardingLog,
        holdMs: () => dayMs,
        keepPrintedMs: () => 0,
        jobs: () => (box.job ? [box.job] : []),
        needed: () => true,
        cancel: async () => void (box.job = undefined),
        warn: async (_job, leftMs) => {
          box.warnings.push(now() + leftMs);
          box.job = box.job && { ...box.job, warned: true };
        },
      });
      await retention.sweep();
    },
  };
  await box.boot(0, "network");
  return box;
}

test("a job sent just before a power cut still expires at the announced time", async (t) => {
  const box = await createBox(t);
  await box.run(10 * minuteMs);
  box.send();
  const end = box.now() + dayMs;
  await box.boot(14 * hourMs, "unset");
  await box.run(minuteMs, "network");
  await box.run(7 * hourMs);
  assert.deepEqual(box.warnings, [end]);
  await box.run(end - box.now());
  assert.ok(box.job);
  await box.run(1);
  assert.equal(box.job, undefined);
});

test("a held job expires as soon as a trusted clock shows that its time ran out while the box was off, even boots later", async (t) => {
  const box = await createBox(t);
  box.send();
  await box.run(hourMs);
  for (let day = 0; day < 3; day++) {
    await box.boot(22 * hourMs, "unset");
    await box.run(2 * hourMs);
  }
  assert.ok(box.job, "it has waited six hours by the uptime");
  await box.run(1, "person");
  assert.equal(box.job, undefined);
});

test("a job that is overdue by the hardware clock expires five minutes after boot, unless a time server corrects the clock", async (t) => {
  for (const [wrongByMs, offMs, state, isKept] of [
    [0, 2 * dayMs, "chip", false],
    [2 * dayMs, hourMs, "network", true],
  ] as const) {
    const box = await createBox(t);
    box.send();
    box.step(wrongByMs);
    await box.boot(offMs, "chip");
    await box.run(minuteMs);
    assert.ok(box.job);
    box.step(-wrongByMs);
    await box.run(5 * minuteMs, state);
    assert.equal(box.job !== undefined, isKept, state);
  }
});

test("a held job does not expire when the clock jumps 30 days ahead, even after a reboot with that wrong time", async (t) => {
  for (const state of ["stepped", "network"] as const) {
    const box = await createBox(t);
    box.send();
    await box.run(hourMs);
    box.step(30 * dayMs);
    await box.run(minuteMs, state);
    await box.boot(hourMs, "chip");
    await box.run(hourMs);
    assert.deepEqual([box.job !== undefined, box.warnings], [true, []], state);
  }
  const box = await createBox(t);
  box.send();
  box.step(30 * dayMs);
  await box.boot(0, "stepped");
  await box.boot(0, "chip");
  await box.run(hourMs);
  assert.ok(box.job, "the step was made while the daemon was stopped");
});

test("a job never expires before the announced time, even if downtime is discovered later", async (t) => {
  const box = await createBox(t);
  box.send();
  await box.run(minuteMs);
  await box.run(19 * hourMs);
  await box.boot(10 * hourMs, "unset");
  await box.run(2 * hourMs);
  const [end = 0] = box.warnings;
  await box.run(end - box.now(), "network");
  assert.ok(box.job);
  await box.run(1);
  assert.equal(box.job, undefined);
});
