// Tests that a refused print appears in the user's timeline at every box, even if the box that refused it was
// cut off from the cluster at the time.

import assert from "node:assert/strict";
import { test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { untilEqualInCluster } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { furnishBox, printJob, type TestBox } from "../support/box-process.ts";
import { formCluster, startBoxes, until } from "../support/boxes.ts";
import { waitForPricedJobs } from "../support/hall.ts";

const params = { login: "amelie" };

/** Returns the title and the missing amount of each refusal. */
const refusals = async ({
  client,
}: TestBox): Promise<readonly (readonly [string | undefined, string | undefined])[]> =>
  (
    await client.call("GET /api/v1/users/{login}/timeline", { params, query: { state: "refused" } })
  ).entries.map(({ title, sentence }) => [title, sentence]);

/** Sends a document to this box and attempts a release that is refused. */
async function provokeRefusal(box: TestBox, title: string, waiting: number): Promise<void> {
  await printJob(box.ready.ipp, buildCalibrationPdf(title), "amelie", title);
  const job = (await waitForPricedJobs(box, waiting)).find((each) => each.title === title)?.id ?? "";
  const release = { params: { job }, body: { printer: "hall" }, once: `release-${title}` };
  await assert.rejects(box.client.call("POST /api/v1/jobs/{job}/release", release));
}

test("a print refused at another box, even an offline one, appears in the user's timeline everywhere", {
  skip: needs("etcd"),
  timeout: 240_000,
}, async (t) => {
  await using boxes = await startBoxes(["own", "hosted"]);
  const printer = await startFakePrinter();
  t.after(() => printer.close());
  await furnishBox(boxes.at(0), printer.uri);
  const { balance } = await boxes.at(0).client.call("GET /api/v1/users/{login}", { params });
  await boxes.at(0).client.call("POST /api/v1/users/{login}/adjustments", {
    params,
    body: { amount: -balance, reason: "paid out" },
    once: "nothing-left",
  });
  await formCluster(boxes, 1);
  await provokeRefusal(boxes.at(1), "Poster", 1);
  await untilEqualInCluster(
    "the deciding box tells of it",
    async () => (await refusals(boxes.at(0))).length,
    1,
  );
  assert.match(String(await refusals(boxes.at(0))), /^Poster,.*0[.,]30/);

  await boxes.cutPower(0);
  await boxes.waitForView(1, ({ linked }) => !linked, "it is cut off");
  await provokeRefusal(boxes.at(1), "Essay", 2);
  assert.equal(printer.jobs.length, 0);
  await boxes.restart(0);
  for (const i of [0, 1])
    await until(
      async () => (await refusals(boxes.at(i))).some(([title]) => title === "Essay"),
      `box ${i + 1} tells of both`,
    );
});
