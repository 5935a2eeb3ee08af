// Tests how long jobs are kept. Old held jobs are canceled. The documents of ended jobs are destroyed within
// a minute, and documents that are still needed are never destroyed.
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import type { JobId, ReservationId } from "#domain/ids.ts";
import type { Job } from "#domain/jobs/job.ts";
import { HoldTimes } from "#printing/jobs/held-time-counter.ts";
import {
  createRetention,
  findExpiringJobs,
  findOverdueJobs,
  findUnneededFiles,
} from "#printing/jobs/job-expiry.ts";
import type { Clock } from "#runtime/clock.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { createMachineTime } from "#test/fakes/machine-time.ts";
import { buildSubmission, createIntakeFixture, createPausedStream, pdf } from "../intake-fixture.ts";
import {
  assertAccepted,
  buildSpoolJob,
  createTempDirectory,
  discardingLog,
  openSpool,
  putDocument,
  randomDocument,
} from "../spool-fixture.ts";

const hour = 3_600_000;
const flushPromises = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

/**
 * Opens the record of how long each job has been held, on a manual clock. `wall` can supply a different wall
 * clock.
 */
async function holdTimes(
  t: TestContext,
  clock: Clock,
  { data = "", boot = "run 1", trusted = true, wall = clock as Pick<Clock, "now"> } = {},
) {
  const time = createMachineTime(clock, trusted ? "network" : "unset", boot);
  const file = join(data || (await createTempDirectory(t)), "hold-times.json");
  return HoldTimes.open({ clock: wall, log: discardingLog, time }, file);
}

test("only held jobs expire, oldest first", () => {
  const hours = new Map<JobId, number>();
  const aged = (waited: number, more: Partial<Job> = {}): Job => {
    const job = buildSpoolJob(more);
    hours.set(job.id, waited);
    return job;
  };
  const waited = (id: JobId): number => (hours.get(id) ?? 0) * hour;
  const young = aged(23);
  const old = aged(25);
  const older = aged(30);
  const printing = aged(40, { state: "processing", reservation: "r" as ReservationId });
  const waitingForRecovery = aged(40, { reservation: "r" as ReservationId });
  assert.deepEqual(findOverdueJobs([young, old, printing, older, waitingForRecovery], 24 * hour, waited), [
    older,
    old,
  ]);
  assert.deepEqual(findOverdueJobs([aged(24)], 24 * hour, waited), []);
});

test("a spool file is destroyed after two cleanup runs find it unneeded", () => {
  const [a, b, c] = ["a", "b", "c"] as JobId[] as [JobId, JobId, JobId];
  const first = findUnneededFiles([a, b, c], (id) => id === a, new Set());
  assert.deepEqual(first, { destroy: [], watch: new Set([b, c]) });
  const second = findUnneededFiles([a, b, c], (id) => id !== c, first.watch);
  assert.deepEqual(second, { destroy: [c], watch: new Set() });
});

test("the spool cleanup destroys a finished job's file within a minute, and leaves a held job's file", async (t) => {
  const spool = await openSpool(t, await createTempDirectory(t));
  const clock = new ManualClock();
  const held = buildSpoolJob();
  const ended = buildSpoolJob();
  const forgotten = buildSpoolJob();
  for (const job of [held, ended, forgotten]) await putDocument(spool, job, randomDocument(1000));
  const live = new Map([held, forgotten].map((job) => [job.id, job]));
  let cancels = 0;
  const holds = await holdTimes(t, clock);
  holds.count([forgotten]);
  clock.advance(73 * hour);
  const retention = createRetention({
    spool,
    holds,
    clock,
    log: discardingLog,
    holdMs: () => 72 * hour,
    keepPrintedMs: () => 0,
    jobs: () => [...live.values()],
    needed: (id) => live.has(id),
    cancel: async (job, reason) => {
      assert.deepEqual([job, reason], [forgotten.id, "retention"]);
      if (++cancels === 1) throw new Error("the store is away");
      live.delete(job);
    },
    warn: async () => undefined,
  });
  retention.start();
  const left = async (): Promise<JobId[]> => (await spool.ids()).sort();
  const passes = async (ms: number, until: () => Promise<boolean>): Promise<void> => {
    clock.advance(ms);
    // Wait in real time, because the files are really destroyed and the disk may be busy.
    const deadline = AbortSignal.timeout(10_000);
    while (!deadline.aborted && !((await until()) && clock.waiting > 0)) await flushPromises();
  };
  await passes(20_000, async () => cancels === 1);
  assert.deepEqual(await left(), [held.id, ended.id, forgotten.id].sort());
  await passes(20_000, async () => (await left()).length === 2);
  assert.equal(cancels, 2);
  assert.deepEqual(await left(), [held.id, forgotten.id].sort(), "gone 40 s after its end");
  await passes(20_000, async () => (await left()).length === 1);
  assert.deepEqual(await left(), [held.id]);
  await retention.stop();
  assert.equal(clock.waiting, 0);
  await retention.ended(held.id, true);
  assert.deepEqual(await left(), []);
});

