// Tests in a browser that the desk suspends a pupil, who resets her forgotten password and then reads the reason.
import assert from "node:assert/strict";
import { test } from "node:test";
import { simpleParser } from "mailparser";
import { startSmtpServer } from "#test/fakes/mail/smtp-server.ts";
import { needs } from "#test/setup/tools.ts";
import { hallConfig } from "../support/box-process.ts";
import { openBrowser, openWindow, browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole, password } from "../support/browser/console.ts";
import { fetchUser, startHall } from "../support/hall.ts";

const skip = needs("chromium-headless-shell");
const params = { login: "amelie" };

test("a suspended pupil resets her password by mail, and reads the reason on her page", {
  skip,
  timeout,
}, async (t) => {
  await using server = await startSmtpServer();
  const config = `${hallConfig}mail: { server: 127.0.0.1, port: ${server.port}, encryption: none, sender: print@school.example }\n`;
  const { box } = await startHall(t, { box: { config } });
  await box.client.call("PUT /api/v1/users/{login}/password", { params, body: { password } });
  await box.client.call("PATCH /api/v1/users/{login}", { params, body: { email: "amelie@school.example" } });

  const desk = await openConsole(t, box, {}, "/admin/accounts/amelie?edit=suspension");
  await desk.page.getByLabel("Motif de la suspension").fill("Tracts dans l'escalier");
  await desk.page.getByLabel("Dernier jour de la suspension").fill("2099-01-15");
  await desk.picture("suspend");
  await desk.page.getByRole("button", { name: "Suspendre" }).click();
  await desk.page.getByText("Compte suspendu jusqu'au 15 janvier 2099 inclus").waitFor();
  await desk.picture("suspended");
  await desk.assertAccessible();

  const { page, picture, assertAccessible } = await openWindow(t, await openBrowser(t), { size: "phone" });
  await page.goto(box.ready.http);
  await page.getByRole("button", { name: "Mot de passe oublié ?" }).click();
  await page.getByLabel("Identifiant ou adresse e-mail").fill("amelie");
  await picture("forgot-password");
  await assertAccessible();
  await page.getByRole("button", { name: "M'envoyer un lien" }).click();
  await page.getByText("un message est en route").waitFor();
  const { text = "" } = await simpleParser((await server.mail()).text);
  await page.goto(new URL(/\/my\/welcome#\S+/.exec(text)?.[0] ?? "", box.ready.http).href);
  await page.getByRole("button", { name: "Se connecter" }).click();
  for (const label of ["Nouveau mot de passe", "Le même, encore une fois"])
    await page.getByLabel(label).fill("trois hérons verts");
  await page.getByRole("button", { name: "Enregistrer et continuer" }).click();
  await page.getByText("Motif : Tracts dans l'escalier").waitFor();
  await picture("portal-suspended");

  await desk.page.getByRole("button", { name: "Lever la suspension" }).click();
  await desk.page.getByText("Amélie : suspension levée.").waitFor();
  assert.equal((await fetchUser(box)).suspension, undefined);
});
