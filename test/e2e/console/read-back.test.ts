// Tests read-your-writes: once a box has confirmed a change, the same box shows it at once. These tests must
// not wait or retry.
import assert from "node:assert/strict";
import { test } from "node:test";
import { money } from "#domain/money/money.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { printJob } from "../support/box-process.ts";
import { shareHall } from "../support/hall.ts";

const hall = shareHall();
const rounds = 5;

test("a job accepted over IPP is immediately visible in the API", async () => {
  const { box } = await hall();
  for (let round = 0; round < rounds; round++) {
    const number = await printJob(box.ready.ipp, buildCalibrationPdf(`Essay ${round}`));
    const job = await box.client.call("GET /api/v1/jobs/{job}", { params: { job: String(number) } });
    assert.equal(job.number, number);
  }
});

test("the API's ledger rows and row count include a top-up as soon as its request has returned", async () => {
  const { box } = await hall();
  const params = { login: "amelie" };
  const topUp = (reason: string) =>
    box.client.call("POST /api/v1/users/{login}/top-ups", {
      params,
      once: `top-up-${reason}`,
      body: { amount: money(10_000), reason },
    });
  for (let round = 0; round < rounds; round++) {
    await topUp(`first-${round}`);
    const rows = await box.rows();
    assert.ok(rows.some((row) => row.kind === "top-up" && row.reason === `first-${round}`));
    await topUp(`second-${round}`);
    const { books } = await box.client.call("GET /api/v1/status", {});
    assert.ok(books.rows > rows.length);
  }
});
