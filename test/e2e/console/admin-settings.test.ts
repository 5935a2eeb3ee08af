// Tests the console's settings in a real browser: natural input formats, errors next to the field,
// persistence across a reload, and effect after a restart.
import assert from "node:assert/strict";
import { test } from "node:test";
import { startSmtpServer } from "#test/fakes/mail/smtp-server.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import { findPair } from "../support/box-pair.ts";
import { sizes, browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { moveTo, shareConsole } from "../support/browser/shared-console.ts";
import { shareHall, startHall } from "../support/hall.ts";

const skip = needs("window");
const shared = shareHall();
const consoleOn = shareConsole(shared);

test("the settings page searches, validates and saves settings, which apply after a restart", {
  skip,
  timeout,
}, async () => {
  const { box } = await shared();
  const { page, picture, assertAccessible: accessible } = await consoleOn("/admin/settings");
  await page.goto(`${box.ready.http}/admin/settings/advanced`);
  await page.getByRole("link", { name: "Ports et chiffrement" }).waitFor();
  await picture("admin-settings-advanced");
  await page.getByLabel("Chercher un réglage").fill("e");
  await page.getByText("À modifier dans quoin.yaml:4.").waitFor();
  await page.getByLabel("Chercher un réglage").fill("duree garde");
  await page.getByRole("link", { name: "Durée de garde", exact: true }).waitFor();
  await page.goto(`${box.ready.http}/admin/settings?q=spool.holdHours`, { waitUntil: "networkidle" });
  await page.locator('[data-setting="spool.holdHours"] input:focus').fill("demain");
  await page.reload({ waitUntil: "networkidle" });
  await page.getByRole("button", { name: "Enregistrer", exact: true }).click();
  await page
    .getByText(/^Valeur attendue\s: une durée de 1\sh à 365\sj, avec son unité\. Par exemple\s: 7\sj/)
    .waitFor();
  await picture("admin-settings-refused");
  await accessible();
  await page.getByLabel("Durée de garde", { exact: true }).fill("2 jours");
  // Another administrator saves first.
  await box.client.call("PATCH /api/v1/settings", {
    body: { values: { "spool.holdHours": "36 h", "spool.maxBytes": "30 GB" } },
  });
  await page.getByRole("button", { name: "Enregistrer", exact: true }).click();
  await page.getByText(/vient de modifier «\sDurée de garde\s»/).waitFor();
  await page.getByText(/Valeur actuelle\s: 36\sh/).waitFor();
  await picture("admin-settings-conflict");
  await page.getByRole("button", { name: "Enregistrer", exact: true }).click();
  await page.getByText("modifié par Odile Marchand").waitFor();
  await moveTo(page, "/admin/settings/advanced");
  await page.getByRole("button", { name: "Redémarrer maintenant" }).click();
  await page.getByText("Prend effet après un redémarrage").waitFor({ state: "detached" });
  await moveTo(page, "/admin/security");
  await page.locator("#roles").getByRole("link", { name: "Odile Marchand" }).waitFor();
  assert.equal(await page.locator("#roles").getByRole("link").count(), 1);
  await picture("admin-settings-saved");
  if (isSweep) await accessible();
  await page.getByRole("link", { name: /^Modifier\s: Durée de garde$/ }).click();
  await page.getByRole("button", { name: /Revenir à la valeur par défaut/ }).click();
  await page.getByRole("link", { name: /^Modifier\s: Durée de garde$/ }).waitFor();
  assert.equal(await page.getByText("modifié par Odile Marchand").count(), 0);
});

if (isSweep)
  test("the settings page passes the accessibility check on a phone, in dark mode, in English", {
    skip,
    timeout,
  }, async (t) => {
    const { box } = await startHall(t);
    const {
      page,
      picture,
      assertAccessible: accessible,
    } = await openConsole(
      t,
      box,
      { size: "phone", language: "en", scheme: "dark" },
      "/admin/settings?q=spool.maxDocumentBytes",
    );
    await page.getByLabel("Largest document", { exact: true }).fill("1.5 GB");
    await picture("admin-phone-settings");
    await accessible();
  });

test("the mail test's result survives a reload, and each server can be tested separately", {
  skip,
  timeout,
}, async () => {
  const { box } = await shared();
  await using server = await startSmtpServer();
  const off = await startSmtpServer();
  await off[Symbol.asyncDispose]();
  const values = {
    "mail.server": "127.0.0.1",
    "mail.port": String(off.port),
    "mail.encryption": "none",
    "mail.sender": "print@school.example",
    "mail.second.server": "127.0.0.1",
    "mail.second.port": String(server.port),
    "mail.second.encryption": "none",
  };
  await box.client.call("PATCH /api/v1/settings", { body: { values } });
  const { page, picture, assertAccessible: accessible } = await consoleOn("/admin/settings");
  const card = page.getByRole("article", { name: "Messagerie" });
  await card.getByText("Pas encore").waitFor();
  await page.getByRole("button", { name: "Tout tester" }).click();
  await server.mail();
  await card.getByText("E-mail envoyé à print@school.example.").waitFor();
  await page.reload();
  await card.getByText(/^Réussi/).waitFor();
  await page
    .getByRole("listitem")
    .filter({ hasText: "Numérisation" })
    .getByRole("link", { name: "Activer" })
    .waitFor();
  await picture("admin-services");
  await accessible();
  await card.getByRole("link", { name: "Corriger" }).click();
  const tryServer = async (n: number): Promise<void> => {
    await page.getByLabel("Envoyer un essai à").nth(n).fill("amelie@school.example");
    await page.getByRole("button", { name: "Envoyer un e-mail d'essai" }).nth(n).click();
  };
  await tryServer(0);
  await page.getByRole("alert").getByText("le serveur de messagerie ne répond pas").waitFor();
  await tryServer(1);
  await page.getByText("E-mail envoyé à amelie@school.example.").waitFor();
  await picture("admin-settings-mail", true);
  if (isSweep) await accessible();
});

test("/admin/system redirects to the box's console page, whose heading shows the new name when the box is renamed", {
  skip,
  timeout,
}, async () => {
  const { page, picture, assertAccessible } = await consoleOn("/admin/system");
  await page.waitForURL(/\/admin\/boxes\/./);
  await page.getByText(/^Démarré, en version/).waitFor();
  await picture("admin-box");
  await assertAccessible();
  const save = page.getByRole("button", { name: "Enregistrer", exact: true });
  // A box of a cluster has its name among the facts of its page.
  if (findPair((await shared()).box.data)) {
    await page.getByRole("button", { name: /^Modifier\W+Nom\W*$/ }).click();
    await page.getByRole("textbox", { name: "Nom", exact: true }).fill("annexe");
    await save.click();
    await page.getByRole("heading", { level: 1, name: "annexe" }).waitFor();
  } else {
    await page.getByRole("link", { name: "Renommer le boîtier" }).click();
    await page.getByRole("link", { name: /^Modifier\s: Nom du boîtier/ }).click();
    await page.getByLabel("Nom du boîtier", { exact: true }).fill("annexe");
    await save.click();
    await page.locator('[data-setting="box.name"]').getByText("annexe").waitFor();
  }
  await moveTo(page, "/admin/system");
  await page.getByRole("heading", { level: 1, name: "annexe" }).waitFor();
  await page.setViewportSize(sizes.phone);
  await page.emulateMedia({ colorScheme: "dark" });
  await picture("admin-box-phone");
  await moveTo(page, "/admin/settings");
  await page.getByRole("article", { name: "Connexion" }).waitFor();
  await picture("admin-services-phone");
});

test("a disabled service has no tab in the console, but its URL still opens it", {
  skip,
  timeout,
}, async () => {
  const { page } = await consoleOn("/admin/scans");
  const tab = page.getByRole("link", { name: "Numérisations", exact: true });
  await tab.waitFor();
  await page.getByRole("link", { name: "Documents", exact: true }).click();
  await tab.waitFor({ state: "detached" });
});
