// Tests printing a kept document again: from the portal, at a keypad, on a touch screen, and at another box.

import assert from "node:assert/strict";
import { test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { untilEqualInCluster } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { furnishBox, hallConfig, printJob, type TestBox } from "../support/box-process.ts";
import { formCluster, startBoxes } from "../support/boxes.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { password } from "../support/browser/console.ts";
import { openKioskScreen } from "../support/browser/kiosk-screen.ts";
import { openPortalAsAmelie } from "../support/browser/portal-person.ts";
import {
  fetchHeldJobs,
  fetchUser,
  pressKeys,
  startHall,
  tapCard,
  waitForEndedJobs,
  waitForPricedJobs,
  waitForScreen,
} from "../support/hall.ts";

const keeping = { box: { config: `${hallConfig}spool:\n  keepPrintedHours: 2\n` } };

async function printOnce(box: TestBox, title: string): Promise<string> {
  await printJob(box.ready.ipp, buildCalibrationPdf(title), "amelie", title);
  const [{ id } = assert.fail()] = await waitForPricedJobs(box, 1);
  await box.client.call("POST /api/v1/jobs/{job}/release", {
    params: { job: id },
    body: { printer: "hall" },
    once: `release-${title}`,
  });
  await waitForEndedJobs(box);
  return id;
}

/** Signs a person in at a box, and returns the status with which it answers their request to print a job again. */
async function askAgain(box: TestBox, login: string, job: string): Promise<number> {
  const headers = { "content-type": "application/json" };
  const body = JSON.stringify({ login, password });
  const session = await fetch(`${box.ready.http}/api/v1/session`, { method: "POST", headers, body });
  const { csrf } = (await session.json()) as { csrf: string };
  const cookie = session.headers
    .getSetCookie()
    .map((each) => each.replace(/;.*/, ""))
    .join("; ");
  return (
    await fetch(`${box.ready.http}/api/v1/me/jobs/${job}/keep`, {
      method: "POST",
      headers: { cookie, "quoin-csrf": csrf },
    })
  ).status;
}

const setPassword = (box: TestBox, login: string): Promise<unknown> =>
  box.client.call("PUT /api/v1/users/{login}/password", { params: { login }, body: { password } });

test("a kept document comes back at a keypad, and is printed and charged as a new job", async (t) => {
  const { box, printer } = await startHall(t, keeping);
  await printOnce(box, "Syllabus");
  await tapCard(box, "C0FFEE");
  await waitForScreen(box, /8 print again/);
  await pressKeys(box, "8");
  await waitForScreen(box, /Syllabus.*0\.30/);
  await pressKeys(box, "1##");
  await waitForEndedJobs(box, 2);
  assert.equal(printer.jobs.length, 2);
  assert.equal((await fetchUser(box)).balance, 44_000);
});

test("on a queue that prints at once, a reprint waits until its owner releases it", async (t) => {
  const { box, printer } = await startHall(t, keeping);
  const body = { mode: "direct" as const, printers: ["hall"], trustedComputers: ["127.0.0.1"] };
  await box.client.call("PUT /api/v1/queues/{queue}", { params: { queue: "school" }, body });
  await printJob(box.ready.ipp, buildCalibrationPdf("Memo"), "amelie", "Memo");
  await waitForEndedJobs(box);
  await tapCard(box, "C0FFEE");
  await waitForScreen(box, /8 print again/);
  await pressKeys(box, "8");
  await waitForScreen(box, /Memo.*0\.30/);
  assert.equal(printer.jobs.length, 1);
  await pressKeys(box, "1##");
  await waitForEndedJobs(box, 2);
});

test("only its owner gets a kept document back, once however often they press, and not where nothing is kept", async (t) => {
  const { box } = await startHall(t, keeping);
  await box.client.call("POST /api/v1/users", { body: { login: "odile" } });
  for (const login of ["amelie", "odile"]) await setPassword(box, login);
  const job = await printOnce(box, "Marks");
  assert.equal(await askAgain(box, "odile", job), 404);
  assert.deepEqual(await Promise.all([1, 2].map(() => askAgain(box, "amelie", job))), [200, 200]);
  assert.equal((await fetchHeldJobs(box)).length, 1);

  const { box: plain } = await startHall(t);
  await setPassword(plain, "amelie");
  assert.equal(await askAgain(plain, "amelie", await printOnce(plain, "Marks")), 404);
});

test("the history and the touch screen offer a kept document", {
  skip: needs("window"),
  timeout,
}, async (t) => {
  const { box } = await startHall(t, keeping);
  await printOnce(box, "Syllabus");
  const screen = await openKioskScreen(t, box, { size: { width: 800, height: 480 } });
  await screen.card();
  await screen.page.getByRole("button", { name: "Réimprimer" }).click();
  await screen.shows("Réimprimer", "reprint-terminal");
  await screen.page.getByRole("button", { name: "Syllabus" }).click();
  const [{ id } = assert.fail()] = await waitForPricedJobs(box, 1);
  await box.client.call("DELETE /api/v1/jobs/{job}", { params: { job: id } });

  const { page, picture } = await openPortalAsAmelie(t, box, { size: { width: 390, height: 844 } });
  await page.getByRole("link", { name: "Historique" }).click();
  const again = page.getByRole("button", { name: "Réimprimer" });
  await again.waitFor();
  await picture("reprint-history");
  await again.click();
  await page
    .getByRole("button", { name: /^Imprimer/ })
    .first()
    .click();
  await waitForEndedJobs(box, 3);
  assert.equal((await fetchUser(box)).balance, 44_000);
});

test("a document that one box keeps is asked for at another, and stays where it is", {
  skip: needs("etcd"),
  timeout: 240_000,
}, async (t) => {
  await using boxes = await startBoxes(["own", "hosted"]);
  const printer = await startFakePrinter();
  t.after(() => printer.close());
  const first = boxes.at(0);
  await furnishBox(first, printer.uri);
  await setPassword(first, "amelie");
  await formCluster(boxes, 1);
  await boxes.at(0).quoin("settings", "set", "spool.keepPrintedHours=2");
  const job = await printOnce(boxes.at(0), "Thesis");
  await untilEqualInCluster(
    "the other box knows the charge",
    async () => (await fetchUser(boxes.at(1))).balance,
    47_000,
  );
  assert.equal(await askAgain(boxes.at(1), "amelie", job), 200);
  assert.partialDeepStrictEqual(await waitForPricedJobs(boxes.at(0), 1), [{ title: "Thesis" }]);
});
