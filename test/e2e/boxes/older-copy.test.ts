// Tests a cluster box whose disk was restored from an older copy. The box refuses to print, and says so in
// all its interfaces. It resumes printing when an administrator allows it.

import assert from "node:assert/strict";
import { cp, rename } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { untilEqualInCluster } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { furnishBox, newDirectory, printJob, removeDirectory, type TestBox } from "../support/box-process.ts";
import { formCluster, startBoxes, until } from "../support/boxes.ts";
import { openBrowser, openWindow } from "../support/browser/browser.ts";
import { addAdministrator, params, submitSignIn } from "../support/browser/console.ts";
import { fetchUser, waitForPricedJobs } from "../support/hall.ts";

const fetchHaltedBoxes = async (box: TestBox): Promise<readonly string[]> =>
  (await box.client.call("GET /api/v1/findings", {})).findings.flatMap(({ code, subject = "" }) =>
    code === "box-copy" ? [subject] : [],
  );

const release = (box: TestBox, job: string, once: string): Promise<unknown> =>
  box.client.call("POST /api/v1/jobs/{job}/release", { params: { job }, once, body: { printer: "hall" } });

test("a box restored from an old disk copy is detected and spends nothing until an operator lets it resume", {
  skip: needs("etcd", "chromium-headless-shell"),
  timeout: 600_000,
}, async (t) => {
  await using boxes = await startBoxes(2);
  const printer = await startFakePrinter();
  t.after(() => printer.close());
  await furnishBox(boxes.at(0), printer.uri);
  await addAdministrator(boxes.at(0));
  await formCluster(boxes, 1);
  for (const title of ["While it is cut off", "After that"])
    await printJob(boxes.at(1).ready.ipp, buildCalibrationPdf(title), "amelie", title);
  const [first, second] = await waitForPricedJobs(boxes.at(1), 2);
  assert.ok(first && second);
  await boxes.waitForView(
    1,
    ({ boxes: all }) => all.some(({ here, setAside = 0 }) => here && setAside > 0),
    "something is set aside there",
  );

  const { data } = boxes.all[1] ?? assert.fail();
  const aside = await newDirectory();
  t.after(() => removeDirectory(aside));
  await boxes.at(1).stop();
  await cp(data, join(aside, "copy"), { recursive: true });
  await boxes.restart(1);
  await boxes.waitForView(1, ({ linked }) => linked, "it is linked");
  await boxes.cutPower(0);
  await boxes.waitForView(1, ({ linked }) => !linked, "it is cut off");
  await release(boxes.at(1), first.id, "while-cut-off");
  await untilEqualInCluster("it prints alone", () => printer.paper.length, 3);
  await boxes.restart(0);
  await untilEqualInCluster(
    "what it did alone is booked",
    async () => (await fetchUser(boxes.at(0))).balance,
    47_000,
  );

  await boxes.at(1).stop();
  await rename(data, join(aside, "newer"));
  await cp(join(aside, "copy"), data, { recursive: true });
  await boxes.restart(1);
  for (const i of [0, 1])
    await untilEqualInCluster(
      `box ${i + 1} has found it`,
      async () => (await fetchHaltedBoxes(boxes.at(i))).join(),
      "box2",
    );
  assert.match((await boxes.view(1)).sentence, /^box2 has stopped printing: its data is an old copy/);
  await assert.rejects(release(boxes.at(1), second.id, "from-the-copy"), /has an old copy/);

  const window = await openWindow(t, await openBrowser(t), {});
  const { page } = window;
  await page.goto(new URL("/admin/boxes", boxes.at(1).ready.http).href);
  await submitSignIn(page, params.login);
  await page.getByRole("button", { name: "Remettre en service" }).click();
  await page.getByLabel("Motif").fill("disque remplacé");
  await page.getByLabel("Tapez box2 pour confirmer").fill("box2");
  await window.picture("boxes-resume");
  await page.getByRole("dialog").getByRole("button", { name: "Remettre en service" }).click();
  await page.getByText("box2 imprime de nouveau.").waitFor();
  await boxes.at(1).quoin("cluster", "resume", "--reason", "a second time changes nothing");
  for (const i of [0, 1])
    await untilEqualInCluster(
      `box ${i + 1} knows that it goes on`,
      async () => (await fetchHaltedBoxes(boxes.at(i))).length,
      0,
    );
  await until(() => release(boxes.at(1), second.id, "after-that").then(() => true), "it prints again");
  await untilEqualInCluster(
    "each document was paid once",
    async () => (await fetchUser(boxes.at(0))).balance,
    44_000,
  );
  assert.equal(printer.paper.length, 6);
});
