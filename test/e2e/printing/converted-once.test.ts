// Tests that a document that needs a converter prints from the PDF that was priced, wherever and whenever.

import assert from "node:assert/strict";
import { readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { untilEqualInCluster } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { furnishBox, hallConfig, printJob, type TestBox } from "../support/box-process.ts";
import { formCluster, startBoxes } from "../support/boxes.ts";
import {
  fetchHeldJobs,
  fetchUser,
  pressKeys,
  restartBoxProcess,
  startHallInOwnProcess,
  tapCard,
  waitForEndedJobs,
  waitForPricedJobs,
  waitForScreen,
} from "../support/hall.ts";

const postScript = Buffer.from("%!\n1 0 0 setrgbcolor 100 100 300 300 rectfill showpage showpage\n");
const send = (box: TestBox): Promise<number> =>
  printJob(box.ready.ipp, postScript, "amelie", "Plan", [], "application/postscript");

/** A box with this setting would find no colour in a second conversion, and so refuse to print it. */
const colorBlind = "inspect: { colorPixels: 1000000 }";

async function release(box: TestBox): Promise<void> {
  const [{ id } = assert.fail()] = await waitForPricedJobs(box, 1);
  await box.client.call("POST /api/v1/jobs/{job}/release", {
    params: { job: id },
    body: { printer: "hall" },
    once: `release-${id}`,
  });
}

const listPdfs = async ({ data }: TestBox): Promise<string[]> =>
  (await readdir(join(data, "spool"))).filter((name) => name.endsWith(".converted"));

test("after a power cut, a converted document and its reprint print without a second conversion", {
  skip: needs("gs"),
}, async (t) => {
  const config = `${hallConfig}spool:\n  keepPrintedHours: 2\n`;
  const { box: before, printer } = await startHallInOwnProcess(t, { box: { config } });
  await send(before);
  await waitForPricedJobs(before, 1);
  await before.kill();

  const box = await restartBoxProcess(t, before.data, { config: `${config}${colorBlind}\n` });
  await release(box);
  await waitForEndedJobs(box);
  await tapCard(box, "C0FFEE");
  await waitForScreen(box, /8 print again/);
  await pressKeys(box, "8");
  await waitForScreen(box, /Plan.*0\.25/);
  await pressKeys(box, "1##");
  await waitForEndedJobs(box, 2);
  assert.equal((await fetchUser(box)).balance, 45_000);
  const [first, second] = printer.documents;
  assert.equal(first?.toString("latin1", 0, 5), "%PDF-");
  assert.deepEqual(second, first);
});

test("another box prints the PDF that was priced, from its box and from a second copy", {
  skip: needs("gs", "etcd"),
  timeout: 240_000,
}, async (t) => {
  await using boxes = await startBoxes(["hosted", "own"]);
  const printer = await startFakePrinter();
  t.after(() => printer.close());
  const [near, far] = [boxes.at(0), boxes.at(1)];
  await furnishBox(near, printer.uri);
  await formCluster(boxes, 1);
  await send(far);
  await waitForPricedJobs(near, 1);
  assert.equal((await listPdfs(far)).length, 1);
  await release(near);
  await waitForEndedJobs(near);
  await untilEqualInCluster(
    "the PDF is deleted with its document",
    async () => (await listPdfs(far)).length,
    0,
  );

  await far.quoin("settings", "set", "spool.secondCopyOn=[box1]");
  await send(far);
  await untilEqualInCluster(
    "the other box has a copy",
    async () => (await fetchHeldJobs(near))[0]?.copyOn,
    "box1",
  );
  const [{ id } = assert.fail()] = await fetchHeldJobs(near);
  const copy = await stat(join(near.data, "spool", `${id}.job`));
  assert.ok(copy.size > (printer.documents[0]?.length ?? assert.fail()), "the copy is the PDF");
  await boxes.cutPower(1);
  await release(near);
  await waitForEndedJobs(near, 2);
  assert.equal((await fetchUser(near)).balance, 45_000);
});
