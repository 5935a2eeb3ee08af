// Tests the portal in a real browser against a real box: signing in, held jobs, printing, uploading, and the
// account page.

import assert from "node:assert/strict";
import { test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { hasWorker } from "#test/e2e/support/browser/in-page.mjs";
import { untilEqual } from "#test/runner/deadline.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import { say } from "#words/index.ts";
import { printJob, waitForPricedJob } from "../support/box-process.ts";
import { waitForAmount } from "../support/browser/amounts.ts";
import {
  openBrowser,
  openWindow,
  readDownloadText,
  sizes,
  browserTestMs as timeout,
} from "../support/browser/browser.ts";
import {
  expandSections,
  openPortalAsAmelie,
  password,
  sharePortal,
  signIn,
  tab,
} from "../support/browser/portal-person.ts";
import {
  fetchHeldJobs,
  fetchUser,
  restartBoxProcess,
  startHallInOwnProcess,
  waitForEndedJobs,
  waitForScreen,
} from "../support/hall.ts";

const skip = needs("window");
const shared = sharePortal({ size: "phone" });

test("on a phone a user sees a priced job, changes its copies, prints it and finds it in the history", {
  skip,
  timeout,
}, async () => {
  const { box, printer, page, picture, assertAccessible: accessible } = await shared();
  await page.setViewportSize(sizes.phone);
  await printJob(box.ready.ipp, buildCalibrationPdf("Essay"), "amelie", "Rapport de stage");
  await waitForPricedJob(box);
  await waitForAmount(page.getByRole("button", { name: /Imprimer 3 pages à hall · 0,30/ }));
  await picture("portal-waiting");
  await accessible();
  await page.getByRole("button", { name: "Options d'impression" }).click();
  await page.getByLabel("Exemplaires").fill("2");
  await waitForAmount(page.getByRole("button", { name: /Imprimer 6 pages à hall · 0,60/ }));
  await picture("portal-change");
  await page.getByRole("button", { name: /Imprimer 6 pages/ }).click();
  await page.getByText(say("fr", "portal.to-print.none")).waitFor();
  await waitForEndedJobs(box);
  assert.equal(printer.paper.length, 6);
  await waitForAmount(page.getByText("4,40 €"));
  await printJob(box.ready.ipp, buildCalibrationPdf("Essay"), "amelie", "Sent meanwhile");
  await page.getByText("Sent meanwhile").waitFor({ timeout: 5_000 });
  await page.getByRole("button", { name: "Autres actions" }).click();
  await page.getByRole("button", { name: "Supprimer" }).click();
  await page.getByText("est supprimé").waitFor();
  await page.getByRole("button", { name: "Annuler" }).click();
  await page.getByRole("button", { name: "Autres actions" }).click();
  await page.getByRole("button", { name: "Supprimer" }).click();
  await page.getByText("est supprimé").waitFor();
  await picture("portal-deleted");
  await page.reload();
  await untilEqual("the deletion", async () => (await fetchHeldJobs(box)).length, 0);
  await page.getByText(say("fr", "portal.to-print.none")).waitFor();
  await picture("portal-empty");
  await tab(page, "portal.history").click();
  await page.getByText("Rapport de stage").waitFor();
  await waitForAmount(page.getByText("4 pages en noir et blanc A4 à 0,05 € : 0,20 €"));
  await picture("portal-history");
  await accessible();
  const [prints] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", { name: "Télécharger en CSV" }).click(),
  ]);
  const jobs = (await readDownloadText(prints)).trim().split("\r\n");
  assert.ok(
    jobs.some((line) => /;Rapport de stage;hall;\d+;;0,6;0$/.test(line)),
    jobs.join("\n"),
  );
  await page.getByLabel("Titre, imprimante").fill("nulle part");
  await page.getByText("Aucun résultat.").waitFor();
  await page.getByText("Compte", { exact: true }).click();
  await page.getByText("débit").first().waitFor();
  await picture("portal-statement");
  await accessible();
  const [file] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", { name: "Télécharger en CSV" }).click(),
  ]);
  const lines = (await readDownloadText(file)).trim().split("\r\n");
  assert.match(lines[1] ?? "", /;débit;Rapport de stage;hall;6;;-0,6;0;4,4$/);
  assert.equal(lines.length, 3, "a head, a charge, a top-up");
  await tab(page, "portal.account").click();
  await page.getByRole("row", { name: /Impression 100 %/ }).waitFor();
  await waitForAmount(page.getByText("6 feuilles", { exact: true }));
  await picture("portal-use");
  await accessible();
});

