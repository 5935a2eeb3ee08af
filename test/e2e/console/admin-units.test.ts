// Tests groups, a user's sixteen fields, loaned cards and guests in the console, as a secretary uses them.

import assert from "node:assert/strict";
import { test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import { addPerson, printJob } from "../support/box-process.ts";
import { waitForAmount } from "../support/browser/amounts.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsolePage } from "../support/browser/console.ts";
import { moveTo, shareConsole } from "../support/browser/shared-console.ts";
import {
  fetchUser,
  releaseWithCard,
  shareHall,
  waitForEndedJobs,
  waitForPricedJobs,
} from "../support/hall.ts";
import { countInputs, editFact, openRecordTab, saveFact } from "../support/records.ts";

const skip = needs("window");
const shared = shareHall();
const consoleOn = shareConsole(shared);

test("putting a user in a new group creates a console page for that group, which lists its members' prints", {
  skip,
  timeout,
}, async () => {
  const { box } = await shared();
  await addPerson(box, { login: "karim", name: "Karim Benali", card: "04A1B2" });
  await box.client.call("PATCH /api/v1/users/{login}", {
    params: { login: "karim" },
    body: { groups: ["staff"] },
  });
  await printJob(box.ready.ipp, buildCalibrationPdf("Affiche du club"), "karim", "Affiche du club");
  await waitForPricedJobs(box, 1);
  await releaseWithCard(box, "04A1B2");
  await waitForEndedJobs(box);
  const { page, picture, assertAccessible: accessible } = await consoleOn("/admin/groups");
  await page.getByRole("link", { name: "staff" }).click();
  await page.getByRole("link", { name: "Affiche du club" }).waitFor();
  await page.getByText(/Karim Benali · \d pages?/).waitFor();
  assert.equal(await countInputs(page), 0);
  await editFact(page, "Nom affiché");
  await page.getByRole("textbox", { name: "Nom affiché" }).fill("Personnel");
  await page.getByRole("button", { name: "Enregistrer", exact: true }).click();
  await page.getByRole("button", { name: "Renommer", exact: true }).click();
  await page.getByText(/a enregistré le groupe/).waitFor();
  await picture("unit-history");
  await openRecordTab(page, "Membres");
  await page.getByRole("heading", { name: "Personnel", level: 1 }).waitFor();
  await page.getByRole("combobox", { name: "Ajouter quelqu'un" }).fill("amel");
  await page.getByRole("option", { name: /Amélie/ }).click();
  await page.getByRole("button", { name: "Ajouter Amélie" }).click();
  await page.getByText("1 personne ajoutée à Personnel.").waitFor();
  await page.getByRole("link", { name: "Amélie" }).waitFor();
  await picture("unit-group");
  await accessible();
  assert.deepEqual((await fetchUser(box)).groups, ["staff"]);
  await page.getByLabel("Choisir Karim Benali").check();
  await page.getByRole("button", { name: "Retirer 1 personne de Personnel" }).click();
  await page
    .getByRole("dialog")
    .getByText(/Karim Benali.*Personnel → aucun/)
    .waitFor();
  await page.getByRole("dialog").getByRole("button", { name: "Retirer 1 personne de Personnel" }).click();
  await page.getByText("1 personne retirée de Personnel.").waitFor();
  await page.getByRole("button", { name: "Annuler" }).click();
  await page.getByRole("link", { name: "Karim Benali" }).waitFor();
  for (const [kind, button] of [
    ["departments", "Ajouter un département"],
    ["activities", "Ajouter une activité"],
    ["sites", "Ajouter un site"],
  ] as const) {
    await moveTo(page, `/admin/${kind}`);
    await page.getByRole("button", { name: button }).click();
    await page
      .getByRole("dialog")
      .getByLabel(kind === "activities" ? "Code" : "Nom court")
      .fill("A-7");
    await page.getByRole("dialog").getByRole("button", { name: button }).click();
    await page.getByRole("heading", { name: "A-7", level: 1 }).waitFor();
    if (kind === "activities") {
      await page.getByRole("main").getByRole("button", { name: "Autres actions" }).click();
      await page.getByRole("menuitem", { name: "Membres" }).click();
    } else await openRecordTab(page, "Membres");
    await page.getByText("Personne pour l'instant.").waitFor();
    await picture(`unit-${kind}`);
  }
  await openRecordTab(page, "Imprimantes");
  await page.getByRole("combobox", { name: "Ajouter une imprimante" }).click();
  await page.getByRole("option", { name: "hall" }).click();
  await page.getByText("hall est maintenant à A-7.").waitFor();
  await page.getByRole("link", { name: "hall" }).waitFor();
  await picture("unit-site-printers");
  if (isSweep) await accessible();
  assert.equal(
    (await box.client.call("GET /api/v1/printers/{printer}", { params: { printer: "hall" } })).site,
    "A-7",
  );
});

test("the console edits a user's fields in place, lends a card and issues a guest a login and code that work", {
  skip,
  timeout,
}, async () => {
  const { box } = await shared();
  await box.client.call("PUT /api/v1/activities/{name}", {
    params: { name: "P-2026" },
    body: { title: "Projet 2026" },
  });
  const { page, picture, assertAccessible: accessible } = await consoleOn("/admin/accounts/amelie");
  await page.getByText(/^Amélie a le droit d'imprimer en noir et en couleur/).waitFor();
  await page.getByText("Peut imprimer", { exact: true }).waitFor();
  await waitForAmount(page.getByText("+5,00 €"));
  assert.equal(await countInputs(page), 0);
  await openRecordTab(page, "Réglages");
  await page.getByText("Dossier personnel").waitFor();
  assert.equal(await countInputs(page), 0);
  for (const [label, text] of [
    ["Dossier personnel", "\\\\10.0.0.3\\UserShares\\amelie"],
    ["Commentaire", "Déléguée"],
  ] as const) {
    await editFact(page, label);
    await page.getByRole("textbox", { name: label }).fill(text);
    assert.equal(await countInputs(page), 1);
    await saveFact(page);
  }
  await editFact(page, "Autres identifiants");
  await page.getByRole("combobox", { name: "Autres identifiants" }).fill("a.martin");
  await page.keyboard.press("Enter");
  await saveFact(page);
  await editFact(page, "Activités");
  await page.getByRole("combobox", { name: "Activités" }).click();
  await page.getByRole("option", { name: "Projet 2026" }).click();
  await page.getByRole("heading", { level: 1 }).click();
  await saveFact(page);
  const { homeFolder, comment, logins, activities } = await fetchUser(box);
  assert.deepEqual(
    [homeFolder, comment, logins, activities],
    ["\\\\10.0.0.3\\UserShares\\amelie", "Déléguée", ["a.martin"], ["P-2026"]],
  );
  await editFact(page, "Cartes");
  await page.getByLabel("Numéro de carte").fill("C0FFEE99");
  await page.getByLabel("Valable jusqu'au (facultatif)").fill("2099-01-31T18:00");
  await page.getByRole("button", { name: "Ajouter", exact: true }).click();
  await page.getByText(/Carte qui finit par 99 · valable jusqu'à/).waitFor();
  await picture("person-fields");
  if (isSweep) await accessible();

  await openConsolePage(page, "Personnes");
  await page.getByRole("button", { name: "Ajouter un invité" }).click();
  await page.getByLabel("Nom (facultatif)").fill("Ada King");
  await page.getByRole("textbox", { name: "Crédit" }).fill("2");
  await page.getByRole("radio", { name: "Offrir", exact: true }).check();
  await picture("guest-form");
  await accessible();
  await page.getByRole("button", { name: /^Créer et offrir/ }).click();
  await page.getByText("Imprimer comme invité").waitFor();
  await picture("guest-slip");
  if (isSweep) await accessible();
  const slip = await page.getByRole("article").textContent();
  const [login = "", code = ""] = [/invite-\d{5}/.exec(slip ?? "")?.[0], /\d{8}/.exec(slip ?? "")?.[0]];
  await page.getByRole("dialog").getByRole("button", { name: "Fermer" }).click();
  await page.getByRole("radiogroup").getByText("Invités", { exact: true }).click();
  await page.getByRole("link", { name: "Ada King" }).waitFor();
  const session = await fetch(new URL("/api/v1/session", box.ready.http), {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ login, password: code }),
  });
  assert.equal(session.status, 200);
});

test("a class is put into a group that may never print in colour, and people join it after a preview", {
  skip,
  timeout,
}, async () => {
  const { box } = await shared();
  await box.client.call("POST /api/v1/users", {
    body: { login: "lina", name: "Lina Roux", department: "6A" },
  });
  await box.client.call("POST /api/v1/users", {
    body: { login: "noe", name: "Noé Blanc", groups: ["échecs"] },
  });
  await box.client.call("PUT /api/v1/groups/{name}", {
    params: { name: "Sixièmes" },
    body: { parents: ["Élèves"] },
  });
  const { page, picture, assertAccessible: accessible } = await consoleOn("/admin/groups");
  const pictures = async (name: string): Promise<void> => {
    await picture(name);
    if (!isSweep) return;
    await accessible();
    await page.setViewportSize({ width: 390, height: 844 });
    await picture(`${name}-phone`);
    await page.setViewportSize({ width: 1280, height: 800 });
  };
  await page.getByRole("link", { name: "Sixièmes" }).click();
  await openRecordTab(page, "Membres");
  await page.getByRole("combobox", { name: "Ajouter un groupe ou une classe" }).fill("6A");
  await page.getByRole("option", { name: "6A (département)" }).click();
  await page.getByRole("option", { name: "6A (département)" }).waitFor({ state: "detached" });
  await page.getByRole("button", { name: "Ajouter 6A" }).click();
  await page.getByRole("link", { name: "Lina Roux" }).waitFor();
  await pictures("group-nested");

  await moveTo(page, "/admin/rights");
  for (const shown of ["Non défini", "Autorisé", "Non autorisé"])
    await page.getByRole("button", { name: `Sixièmes · Impression couleur : ${shown}` }).click();
  await page.getByRole("button", { name: "6A · Impression couleur : Jamais" }).waitFor();
  await pictures("rights-never");

  await moveTo(page, "/admin/accounts");
  for (const name of ["Lina Roux", "Noé Blanc"]) await page.getByLabel(`Choisir ${name}`).check();
  await page.getByText("2 personnes : Lina Roux et Noé Blanc").waitFor();
  await page.getByRole("button", { name: "Ajouter à un groupe" }).click();
  await page.getByRole("combobox", { name: "Groupe", exact: true }).fill("Sixièmes");
  await page.getByRole("option", { name: "Sixièmes" }).click();
  await page.getByText(/Noé Blanc\s: avec Sixièmes/).waitFor();
  await pictures("acts-preview");
  await page.getByRole("button", { name: "Ajouter au groupe" }).click();
  await page.getByText("2 personnes ajoutées à Sixièmes.").waitFor();
  assert.deepEqual((await fetchUser(box, "noe")).groups, ["échecs", "Sixièmes"]);
  const { rights } = await box.client.call("GET /api/v1/users/{login}/rights", {
    params: { login: "lina" },
    query: {},
  });
  assert.equal(rights.find((each) => each.function === "print-color")?.never, true);
});

test("a department's open console page shows a member's new print and its cost without a reload", {
  skip,
  timeout,
}, async () => {
  const { box } = await shared();
  await addPerson(box, { login: "samir", name: "Samir Ouali", card: "04C3D4" });
  await box.client.call("PATCH /api/v1/users/{login}", {
    params: { login: "samir" },
    body: { department: "2de B" },
  });
  await box.client.call("PUT /api/v1/quotas/{kind}/{name}", {
    params: { kind: "user", name: "samir" },
    body: { pages: 3, span: "month" },
  });
  const { page, picture } = await consoleOn("/admin/departments/2de%20B");
  await waitForAmount(page.getByText("0,00 €"));
  await printJob(box.ready.ipp, buildCalibrationPdf("Volcans"), "samir", "Volcans");
  await waitForPricedJobs(box, 1);
  await releaseWithCard(box, "04C3D4");
  await page.getByRole("link", { name: "Volcans" }).waitFor();
  await waitForAmount(page.getByText("0,30 €").nth(1));
  await picture("unit-department");

  await moveTo(page, "/admin");
  await page.locator('nav a[href="/admin/accounts"]').first().click();
  await page.getByRole("radiogroup").getByText("Quota épuisé").click();
  await page.getByRole("link", { name: "Amélie" }).waitFor({ state: "detached" });
  await page.getByRole("row", { name: /Samir Ouali Bloqué par le quota/ }).waitFor();
  await picture("people-quota-used-up");
  const { standing } = await fetchUser(box, "samir");
  assert.deepEqual(standing, { obstacle: "quota", isQuotaUsedUp: true, pages: { left: 0, limit: 3 } });
});
