// Tests two daily tasks of a desk and counts their clicks: why could she not print, and delete a stuck job that was needed after all.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Locator, Page } from "playwright-core";
import { testDocument } from "../../daemon/printing/printers/calibration.ts";
import { isSweep } from "../runner/sweeps.ts";
import { needs } from "../setup/tools.ts";
import { printJob, until } from "./box-process.ts";
import { browserTestMs as timeout } from "./browser.ts";
import { consoleAt } from "./console.ts";
import { hall, heldJobs, pricedJobs, printed, release } from "./hall.ts";
import { moveTo } from "./shared-console.ts";

const skip = needs("chromium-headless-shell");

/** Typing is free, as it is at a desk. */
function counting() {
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

test("why somebody could not print is two clicks away: refused with what was missing, and what mends it", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await hall(t);
  await printJob(box.ready.ipp, testDocument("Exposé"), "amelie", "Exposé");
  await pricedJobs(box, 1);
  await release(box);
  await printed(box);
  const params = { login: "amelie" };
  const { balance } = await box.client.call("GET /api/v1/users/{login}", { params });
  const taken = { params, body: { amount: -balance as never, reason: "paid out" }, once: "timeline-test" };
  await box.client.call("POST /api/v1/users/{login}/adjustments", taken);
  await printJob(box.ready.ipp, testDocument("Affiche"), "amelie", "Affiche");
  const [poster] = await pricedJobs(box, 1);
  const asked = { params: { job: poster?.id ?? "" }, body: { printer: "hall" }, once: "refused-release" };
  await assert.rejects(box.client.call("POST /api/v1/jobs/{job}/release", asked));

  const { page, picture, assertAccessible: accessible } = await consoleAt(t, box);
  const desk = counting();
  await desk.click(page.getByPlaceholder(/Chercher une personne/));
  await page.keyboard.insertText("pourquoi amelie");
  await page.getByRole("option", { name: /Pourquoi Am.lie/ }).waitFor();
  await page.keyboard.press("Enter");
  await page.getByText("refusée").first().waitFor();
  assert.ok(desk.clicks <= 2, `${desk.clicks} clicks`);
  const lines = await linesOf(page);
  assert.ok(
    lines.some((line) =>
      /refusée.*Affiche.*hall.*Crédit insuffisant : il manque 0,30 €.*Ajouter du crédit/.test(line),
    ),
    lines.join("\n"),
  );
  assert.ok(
    lines.some((line) => /imprimée.*Exposé.*0,30 €.*hall.*Rembourser/.test(line)),
    lines.join("\n"),
  );
  assert.ok(lines.some((line) => line.includes("paid out")));
  await picture("admin-timeline", true);
  await accessible();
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

  // The history of all jobs has the same filters, in its address.
  await moveTo(page, "/admin/jobs/ended?state=printed&printer=hall");
  const printedJob = page.getByRole("link", { name: "Exposé" });
  await printedJob.waitFor();
  await page.getByRole("combobox", { name: "État" }).click();
  await page.getByRole("option", { name: "supprimée" }).click();
  await printedJob.waitFor({ state: "detached" });
  await page.waitForURL(/state=deleted/);
});

test("a stuck job is deleted with a reason and brought back with three clicks; left alone it is gone, and its owner is told", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await hall(t);
  await printJob(box.ready.ipp, testDocument("Affiche"), "amelie", "Affiche");
  await pricedJobs(box, 1);
  const { page, picture, assertAccessible: accessible } = await consoleAt(t, box);
  const desk = counting();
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
  await desk.click(page.getByRole("button", { name: "Annuler" }));
  await page.getByRole("link", { name: "Affiche" }).waitFor();
  assert.ok(desk.clicks <= 3, `${desk.clicks} clicks`);
  assert.equal((await heldJobs(box)).filter(({ deleting }) => !deleting).length, 1);

  await remove();
  await page.keyboard.press("Enter");
  await page.getByText("1 impression est supprimée.").waitFor();
  await until("the job to be gone", async () => ((await heldJobs(box)).length === 0 ? true : undefined));
  const [row] = await printed(box);
  assert.deepEqual(
    [row?.by, row?.reason, row?.title],
    [{ kind: "operator", name: "odile" }, "bloquée depuis lundi", ""],
  );
  const told = await box.client.call("GET /api/v1/users/{login}/timeline", {
    params: { login: "amelie" },
    query: { state: "deleted" },
  });
  assert.deepEqual(
    told.entries.map(({ by, sentence }) => [by, sentence]),
    [["odile", "bloquée depuis lundi"]],
  );
});
