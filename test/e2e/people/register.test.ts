// Tests self-registration in a browser with the code from a real mail, after an administrator has tested the
// mail settings.
import assert from "node:assert/strict";
import { test } from "node:test";
import { startSmtpServer } from "#test/fakes/mail/smtp-server.ts";
import { needs } from "#test/setup/tools.ts";
import { openBrowser, openWindow, browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole, password } from "../support/browser/console.ts";
import { fetchUser, startHall } from "../support/hall.ts";

const skip = needs("chromium-headless-shell");

test("a student creates an account with a code sent by mail", { skip, timeout }, async (t) => {
  await using server = await startSmtpServer();
  const { box } = await startHall(t);
  const {
    page,
    picture,
    assertAccessible: accessible,
  } = await openConsole(t, box, {}, "/admin/mail?settings=mail");
  await page.getByLabel("Serveur de messagerie", { exact: true }).fill("127.0.0.1");
  await page.getByLabel("Port du serveur de messagerie").fill(String(server.port));
  await page.getByLabel("Adresse d'expéditeur").fill("print@school.example");
  const values = { "mail.encryption": "none", "registration.open": "true" };
  await box.client.call("PATCH /api/v1/settings", { body: { values } });
  await page.getByRole("button", { name: "Enregistrer" }).click();
  await page.getByLabel("Envoyer un essai à").fill("odile@school.example");
  await page.getByRole("button", { name: "Envoyer un e-mail d'essai" }).click();
  await page.getByText("E-mail envoyé à odile@school.example.").waitFor();
  await picture("mail-settings");
  await accessible();

  const student = await openWindow(t, await openBrowser(t), { size: "phone" });
  await student.page.goto(box.ready.http);
  await student.page.getByRole("button", { name: "Créer un compte" }).click();
  const dialog = student.page.getByRole("dialog");
  await dialog.getByLabel("Nom").fill("Zoé Lambert");
  await dialog.getByLabel("Adresse e-mail").fill("zoe@school.example");
  await dialog.getByLabel("Identifiant").fill("zoe");
  await student.picture("register");
  await student.assertAccessible();
  await dialog.getByRole("button", { name: "M'envoyer un code" }).click();
  const { text } = await server.mail(({ to }) => to.includes("zoe@school.example"));
  await dialog.getByLabel("Code reçu par e-mail").fill(/: (\d{6})\./.exec(text)?.[1] ?? "");
  await dialog.getByLabel("Nouveau mot de passe").fill(password);
  await student.picture("register-code");
  await dialog.getByRole("button", { name: "Créer mon compte" }).click();
  await student.page.getByRole("link", { name: "Compte et crédit" }).waitFor();
  assert.equal((await fetchUser(box, "zoe")).email, "zoe@school.example");
});
