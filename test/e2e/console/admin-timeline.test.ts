// Counts the clicks of two daily help desk tasks: finding out why a user could not print, and deleting a
// stuck job and undoing that.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Locator, Page } from "playwright-core";
import { money } from "#domain/money/money.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import { printJob } from "../support/box-process.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { moveTo } from "../support/browser/shared-console.ts";
import {
  fetchHeldJobs,
  releaseWithCard,
  startHall,
  waitForEndedJobs,
  waitForPricedJobs,
} from "../support/hall.ts";

const skip = needs("chromium-headless-shell");

/** Counts clicks; typing is not counted. */
function createClickCounter() {
  let clicks = 0;
  return {
    click: async (at: Locator): Promise<void> => {
      clicks += 1;
      await at.click();
    },
    get clicks() {
      return clicks;
    },
  };
}

const linesOf = async (page: Page): Promise<string[]> =>
  (await page.locator("ol > li").allTextContents()).map((text) => text.replaceAll(/\s+/g, " "));

test("two clicks show why a user could not print, the missing amount and the remedy", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  await printJob(box.ready.ipp, buildCalibrationPdf("Exposé"), "amelie", "Exposé");
  await waitForPricedJobs(box, 1);
  await releaseWithCard(box);
  await waitForEndedJobs(box);
  const params = { login: "amelie" };
  const { balance } = await box.client.call("GET /api/v1/users/{login}", { params });
  const taken = { params, body: { amount: money(-balance), reason: "paid out" }, once: "timeline-test" };
  await box.client.call("POST /api/v1/users/{login}/adjustments", taken);
  await printJob(box.ready.ipp, buildCalibrationPdf("Affiche"), "amelie", "Affiche");
  const [poster] = await waitForPricedJobs(box, 1);
  const releaseRequest = {
    params: { job: poster?.id ?? "" },
    body: { printer: "hall" },
    once: "refused-release",
  };
  await assert.rejects(box.client.call("POST /api/v1/jobs/{job}/release", releaseRequest));

  const { page, picture, assertAccessible: accessible } = await openConsole(t, box);
  const desk = createClickCounter();
  await desk.click(page.getByRole("combobox", { name: "Chercher une personne" }));
  await page.keyboard.insertText("pourquoi amelie");
  await page.getByRole("option", { name: /Pourquoi Am.lie/ }).waitFor();
  await page.keyboard.press("Enter");
  await page.getByText("refusée").first().waitFor();
  assert.ok(desk.clicks <= 2, `${desk.clicks} clicks`);
  const lines = await linesOf(page);
  assert.ok(
    lines.some((line) =>
      /Crédit insuffisant : il manque 0,30 €.*Affiche.*refusée.*hall.*Encaisser 0,30 €.*Offrir 0,30 €/.test(
        line,
      ),
    ),
    lines.join("\n"),
  );
  assert.ok(
    lines.some((line) => /Exposé.*3 pages.*hall.*Rembourser.*0,30 €/.test(line)),
    lines.join("\n"),
  );
  assert.ok(lines.some((line) => line.includes("paid out")));
  await picture("admin-timeline", true);
  await accessible();
  await page.getByRole("button", { name: "Filtrer", exact: true }).click();
  await page.getByRole("combobox", { name: "État" }).click();
  await page.getByRole("option", { name: "refusée" }).click();
  await page.locator("ol > li").getByText("paid out").waitFor({ state: "detached" });
  assert.equal((await linesOf(page)).length, 1);
  const refusal = page.locator("ol > li").getByText("Affiche");
  const day = page.getByRole("textbox", { name: "Jour", exact: true });
  await day.fill("2001-01-01");
  await refusal.waitFor({ state: "detached" });
  await day.fill("");
  await refusal.waitFor();
  await page.setViewportSize({ width: 390, height: 844 });
  await picture("admin-timeline-phone");
  await page.getByRole("button", { name: /^Offrir 0,30/ }).click();
  await page
    .getByRole("dialog")
    .getByRole("button", { name: /^Offrir 0,30/ })
    .click();
  await page.getByText("Peut imprimer", { exact: true }).waitFor();
  assert.equal((await box.client.call("GET /api/v1/users/{login}", { params })).balance, 3_000);
  await page.setViewportSize({ width: 1366, height: 768 });

  // The history of all jobs takes the same filters in its URL.
  await moveTo(page, "/admin/jobs/ended?state=printed&printer=hall");
  const printedJob = page.getByRole("link", { name: "Exposé" });
  await printedJob.waitFor();
  await page.getByRole("combobox", { name: "État" }).click();
  await page.getByRole("option", { name: "supprimée" }).click();
  await printedJob.waitFor({ state: "detached" });
  await page.waitForURL(/state=deleted/);
});

test("a stuck job is deleted and restored in three clicks, and without undo its owner is notified", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  await printJob(box.ready.ipp, buildCalibrationPdf("Affiche"), "amelie", "Affiche");
  await waitForPricedJobs(box, 1);
  const { page, picture, assertAccessible: accessible } = await openConsole(t, box);
  const desk = createClickCounter();
  const remove = async (): Promise<void> => {
    await desk.click(page.getByRole("button", { name: "Supprimer Affiche" }));
    await page.getByLabel("Motif").waitFor();
    await page.keyboard.insertText("bloquée depuis lundi");
  };
  await desk.click(
    page
      .getByRole("navigation")
      .getByRole("link", { name: /^Impressions/ })
      .first(),
  );
  await remove();
  await picture("admin-delete");
  if (isSweep) await accessible();
  await page.keyboard.press("Enter");
  await page.getByRole("link", { name: "Affiche" }).waitFor({ state: "detached" });
  await desk.click(page.getByRole("button", { name: "Annuler" }));
  await page.getByRole("link", { name: "Affiche" }).waitFor();
  assert.ok(desk.clicks <= 3, `${desk.clicks} clicks`);
  assert.equal((await fetchHeldJobs(box)).filter(({ deleting }) => !deleting).length, 1);

  await remove();
  await page.keyboard.press("Enter");
  await page.getByText("1 impression est supprimée.").waitFor();
  await untilEqual("the job to be gone", async () => (await fetchHeldJobs(box)).length, 0);
  const [row] = await waitForEndedJobs(box);
  assert.deepEqual(
    [{ kind: row?.by.kind, name: row?.by.name }, row?.reason, row?.title],
    [{ kind: "operator", name: "odile" }, "bloquée depuis lundi", ""],
  );
  const timeline = await box.client.call("GET /api/v1/users/{login}/timeline", {
    params: { login: "amelie" },
    query: { state: "deleted" },
  });
  assert.deepEqual(
    timeline.entries.map(({ by, sentence }) => [by, sentence]),
    [["odile", "bloquée depuis lundi"]],
  );
});
