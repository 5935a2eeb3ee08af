// Tests a session that expires while a portal page is open. The page says that the session has expired. It
// hides the text that the user had typed, and shows it again if the same user signs in.

import assert from "node:assert/strict";
import { test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { printJob } from "../support/box-process.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { expandSections, openPortalAsAmelie, password, tab } from "../support/browser/portal-person.ts";
import { fetchHeldJobs, startHall, waitForPricedJobs } from "../support/hall.ts";

const skip = needs("chromium-headless-shell");

test("the portal keeps typed text across an expired session, and completes a pending deletion on sign-out", {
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
  assert.equal(await page.getByText("Ce que vous avez imprimé").isVisible(), false, "nobody reads on");
  assert.equal(await page.getByLabel("Identifiant").inputValue(), "amelie");
  await page.getByLabel("Mot de passe", { exact: true }).fill(password);
  await page.getByRole("button", { name: "Se connecter" }).click();
  await page.getByText("Ce que vous avez imprimé").waitFor();
  assert.equal(
    await page.getByLabel("Nouveau mot de passe, 8 caractères au moins").inputValue(),
    "half of a new secr",
  );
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
