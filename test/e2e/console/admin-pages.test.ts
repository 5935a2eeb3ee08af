// Tests the console in unusual conditions: missing permissions, signed out elsewhere, another language, a
// phone, and many users.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Browser } from "playwright-core";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import { addPerson, printJob, waitForPricedJob } from "../support/box-process.ts";
import { waitForAmount } from "../support/browser/amounts.ts";
import {
  openBrowser,
  openWindow,
  readDownloadText,
  browserTestMs as timeout,
} from "../support/browser/browser.ts";
import { addAdministrator, openConsole, params, password, submitSignIn } from "../support/browser/console.ts";
import { shareConsole } from "../support/browser/shared-console.ts";
import { shareHall } from "../support/hall.ts";

const skip = needs("chromium-headless-shell");
const shared = shareHall();
const consoleOn = shareConsole(shared);

test("the console asks a signed-out user to sign in again, and tells a demoted one why access ended", {
  skip,
  timeout,
}, async () => {
  const { box } = await shared();
  const { page } = await consoleOn();
  await page.getByRole("heading", { name: "Bonjour Odile Marchand" }).waitFor();
  await box.client.call("PATCH /api/v1/users/{login}", { params, body: { roles: [] } });
  await page.getByText("cette page est réservée aux administrateurs").waitFor();
  await box.client.call("PATCH /api/v1/users/{login}", { params, body: { roles: ["administrator"] } });
  await page.reload();
  await page.getByRole("heading", { name: "Bonjour Odile Marchand" }).waitFor();
  await page.context().clearCookies();
  // The page refetches only when something changes, so add a user to make it notice that its session is gone.
  await addPerson(box, { login: "yann", name: "Yann", card: "04FFEE22" });
  await page.getByRole("heading", { name: "Connexion" }).waitFor();
});

test("the console's user list is searched on the server, sorted, kept in the URL and exported", {
  skip,
  timeout,
}, async () => {
  const { box } = await shared();
  await addPerson(box, { login: "zoe", name: "=Zoé;1", card: "04FFEE11" });
  for (let n = 0; n < 120; n++)
    await box.client.call("POST /api/v1/users", { body: { login: `eleve${n}`, name: `Élève ${n}` } });
  const { page, picture, assertAccessible: accessible } = await consoleOn("/admin/accounts");
  await page.getByRole("button", { name: "Afficher la suite" }).waitFor();
  await picture("admin-accounts");
  await accessible();
  await page.getByLabel("Filtrer la liste").fill("zo");
  await page.getByRole("link", { name: "=Zoé;1" }).waitFor();
  await page.getByRole("link", { name: "Amélie" }).waitFor({ state: "detached" });
  assert.match(page.url(), /[?&]q=zo$/);
  const [file] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", { name: "Télécharger en CSV" }).click(),
  ]);
  const text = await readDownloadText(file);
  assert.match(text, /^\uFEFFNom;État;Pages restantes;Identifiant;/);
  assert.match(
    text,
    /"'=Zoé;1";Peut imprimer;[^;]*;zoe;;;5;0;/,
    "what a spreadsheet would run is inert, and an amount is a number",
  );
  assert.match(text, /;Argent personnel;Crédit offert;[^;]+\r\n.*;5;0;Oui\r\n/);
  await page.getByLabel("Filtrer la liste").fill("nobody of that name");
  await page.getByText("Aucun résultat.").waitFor();
});

test("a user without a role is refused the console and pointed to the portal", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await shared();
  await addAdministrator(box);
  await box.client.call("PUT /api/v1/users/{login}/password", {
    params: { login: "amelie" },
    body: { password },
  });
  const { page, picture, assertAccessible: accessible } = await openWindow(t, await openBrowser(t), {});
  await page.goto(new URL("/admin/accounts", box.ready.http).href);
  await submitSignIn(page, "amelie");
  await page.getByText("Amélie, cette page est réservée aux administrateurs.").waitFor();
  await picture("admin-not-yours");
  if (isSweep) await accessible();
  await page.getByRole("link", { name: "Aller à mes impressions" }).click();
  await page.getByText("Envoyez un document pour l'imprimer.").waitFor();
});

test("the console remembers the chosen language", { skip, timeout }, async (t) => {
  const { box } = await shared();
  const { page } = await openConsole(t, box, { language: "en" }, "/admin/accounts/amelie?tab=statement");
  await waitForAmount(page.getByRole("cell", { name: "+€5.00" }));
  const choices = [
    ["Français", "Relevé"],
    ["English", "Statement"],
    ["Français", "Relevé"],
  ] as const;
  for (const [language, heading] of isSweep ? choices : choices.slice(0, 1)) {
    await page.getByText(language).first().click();
    await page.getByRole("link", { name: heading, exact: true }).waitFor();
    await page.reload();
    await page.getByRole("link", { name: heading, exact: true }).waitFor();
  }
  // On another device set to English, both the page's text and the messages that come from the box must be in
  // English.
  const other = await openWindow(t, page.context().browser() as Browser, { language: "en" });
  await other.page.goto(new URL("/admin", box.ready.http).href);
  await submitSignIn(other.page, params.login, "en");
  await other.page.getByRole("heading", { name: "Bonjour Odile Marchand" }).waitFor();
  const finding = other.page.getByText("pas sécurisée");
  const more = other.page.getByRole("button", { name: /^Voir (l.autre|les \d+ autres)/ });
  await finding.or(more).first().waitFor();
  for (const button of await more.all()) await button.click();
  await finding.waitFor();
});

test("on a phone the console's menu is in a drawer, and table rows become cards", {
  skip,
  timeout,
}, async () => {
  const { box } = await shared();
  await printJob(box.ready.ipp, buildCalibrationPdf("Essay"), "amelie", "Rapport de stage");
  await waitForPricedJob(box);
  const { page, picture, assertAccessible: accessible } = await consoleOn("/admin", "phone");
  await page.getByRole("heading", { name: "Bonjour Odile Marchand" }).waitFor();
  await page.getByText("prête").waitFor();
  await picture("admin-phone-home");
  await page.getByRole("button", { name: "Pages de la console" }).click();
  await page
    .getByRole("dialog")
    .getByRole("link", { name: /^Impressions/ })
    .waitFor();
  await picture("admin-phone-menu");
  await accessible();
  await page
    .getByRole("dialog")
    .getByRole("link", { name: /^Impressions/ })
    .click();
  await page.getByRole("link", { name: "Rapport de stage" }).waitFor();
  await picture("admin-phone-jobs");
});
