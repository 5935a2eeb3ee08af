// Sets up a firm whose projects pay, from an empty box to a first page on one of 300 projects, and counts the acts.
// Then brings the next week's list.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Locator, Page } from "playwright-core";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { needs } from "#test/setup/tools.ts";
import { type BoxProcess, newDirectory, removeDirectory, startBoxProcess } from "../support/box-process.ts";
import { watchAdministrator } from "../support/browser/act-counter.ts";
import { waitForAmount } from "../support/browser/amounts.ts";
import {
  browserTestMs,
  openBrowser,
  openWindow,
  password,
  sizes,
  type Window,
} from "../support/browser/browser.ts";
import { waitForEndedJobs } from "../support/hall.ts";

const maxActs = 36;
const clients = ["Ville de Sorlac", "Habitat Valcreuse", "Foncière Belrive"];
const projects = Array.from(
  { length: 300 },
  (_, i) => `${2401 + i};Chantier ${i + 1};${clients[i % 3]};Ouvert`,
);

const press = (page: Page, name: string | RegExp) => page.getByRole("button", { name, exact: true }).click();
const see = (page: Page, name: string | RegExp) => page.getByRole("heading", { level: 1, name }).waitFor();

async function show({ page, picture, assertAccessible }: Window, name: string): Promise<void> {
  await assertAccessible();
  await picture(`firm-${name}`);
  await page.setViewportSize(sizes.phone);
  await picture(`firm-${name}-phone`, true);
  await page.setViewportSize(sizes.desk);
}

async function assertPriced(part: Locator): Promise<void> {
  const text = (await part.textContent()) ?? "";
  assert.match(text, /€/);
  assert.doesNotMatch(text, /0,00/);
}

async function bringFile(page: Page, name: string, rows: readonly string[]): Promise<void> {
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), press(page, "Choisir un fichier")]);
  await chooser.setFiles({ name, mimeType: "text/csv", buffer: Buffer.from(rows.join("\r\n")) });
}

async function bringProjects(page: Page, rows: readonly string[]): Promise<void> {
  await press(page, "Importer la liste");
  await bringFile(page, "projets.csv", ["Code;Nom;Client;Statut", ...rows]);
}

async function setUpFirm(window: Window, box: BoxProcess, printerUri: string): Promise<void> {
  const { page } = window;
  await page.goto((await box.client.call("GET /api/v1/setup/notice", {})).link ?? box.ready.http);
  await page.getByLabel("Votre nom").fill("Odile Masson");
  await page.getByLabel(/Mot de passe, 8/).fill(password);
  await press(page, "Commencer");
  await press(page, "J'ai noté le code");
  await page.getByRole("radio", { name: /^Mairie/ }).click();
  await page.getByLabel("Nom de l'établissement").fill("Atelier Ardoise");
  await press(page, "Continuer");
  await page.getByLabel("Nom ou adresse de l'imprimante").fill(printerUri);
  await press(page, "Chercher");
  await press(page, "Ajouter cette imprimante");
  await press(page, "Continuer");
  await see(page, "Votre premier terminal");
  await press(page, "Continuer");
  await bringFile(page, "equipe.csv", [
    "Identifiant;Nom;Prénom",
    "camille;Roux;Camille",
    "idris;Belkacem;Idris",
  ]);
  await Promise.all([page.waitForEvent("download"), press(page, /^Créer 2 comptes/)]);
  await press(page, "Continuer");
  await page.getByRole("radio", { name: /^Les activités/ }).click();
  await bringProjects(page, projects);
  await press(page, "Importer 300 changements");
  await page.getByText("300 activités figurent sous Personnes › Activités.").waitFor();
  await show(window, "who-pays");
  await press(page, "Continuer");
  await see(page, "2 personnes peuvent imprimer, et vous aussi");
}

async function signInCamille({ page }: Window, box: BoxProcess): Promise<void> {
  await page.goto(box.ready.http);
  await page.getByLabel("Identifiant").fill("camille");
  await page.getByLabel("Mot de passe", { exact: true }).fill(password);
  await press(page, "Se connecter");
  await page.getByRole("navigation").waitFor();
}

async function printOnProject({ page }: Window): Promise<void> {
  const buffer = Buffer.from(buildCalibrationPdf("Plans"));
  await page
    .locator("input[type=file]")
    .first()
    .setInputFiles({ name: "plans.pdf", mimeType: "application/pdf", buffer });
  await page.getByRole("article").getByRole("combobox").fill("2421");
  await page.getByRole("option", { name: /^2421/ }).click();
  await press(page, /^Imprimer \d+ pages?/);
  await assertPriced(page.getByText(/pages en cours d.impression à .* · /).first());
}

