// Two real boxes without a browser: the second joins by name, keeps the copies, and goes on when the first is stolen.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { untilEqualInCluster } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { furnishBox, newDirectory, printJob, removeDirectory, type TestBox } from "../support/box-process.ts";
import { type Boxes, startBoxes, until } from "../support/boxes.ts";
import { addAdministrator, params } from "../support/browser/console.ts";
import { fetchHeldJobs, fetchUser } from "../support/hall.ts";

async function joinByName(boxes: Boxes): Promise<void> {
  const [main, other] = [boxes.at(0), boxes.at(1)];
  await main.quoin("cluster", "init");
  await assert.rejects(main.quoin("cluster", "token", "--site", "Annex"), /name/);
  const made = await main.quoin("cluster", "token", "--name", "box2", "--site", "Annex");
  await assert.rejects(main.quoin("cluster", "token", "--name", "box2"), /already-exists/);
  const code = (await readFile(join(other.data, "secrets/setup-code"), "utf8")).trim();
  const joinWith = (typed: string) =>
    other.client.call("POST /api/v1/setup/membership", {
      body: { code: typed, token: String(made["token"]) },
    });
  await assert.rejects(joinWith("AAAAA-AAAAA"), /code/i);
  await joinWith(code);
  const view = await boxes.waitForView(
    1,
    ({ role, linked }) => role === "observer" && linked,
    "it has joined",
  );
  assert.deepEqual([view.boxes[0]?.site, view.boxes[0]?.place], ["Annex", undefined]);
  await assert.rejects(joinWith(code), /administrator/i);
}

async function listToChange({ client }: TestBox): Promise<string[]> {
  const { boxes } = await client.call("GET /api/v1/cluster", { query: { contents: "box1" } });
  return boxes.flatMap(({ contents }) => contents?.secrets ?? []).map(({ kind }) => kind);
}

const isTheftOpen = async ({ client }: TestBox): Promise<boolean> =>
  (await client.call("GET /api/v1/findings", {})).findings.some(({ code }) => code === "secrets-stolen");

test("after a takeover, the stolen main box's secrets are listed and its waiting document is printed", {
  skip: needs("etcd"),
  timeout: 400_000,
}, async (t) => {
  await using boxes = await startBoxes(["hosted", "hosted"]);
  const [main, other] = [boxes.at(0), boxes.at(1)];
  const printer = await startFakePrinter();
  t.after(() => printer.close());
  await furnishBox(main, printer.uri);
  await addAdministrator(main);
  const { code: proof } = await main.client.call("POST /api/v1/recovery-code", { body: params });
  await main.quoin("settings", "set", "library.password=lending-secret");
  const folder = await newDirectory();
  t.after(() => removeDirectory(folder));
  await main.client.call("PUT /api/v1/nightly-backup", { body: { folder } });
  await joinByName(boxes);

  const { copies = [] } = (await boxes.view(0)).precautions ?? {};
  for (const { box, on } of copies)
    await main.client.call("PATCH /api/v1/settings", {
      body: { box, values: { "spool.secondCopyOn": JSON.stringify(on) } },
    });
  await printJob(main.ready.ipp, buildCalibrationPdf("Kept twice"));
  const job = await until(async () => (await fetchHeldJobs(other)).find(({ copyOn }) => copyOn), "a copy");
  assert.deepEqual(await listToChange(main), ["setting", "backup"]);

  await main.stop();
  await until(
    () => other.client.call("POST /api/v1/cluster/recovery", { body: { name: "box2", proof } }),
    "the second box goes on",
  );
  await boxes.waitForView(1, ({ role, linked }) => role === "voter" && linked, "it decides");
  const remove = ["cluster", "remove", "box1", "--stolen", "--reason", "taken", "--data", other.data];
  const { stdout } = await runQuoinInProcess(remove);
  assert.match(
    stdout,
    /1 waiting document.*key that certifies boxes.*library\.password.*Passphrase of the backups/s,
  );
  assert.deepEqual(await listToChange(other), ["setting", "backup"]);

  await other.quoin("settings", "set", "library.password=another-secret");
  assert.deepEqual(await listToChange(other), ["backup"]);
  assert.ok(await isTheftOpen(other));
  await other.client.call("PUT /api/v1/nightly-backup", {
    body: { passphrase: "a new and long passphrase" },
  });
  assert.ok(!(await isTheftOpen(other)));

  const release = { params: { job: job.id }, once: "the-copy", body: { printer: "hall" } };
  await other.client.call("POST /api/v1/jobs/{job}/release", release);
  await untilEqualInCluster("it is printed and paid", async () => (await fetchUser(other)).balance, 47_000);
  assert.equal(printer.jobs.length, 1);
});
