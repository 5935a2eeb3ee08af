// Tests messages in the portal: they arrive live, and those that need confirming stay on every device until
// confirmed.
import assert from "node:assert/strict";
import { test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import { printJob, waitForPricedJob } from "../support/box-process.ts";
import { sizes, browserTestMs as timeout } from "../support/browser/browser.ts";
import { openKioskScreen } from "../support/browser/kiosk-screen.ts";
import { expandSections, openPortalAsAmelie, tab } from "../support/browser/portal-person.ts";
import { startHall, waitForPricedJobs } from "../support/hall.ts";

const skip = needs("chromium-headless-shell");

test("a print message that needs confirming survives a reload, and shows on other devices and the terminal", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const { page, picture, assertAccessible: accessible } = await openPortalAsAmelie(t, box, { size: "phone" });
  await tab(page, "portal.account").click();
  await expandSections(page, "portal.notices");
  await page.getByRole("combobox", { name: "Document imprimé" }).click();
  await page.getByRole("option", { name: "message à confirmer", exact: true }).click();
  await page.getByRole("heading", { name: "Notifications" }).scrollIntoViewIfNeeded();
  await picture("portal-notices");
  await accessible();
  await tab(page, "portal.to-print").click();
  await printJob(box.ready.ipp, buildCalibrationPdf("Essay"), "amelie", "Rapport");
  await waitForPricedJob(box);
  await page.getByRole("button", { name: /Imprimer 3 pages/ }).click();
  const notice = page.getByText(/Rapport.*est imprimé à hall\s: 3 pages, 0,30\s€/);
  await notice.waitFor();
  await picture("portal-message");
  await accessible();
  await page.reload();
  await notice.waitFor();
  const other = await page.context().newPage();
  await other.goto(box.ready.http);
  await other.getByRole("button", { name: "J'ai lu" }).click();
  await notice.waitFor({ state: "detached" });
  await other.close();

  // The next message also appears at the terminal, and confirming it there removes it from the portal.
  await printJob(box.ready.ipp, buildCalibrationPdf("Essay"), "amelie", "Rapport");
  await waitForPricedJob(box);
  await page.getByRole("button", { name: /Imprimer 3 pages/ }).click();
  await notice.waitFor();
  const {
    shows,
    showsAgain,
    resize,
    press,
    card,
    page: screen,
  } = await openKioskScreen(t, box, { size: sizes.kiosk });
  for (const [size, answer] of [
    [{ width: 480, height: 320 }, "Plus tard"],
    [sizes.kiosk, "J'ai lu"],
  ] as const) {
    const check = isSweep || size === sizes.kiosk ? shows : showsAgain;
    await resize(size);
    await screen.getByRole("heading", { name: /Présentez votre carte/ }).waitFor();
    await card();
    await check(/Rapport.*est imprimé.*0,30/, `message-${size.width}`);
    await press(answer);
    await check("Aucun document à votre nom", `message-over-${size.width}`);
    await press("Quitter");
  }
  await notice.waitFor({ state: "detached" });

  // A message that needs no confirmation is listed under the bell icon.
  const jobNumber = await printJob(box.ready.ipp, buildCalibrationPdf("Letter"), "amelie", "Lettre");
  await waitForPricedJobs(box, 1);
  await box.client.call("DELETE /api/v1/jobs/{job}", {
    params: { job: String(jobNumber) },
    query: { reason: "en double" },
  });
  const bell = page.getByRole("button", { name: "1 message", exact: true });
  await bell.waitFor();
  const messages = page.getByRole("status", { name: "Messages" });
  assert.equal(await messages.textContent(), "");
  await bell.click();
  await messages.getByText(/en double/).waitFor();
  await messages.getByRole("button", { name: "Fermer" }).click();
  await messages.getByText("Aucun message.").waitFor();
});
