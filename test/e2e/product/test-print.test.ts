// Tests that the box itself refunds the first run's test print.
import assert from "node:assert/strict";
import { test } from "node:test";
import { untilEqual } from "#test/runner/deadline.ts";
import { waitForPricedJob } from "../support/box-process.ts";
import { fetchUser, startHall, waitForEndedJobs } from "../support/hall.ts";

test("the first run's test print is refunded though nobody waits for its end", async (t) => {
  const { box } = await startHall(t);
  const { client } = box;
  const { job } = await client.call("POST /api/v1/first-run/test-print", { body: { login: "amelie" } });
  await waitForPricedJob(box);
  const params = { job: String(job) };
  await client.call("POST /api/v1/jobs/{job}/release", {
    params,
    body: { printer: "hall" },
    once: "the-release",
  });
  const [row] = await waitForEndedJobs(box);
  assert.equal(row?.charged, 3_000);
  await untilEqual("the balance", async () => (await fetchUser(box)).balance, 50_000);
});

test("a test print that a direct queue prints by itself is no error", async (t) => {
  const { box } = await startHall(t);
  await box.client.call("PUT /api/v1/queues/{queue}", {
    params: { queue: "straight" },
    body: { mode: "direct", printers: ["hall"], makeDefault: true },
  });
  await box.client.call("POST /api/v1/first-run/test-print", { body: { login: "amelie", printer: "hall" } });
  assert.partialDeepStrictEqual(await waitForEndedJobs(box), [{ impressions: 3 }]);
});

test("the box itself releases a test print, for no activity, and leaves nothing waiting if the printer is refused", async (t) => {
  const { box } = await startHall(t);
  await box.client.call("PUT /api/v1/establishment", {
    body: { activityGroups: ["*"], needsActivity: true },
  });
  const printTest = (printer: string) =>
    box.client.call("POST /api/v1/first-run/test-print", { body: { login: "amelie", printer } });
  await printTest("hall");
  const [row] = await waitForEndedJobs(box);
  assert.deepEqual([row?.impressions, row?.charged], [3, 3_000]);
  await untilEqual("the balance", async () => (await fetchUser(box)).balance, 50_000);
  await assert.rejects(printTest("nowhere"));
  assert.deepEqual((await box.client.call("GET /api/v1/jobs", {})).jobs, []);
});
