// Lets a whole box live three school years under a moved clock, and compares its store from one year to the
// next. `npm run soak -- --years 10` does the same with three real boxes.
import assert from "node:assert/strict";
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { startBox } from "#box.ts";
import { dataFilePath } from "#cluster/lmdb/data-file-check.ts";
import { dayMs } from "#domain/time-units.ts";
import { type Clock, systemClock } from "#runtime/clock.ts";
import type { PlannedRun } from "#runtime/periodic-tasks.ts";
import { connectToBox, newDirectory, removeDirectory } from "#test/e2e/support/box-process.ts";
import { createFastClock } from "#test/fakes/clock.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { School, startOfDay } from "#test/rig/years/school.ts";
import { doDailyActs, doYearlyActs } from "#test/rig/years/school-day.ts";
import { type Census, findGrownKinds, takeCensus } from "#test/rig/years/store-census.ts";

const plan = { days: 4, people: 2 };
const firstYear = 2030;

test("over three simulated school years, nothing in the database grows from the second year to the third", async (t) => {
  const running = createFastClock(1);
  let aheadMs = startOfDay(firstYear, 1, 0, plan) - running.now();
  const clock: Clock = {
    ...systemClock,
    now: () => running.now() + aheadMs,
    monotonic: () => running.monotonic() + aheadMs,
  };
  const machine = {
    up: () => clock.monotonic(),
    boot: async () => "the only boot",
    synchronised: async () => true,
    chip: async () => false,
  };
  const timers = new Map<string, PlannedRun>();
  const takeTimer = (message: unknown): void => {
    const run = message as PlannedRun;
    timers.set(run.name, run);
    run.cancel();
  };
  /** Moves the clock and runs every periodic task of the box. */
  const moveTo = async (at: number): Promise<void> => {
    aheadMs += at - clock.now();
    for (const { task } of [...timers.values()]) await task();
  };
  subscribe("quoin:planned-run", takeTimer);
  const [data, printer] = await Promise.all([newDirectory(), startFakePrinter()]);
  const config = join(data, "quoin.yaml");
  await writeFile(config, "version: 1\nlog: { level: error }\n");
  const listen = { http: { host: "127.0.0.1", port: 0 }, ipp: { host: "127.0.0.1", port: 0 } };
  const box = await startBox({
    ...listen,
    data,
    config,
    hashCost: { ln: 10, r: 8, p: 1 },
    time: { clock, machine },
  });
  t.after(async () => {
    unsubscribe("quoin:planned-run", takeTimer);
    await Promise.all([box.stop(), printer.close()]);
    await removeDirectory(data);
  });
  const boxes = [connectToBox(data, box.ready)];
  const school = new School(plan, { boxes: () => boxes, now: clock.now, printer: printer.uri });
  await school.furnish();
  const censuses: Census[] = [];
  for (let year = 1; year <= 3; year++) {
    // Daily work runs on the first day only. The last day is skipped, as its archive and report store no
    // record.
    for (const day of [0, 1, 2]) {
      await moveTo(startOfDay(firstYear, year, day, plan));
      await doYearlyActs(school, year, day);
      if (day === 0) await doDailyActs(school, year, day);
    }
    await moveTo(startOfDay(firstYear, year + 1, 0, plan) - 2 * dayMs);
    censuses.push(await takeCensus(dataFilePath(join(data, "store"))));
  }
  const [, second = new Map(), third = new Map()] = censuses;
  assert.ok(second.size > 20, "the school has left records of many kinds");
  assert.deepEqual([...findGrownKinds(second, third)], []);
});
