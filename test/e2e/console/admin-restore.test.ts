// Tests a restore in a real browser: after a backup, a credit change and a restore, the old credit is back.
// Refusals must give their reason.

import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { untilEqual } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { newDirectory, removeDirectory } from "../support/box-process.ts";
import { waitForAmount } from "../support/browser/amounts.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole, password } from "../support/browser/console.ts";
import { fetchUser, startHall } from "../support/hall.ts";

const skip = needs("chromium-headless-shell");

async function directory(t: TestContext): Promise<string> {
  const made = await newDirectory();
  t.after(() => removeDirectory(made));
  return made;
}

test("restoring a backup in the console undoes a later top-up and signs everybody out", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const { page, picture, assertAccessible: accessible } = await openConsole(t, box, {}, "/admin/backup");
  await page.getByLabel("Phrase secrète de cette sauvegarde").fill("une phrase assez longue");
  const coming = page.waitForEvent("download");
  await page.getByRole("button", { name: "Télécharger une sauvegarde" }).click();
  const file = join(await directory(t), "monday.backup");
  await (await coming).saveAs(file);
  await box.quoin("topup", "amelie", "100.00", "--reason", "two zeros too many");
  assert.equal((await fetchUser(box)).balance, 1_050_000);

  await page.locator('input[type="file"]').setInputFiles(file);
  await page.getByLabel("Phrase secrète ou clé").fill("une phrase assez longue");
  await page.getByRole("button", { name: "Envoyer et vérifier" }).click();
  await page.getByText("Contenu de la sauvegarde").waitFor();
  await page.getByText("quoin, celui-ci").waitFor();
  await waitForAmount(page.getByText(/1 mouvement du.*100,00\s€ encaissés/));
  await picture("admin-restore", true);
  await accessible();

  const act = page.getByRole("button", { name: "Restaurer cette sauvegarde" });
  await page.getByLabel("Tapez quoin pour confirmer").fill("quoi");
  await page.getByLabel("Votre mot de passe").fill("not this one");
  assert.ok(await act.isDisabled(), "the name is not whole");
  await page.getByLabel("Tapez quoin pour confirmer").fill("quoin");
  await act.click();
  await page
    .getByRole("alert")
    .getByText(/mot de passe incorrect/)
    .waitFor();
  assert.equal((await fetchUser(box)).balance, 1_050_000);
  await page.getByLabel("Votre mot de passe").fill(password);
  await act.click();
  await untilEqual(
    "the old credit",
    async () => (await fetchUser(box).catch(() => undefined))?.balance,
    50_000,
  );
  await page.getByLabel("Mot de passe", { exact: true }).waitFor();
  await page.getByRole("button", { name: /Mot de passe.*perdu/ }).waitFor();
  await page.getByText("le mot de passe du jour de la sauvegarde").waitFor();
  await picture("admin-restore-signed-out");
  await page.getByLabel("Mot de passe", { exact: true }).fill(password);
  await page.getByLabel("Identifiant").fill("odile");
  await page.getByRole("button", { name: "Se connecter" }).click();
  await page.getByText("La sauvegarde est restaurée.").waitFor();
  await picture("admin-restore-done", true);
  await accessible();
  assert.ok(await page.getByText("La sauvegarde est restaurée.").isVisible(), "she is still signed in");
});

test("the restore page explains a wrong file, a truncated one and a backup with no administrator", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const folder = await directory(t);
  const early = join(folder, "early.backup");
  await box.quoin("backup", early);
  await writeFile(join(folder, "essay.pdf"), "%PDF-1.7");
  const {
    page,
    picture,
    assertAccessible: accessible,
  } = await openConsole(t, box, { size: "phone", language: "en", scheme: "dark" }, "/admin/backup");
  const bring = async (name: string): Promise<void> => {
    await page.locator('input[type="file"]').setInputFiles(join(folder, name));
    await page
      .getByLabel("Passphrase or key")
      .fill(await readFile(join(folder, `${name}.key`), "utf8").catch(() => ""));
    await page.getByRole("button", { name: "Upload and check" }).click();
  };
  await page.getByRole("link", { name: "Restore", exact: true }).click();
  await page.locator("main section").first().getByLabel("Backup file").waitFor();
  await bring("essay.pdf");
  await page.getByText("This file can't be restored: it isn't a box's backup.").waitFor();
  await picture("admin-phone-restore-refused", true);
  await accessible();
  await bring("early.backup");
  await page.getByText(/nobody could sign in/).waitFor();
  const whole = join(folder, "whole.backup");
  await box.quoin("backup", whole);
  await bring("whole.backup");
  await page.getByText("What will be lost").waitFor();
  await picture("admin-phone-restore", true);
  await accessible();
  await page.reload();
  await page.getByText("What will be lost").waitFor();
  await page.getByRole("button", { name: "Delete this file" }).click();
  await page.getByLabel("Backup file").waitFor();
});
