// Tests lists without logins in the console and on the command line: columns chosen by hand, namesakes, and a source.
import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import { mainBoxOf } from "../support/box-process.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { moveTo, shareConsole } from "../support/browser/shared-console.ts";
import { shareHall } from "../support/hall.ts";

const skip = needs("chromium-headless-shell");
const shared = shareHall();
const consoleOn = shareConsole(shared);

test("a pasted user list with no header row is imported once the administrator says what each column holds", {
  skip,
  timeout,
}, async () => {
  const { box } = await shared();
  const { page, picture, assertAccessible } = await consoleOn("/admin/accounts");
  const choose = async (label: string, option: string): Promise<void> => {
    await page.getByRole("combobox", { name: label, exact: true }).click();
    await page.getByRole("option", { name: option, exact: true }).click();
  };
  const paste = async (list: string): Promise<void> => {
    await page.getByLabel("Ou collez une liste").fill(list);
    await page.getByRole("button", { name: "Lire la liste" }).click();
  };
  const pictures = async (name: string): Promise<void> => {
    await picture(name, true);
    if (!isSweep) return;
    await assertAccessible();
    await page.setViewportSize({ width: 390, height: 844 });
    await picture(`${name}-phone`, true);
    await page.setViewportSize({ width: 1280, height: 800 });
  };
  await page.getByRole("button", { name: "Importer une liste" }).click();
  await paste("Léa;Martin;6A\nLéa;Martin;5A\nPaul;Roux;6A");
  await page.getByText("Indiquez les colonnes du nom et du prénom").waitFor();
  await page.getByRole("button", { name: "Télécharger un fichier modèle" }).waitFor();
  await pictures("any-list-columns");
  await choose("Colonne 1", "Prénom");
  await choose("Colonne 2", "Nom");
  await page.getByRole("region", { name: "Homonymes" }).getByText("lea.martin2").waitFor();
  await page.getByRole("combobox", { name: "Groupe pour toute la liste" }).fill("eleves");
  await pictures("any-list-namesakes");
  await page.getByRole("button", { name: "Importer 3 personnes" }).click();
  await page.getByText("3 ajoutées, 0 modifiées.").waitFor();
  assert.partialDeepStrictEqual(await box.quoin("user", "show", "lea.martin2"), {
    department: "5A",
    groups: ["eleves"],
  });

  await moveTo(page, "/admin/school-year");
  await paste("Nom;Prénom;Classe\nMARTIN;Léa;5B\nMARTIN;Léa;4B\nROUX;Paul;5B");
  await page.getByRole("combobox", { name: "Groupe", exact: true }).fill("eleves");
  await page.getByRole("button", { name: "Voir ce qui change" }).click();
  await page.getByLabel("Ligne 2 · Léa MARTIN, 5B").selectOption("lea.martin");
  await page.getByText("Modifiées : 3").waitFor();
  await pictures("any-list-year");
});

