// Tests that the document which a job shares with its rest is kept exactly as long as the rest.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import type { Config } from "#config/index.ts";
import type { JobId, UserId } from "#domain/ids.ts";
import { HoldTimes } from "#printing/jobs/held-time-counter.ts";
import { startUpkeep } from "#printing/printing-timers.ts";
import type { Spool } from "#printing/spool/spool.ts";
import {
  assertAccepted,
  createTempDirectory,
  discardingLog as log,
} from "#test/daemon/printing/spool-fixture.ts";
import {
  buildDocumentFacts,
  byBox,
  hall,
  jobOf,
  operator,
  printedEvidence,
} from "#test/daemon/state/school.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { createMachineTime } from "#test/fakes/machine-time.ts";
import { partial } from "#test/fakes/partial.ts";
import { SimBox, simBox } from "./box.ts";
import { SimTime } from "./clock.ts";
import { furnish } from "./jam-simulation.ts";
import { SimPrinter } from "./printer.ts";
import { Chance } from "./random.ts";
import { queueName } from "./sent.ts";
import { emptyKeys } from "./store.ts";

test("a jammed job's unprinted part gets a fresh expiry time, and its document is kept exactly that long", async (t) => {
  const [time, chance, clock] = [new SimTime(), new Chance(1), new ManualClock()];
  const disk = { keys: emptyKeys(), spool: new Map(), deliveries: new Map(), lastNumber: 0, unsynced: [] };
  const box = new SimBox({
    disk,
    time,
    chance,
    printer: new SimPrinter(time, chance, "honest"),
    step: async () => "go",
  });
  furnish(box);
  await time.pass(100);
  const { accounting, releases } = box;
  const sent = jobOf("j1", buildDocumentFacts(5));
  const job = { ...sent, queue: queueName("pull"), sender: { ...sent.sender, user: "u-ann" as UserId } };
  assertAccepted(await accounting.execute({ name: "accept-job", by: byBox, job }));
  const files = new Set([job.id]);
  const idle = (): undefined => undefined;
  const holds = await HoldTimes.open(
    { clock, log, time: createMachineTime(clock, "network", "run 1") },
    join(await createTempDirectory(t), "hold-times.json"),
  );
  const config = partial<Config>({ spool: partial({ holdHours: 1, keepPrintedHours: 1 }) });
  const spool = partial<Spool>({
    ids: async () => [...files],
    isBeingWritten: () => false,
    destroy: async (id: JobId) => void files.delete(id),
  });
  // The timers get a clock that stands still, so that only the test sweeps.
  const retention = startUpkeep(
    partial({
      accounting,
      config,
      clock: new ManualClock(),
      log,
      box: simBox,
      shutdown: partial({ add: idle }),
    }),
    partial({
      spool,
      holds,
      releases,
      intake: partial({ fresh: idle }),
      monitor: partial({ pollAll: async () => undefined }),
      isUnsure: () => false,
      arrivals: partial({}),
      recovery: partial({}),
      copies: undefined,
    }),
  );
  const leftAfter = async (minutes: number) => {
    await retention.sweep();
    clock.advance(minutes * 60_000);
    await retention.sweep();
    return [accounting.query({ name: "jobs" }).map(({ id }) => id), [...files]];
  };
  assert.deepEqual(await leftAfter(40), [["j1"], ["j1"]]);
  const { id } = assertAccepted(
    await accounting.execute({ name: "reserve", by: operator, job: job.id, printer: hall, settler: simBox }),
  );
  await accounting.execute({
    name: "settle",
    by: byBox,
    reservation: id,
    evidence: printedEvidence(2, "aborted"),
  });
  assert.deepEqual(await leftAfter(59), [["j1-rest1"], ["j1"]]);
  assert.deepEqual(await leftAfter(2), [[], []]);
});
