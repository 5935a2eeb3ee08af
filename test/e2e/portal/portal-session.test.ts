// Tests a session that ends while a page is open, and what the next person at that computer then finds.

import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { screenshotFolder } from "#test/setup/pictures.ts";
import { needs } from "#test/setup/tools.ts";
import { say } from "#words/index.ts";
import { printJob } from "../support/box-process.ts";
import { openBrowser, openWindow, browserTestMs as timeout } from "../support/browser/browser.ts";
import {
  expandSections,
  openPortalAsAmelie,
  password,
  signIn,
  tab,
} from "../support/browser/portal-person.ts";
import { takesPictures } from "../support/browser/shared-browser.ts";
import {
  fetchHeldJobs,
  releaseWithCard,
  startHall,
  startHallInOwnProcess,
  waitForPricedJobs,
} from "../support/hall.ts";
import { createJumpingClock } from "../support/jumping-clock.ts";

const skip = needs("chromium-headless-shell");

test("the portal keeps nothing of a session that has ended, and completes a pending deletion on sign-out", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const { page, picture, assertAccessible: accessible } = await openPortalAsAmelie(t, box, { size: "phone" });
  await tab(page, "portal.account").click();
  await expandSections(page, "portal.mine.password");
  await page.getByLabel("Nouveau mot de passe, 8 caractères au moins").fill("half of a new secr");
  const other = await page.context().newPage();
  await other.goto(new URL("/my/account", box.ready.http).href);
  await other.getByRole("button", { name: "Déconnexion" }).click();
  await other.getByRole("heading", { name: "Connexion" }).waitFor();
  await other.close();
  await page.getByText("Votre session est terminée").waitFor();
  await picture("portal-session-ended");
  await accessible();
  assert.doesNotMatch(await page.content(), /am[eé]lie|half of a new secr/i, "nobody reads on");
  await page.getByLabel("Identifiant").fill("amelie");
  await page.getByLabel("Mot de passe", { exact: true }).fill(password);
  await page.getByRole("button", { name: "Se connecter" }).click();
  await page.getByRole("row", { name: /Impression 0 %/ }).waitFor();

  await printJob(box.ready.ipp, buildCalibrationPdf("Essay"), "amelie", "Rapport");
  await waitForPricedJobs(box, 1);
  await tab(page, "portal.to-print").click();
  const card = page.getByRole("article", { name: "Rapport" });
  for (const name of ["Autres actions", "Supprimer"]) await card.getByRole("button", { name }).click();
  await page.getByText("est supprimé").waitFor();
  await tab(page, "portal.account").click();
  await page.getByRole("button", { name: "Déconnexion" }).click();
  await page.getByRole("button", { name: "Se connecter" }).waitFor();
  await untilEqual("the deletion", async () => (await fetchHeldJobs(box)).length, 0);
});

test("at a shared computer reading keeps a session, and a pause leaves only a small window without names", {
  skip: needs("chromium-headless-shell", "faketime"),
  timeout,
}, async (t) => {
  const clock = await createJumpingClock(t);
  const { box } = await startHallInOwnProcess(t, { box: { env: clock.env } });
  await box.client.call("PUT /api/v1/users/{login}/password", {
    params: { login: "amelie" },
    body: { password },
  });
  await printJob(box.ready.ipp, buildCalibrationPdf("Essay"), "amelie", "Lettre à l'infirmière");
  const { page, picture, assertAccessible } = await openWindow(t, await openBrowser(t), {
    size: "desk",
    worker: true,
  });
  await page.clock.install();
  const pass = async (minutes: number): Promise<void> => {
    await clock.forward(box, minutes * 60);
    await page.clock.fastForward(minutes * 60_000);
  };
  await signIn(page, box.ready.http);
  const letter = page.getByRole("article", { name: "Lettre à l'infirmière" });
  await letter.waitFor();
  const small = await page.context().newPage();
  await small.setViewportSize({ width: 380, height: 260 });
  await small.goto(new URL("/my/window", box.ready.http).href);
  await small.getByText("Lettre à l'infirmière").waitFor();
  // Both pages have to report her last input before the clocks move.
  await page.clock.runFor(6_000);

  await pass(13.2);
  const warning = page.getByText(say("fr", "sign-in.ending"));
  await warning.waitFor();
  await picture("portal-session-ending");
  const reported = page.waitForResponse("**/api/v1/session");
  await page.mouse.wheel(0, 10);
  await reported;
  await warning.waitFor({ state: "hidden" });
  await pass(10);
  assert.equal(await page.evaluate<number>("fetch('/api/v1/me/jobs').then(({ status }) => status)"), 200);

  await pass(6);
  await page.getByText("Votre session est terminée").waitFor();
  await picture("portal-session-idle");
  await assertAccessible();
  assert.doesNotMatch(await page.content(), /infirmière|am[eé]lie/i);
  const requests: string[] = [];
  await page.waitForLoadState("networkidle");
  page.on("request", (request) => requests.push(request.url()));
  await page.clock.runFor(120_000);

  await small.getByText(say("fr", "window.idle")).waitFor();
  await releaseWithCard(box);
  await small.getByText(/^Imprimé à/).waitFor();
  if (takesPictures) await small.screenshot({ path: join(screenshotFolder, "small-window-idle.png") });
  assert.match((await small.getByRole("heading").textContent()) ?? "", /^0,30\s€ · 3 pages$/);
  assert.doesNotMatch(await small.content(), /infirmière|am[eé]lie|4,70/i);
  assert.deepEqual(
    requests.filter((url) => url.includes("/api/")),
    [],
    "the page has stopped asking",
  );
});

test("a sign-out that fails says that the session is still open", { skip, timeout }, async (t) => {
  const { box } = await startHall(t);
  const { page, picture } = await openPortalAsAmelie(t, box, { size: "phone" });
  await tab(page, "portal.account").click();
  await page.route(
    "**/api/v1/session",
    (route) => route.fulfill({ status: 409, json: { code: "busy", detail: "" } }),
    { times: 1 },
  );
  const leave = page.getByRole("button", { name: say("fr", "portal.leave") });
  await leave.click();
  await page.getByRole("alert").getByText(say("fr", "portal.leave.failed")).waitFor();
  await picture("portal-sign-out-failed");
  await leave.click();
  await page.getByRole("heading", { name: "Connexion" }).waitFor();
});