test("a printed document is kept for its retention time, but a canceled one is not", async (t) => {
  const spool = await openSpool(t, await createTempDirectory(t));
  const clock = new ManualClock();
  const printed = buildSpoolJob();
  const canceled = buildSpoolJob();
  for (const job of [printed, canceled]) await putDocument(spool, job, randomDocument(1000));
  const retention = createRetention({
    spool,
    holds: await holdTimes(t, clock),
    clock,
    log: discardingLog,
    holdMs: () => 24 * hour,
    keepPrintedMs: () => hour,
    jobs: () => [],
    needed: () => false,
    cancel: async () => undefined,
    warn: async () => undefined,
  });
  await retention.ended(printed.id, true);
  await retention.ended(canceled.id, false);
  await retention.sweep();
  await retention.sweep();
  assert.deepEqual(
    [await spool.ids(), retention.keeps(printed.id), retention.keeps(canceled.id)],
    [[printed.id], true, false],
  );
  clock.advance(hour);
  await retention.sweep();
  await retention.sweep();
  assert.deepEqual([await spool.ids(), retention.keeps(printed.id)], [[], false]);
});

test("the spool cleanup leaves a slowly uploading document alone", async (t) => {
  const { spool, intake, accepted, clock } = await createIntakeFixture(t);
  const line = createPausedStream(randomDocument(1000));
  const answer = intake.submit(buildSubmission(), pdf, line.stream);
  while ((await spool.ids()).length === 0) await flushPromises();
  const retention = createRetention({
    spool,
    holds: await holdTimes(t, clock),
    clock,
    log: discardingLog,
    holdMs: () => 72 * hour,
    keepPrintedMs: () => 0,
    jobs: () => [],
    needed: (id) => intake.fresh(id) !== undefined,
    cancel: async () => undefined,
    warn: async () => undefined,
  });
  for (let looks = 0; looks < 3; looks++) await retention.sweep();
  line.go(randomDocument(1000));
  const job = assertAccepted(await answer);
  assert.deepEqual([accepted.length, await spool.ids()], [1, [job.id]]);
});

test("jobs expire by elapsed time, not by changes to the clock", async (t) => {
  const spool = await openSpool(t, await createTempDirectory(t));
  const month = 30 * 24 * hour;
  for (const [atFirst, later] of [
    [-9 * month, 0],
    [9 * month, 0],
    [0, 9 * month],
    [0, -9 * month],
  ] as const) {
    const clock = new ManualClock();
    let ahead: number = atFirst;
    const set: Clock = Object.assign(Object.create(clock) as Clock, { now: () => clock.now() + ahead });
    const before = buildSpoolJob({ createdAt: set.now() });
    const after = buildSpoolJob({ createdAt: clock.now() + later });
    const jobs = [before];
    const canceled: JobId[] = [];
    const retention = createRetention({
      spool,
      clock: set,
      log: discardingLog,
      holdMs: () => 24 * hour,
      keepPrintedMs: () => 0,
      holds: await holdTimes(t, clock, { wall: set }),
      jobs: () => jobs,
      needed: () => true,
      cancel: async (id) => void canceled.push(id),
      warn: async () => undefined,
    });
    await retention.sweep();
    ahead = later;
    clock.advance(hour);
    jobs.push(after);
    await retention.sweep();
    clock.advance(23 * hour);
    await retention.sweep();
    assert.deepEqual(canceled, [], `${atFirst} ${later}`);
    clock.advance(1);
    await retention.sweep();
    assert.deepEqual(canceled, [before.id]);
    clock.advance(hour);
    await retention.sweep();
    assert.deepEqual(canceled.slice(1), [before.id, after.id]);
  }
});

