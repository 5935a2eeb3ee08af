// Tests disaster recovery. The cluster's only voting box is destroyed, and a new box restores its backup. A
// surviving box that was cut off then rejoins, and brings in what it did while offline.

import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { readOwnSettings } from "#settings/settings-file.ts";
import { runQuoin } from "#test/daemon/cli/quoin.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { untilEqualInCluster } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import {
  type BoxProcess,
  furnishBox,
  newDirectory,
  printJob,
  removeDirectory,
} from "../support/box-process.ts";
import { type Boxes, formCluster, startBoxes, until } from "../support/boxes.ts";
import { fetchHeldJobs, waitForPricedJobs } from "../support/hall.ts";

const skip = needs("etcd");

const credit = async (box: BoxProcess): Promise<number> =>
  (await box.client.call("GET /api/v1/users/{login}", { params: { login: "amelie" } })).balance;

const listLeftToDo = async (box: BoxProcess): Promise<string[]> =>
  (await box.client.call("GET /api/v1/findings")).findings
    .filter(({ code }) => /^(box|backup|terminal|settings)-/.test(code))
    .map(({ code, subject }) => `${code} ${subject}`);

test("a destroyed cluster is restored on a new box, and a surviving box's offline transactions are recorded once", {
  skip,
  timeout: 240_000,
}, async (t) => {
  await using boxes = await startBoxes(["own", "hosted", "hosted"], ["spool: { maxJobs: 4321 }"]);
  const burnt = boxes.at(0);
  const survivor = boxes.at(1);
  const printer = await startFakePrinter();
  t.after(() => printer.close());
  await furnishBox(burnt, printer.uri);
  await formCluster({ ...boxes, all: boxes.all.slice(0, 2) } as Boxes, 1);
  await burnt.client.call("PUT /api/v1/tills/{till}", { params: { till: "desk" }, body: {} });
  await printJob(survivor.ready.ipp, buildCalibrationPdf("Essay"), "amelie", "Essay");
  await waitForPricedJobs(burnt, 1);
  const safe = await newDirectory();
  t.after(() => removeDirectory(safe));
  const file = join(safe, "monday.backup");
  const { authority } = await burnt.quoin("backup", file);
  await burnt.quoin("topup", "amelie", "2.00", "--reason", "lost with the box");
  await untilEqualInCluster("the other knows", () => credit(survivor), 70_000);
  await boxes.cutPower(0);
  await until(
    async () => survivor.quoin("topup", "amelie", "1.00", "--reason", "cut off").then(() => true),
    "money comes in there",
  );

  const place = boxes.all[2];
  assert.ok(place);
  await place.box.stop();
  const restored = await runQuoin(["restore", file, "--data", place.data, "--json"]);
  assert.equal(restored.code, 0, restored.stdout + restored.stderr);
  assert.deepEqual(
    [restored.json.authority, restored.json.replaces, restored.json.awaited],
    [authority, "box1", ["box2"]],
  );
  const listeners = /^cluster:.*$/m.exec(place.config)?.[0];
  Object.assign(place, { config: `version: 1\ndevices: { simulated: true }\n${listeners}\n` });
  const restarted = await boxes.restart(2);
  assert.equal(await credit(restarted), 50_000, "as the backup has it");
  assert.equal((await restarted.client.call("GET /api/v1/ledger/verification", {})).ok, true);

  assert.equal((await restarted.client.call("GET /api/v1/tills")).tills[0]?.here, true);
  assert.match((await readOwnSettings(place.data)).text ?? "", /maxJobs: 4321/);
  assert.deepEqual(await listLeftToDo(restarted), ["box-awaited box2"]);

  const [essay] = await fetchHeldJobs(restarted);
  assert.deepEqual(essay?.away, { box: "box2" }, "the document is said to be on the box that is not back");
  const release = { params: { job: essay?.id ?? "" }, once: "away-essay", body: { printer: "hall" } };
  await assert.rejects(restarted.client.call("POST /api/v1/jobs/{job}/release", release), /box2/);

  await restarted.quoin("cluster", "init");
  const founded = await boxes.waitForView(2, ({ linked }) => linked, "it has a cluster");
  assert.deepEqual(
    founded.boxes.map(({ name, state }) => `${name} ${state}`),
    ["box1 reached", "box1 removed", "box2 silent"],
  );
  assert.match(founded.sentence, /went on without box2/);
  const { token } = await restarted.quoin("cluster", "token");
  await survivor.quoin("cluster", "join", String(token));
  await untilEqualInCluster("what was paid at the survivor is there", () => credit(restarted), 60_000);
  await untilEqualInCluster("both know the same", () => credit(survivor), 60_000);
  assert.equal((await restarted.client.call("GET /api/v1/ledger/verification", {})).ok, true);
  // The payment that was lost with the box goes to suspense without its reason, before or after the survivor's.
  const paid = (await restarted.rows()).flatMap((row) => (row.kind === "top-up" ? (row.reason ?? []) : []));
  assert.deepEqual(paid, ["cash", "cut off"]);
  await untilEqualInCluster("nothing is left to do", async () => (await listLeftToDo(restarted)).length, 0);
});
