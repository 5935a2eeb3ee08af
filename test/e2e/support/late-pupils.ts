// Adds pupils one by one to the school that the first run has set up, as its office does during the year.
import assert from "node:assert/strict";
import { join } from "node:path";
import type { Page } from "playwright-core";
import type { TestBox } from "./box-process.ts";
import { readText } from "./slip-reader.ts";

async function downloadWith(
  page: Page,
  button: string,
  file: string,
): Promise<{ name: string; text: string }> {
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: button, exact: true }).click();
  await (await download).saveAs(file);
  return { name: (await download).suggestedFilename(), text: readText(file) };
}

export async function addLatePupils(
  { page, picture }: { readonly page: Page; readonly picture: (name: string) => Promise<unknown> },
  { client, data }: TestBox,
): Promise<void> {
  const file = join(data, "late-slip.pdf");
  await page.getByRole("link", { name: "Ajouter une personne" }).click();
  await page.getByLabel("Prénom").fill("Léonie");
  await page.getByLabel("Nom", { exact: true }).fill("Abadie");
  await page.getByText("Une personne de ce nom existe déjà.").waitFor();
  await page.getByLabel("Nom", { exact: true }).fill("D'Œuvray");
  await page.getByRole("combobox", { name: "Classe" }).fill("6e B");
  await page.getByRole("option", { name: "6e B" }).click();
  await page.getByText(/^Sera dans\s: Élèves, 6e B, Sans couleur\.$/).waitFor();
  assert.equal(await page.getByLabel("Identifiant", { exact: true }).inputValue(), "leonie.doeuvray");
  await picture("late-pupil-form");
  const first = await downloadWith(page, "Ajouter et télécharger sa fiche", file);
  assert.equal(first.name, "Fiche - Léonie D'Œuvray.pdf");
  await page.getByText(/a le droit d'imprimer en noir seulement/).waitFor();
  await page.getByText("Pages offertes", { exact: true }).waitFor();
  const lastDay = (await page.getByText(/à utiliser jusqu'au/).textContent())?.match(
    /jusqu'au (.+ \d{4})/,
  )?.[1];
  assert.ok(
    first.text.replaceAll(/\s/g, " ").includes(`jusqu'au ${lastDay?.replaceAll(/\s/g, " ")}.`),
    first.text,
  );
  await picture("late-pupil");
  assert.notEqual((await downloadWith(page, "Refaire sa fiche", file)).text, first.text);

  await client.call("POST /api/v1/users", {
    body: { login: "lina.moreau", name: "Lina Moreau", department: "5e B" },
  });
  await page.goto(new URL("/admin/accounts/lina.moreau", page.url()).href);
  await page.getByText(/^Lina Moreau n'est dans aucun groupe/).waitFor();
  await picture("late-pupil-lacking");
  await page.getByRole("button", { name: "Ajouter à Élèves" }).click();
  await page.getByText("Pages offertes", { exact: true }).waitFor();
  await page.getByText(/dans aucun groupe/).waitFor({ state: "detached" });
}