test("on the portal's account page a user generates a new sign-in code, and picks a language that persists after a reload", {
  skip,
  timeout,
}, async () => {
  const { box, page, picture, assertAccessible: accessible } = await shared();
  await page.setViewportSize(sizes.desk);
  await tab(page, "portal.account").click();
  await page.getByText("Ce que vous avez imprimé").waitFor();
  await picture("portal-account", true);
  if (isSweep) await accessible();
  await expandSections(page, "portal.mine", "portal.secrets", "portal.cards");
  if (isSweep) await accessible();
  await page.getByRole("button", { name: "Nouveau code" }).click();
  const codeText = (await page.getByText(/^Votre nouveau code\s: \d{5}$/).textContent()) ?? "";
  await page.getByText("Vous avez déjà un code.").waitFor();
  await page.getByLabel("Adresse e-mail").fill("amelie@ecole.example");
  await page.getByRole("button", { name: "Enregistrer" }).click();
  await page.getByText("Carte se terminant par EE").waitFor();
  await page.getByRole("button", { name: "Lire ma carte" }).click();
  await page.getByText("Présentez votre carte au lecteur").waitFor();
  await box.client.call("POST /api/v1/terminals/{terminal}/card", {
    params: { terminal: "hall" },
    body: { number: "BADCAFE5" },
  });
  await page.getByText("Une carte se terminant par E5 vient d'être lue").waitFor();
  await waitForScreen(box, /Confirm it on your page/);
  await page.getByRole("heading", { name: "Mes cartes" }).scrollIntoViewIfNeeded();
  await picture("portal-card-read");
  await accessible();
  await page.getByLabel("Garder aussi l'ancienne carte").check();
  await page.getByRole("button", { name: "Oui, c'est la mienne" }).click();
  await page.getByText("Carte se terminant par E5").waitFor();
  await page.getByRole("button", { name: "Supprimer la carte" }).first().click();
  await page.getByRole("button", { name: "Oui, supprimer" }).click();
  await page.getByText("Carte se terminant par EE").waitFor({ state: "detached" });
  assert.deepEqual([(await fetchUser(box)).cards, (await fetchUser(box)).code], [1, true]);
  await page.getByRole("heading", { name: "Code et PIN" }).scrollIntoViewIfNeeded();
  await picture("portal-secrets");
  await page.reload();
  await expandSections(page, "portal.mine", "portal.secrets");
  await page.getByText("Vous avez déjà un code.").waitFor();
  assert.equal(await page.getByText(codeText).count(), 0, "shown once");
  await page.getByLabel("Langue", { exact: true }).selectOption("en");
  await page.getByRole("heading", { name: "What you printed" }).waitFor();
  await page.reload();
  await page.getByRole("heading", { name: "What you printed" }).waitFor();
  await page.getByRole("link", { name: "Printers" }).click();
  await page.getByRole("heading", { name: "Printers" }).waitFor();
  await picture("portal-printers");
  await accessible();
  // Switch back to French, because other tests share this window and account.
  await page
    .getByRole("navigation")
    .getByRole("link", { name: say("en", "portal.account") })
    .click();
  await page.getByRole("heading", { name: say("en", "portal.mine"), exact: true }).click();
  await page.getByLabel("Language", { exact: true }).selectOption("fr");
  await page.getByText("Ce que vous avez imprimé").waitFor();
});

test("signing in to the portal over HTTPS sets Secure cookies, which do not sign the user in over plain HTTP", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async (t) => {
  const { box } = await startHallInOwnProcess(t, { box: { args: ["--https", "127.0.0.1:0"] } });
  const url = box.ready.https ?? "";
  assert.match(url, /^https:/);
  await box.client.call("PUT /api/v1/users/{login}/password", {
    params: { login: "amelie" },
    body: { password },
  });
  const {
    page,
    picture,
    assertAccessible: accessible,
  } = await openWindow(t, await openBrowser(t), {
    size: "phone",
    ignoreCertificate: true,
  });
  await signIn(page, url);
  await page.getByText(say("fr", "portal.to-print.none")).waitFor();
  const cookies = await page.context().cookies();
  assert.deepEqual(
    cookies.map(({ name, secure, httpOnly, sameSite }) => [name, secure, httpOnly, sameSite]).sort(),
    [
      ["__Host-quoin-known", true, true, "Strict"],
      ["__Host-quoin-session", true, true, "Strict"],
    ],
  );
  await printJob(box.ready.ipp, buildCalibrationPdf("Essay"), "amelie", "Heard at once");
  await page.getByText("Heard at once").waitFor({ timeout: 5_000 });
  await page.goto(box.ready.http);
  await page.getByRole("heading", { name: "Connexion" }).waitFor();
  await picture("sign-in");
  await accessible();
  await page.getByLabel("Identifiant").fill("amelie");
  await page.getByLabel("Mot de passe", { exact: true }).fill("wrong");
  await page.getByRole("button", { name: "Se connecter" }).click();
  assert.match((await page.getByRole("alert").textContent()) ?? "", /Identifiant ou mot de passe incorrect/);
});

test("the portal reports a box restart, keeps its content and catches up afterwards", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async (t) => {
  const { box } = await startHallInOwnProcess(t);
  await printJob(box.ready.ipp, buildCalibrationPdf("Essay"), "amelie", "Before");
  const { page, picture } = await openPortalAsAmelie(t, box, { size: "phone", worker: true });
  await page.getByText("Before").waitFor();
  await page.waitForFunction(hasWorker);
  await page.reload();
  await page.getByText("Before").waitFor();
  await box.stop();
  await page.getByText("Connexion perdue.").waitFor();
  await picture("portal-lost");
  await page.getByText("Before").waitFor();
  await page.reload();
  await page.getByText("Le boîtier ne répond pas").waitFor();
  await picture("portal-lost-reloaded");
  const life = await restartBoxProcess(t, box.data, { args: ["--http", new URL(box.ready.http).host] });
  await page.getByText("Before").waitFor();
  await printJob(life.ready.ipp, buildCalibrationPdf("Essay"), "amelie", "After");
  await page.getByText("After").waitFor({ timeout: 10_000 });
});
