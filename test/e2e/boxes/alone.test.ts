// Tests queues that print without a card, at a printer that is unreachable at first.
import assert from "node:assert/strict";
import { test } from "node:test";
import { operations, statuses } from "#ipp-protocol/codes.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { printJob } from "../support/box-process.ts";
import { startHall, waitForEndedJobs } from "../support/hall.ts";

test("a job on a tracking-only queue is printed once after its printer first refuses it", async (t) => {
  const { box, printer } = await startHall(t);
  await box.client.call("PUT /api/v1/queues/{queue}", {
    params: { queue: "main" },
    body: { mode: "tracked", printers: ["hall"], makeDefault: true },
  });
  printer.refuse(operations.createJob, statuses.notAcceptingJobs, 1);
  await printJob(box.ready.ipp, buildCalibrationPdf("Minutes"));
  const [row] = await waitForEndedJobs(box);
  assert.deepEqual([row?.ended, row?.impressions, row?.charged], ["completed", 3, 0]);
  assert.equal(printer.asked.filter((each) => each === operations.createJob).length, 2);
  assert.equal(printer.paper.length, 3);
});