test("the time that a job has been held survives restarts, and includes time switched off only if the clock is trusted", async (t) => {
  const job = { id: "j", createdAt: 0 };
  for (const [trusted, waitedMs] of [
    [true, 10 * hour],
    [false, 4 * hour],
  ] as const) {
    const data = await createTempDirectory(t);
    const clock = new ManualClock();
    const first = await holdTimes(t, clock, { data, trusted });
    first.count([job]);
    clock.advance(hour);
    first.count([job]);
    await first.keep(true);
    // The box was stopped for two hours while the machine kept running.
    clock.advance(2 * hour);
    const second = await holdTimes(t, clock, { data, trusted });
    second.count([job]);
    assert.equal(second.of(job.id), 3 * hour);
    await second.keep(true);
    // This time the machine itself was off, for six hours.
    clock.advance(6 * hour);
    const third = await holdTimes(t, clock, { data, trusted, boot: "run 2" });
    clock.advance(hour);
    third.count([job, { id: "new", createdAt: 0 }]);
    assert.deepEqual([third.of(job.id), third.of("new")], [waitedMs, 0]);
  }
});

test("damage to the file that tracks how long jobs have been held causes no document to be deleted", async (t) => {
  const data = await createTempDirectory(t);
  const clock = new ManualClock();
  await writeFile(join(data, "hold-times.json"), '{"boot":"run 1","up":0,"waited":{"j":"long"}}');
  const holds = await holdTimes(t, clock, { data });
  clock.advance(100 * hour);
  holds.count([{ id: "j", createdAt: 0 }]);
  assert.equal(holds.of("j"), 0);
});

test("with a one-day hold, the owner is warned once after twenty hours and the job then expires", async (t) => {
  const spool = await openSpool(t, await createTempDirectory(t));
  const clock = new ManualClock();
  const job = buildSpoolJob();
  const notified: [string, number][] = [];
  const retention = createRetention({
    spool,
    clock,
    log: discardingLog,
    holdMs: () => 24 * hour,
    keepPrintedMs: () => 0,
    holds: await holdTimes(t, clock),
    jobs: () => [{ ...job, ...(notified.length > 0 ? { warned: true } : {}) }],
    needed: () => true,
    cancel: async () => void notified.push(["canceled", 0]),
    warn: async (_job, leftMs) => void notified.push(["warned", leftMs / hour]),
  });
  await retention.sweep();
  for (let hours = 1; hours <= 24; hours++) {
    clock.advance(hour);
    await retention.sweep();
    if (hours === 19) assert.deepEqual(notified, []);
  }
  assert.deepEqual(notified, [["warned", 4]]);
  clock.advance(1);
  await retention.sweep();
  assert.deepEqual(notified.slice(1), [["canceled", 0]]);
});

test("a job scheduled for the weekend is kept a week longer, and its owner is warned on its last day", () => {
  const jobs = [buildSpoolJob({ holdUntil: "weekend" })];
  const waits = [23, 25, 167, 168, 193].map((hours) => () => hours * hour);
  assert.deepEqual(
    waits.map((waited) => findOverdueJobs(jobs, 24 * hour, waited).length),
    [0, 0, 0, 0, 1],
  );
  assert.deepEqual(
    waits.map((waited) => findExpiringJobs(jobs, 24 * hour, waited).length),
    [0, 0, 0, 1, 0],
  );
});

test("a visitor's job outlasts the hold time, and ends with its visit even if nobody closes that", async (t) => {
  const clock = new ManualClock();
  const job = buildSpoolJob({ createdAt: clock.now() });
  const acts: string[] = [];
  const retention = createRetention({
    spool: await openSpool(t, await createTempDirectory(t)),
    holds: await holdTimes(t, clock),
    clock,
    log: discardingLog,
    holdMs: () => 4 * hour,
    visitEndOf: () => job.createdAt + 24 * hour,
    keepPrintedMs: () => 0,
    jobs: () => [job],
    needed: () => true,
    cancel: async () => acts.push("canceled"),
    warn: async () => acts.push("warned"),
  });
  for (const hours of [0, 3.5, 20.5]) {
    clock.advance(hours * hour);
    await retention.sweep();
  }
  assert.deepEqual(acts, []);
  clock.advance(61_000);
  await retention.sweep();
  assert.deepEqual(acts, ["canceled"]);
});
