// Tests the way from a secretary's list to a pupil who is signed in: slips on the command line and in the console.
import assert from "node:assert/strict";
import { readFile, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { ask } from "#test/daemon/http/safeguards-fixture.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import { openBrowser, openWindow, browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { startHall } from "../support/hall.ts";
import { readQrCode, readText } from "../support/slip-reader.ts";

const pupils = isSweep ? 3_000 : 300;

test(`a list of ${pupils} names becomes accounts and password slips, and a pupil signs in with one`, {
  skip: needs("pdftoppm"),
}, async (t) => {
  const { box } = await startHall(t);
  const [list, pdf, second] = ["list.csv", "slips.pdf", "second.pdf"].map((name) => join(box.data, name)) as [
    string,
    string,
    string,
  ];
  const letters = (n: number): string => [...String(n)].map((digit) => "bcdfghjklm"[Number(digit)]).join("a");
  const rows = Array.from(
    { length: pupils },
    (_, n) => `MARTIN${letters(n).toUpperCase()};Léa;6${"ABCDEFGHIJ"[n % 10]}`,
  );
  await writeFile(list, ["Nom;Prénom;Classe", ...rows].join("\n"));
  await assert.rejects(box.quoin("import", list, "--slips", join(box.data, "nowhere/slips.pdf")));
  const { id, added, slips } = await box.quoin("import", list, "--slips", pdf);
  assert.deepEqual([added, slips], [pupils, { given: pupils, skipped: [], file: pdf }]);
  assert.equal((await stat(pdf)).mode & 0o777, 0o600);
  const text = readText(pdf);
  const pages = text.split("\f").slice(0, -1);
  assert.equal(pages.length, 10 * Math.ceil(pupils / 10 / 8));
  for (const page of pages) assert.equal(new Set(page.match(/\b6[A-J]\b/g)).size, 1, "one class a page");
  const printed = [...text.matchAll(/Login\s+(\S+)\s+First password\s+(\S+)\s+Code at the printer\s+(\d+)/g)];
  assert.deepEqual(
    [1, 2, 3].map((part) => new Set(printed.map((slip) => slip[part])).size),
    [pupils, pupils, pupils],
  );

  const kept = await readFile(pdf);
  await assert.rejects(box.quoin("import", list, "--slips", pdf));
  assert.deepEqual(await readFile(pdf), kept);
  assert.equal(Object((await box.quoin("import", list, "--slips", second))["slips"]).given, 0);
  const enter = ([, login, password]: readonly string[] = []) =>
    ask({ url: box.ready.http }, "POST /session", { login, password });
  assert.equal((await enter(printed.at(-1))).json.mustChangePassword, true);
  assert.equal(
    (await box.quoin("slips", "--department", "6J", "--again", "--pdf", second))["given"],
    pupils / 10,
  );
  assert.deepEqual([(await enter(printed.at(-1))).status, (await enter(printed[0])).status], [401, 200]);
  assert.deepEqual(await box.quoin("import", "--undo", String(id)), { undone: pupils, kept: 0 });
});

test("the console prints password handouts after a user import, and a phone signs in with a handout's QR code", {
  skip: needs("chromium-headless-shell", "pdftoppm", "zbarimg"),
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const { page, picture, assertAccessible } = await openConsole(t, box, {}, "/admin/accounts");
  await page.getByRole("button", { name: "Importer une liste", exact: true }).click();
  await page.getByLabel("Ou collez une liste").fill("Nom;Prénom;Classe\nROUX;Inès;6A");
  await page.getByRole("button", { name: "Lire la liste", exact: true }).click();
  await page.getByRole("button", { name: "Importer, puis donner fiches ou liens", exact: true }).click();
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", { name: "Télécharger 1 fiche", exact: true }).click(),
  ]);
  const file = join(box.data, "slips.pdf");
  await download.saveAs(file);
  await page.getByText("1 fiche est téléchargée.").waitFor();
  await picture("slips-given");

  const link = readQrCode(file);
  const phone = await openWindow(t, await openBrowser(t), { size: "phone" });
  await phone.page.goto(link);
  await phone.page.getByRole("heading", { name: "Bienvenue", exact: true }).waitFor();
  await phone.page.reload();
  const press = phone.page.getByRole("button", { name: "Se connecter", exact: true });
  await press.waitFor();
  await phone.picture("slips-welcome");
  await press.click();
  await phone.page.getByLabel("Nouveau mot de passe", { exact: true }).fill("trois hérons verts");
  await phone.page.getByLabel("Le même, encore une fois", { exact: true }).fill("trois hérons verts");
  await phone.picture("slips-choose");
  await phone.assertAccessible();
  await phone.page.getByRole("button", { name: "Enregistrer et continuer", exact: true }).click();
  await phone.page.getByText("En attente de votre premier document").waitFor();
  assert.ok(readText(file).includes(`${new URL(link).origin}/me\n`));
  await phone.page.goto(link);
  await press.click();
  await phone.page.getByText("Cette fiche ou ce lien a déjà servi").waitFor();

  await page.goto(new URL("/admin/accounts/ines.roux", box.ready.http).href);
  await page.getByRole("button", { name: "Donner une fiche ou un lien", exact: true }).click();
  await page.getByRole("checkbox", { name: /\(ines\.roux\)$/ }).check();
  await page.getByRole("button", { name: "Télécharger 1 fiche", exact: true }).waitFor();
  await picture("slips-reset");
  await assertAccessible();

  await page.goto(new URL("/admin/accounts", box.ready.http).href);
  for (const name of [/ines\.roux/, /amelie/])
    await page.getByRole("row", { name }).getByRole("checkbox").check();
  await page.getByRole("button", { name: "Fiches et liens", exact: true }).click();
  await page.getByRole("checkbox", { name: /\(ines\.roux\)$/ }).check();
  await page.getByRole("button", { name: "Télécharger 2 fiches", exact: true }).waitFor();
  await page.setViewportSize({ width: 390, height: 844 });
  await picture("slips-selection");
});
