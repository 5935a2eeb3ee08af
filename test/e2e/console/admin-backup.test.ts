// Tests the backup and about pages in a real browser: the downloaded backup must restore the box.
import assert from "node:assert/strict";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { runQuoin } from "#test/daemon/cli/quoin.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import { newDirectory, removeDirectory } from "../support/box-process.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { moveTo } from "../support/browser/shared-console.ts";
import { fetchUser, restartBoxProcess, startHall, startHallInOwnProcess } from "../support/hall.ts";

const skip = needs("chromium-headless-shell");

test("`quoin restore` brings back a user's account from an encrypted backup downloaded in the console", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHallInOwnProcess(t);
  const { page, picture, assertAccessible: accessible } = await openConsole(t, box, {}, "/admin/backup");
  await page.getByLabel("Phrase secrète de cette sauvegarde").fill("une phrase assez longue");
  const coming = page.waitForEvent("download");
  await page.getByRole("button", { name: "Télécharger une sauvegarde" }).click();
  const download = await coming;
  assert.match(download.suggestedFilename(), /^quoin-\d{4}-\d\d-\d\d\.backup$/);
  await page.getByText(/Sauvegarde terminée\s: quoin-/).waitFor();
  await picture("admin-backup", true);
  await accessible();
  const data = await newDirectory();
  t.after(() => removeDirectory(data));
  const file = join(data, "taken");
  await download.saveAs(file);
  assert.match(await readFile(file, "latin1"), /^\{"quoin":"sealed".*\nend of quoin backup\n$/s);
  await page.getByRole("link", { name: "Version et licence" }).click();
  await page.getByText(box.data).waitFor();
  await page.getByRole("button", { name: "Afficher la liste" }).click();
  await page.getByRole("cell", { name: "fastify", exact: true }).waitFor();
  await picture("admin-about");
  await accessible();
  const before = await fetchUser(box);
  await box.stop();
  assert.equal(
    (await runQuoin(["restore", file, "--data", data], { input: "une phrase assez longue\n" })).code,
    0,
  );
  assert.deepEqual(await fetchUser(await restartBoxProcess(t, data)), before);
});

test("turning on nightly backups in the console shows their key and writes a first backup to the chosen folder", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const folder = await newDirectory();
  t.after(() => removeDirectory(folder));
  const { page, picture, assertAccessible: accessible } = await openConsole(t, box, {}, "/admin/backup");
  const typed = page.getByLabel("Dossier des sauvegardes");
  await typed.fill(join(folder, "nas"));
  await page.getByRole("button", { name: "Sauvegarder chaque nuit" }).click();
  await page.getByText("ce dossier n'existe pas sur le boîtier").waitFor();
  await typed.fill(folder);
  await page.getByRole("button", { name: "Sauvegarder chaque nuit" }).click();
  await page.getByText(/^([A-Z0-9]{6}-){4}[A-Z0-9]{6}$/).waitFor();
  await page.getByText(/^Dernière sauvegarde/).waitFor();
  assert.match(
    (await readdir(folder)).filter((name) => name.endsWith(".backup")).join(),
    /^quoin-\d{4}-\d\d-\d\d\.backup$/,
  );
  const last = String(await page.getByText(/\.backup, /).textContent());
  assert.match(last, /^\S+, \d+\sko, dans \S+$/, "no count, since the box does not list the folder");
  await picture("admin-nightly-backup", true);
  if (isSweep) await accessible();
  await removeDirectory(folder);
  await page.getByRole("button", { name: "Sauvegarder maintenant" }).click();
  await page.getByText("Branchez le disque, ou choisissez un autre dossier.").waitFor();
  await page.setViewportSize({ width: 390, height: 844 });
  await picture("admin-phone-nightly-backup", true);
  if (isSweep) await accessible();
  await page.getByRole("button", { name: "Désactiver" }).click();
  await page.getByRole("button", { name: "Sauvegarder chaque nuit" }).waitFor();
});

if (isSweep)
  test("the backup page passes the accessibility check on a phone, in dark mode, in English", {
    skip,
    timeout,
  }, async (t) => {
    const { box } = await startHall(t);
    const {
      page,
      picture,
      assertAccessible: accessible,
    } = await openConsole(t, box, { size: "phone", language: "en", scheme: "dark" }, "/admin/about");
    await page.getByText("Free space").waitFor();
    await picture("admin-phone-about", true);
    await accessible();
    await moveTo(page, "/admin/backup");
    await page.getByRole("button", { name: "Download a backup" }).waitFor();
    await picture("admin-phone-backup", true);
    await accessible();
  });
