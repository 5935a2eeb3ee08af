// Tests the console in a real browser against a real box: setup, users and their credit, jobs and search.

import assert from "node:assert/strict";
import { test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import { addPerson, printJob, removeDirectory, until } from "../support/box-process.ts";
import { waitForAmount } from "../support/browser/amounts.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole, openConsolePage } from "../support/browser/console.ts";
import { moveTo, shareConsole } from "../support/browser/shared-console.ts";
import { fetchHeldJobs, fetchUser, shareHall, startHall, waitForPricedJobs } from "../support/hall.ts";
import { startHostedBox } from "../support/hosted-box.ts";
import { chooseRareAct, editFact, openRecordTab, saveFact } from "../support/records.ts";

const skip = needs("window");
const shared = shareHall();
const consoleOn = shareConsole(shared);

test("the console sets up a printer, a queue and a terminal with its screen on an empty box", {
  skip,
  timeout,
}, async (t) => {
  const [box, printer] = await Promise.all([startHostedBox(), startFakePrinter()]);
  t.after(async () => {
    await box.stop();
    await printer.close();
    await removeDirectory(box.data);
  });
  const { page, picture, assertAccessible: accessible } = await openConsole(t, box);
  await page.getByRole("heading", { name: "Bonjour Odile Marchand" }).waitFor();
  await page.getByText("Personne n'a encore dit qui paie.").waitFor();
  await picture("admin-home-empty");
  await accessible();

  await page.goto(new URL("/admin/prices?add=1", box.ready.http).href);
  await page.getByLabel("La page en noir, A4").fill("0,05");
  await page.getByLabel("La page en couleur, A4").fill("0,2");
  await page.getByLabel("A3", { exact: true }).fill("2");
  // The form's example price: 8 black pages at 0.05 and 2 colour pages at 0.20. It costs double in A3.
  await waitForAmount(page.getByText("0,80 €", { exact: true }));
  await waitForAmount(page.getByText("En A3 : 1,60 €"));
  await page.getByRole("button", { name: "Ajouter un groupe" }).click();
  await page.getByPlaceholder("Groupe").fill("personnel");
  await page.getByLabel("Coefficient pour personnel").fill("0,5");
  await waitForAmount(page.getByText("Pour personnel : 0,40 €"));
  await page.getByLabel("TVA (%)").fill("5,5");
  await picture("admin-price-form");
  await accessible();
  await page.getByRole("dialog").getByRole("button", { name: "Ajouter un tarif" }).click();
  await waitForAmount(page.getByRole("cell", { name: "0,20 €" }));
  const [price] = (await box.client.call("GET /api/v1/prices", {})).prices;
  assert.deepEqual([price?.groups, price?.vat], [{ personnel: 500 }, 55]);
  await picture("admin-prices");
  if (isSweep) await accessible();

  await openConsolePage(page, "Appareils", "Imprimantes");
  await page.getByText("Aucune imprimante pour l'instant.").waitFor();
  await picture("admin-printers-empty");
  if (isSweep) await accessible();
  await page.getByRole("button", { name: "Ajouter une imprimante" }).click();
  await page.getByLabel("Nom", { exact: true }).fill("hall");
  await page.getByLabel("Adresse", { exact: true }).fill(printer.uri);
  await page.getByRole("dialog").getByRole("button", { name: "Ajouter une imprimante" }).click();
  await page.getByRole("heading", { level: 1, name: "hall" }).waitFor();
  await page.getByText("prête").waitFor();
  await picture("admin-printer");
  if (isSweep) await accessible();
  await openConsolePage(page, "Appareils", "Imprimantes");
  await waitForAmount(page.getByRole("cell", { name: /0,05 € \/ 0,20 €/ }));

  await page.goto(new URL("/admin/queues", box.ready.http).href);
  await page.getByRole("button", { name: "Ajouter une file" }).click();
  await page.getByLabel("Nom", { exact: true }).fill("ecole");
  await page.getByRole("combobox", { name: "Imprimantes" }).click();
  await page.getByRole("option", { name: "hall" }).click();
  await page.keyboard.press("Tab");
  await picture("admin-queue-form");
  if (isSweep) await accessible();
  await page.getByRole("dialog").getByRole("button", { name: "Ajouter une file" }).click();
  await page.getByText("/ipp/print/ecole").waitFor();
  await picture("admin-queues");
  if (isSweep) await accessible();
  await page.getByRole("link", { name: "ecole" }).click();
  await page.getByRole("dialog").getByRole("button", { name: "Retirer" }).click();
  await page.getByText("La file ecole est retirée.").waitFor();
  await picture("admin-undo");
  await page.getByRole("button", { name: "Annuler" }).click();
  await page.getByText("/ipp/print/ecole").waitFor();

  await openConsolePage(page, "Appareils", "Imprimantes");
  await page.getByRole("button", { name: "Ajouter une imprimante" }).click();
  await page.getByLabel("Nom", { exact: true }).fill("cdi");
  await page.getByLabel("Adresse", { exact: true }).fill(printer.uri);
  await page.getByRole("dialog").getByRole("button", { name: "Ajouter une imprimante" }).click();
  await page.getByRole("heading", { level: 1, name: "cdi" }).waitFor();
  const queue = (await box.client.call("GET /api/v1/queues", {})).queues.find((each) => each.default);
  assert.deepEqual(queue?.printers, ["hall", "cdi"], "a second printer is of use at once");

  await openConsolePage(page, "Appareils");
  await page.getByRole("link", { name: "Terminal", exact: true }).click();
  await page.getByRole("button", { name: "Lier un écran" }).click();
  assert.match(await page.getByLabel("Adresse de l'écran").inputValue(), /^http.*\/kiosk#.{20,}/);
  await picture("admin-terminal");
  if (isSweep) await accessible();
  await page.getByRole("button", { name: "Délier" }).click();
  await page.getByText("Aucun écran pour l'instant.").waitFor();
  await page.getByRole("dialog").getByRole("button", { name: "Fermer" }).click();

  await openConsolePage(page, "Accueil");
  await page.getByText("prête").first().waitFor();
  await picture("admin-home");
  if (isSweep) await accessible();
});

test("the console adds a user, gives credit, a card and a code, and closes the account", {
  skip,
}, async () => {
  const { box } = await shared();
  const { page, picture, assertAccessible: accessible } = await consoleOn("/admin/accounts");
  await page.getByRole("link", { name: "Amélie" }).waitFor();
  await page.getByRole("button", { name: "Ajouter une personne" }).click();
  await page.getByLabel("Identifiant").fill("karim");
  await page.getByLabel("Prénom").fill("Karim");
  await page.getByLabel("Nom", { exact: true }).fill("Benali");
  await page.getByRole("combobox", { name: "Département" }).fill("Terminale B");
  await picture("admin-account-add");
  await accessible();
  await page.getByRole("dialog").getByRole("button", { name: "Ajouter sans fiche" }).click();
  await page.getByRole("heading", { name: "Karim Benali" }).waitFor();
  assert.match(page.url(), /\/admin\/accounts\/karim$/);

  await openRecordTab(page, "Relevé");
  await page.getByRole("button", { name: "Encaisser", exact: true }).click();
  await page.getByLabel("Montant").first().fill("5,00");
  await page.getByLabel(/^Motif/).fill("Espèces à l'accueil");
  await page.getByRole("button", { name: /Encaisser 5,00/ }).click();
  await waitForAmount(page.getByText("5,00 € encaissés pour Karim Benali."));
  await waitForAmount(page.getByRole("cell", { name: "+5,00 €" }));
  assert.equal((await fetchUser(box, "karim")).balance, 50_000);
  await chooseRareAct(page, "Corriger le crédit");
  await page.getByLabel("Montant").first().fill("-0,50");
  await page.getByLabel(/^Motif/).fill("Erreur de caisse");
  await page.getByRole("button", { name: /Corriger de/ }).click();
  await waitForAmount(page.getByRole("cell", { name: "-0,50 €" }));
  await waitForAmount(page.getByRole("cell", { name: "4,50 €" }));

  await editFact(page, "Cartes");
  await page.getByLabel("Numéro de carte").fill("04A1B2C3D4");
  await page.getByRole("button", { name: /^(Ajouter|Remplacer la carte)$/ }).click();
  await page.getByText("Carte qui finit par D4").waitFor();
  await editFact(page, "Code à l'imprimante");
  await page.getByLabel("Code à la place de la carte").fill("48291375");
  await saveFact(page);
  await page.getByText("Enregistré.").waitFor();
  await picture("admin-account");
  if (isSweep) await accessible();

  await page.reload();
  await chooseRareAct(page, "Fermer ce compte");
  await page.getByLabel(/Tapez karim/).fill("karim");
  await page.getByRole("button", { name: "Fermer Karim Benali" }).click();
  await page.getByText("Compte fermé", { exact: true }).waitFor();
  await picture("admin-account-closed");
  await accessible();
  await openConsolePage(page, "Personnes");
  await page.getByText("Partis").click();
  await page.getByRole("link", { name: "Karim Benali" }).waitFor();
});

test("the console retries a top-up whose response was lost, and it is credited once", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async () => {
  const { box } = await shared();
  const { page, picture } = await consoleOn("/admin/accounts/amelie");
  await page.getByRole("button", { name: "Encaisser", exact: true }).click();
  await page.getByLabel("Montant").first().fill("2,50");
  await page.getByLabel(/^Motif/).fill("Espèces");
  let lost = 0;
  await page.route("**/top-ups", async (route) => {
    if (lost++ > 0) return route.continue();
    await route.fetch();
    return route.abort();
  });
  await page.getByRole("button", { name: /Encaisser 2,50/ }).click();
  await page.getByText("Il redémarre peut-être.").waitFor();
  await picture("admin-account-lost");
  await waitForAmount(page.getByText("2,50 € encaissés pour Amélie."));
  assert.deepEqual([lost, (await fetchUser(box)).balance], [2, 75_000]);
});

test("held jobs are listed, assigned, released and deleted in the console", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  await addPerson(box, { login: "karim", name: "Karim Benali", card: "04A1B2" });
  for (const title of ["Rapport de stage", "Exposé", "Affiche"])
    await printJob(box.ready.ipp, buildCalibrationPdf(title), "amelie", title);
  await printJob(box.ready.ipp, buildCalibrationPdf("Secret"), "stranger", "Secret");
  await waitForPricedJobs(box, 3);
  const { page, picture, assertAccessible: accessible } = await openConsole(t, box, {}, "/admin/jobs");
  await page.getByRole("link", { name: "Affiche" }).waitFor();
  await page.getByLabel("Choisir Affiche").check();
  await picture("admin-jobs");
  if (isSweep) await accessible();
  await page.getByRole("button", { name: "Supprimer 1 impression" }).click();
  await page.getByLabel("Motif").fill("en double");
  await page.keyboard.press("Enter");
  await page.getByRole("link", { name: "Affiche" }).waitFor({ state: "detached" });
  assert.equal((await fetchHeldJobs(box)).filter(({ deleting }) => !deleting).length, 2);

  await page.getByRole("link", { name: "Exposé" }).click();
  await waitForAmount(page.getByRole("button", { name: /Libérer sur hall · 0,30/ }));
  await picture("admin-job");
  if (isSweep) await accessible();
  await page.getByRole("button", { name: /Libérer sur hall/ }).click();
  await page.getByRole("dialog").getByText("imprimée", { exact: true }).waitFor();
  assert.equal((await fetchUser(box)).balance, 47_000);
  await page.getByRole("dialog").getByRole("button", { name: "Fermer" }).click();

  await openConsolePage(page, "Terminées");
  await page.getByRole("link", { name: "Exposé" }).waitFor();
  await picture("admin-ended");
  if (isSweep) await accessible();
  await openConsolePage(page, "À vérifier");
  await page.getByText("titre masqué").waitFor();
  assert.equal(await page.getByText("Secret").count(), 0);
  await picture("admin-unclaimed");
  if (isSweep) await accessible();
  await page.getByText("titre masqué").click();
  await page.getByRole("combobox", { name: "Propriétaire" }).fill("kar");
  await page.getByRole("option", { name: "Karim Benali (karim)" }).click();
  await page.getByLabel("Motif, noté au journal").fill("Il l'a demandé à l'accueil");
  await page.getByRole("button", { name: "Attribuer" }).click();
  await waitForAmount(page.getByRole("button", { name: /Libérer sur hall · 0,30/ }));
  await picture("admin-assigned");
  await page.getByRole("button", { name: /Libérer sur hall/ }).click();
  await page.getByRole("dialog").getByText("imprimée", { exact: true }).waitFor();
  assert.equal((await fetchUser(box, "karim")).balance, 47_000, "its cost is its owner's");
  await page.getByRole("dialog").getByRole("button", { name: "Fermer" }).click();
  await page.getByRole("heading", { name: "Impressions à vérifier" }).waitFor();
  if (isSweep) await accessible();

  await openConsolePage(page, "Argent", "Comptes", "Écritures");
  await page.getByRole("button", { name: "Vérifier maintenant" }).click();
  await page.getByText("Comptes en ordre").waitFor();
  await page.getByRole("combobox", { name: "Utilisateur" }).fill("kar");
  await page.getByRole("option", { name: "Karim Benali (karim)" }).click();
  await page.getByRole("cell", { name: "débit" }).waitFor();
  await picture("admin-ledger");
  if (isSweep) await accessible();
  await page.getByRole("link", { name: /· hall$/ }).click();
  await page
    .getByRole("dialog", { name: /^Impression \d+$/ })
    .getByText("imprimée", { exact: true })
    .waitFor();
  await page.getByRole("dialog").getByRole("button", { name: "Fermer" }).click();
  await moveTo(page, "/admin/system");
  await page.getByText("lecteur de cartes").waitFor();
  await picture("admin-system");
  if (isSweep) await accessible();
});

test("the console's eight menu sections stay flat, and their tabs fit one line on a small laptop", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async () => {
  const { page } = await consoleOn("/admin", { width: 1280, height: 739 });
  const menu = page.getByRole("navigation", { name: "Pages de la console" });
  await menu.getByRole("link", { name: "Accueil" }).waitFor();
  // At a new school, the other sections have a single tab, and so no row of tabs.
  for (const name of ["Personnes", "Argent", "Réglages"]) {
    await menu.getByRole("link", { name }).click();
    const tabs = page.getByRole("main").getByRole("navigation", { name, exact: true });
    await tabs.locator("[aria-current=page]").waitFor();
    assert.equal((await tabs.boundingBox())?.height, 40, name);
    assert.equal(await menu.getByRole("link").count(), 8);
  }
});

test("the undo notice hides no content, and closes after ten seconds or at the next action", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const { page } = await openConsole(t, box, { size: { width: 1366, height: 768 } }, "/admin/queues");
  await page.clock.install();
  const undo = page.getByRole("status").getByRole("button", { name: "Annuler" });
  const stopClock = async (): Promise<void> =>
    page.clock.pauseAt(await page.evaluate<number>("Date.now() + 5000"));
  const removeQueue = async (name: string): Promise<void> => {
    await box.client.call("PUT /api/v1/queues/{queue}", {
      params: { queue: name },
      body: { mode: "pull", printers: ["hall"] },
    });
    await page.getByRole("link", { name }).click();
    await page.getByRole("dialog").getByRole("button", { name: "Retirer" }).click();
    await undo.waitFor();
  };
  await removeQueue("annexe");
  const toast = await page.locator("[data-toast]").boundingBox();
  const sheet = await page.getByRole("main").boundingBox();
  const lastHead = await page.getByRole("link", { name: "Réglages" }).boundingBox();
  const account = await page.getByRole("button", { name: /^Mon compte/ }).boundingBox();
  assert.ok(toast && sheet && lastHead && account);
  assert.ok(toast.x + toast.width <= sheet.x, "beside the page");
  assert.ok(toast.y >= lastHead.y + lastHead.height && toast.y + toast.height <= account.y, "below the menu");
  await stopClock();
  await page.setViewportSize({ width: 390, height: 400 });
  await until("the page to end above the toast on a phone", async () => {
    await page.evaluate("scrollTo(0, document.documentElement.scrollHeight)");
    const strip = await page.locator("[data-toast]").boundingBox();
    const above = await page.getByRole("main").boundingBox();
    const isFoot = strip?.width === 390 && Math.round(strip.y + strip.height) === 400;
    return (isFoot && above && above.y + above.height <= strip.y + 1) || undefined;
  });
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.clock.runFor(10_000);
  await undo.waitFor({ state: "detached" });

  await page.clock.resume();
  await removeQueue("internat");
  await stopClock();
  await page.getByRole("button", { name: "English" }).click();
  await page.locator("[data-toast]").waitFor({ state: "detached" });
});

test("closing an administrator's account warns of the recovery code and the mails", { skip }, async () => {
  const { client } = (await shared()).box;
  const params = { login: "dev" };
  await client.call("POST /api/v1/users", { body: { ...params, name: "Dev Patel", limited: true } });
  await client.call("PATCH /api/v1/users/{login}", {
    params,
    body: { roles: ["administrator"], email: "dev@dealer.example" },
  });
  await client.call("POST /api/v1/recovery-code", { body: params });
  const { page } = await consoleOn("/admin/accounts/dev");
  await chooseRareAct(page, "Fermer ce compte");
  await page.getByText("Le code de récupération ne marchera plus.").waitFor();
  await page.getByText("ne recevra plus les e-mails des administrateurs").waitFor();
});
