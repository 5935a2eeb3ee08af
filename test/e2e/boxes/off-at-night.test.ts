// Tests with a real box that a held job ends by the calendar, and not by a step of the clock.

import assert from "node:assert/strict";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import {
  type BoxProcess,
  fetchEndedJobs,
  furnishBox,
  printJob,
  removeDirectory,
  startBoxProcess,
  until,
} from "../support/box-process.ts";
import { fetchHeldJobs, waitForPricedJobs } from "../support/hall.ts";
import { createJumpingClock } from "../support/jumping-clock.ts";

const eightDaysS = 8 * 24 * 60 * 60;

test("a held job survives a clock jump of eight days, but expires after eight real days without power", {
  skip: needs("faketime"),
}, async (t) => {
  const clock = await createJumpingClock(t);
  const printer = await startFakePrinter();
  t.after(() => printer.close());
  let box: BoxProcess = await startBoxProcess({ env: clock.env });
  const { data } = box;
  t.after(() => box.kill().then(() => removeDirectory(data)));
  const confirmClock = async (): Promise<void> => {
    const { now } = await box.client.call("GET /api/v1/status", {});
    await box.client.call("POST /api/v1/clock/confirmation", { body: { now } });
  };
  /** Lets a sweep run. It saves the hold times whenever the clock has gained or lost its trust. */
  const sweep = async (isTrusted: boolean): Promise<void> => {
    await clock.forward(box, 20);
    await untilEqual(
      "a sweep",
      async () => {
        const saved = await readFile(join(data, "hold-times.json"), "utf8").catch(() => undefined);
        return saved === undefined ? undefined : "at" in JSON.parse(saved);
      },
      isTrusted,
    );
  };
  await furnishBox(box, printer.uri);
  await confirmClock();
  await sweep(true);
  await printJob(box.ready.ipp, buildCalibrationPdf("Forgotten"));
  await waitForPricedJobs(box, 1);

  await clock.forward(box, eightDaysS);
  await sweep(false);
  await confirmClock();
  await sweep(true);
  assert.equal((await fetchHeldJobs(box)).length, 1);

  await box.kill();
  await clock.jump(eightDaysS);
  box = await startBoxProcess({ data, env: clock.env });
  await sweep(false);
  assert.equal((await fetchHeldJobs(box)).length, 1, "nothing has confirmed the eight days");
  await confirmClock();
  await sweep(true);
  const ended = await until("the job's end", async () => (await fetchEndedJobs(box))[0]);
  assert.deepEqual([ended.ended, ended.reason], ["canceled", "retention"]);
  await until("its document's end", async () => {
    const files = await readdir(join(data, "spool"), { recursive: true });
    return !files.some((name) => name.includes(ended.job)) || undefined;
  });
});
