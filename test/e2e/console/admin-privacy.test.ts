// Tests personal data in the browser: retention periods, a user's own export, erasing a user, and importing
// credit from another product.

import assert from "node:assert/strict";
import { test } from "node:test";
import { money } from "#domain/money/money.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import { waitForAmount } from "../support/browser/amounts.ts";
import { readDownloadText, browserTestMs as timeout } from "../support/browser/browser.ts";
import { expandSections, openPortalAsAmelie, tab } from "../support/browser/portal-person.ts";
import { moveTo, shareConsole } from "../support/browser/shared-console.ts";
import { fetchUser, shareHall, startHall } from "../support/hall.ts";

const skip = needs("chromium-headless-shell");
const shared = shareHall();
const consoleOn = shareConsole(shared);

test("an administrator shortens how long titles are kept, downloads a person's data, and erases them once they are paid out", {
  skip,
  timeout,
}, async () => {
  const { box } = await shared();
  const { page, picture, assertAccessible: accessible } = await consoleOn("/admin/security#privacy");
  await page.getByRole("button", { name: /Titres des documents/ }).click();
  await page.getByLabel("Titres des documents").fill("7");
  await picture("admin-privacy");
  await accessible();
  await page.getByRole("button", { name: "Enregistrer", exact: true }).click();
  await page.getByText(/^7\sjours$/).waitFor();
  assert.equal((await box.client.call("GET /api/v1/privacy", {})).titles, 7);
  const papers = [
    ["Déclaration d'accessibilité", "État de conformité : non conforme"],
    ["Fiche de registre et modèle d'analyse d'impact", "Mesures de sécurité"],
  ] as const;
  for (const [link, heading] of papers) {
    const [paper] = await Promise.all([
      page.waitForEvent("popup"),
      page.getByRole("link", { name: link, exact: true }).click(),
    ]);
    await paper.getByRole("heading", { name: heading }).waitFor();
    await paper.close();
  }

  await moveTo(page, "/admin/accounts/amelie?tab=data");
  const [file] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("link", { name: "Télécharger ses données" }).click(),
  ]);
  assert.equal(file.suggestedFilename(), "amelie.html");
  assert.match(await readDownloadText(file), /Données personnelles d&#39;Amélie|Personal data of Amélie/);
  await page.getByRole("button", { name: "Effacer cette personne" }).click();
  await waitForAmount(page.getByText("Remboursez d'abord les 5,00 € restants."));
  const paidOut = { amount: money(-(await fetchUser(box)).balance), reason: "remboursé" };
  await box.client.call("POST /api/v1/users/{login}/adjustments", {
    params: { login: "amelie" },
    once: "paid-out-1",
    body: paidOut,
  });
  await page.getByLabel("Tapez amelie pour effacer").fill("amelie");
  await picture("admin-erase");
  await page.getByRole("button", { name: "Effacer Amélie" }).click();
  await page.getByText("Effacement terminé.").waitFor();
  await picture("admin-erased");
  await assert.rejects(fetchUser(box), /amelie/);
});

test("credit imported from Gespage shows totals before and after, and is granted once", {
  skip,
  timeout,
}, async () => {
  const { box } = await shared();
  const { page, picture, assertAccessible: accessible } = await consoleOn("/admin/accounts", "phone");
  await page.getByRole("button", { name: "Importer une liste" }).click();
  await page
    .getByLabel("Ou collez une liste")
    .fill("Nom;Nom affiché;Crédit\nkarim;Karim Benali;12,50\nines;Inès Roux;7,50");
  await page.getByRole("button", { name: "Lire la liste" }).click();
  await page.getByRole("radio", { name: "Reprendre" }).waitFor();
  assert.ok(
    await page.getByRole("button", { name: "Importer 2 personnes" }).isDisabled(),
    "the page asks first",
  );
  await page.getByRole("radio", { name: "Reprendre" }).check();
  await page.getByText("Après l'import").waitFor();
  assert.equal(await page.getByText("20,00 €").count(), 3, "listed, due and after");
  await picture("admin-import-credit");
  if (isSweep) await accessible();
  await page.getByRole("button", { name: "Importer 2 personnes" }).click();
  await waitForAmount(page.getByText("Crédit de ces personnes : 0,00 € avant, 20,00 € maintenant."));
  assert.equal((await fetchUser(box, "karim")).balance, 125_000);
});

test("a person downloads their own data from the portal", { skip, timeout }, async (t) => {
  const { box } = await startHall(t);
  const { page, picture, assertAccessible: accessible } = await openPortalAsAmelie(t, box, { size: "phone" });
  await tab(page, "portal.account").click();
  await expandSections(page, "portal.data");
  await page.getByText("Les titres des documents sont supprimés après 30 jours.").waitFor();
  await picture("portal-data");
  await accessible();
  const [file] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("link", { name: "Télécharger mes données" }).click(),
  ]);
  const text = await readDownloadText(file);
  assert.ok(
    text.includes('"login":"amelie"') && !text.includes("$scrypt"),
    "data as JSON, without hashes of secrets",
  );
});