test("a new school year takes its leavers' last day without an hour, stops at a half-typed or past day, and asks before its undo", {
  skip,
  timeout,
}, async () => {
  const { box } = await shared();
  await box.client.call("POST /api/v1/users", { body: { login: "leaver", name: "Jean Le Goff" } });
  await box.client.call("PATCH /api/v1/users/{login}", {
    params: { login: "leaver" },
    body: { groups: ["terminale"] },
  });
  const { page, picture } = await consoleOn("/admin/school-year");
  await page.getByLabel("Ou collez une liste").fill("login;classe\nstayer;TLE");
  await page.getByRole("button", { name: "Lire la liste" }).click();
  await page.getByRole("combobox", { name: "Groupe", exact: true }).fill("terminale");
  const lastDay = page.getByLabel("Les partants restent jusqu'au");
  const look = page.getByRole("button", { name: "Voir ce qui change" });
  const begin = page.getByRole("button", { name: "Faire la rentrée" });
  await look.click();
  await page.getByText("Départs : 0").waitFor();

  await lastDay.pressSequentially("0909");
  await page.getByRole("heading", { level: 1 }).click();
  await page.getByText("Complétez la date ou l'heure").waitFor();
  await begin.click();
  assert.equal(await page.evaluate<string>("document.activeElement.type"), "date");
  await picture("year-half-typed", true);
  await page.setViewportSize({ width: 390, height: 844 });
  await picture("year-half-typed-phone", true);
  await page.setViewportSize({ width: 1280, height: 800 });

  await lastDay.fill("2020-09-09");
  await page.getByText(/Choisissez demain ou plus tard/).waitFor();
  assert.deepEqual([await look.isDisabled(), await begin.count()], [true, 0]);
  await picture("year-past-day", true);

  await lastDay.fill("2099-09-09");
  await look.click();
  await page.getByText("Départs : 1").waitFor();
  await page.getByText(/Jean Le Goff.*aucune annulation ne les fait revenir/).waitFor();
  await begin.click();
  await page.getByText(/La rentrée est faite/).waitFor();
  const { endsAt } = await box.quoin("user", "show", "leaver");
  const { zone } = await box.client.call("GET /api/v1/overview", {});
  assert.equal(new Date(Number(endsAt)).toLocaleString("sv", { timeZone: zone }), "2099-09-10 00:00:00");

  await box.client.call("DELETE /api/v1/users/{login}", { params: { login: "leaver" }, query: {} });
  await page.getByRole("button", { name: "Tout annuler" }).click();
  await picture("year-undo-asked", true);
  await page.getByRole("button", { name: "Annuler l'import" }).click();
  await page.getByText(/Compte déjà fermé.*Jean Le Goff \(leaver\)/).waitFor();
  await picture("year-undone", true);
});

test("the console previews how a synced user list is read before importing it", {
  skip,
  timeout,
}, async () => {
  const { box } = await shared();
  const { page, picture } = await consoleOn("/admin/sources");
  // Only a main box takes in a directory's file.
  const main = mainBoxOf(box);
  if (main !== box) await page.goto(new URL("/admin/sources", main.ready.http).href);
  await page.getByRole("button", { name: "Ajouter un annuaire" }).click();
  await page.getByRole("dialog").getByText("Liste", { exact: true }).click();
  await page.getByRole("textbox", { name: "Nom", exact: true }).fill("pronote");
  const buffer = Buffer.from("Élèves;Né(e) le;Classe de rattachement\nNOIR Zoé;24/03/2015;6C\n");
  await page.locator("input[type=file]").setInputFiles({ name: "eleves.csv", mimeType: "text/csv", buffer });
  await page.getByText("Liste reconnue : Pronote.").waitFor();
  await picture("any-list-source", true);
  await page.getByRole("button", { name: "Utiliser cette liste" }).click();
  await page
    .getByRole("region", { name: "Dernière lecture" })
    .getByText(/^1 ajoutées/)
    .waitFor();
  assert.equal((await main.quoin("user", "show", "zoe.noir"))["department"], "6C");
});

test("the command line writes an import template, and creates 300 accounts from names and classes", async () => {
  const { box } = await shared();
  const file = join(box.data, "model.csv");
  await box.quoin("import", "--model", file);
  assert.match(await readFile(file, "utf8"), /First name|Prénom/);
  const letter = (n: number): string => String.fromCharCode(65 + n);
  const rows = Array.from(
    { length: 300 },
    (_, i) => `NOM${letter(i % 25)}${letter(Math.floor(i / 25))};Éva;3${letter(i % 10)}`,
  );
  await writeFile(file, ["Nom;Prénom;Classe", ...rows].join("\r\n"), "latin1");
  assert.partialDeepStrictEqual(await box.quoin("import", file, "--group", "troisieme"), {
    added: 300,
    refused: [],
  });
  assert.partialDeepStrictEqual(await box.quoin("user", "show", "eva.nomba"), {
    department: "3B",
    groups: ["troisieme"],
  });
  assert.equal((await box.quoin("import", file, "--dry-run"))["unchanged"], 300);
});
