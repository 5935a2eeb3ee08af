// Tests a place that stops charging while somebody holds credit: nothing more is taken, and the money stays in sight
// until it is settled.
import assert from "node:assert/strict";
import { test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { needs } from "#test/setup/tools.ts";
import { printJob } from "../support/box-process.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import {
  fetchUser,
  pressKeys,
  startHallInOwnProcess,
  tapCard,
  waitForEndedJobs,
  waitForPricedJobs,
  waitForScreen,
} from "../support/hall.ts";

test("credit stays untouched and in sight after charging stops, and reports go on giving costs", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async (t) => {
  const { box } = await startHallInOwnProcess(t);
  const { page } = await openConsole(t, box);
  const { balance } = await fetchUser(box);
  await page.goto(`${box.ready.http}/admin/establishment`);
  await page.getByRole("button", { name: /Qui paie/ }).click();
  await page.getByRole("radio", { name: "Nous ne facturons pas" }).check();
  await page.getByText(/restent tels quels/).waitFor();
  await page.getByRole("button", { name: "Enregistrer" }).click();
  await page.getByText("Visible seulement dans les rapports").waitFor();

  await printJob(box.ready.ipp, buildCalibrationPdf(), "amelie", "Memo");
  await waitForPricedJobs(box, 1);
  await tapCard(box, "C0FFEE");
  assert.doesNotMatch(await waitForScreen(box, /to print.*3 pages/), /€|credit/i);
  await pressKeys(box, "0##");
  await waitForEndedJobs(box);
  assert.ok(balance > 0);
  assert.equal((await fetchUser(box)).balance, balance);
  assert.equal((await box.client.call("GET /api/v1/overview/month", {})).cost, 3_000);

  const moneyHead = page.getByRole("banner").getByRole("link", { name: "Argent" });
  await page.goto(`${box.ready.http}/admin/accounts/amelie`);
  await page.getByText("Crédit", { exact: true }).waitFor();
  await moneyHead.waitFor();
  await box.client.call("POST /api/v1/users/{login}/adjustments", {
    params: { login: "amelie" },
    once: "settled-for-good",
    body: { amount: -balance, reason: "paid back" },
  });
  // The books of a place that has taken money stay within reach.
  await page.goto(`${box.ready.http}/admin/ledger`);
  await page.getByText("paid back").waitFor();
  await moneyHead.waitFor();
});