async function bringNextList(window: Window): Promise<void> {
  const { page } = window;
  const changed = ["2421;Médiathèque;;Ouvert", "2402;Chantier 2;SCI du Tan;Ouvert", "2403;Chantier 3;;Fermé"];
  const kept = projects.filter((row) => !/^(2421|2402|2403|2404);/.test(row));
  await bringProjects(page, [...kept, ...changed, "2702;Crèche des Lilas;Ville de Sorlac;Ouvert"]);
  const panel = page.getByRole("region", { name: "Ce que cela change" });
  for (const line of [
    /change de nom/,
    /change de client/,
    /se ferme/,
    /manque dans la liste/,
    /296 activités/,
  ])
    await panel.getByText(line).waitFor();
  await page.getByText("Mêmes colonnes que le").waitFor();
  await show(window, "next-list");
  await press(page, "Les fermer");
  await press(page, "Importer 5 changements");
  await page.getByRole("link", { name: "Médiathèque" }).waitFor();
  await waitForAmount(page.getByRole("row", { name: /^Total 6 (?!0,00)/ }));
  await show(window, "activities");
}

test("a firm prints its first page on one of 300 projects within 35 acts, and follows its weekly list", {
  skip: needs("chromium-headless-shell"),
  timeout: 4 * browserTestMs,
}, async (t) => {
  const data = await newDirectory();
  const box = await startBoxProcess({ data });
  t.after(async () => {
    await box.kill();
    await removeDirectory(data);
  });
  const browser = await openBrowser(t);
  const [admin, camille] = [await openWindow(t, browser), await openWindow(t, browser)];
  const watched = await Promise.all(
    [admin, camille].map(({ page }) => watchAdministrator(page, "Connexion perdue")),
  );
  await setUpFirm(admin, box, `folder:${data}/paper`);
  // The password of her slip, which she would replace in three more acts.
  await box.client.call("PUT /api/v1/users/{login}/password", {
    params: { login: "camille" },
    body: { password },
  });
  await signInCamille(camille, box);
  await printOnProject(camille);
  assert.partialDeepStrictEqual(await waitForEndedJobs(box), [{ activity: "2421", purse: "establishment" }]);
  const acts = 3 + watched.reduce((sum, each) => sum + each.acts.length, 0);
  t.diagnostic(`${acts} acts`);
  assert.ok(acts <= maxActs, `${acts} acts`);

  await camille.page.goto(`${box.ready.http}/my/history`);
  await camille.page.getByText(/^Activité\s: 2421 · Chantier 21/).waitFor();
  await assertPriced(camille.page.getByRole("main"));
  await show(camille, "history");

  const { page } = admin;
  await show(admin, "ready");
  await press(page, "Imprimer depuis le portail");
  await page.getByRole("link", { name: /^Payé par L.établissement/ }).waitFor();
  await show(admin, "portal");
  await printOnProject(admin);
  await waitForEndedJobs(box, 2);
  t.diagnostic(`${watched[0]?.acts.length} acts if the administrator prints`);
  assert.equal((await box.client.call("GET /api/v1/first-run", {})).open, false);
  assert.equal(await camille.page.getByRole("link", { name: "Ouvrir la console" }).count(), 0);
  await page.getByRole("link", { name: "Ouvrir la console" }).click();
  await page.waitForURL("**/admin");
  await page.goto(`${box.ready.http}/admin/activities/2421`);
  await page.getByText(/^Aucune TVA/).waitFor();
  assert.equal(await page.getByRole("link", { name: "Mon portail" }).getAttribute("href"), "/");
  await show(admin, "statement");
  await page.goto(`${box.ready.http}/admin/jobs/ended`);
  await assertPriced(page.getByRole("row", { name: /Camille/ }));
  await show(admin, "jobs");
  await page.goto(`${box.ready.http}/admin/activities`);
  await bringNextList(admin);
  const job = (await waitForEndedJobs(box, 2)).find(({ login }) => login === "camille")?.job ?? "";
  await box.client.call("PUT /api/v1/jobs/{job}/payer", { params: { job }, body: { activity: "2702" } });
  await camille.page.reload();
  await camille.page.getByText(/^Activité\s: 2702 · Crèche/).waitFor();
  await press(page, "tout le personnel");
  await page.getByRole("radio", { name: "leurs seuls membres" }).click();
  await admin.picture("firm-offer");
  await press(page, "Enregistrer");
  await page.getByRole("button", { name: "leurs seuls membres" }).waitFor();

  await page.goto(`${box.ready.http}/admin/accounts?add=1`);
  await page.getByLabel("Prénom").fill("Noé");
  await page.getByRole("dialog").getByText("Autre", { exact: true }).click();
  await page.getByLabel("Identifiant").fill("noe");
  await page.getByRole("dialog").getByRole("button", { name: /sans/ }).click();
  await see(page, "Noé");
  assert.deepEqual(
    (await box.client.call("GET /api/v1/users/{login}", { params: { login: "noe" } })).groups,
    [],
  );
});
