// Replaces a running box that has waiting jobs, and a voter after two of three were lost.

import assert from "node:assert/strict";
import { test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { readOwnSettings } from "#settings/settings-file.ts";
import { furnishBox, printJob } from "#test/e2e/support/box-process.ts";
import { type Boxes, controlBoxes, formCluster, startBoxes, until } from "#test/e2e/support/boxes.ts";
import { fetchHeldJobs, fetchUser, releaseWithRetries } from "#test/e2e/support/hall.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { untilEqualInCluster } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";

async function replace(boxes: Boxes, name: string, by: number, voters: number): Promise<void> {
  const { token } = await until(() => boxes.at(0).quoin("cluster", "replace", name), "a token");
  await boxes.at(by).quoin("cluster", "join", String(token));
  await boxes.waitForView(
    by,
    (view) =>
      view.linked &&
      view.boxes.filter(({ role, state }) => role === "voter" && state === "reached").length === voters,
    "it has the post",
  );
}

test("a second copy outlives a replaced box, and a box that leaves keeps no secret", {
  skip: needs("etcd"),
  timeout: 900_000,
}, async (t) => {
  const printer = await startFakePrinter();
  t.after(() => printer.close());
  await using boxes = await startBoxes(
    ["hosted", "hosted", "hosted"],
    ["", "spool: { secondCopyOn: [box1] }"],
  );
  const first = boxes.at(0);
  await furnishBox(first, printer.uri);
  await first.quoin("settings", "set", "mail.password=sending-secret");
  await formCluster(controlBoxes(boxes.all.slice(0, 2)), 1);
  await printJob(boxes.at(1).ready.ipp, buildCalibrationPdf("Kept twice"));
  await untilEqualInCluster("a second copy", async () => (await fetchHeldJobs(first))[0]?.copyOn, "box1");

  await replace(boxes, "box2", 2, 1);
  const last = boxes.at(2);
  await releaseWithRetries(last);
  await untilEqualInCluster(
    "the copy is printed and charged",
    async () => (await fetchUser(first)).balance,
    47_000,
  );
  assert.equal(printer.jobs.length, 1);

  assert.match((await readOwnSettings(last.data)).text ?? "", /sending-secret/);
  await last.quoin("cluster", "leave", "box3");
  await last.quoin("settings", "set", "log.level=warn");
  assert.doesNotMatch((await readOwnSettings(last.data)).text ?? "", /sending-secret/);
});

test("after a recovery, a replacement gets the vote and the settings of a lost voter", {
  skip: needs("etcd"),
  timeout: 900_000,
}, async () => {
  await using boxes = await startBoxes(["hosted", "own", "own", "hosted"], ["", "spool: { maxJobs: 4321 }"]);
  await formCluster(controlBoxes(boxes.all.slice(0, 3)), 3);
  await boxes.at(1).quoin("settings", "set", "mail.password=sending-secret");
  await boxes.at(0).quoin("settings", "set", "paper.source=Ours");
  for (const i of [1, 2]) await boxes.cutPower(i);
  await boxes.waitForView(0, ({ linked }) => !linked, "it is cut off");
  await until(() => boxes.at(0).quoin("cluster", "recover", "box1"), "the recovery");
  await replace(boxes, "box2", 3, 2);
  assert.match((await readOwnSettings(boxes.at(3).data)).text ?? "", /sending-secret.*maxJobs: 4321.*Ours/s);
});
