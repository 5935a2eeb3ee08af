// Tests finishing a job elsewhere with real boxes that are killed and cut off, and with a printer that does not
// confirm the cancellation.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import { integer } from "#ipp-protocol/build.ts";
import { furnishBox } from "#test/e2e/support/box-process.ts";
import { formCluster, startBoxes, until } from "#test/e2e/support/boxes.ts";
import { addLibrary, jamAtLibrary, pagesOn, sendThesis, twoSided } from "#test/e2e/support/finish-fixture.ts";
import {
  fetchHeldJobs,
  fetchUser,
  pressKeys,
  restartBoxProcess,
  startHall,
  startHallInOwnProcess,
  tapCard,
  waitForEndedJobs,
  waitForScreen,
} from "#test/e2e/support/hall.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { untilEqualInCluster } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";

const timeout = 480_000;
const cancelJob = 0x0008;
const notPossible = 0x0404;

test("the pages left after a jam can be printed from either box of a cluster, even offline, and each is charged once", {
  skip: needs("etcd"),
  timeout,
}, async (t) => {
  await using boxes = await startBoxes(["own", "hosted"]);
  const hall = await startFakePrinter();
  t.after(() => hall.close());
  await furnishBox(boxes.at(0), hall.uri);
  const library = await addLibrary(t, boxes.at(0));
  await formCluster(boxes, 1);

  await jamAtLibrary({ box: boxes.at(0), printer: library }, await sendThesis(boxes.at(0), 4), 1);
  await tapCard(boxes.at(1), "C0FFEE");
  await waitForScreen(boxes.at(1), /Thesis/);
  await pressKeys(boxes.at(1), "1#");
  await waitForScreen(boxes.at(1), /€0\.15.*from page 2/);
  await pressKeys(boxes.at(1), "#");
  await waitForEndedJobs(boxes.at(0), 2);

  for (const finisher of [0, 1]) {
    const job = await sendThesis(boxes.at(0), 3);
    await until(
      async () => (await fetchHeldJobs(boxes.at(1))).some(({ id, price }) => id === job && price),
      "the job at box 2",
    );
    await jamAtLibrary({ box: boxes.at(1), printer: library }, job, 2);
    await boxes.at(finisher).quoin("job", "continue", job, "--printer", "hall");
  }

  const job = await sendThesis(boxes.at(1), 5);
  await jamAtLibrary({ box: boxes.at(1), printer: library }, job, 3);
  await boxes.cutPower(0);
  await boxes.waitForView(1, ({ linked }) => !linked, "it is cut off");
  await boxes.at(1).quoin("job", "continue", job, "--printer", "hall", "--no-wait");
  await untilEqualInCluster("the rest during the cut", () => hall.paper.length, 7);
  await boxes.restart(0);
  await until(() => waitForEndedJobs(boxes.at(0), 8), "the journal is booked");
  assert.deepEqual(pagesOn(hall), [2, 3, 4, 3, 3, 4, 5]);
  assert.equal((await fetchUser(boxes.at(0))).balance, 50_000 - 8 * 200 - 7 * 500);
  await boxes.at(0).quoin("ledger", "verify");
});

test("a jammed job can be finished despite crashes during the jam, the wait and the resumed print", {
  timeout,
}, async (t) => {
  let { box, printer: hall } = await startHallInOwnProcess(t, { printer: { pageMs: 300 } });
  const library = await addLibrary(t, box);
  const job = await sendThesis(box, 5, [integer("copies", 3), twoSided]);
  const killAndRestart = async (): Promise<void> => {
    await box.kill();
    box = await restartBoxProcess(t, box.data);
  };
  const finish = (printer: string) => box.quoin("job", "continue", job, "--printer", printer, "--no-wait");
  await jamAtLibrary({ box, printer: library }, job, 2);
  await killAndRestart();
  await box.quoin("job", "stop", job);
  await waitForEndedJobs(box, 1);
  await killAndRestart();
  hall.jam(4);
  await finish("hall");
  await untilEqualInCluster("a jam in the second batch", () => hall.paper.length, 7);
  await killAndRestart();
  await box.quoin("job", "stop", job.concat("-rest1"));
  await waitForEndedJobs(box, 2);
  hall.jam(0);
  await finish("hall");
  await untilEqualInCluster("a jam in the first batch", () => hall.jobs.at(-1)?.state, "processing-stopped");
  await killAndRestart();
  hall.resume();
  await waitForEndedJobs(box, 3);
  await finish("hall");
  await waitForEndedJobs(box, 4);
  assert.equal([...pagesOn(library), ...pagesOn(hall)].join(""), "123451234512345");
  assert.equal((await fetchUser(box)).balance, 50_000 - 2 * 200 - 13 * 500);
});

test("if a printer ignores a cancel, the user is warned, and late pages are charged and refundable", {
  timeout,
}, async (t) => {
  const { box, printer: hall } = await startHallInOwnProcess(t);
  const library = await addLibrary(t, box);
  const job = await sendThesis(box, 5);
  await jamAtLibrary({ box, printer: library }, job, 2);
  library.refuse(cancelJob, notPossible, 1_000_000);
  const finish = (...options: string[]) => box.quoin("job", "continue", job, "--printer", "hall", ...options);
  await assert.rejects(finish("--page", "3"), /mayComeOut/);
  assert.deepEqual(hall.jobs, []);
  await finish("--anyway");
  await box.kill();
  library.resume();
  const restarted = await restartBoxProcess(t, box.data);
  const rows = await waitForEndedJobs(restarted, 3);
  assert.deepEqual(
    rows.map(({ printer, impressions, charged }) => [printer, impressions, charged]),
    [
      ["library", 2, 400],
      ["hall", 3, 1_500],
      ["library", 3, 600],
    ],
  );
  const refund = await restarted.quoin("job", "refund", `${job}-late`, "--reason", "printed twice");
  assert.equal(refund["balance"], 50_000 - 400 - 1_500);
  await restarted.quoin("ledger", "verify");
});

test("a jammed job's unprinted part is extracted for a printer without page ranges, and keeps its watermark", {
  skip: needs("gs", "pdftotext"),
  timeout,
}, async (t) => {
  const { box, printer: hall } = await startHall(t, { printer: { omits: ["page-ranges-supported"] } });
  const library = await addLibrary(t, box);
  const stamping = { id: "long", when: { pagesOver: 4 }, action: { do: "watermark" } } as const;
  for (const rules of [[], [stamping]]) {
    await box.client.call("PUT /api/v1/rules", { body: { rules } });
    const job = await sendThesis(box, 5);
    await jamAtLibrary({ box, printer: library }, job, 3);
    await box.quoin("job", "continue", job, "--printer", "hall");
    const text = execFileSync("pdftotext", ["-", "-"], { input: hall.documents.at(-1), encoding: "utf8" });
    assert.deepEqual(text.match(/Page \d/g), ["Page 4", "Page 5"]);
    assert.equal(text.match(/Amélie/g)?.length ?? 0, 2 * rules.length);
  }
});
