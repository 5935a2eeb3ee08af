// Tests bulk actions in the console: reassigning jobs, moving users, and two administrators editing one form.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import { addPerson, printJob } from "../support/box-process.ts";
import { waitForAmount } from "../support/browser/amounts.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { moveTo, shareConsole, withPreparation } from "../support/browser/shared-console.ts";
import { fetchHeldJobs, fetchUser, shareHall, waitForPricedJobs } from "../support/hall.ts";
import { editFact } from "../support/records.ts";

const skip = needs("window");
const shared = withPreparation(shareHall(), ({ box }) =>
  addPerson(box, { login: "karim", name: "Karim Benali", card: "04A1B2" }),
);
const consoleOn = shareConsole(shared);

/** Finds the enabled Save button. Each form has one, but only a changed form's is enabled. */
const save = (page: Page) => page.getByRole("button", { name: "Enregistrer", exact: true, disabled: false });

test("in the console an administrator gives a held job to another user, undoes that, and releases three jobs at once", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await shared();
  await box.client.call("PUT /api/v1/queues/{queue}", {
    params: { queue: "classe" },
    body: { mode: "pull", printers: ["hall"] },
  });
  for (const title of ["Rapport", "Exposé", "Affiche"])
    await printJob(box.ready.ipp, buildCalibrationPdf(title), "amelie", title);
  await waitForPricedJobs(box, 3);
  const { page, picture, assertAccessible: accessible } = await consoleOn("/admin/jobs");
  await page.getByRole("link", { name: "Exposé" }).click();
  await waitForAmount(page.getByRole("dialog").getByText("hall · 0,30 € · prête"));
  await page.getByRole("button", { name: "Donner à un autre utilisateur" }).click();
  await page.getByRole("combobox", { name: "Propriétaire" }).fill("kar");
  await page.getByRole("option", { name: "Karim Benali (karim)" }).click();
  await page.getByText("Le nouveau propriétaire paie").waitFor();
  await page.getByLabel("Motif, noté au journal").fill("Imprimé sur son poste");
  await picture("acts-job-form");
  await accessible();
  await page.getByRole("button", { name: "Attribuer" }).click();
  await page.getByText("Exposé est maintenant à Karim Benali.").waitFor();
  await page.getByRole("button", { name: "Annuler" }).click();
  await page.getByText("Exposé est maintenant à Karim Benali.").waitFor({ state: "detached" });
  assert.ok((await fetchHeldJobs(box)).every(({ login }) => login === "amelie"));
  await page.getByRole("dialog").getByRole("button", { name: "Fermer" }).click();

  await page.getByLabel("Tout choisir").check();
  await page.getByRole("button", { name: "Autres actions" }).click();
  await picture("acts-jobs-menu");
  await page.getByRole("menuitem", { name: "Déplacer 3 impressions vers une autre file" }).click();
  await page.getByRole("combobox", { name: "File" }).click();
  await page.getByRole("option", { name: /classe/ }).click();
  await page.getByText("3 documents en attente changent de file").waitFor();
  await picture("acts-jobs-move");
  await page.getByRole("button", { name: "Déplacer vers classe" }).click();
  await page.getByText("3 impressions sont maintenant dans la file classe.").waitFor();
  await picture("acts-jobs-moved");
  assert.ok((await fetchHeldJobs(box)).every(({ queue }) => queue === "classe"));

  // Add a printer that is not in the queue. It must not be proposed, although it sorts first.
  await box.client.call("PUT /api/v1/printers/{printer}", {
    params: { printer: "attic" },
    body: { uri: "folder:/attic" },
  });
  t.after(() => box.client.call("DELETE /api/v1/printers/{printer}", { params: { printer: "attic" } }));
  await page.getByLabel("Tout choisir").check();
  await page.getByRole("button", { name: "Libérer 3 impressions" }).click();
  await page.getByText("Chacun paie le prix").waitFor();
  await picture("acts-jobs-release");
  if (isSweep) await accessible();
  await page.getByRole("button", { name: "Libérer les 3 sur hall" }).click();
  await waitForAmount(page.getByText("3 impressions sont libérées sur hall, pour 0,90 €."));
});

test("undoing a top-up made for several users at once in the console restores the earlier balance", {
  skip,
  timeout,
}, async () => {
  const { box } = await shared();
  const { page, picture, assertAccessible: accessible } = await consoleOn("/admin/accounts");
  await page.getByLabel("Choisir Karim Benali").check();
  await page.getByLabel("Choisir Amélie").check();
  await page.getByRole("button", { name: "Encaisser", exact: true }).click();
  await page.getByLabel("Montant").fill("2");
  await page.getByLabel("Motif").fill("Sortie");
  await picture("acts-users-top-up");
  if (isSweep) await accessible();
  await page.getByRole("button", { name: /Encaisser pour 2 personnes · 4,00/ }).click();
  await waitForAmount(page.getByText("2,00 € encaissés pour chacune des 2 personnes."));
  assert.equal((await fetchUser(box, "karim")).balance, 70_000);
  await page.getByRole("button", { name: "Annuler" }).click();
  await page.getByText("encaissés pour chacune").waitFor({ state: "detached" });
  assert.equal((await fetchUser(box, "karim")).balance, 50_000);

  await moveTo(page, "/admin/ledger");
  await page.getByLabel("Filtrer la liste").fill("sortie");
  await waitForAmount(page.getByRole("cell", { name: "+2,00 €" }).nth(1));
  await page.getByLabel("Montant, de").fill("3");
  await page.getByText("Aucun résultat.").waitFor();
  await page.getByLabel("Montant, de").fill("1,50");
  await waitForAmount(page.getByRole("cell", { name: "+2,00 €" }).nth(1));
  await picture("acts-ledger");
  if (isSweep) await accessible();

  const params = { login: "karim" };
  await moveTo(page, "/admin/accounts/karim");
  await editFact(page, "Département");
  await page.getByRole("combobox", { name: "Département" }).fill("Seconde");
  await box.client.call("PATCH /api/v1/users/{login}", { params, body: { department: "Terminale B" } });
  await page.getByText("Terminale B · karim").waitFor();
  await save(page).click();
  await page.getByText("Quelqu'un d'autre vient de modifier cette fiche").waitFor();
  await picture("acts-conflict");
  await accessible();
  await page.getByRole("button", { name: "Garder le sien" }).click();
  await editFact(page, "Département");
  assert.equal(await page.getByRole("combobox", { name: "Département" }).inputValue(), "Terminale B");
  await page.getByRole("combobox", { name: "Département" }).fill("");
  await page.getByRole("heading", { level: 1 }).click();
  await save(page).click();
  await page.getByText("Terminale B · karim").waitFor({ state: "detached" });

  await moveTo(page, "/admin/devices");
  await page.getByRole("link", { name: "Terminal", exact: true }).click();
  await page.getByText("présentez une carte au lecteur").first().waitFor();
  await picture("acts-terminal");
  if (isSweep) await accessible();
  await page.getByRole("dialog").getByRole("button", { name: "Retirer", exact: true }).click();
  await page.getByText("Le terminal hall est retiré").waitFor();
  await page.getByRole("button", { name: "Annuler" }).click();
  await page.getByRole("link", { name: "Terminal", exact: true }).waitFor();
  await moveTo(page, "/admin/prices");
  await page.getByRole("link", { name: "Tarif général" }).click();
  await page.getByRole("dialog").getByRole("button", { name: "Retirer" }).click();
  await page.getByText("sert encore (imprimante : ").waitFor();
});
