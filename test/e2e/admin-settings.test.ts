// Tests the console's settings in a real browser: natural input formats, errors next to the field,
// persistence across a reload, and effect after a restart.
import { test } from "node:test";
import { startSmtpServer } from "../fakes/smtp-server.ts";
import { isSweep } from "../runner/sweeps.ts";
import { needs } from "../setup/tools.ts";
import { browserTestMs as timeout } from "./browser.ts";
import { openConsole } from "./console.ts";
import { shareHall, startHall } from "./hall.ts";
import { shareConsole } from "./shared-console.ts";

const skip = needs("chromium-headless-shell");
const shared = shareHall();
const consoleOn = shareConsole(shared);

test("settings are found, typed, refused, kept over a reload, saved, and in effect after a restart", {
  skip,
  timeout,
}, async () => {
  const { box } = await shared();
  const { page, picture, assertAccessible: accessible } = await consoleOn("/admin/settings");
  await page.getByRole("button", { name: "Avancé" }).click();
  await page.getByText("À modifier dans quoin.yaml:4.").waitFor();
  await picture("admin-settings");
  if (isSweep) await accessible();
  await page.getByLabel("Chercher un réglage").fill("duree garde");
  await page.getByLabel("Durée de garde", { exact: true }).fill("demain");
  await page.getByText("pas encore enregistré", { exact: true }).waitFor();
  await page.reload();
  await page.getByRole("button", { name: "Enregistrer", exact: true }).click();
  await page
    .getByText(/^Valeur attendue\s: une durée de 1\sh à 365\sj, avec son unité\. Par exemple\s: 24\sh/)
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
  await page.getByText("modifié par odile").waitFor();
  await page.getByRole("button", { name: "Redémarrer maintenant" }).click();
  await page.getByText("Prend effet après un redémarrage").waitFor({ state: "detached" });
  await picture("admin-settings-saved");
  if (isSweep) await accessible();
  await page.getByRole("button", { name: /Durée de garde.*Revenir à la valeur par défaut/ }).click();
  await page.getByRole("button", { name: "Enregistrer", exact: true }).click();
  await page.getByText("modifié par odile").waitFor({ state: "detached" });
});

if (isSweep)
  test("on a phone, at night, in English", { skip, timeout }, async (t) => {
    const { box } = await startHall(t);
    const {
      page,
      picture,
      assertAccessible: accessible,
    } = await openConsole(
      t,
      box,
      { size: "phone", language: "en", scheme: "dark" },
      "/admin/settings?q=documents",
    );
    await page.getByLabel("Largest document").fill("1.5 GB");
    await page.getByText("1 setting is not saved yet.").waitFor();
    await picture("admin-phone-settings");
    await accessible();
  });

test("each mail server has a test of its own: one that is off says so, and the next one sends", {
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
  const { page, picture, assertAccessible: accessible } = await consoleOn("/admin/settings?q=messagerie");
  const groupOf = (heading: string) =>
    page.locator("section").filter({ has: page.getByRole("heading", { name: heading, exact: true }) });
  const tryServer = async (heading: string): Promise<void> => {
    await groupOf(heading).getByLabel("Envoyer un essai à").fill("amelie@school.example");
    await groupOf(heading).getByRole("button", { name: "Envoyer un e-mail d'essai" }).click();
  };
  await tryServer("E-mail");
  await groupOf("E-mail").getByText("le serveur de messagerie ne répond pas").first().waitFor();
  await tryServer("Deuxième serveur de messagerie");
  await page.getByText("E-mail envoyé à amelie@school.example.").waitFor();
  await picture("admin-settings-mail", true);
  if (isSweep) await accessible();
  await server.mail();
});
