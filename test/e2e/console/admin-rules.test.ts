// Tests writing a print rule as a sentence in the console.
import assert from "node:assert/strict";
import { test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { needs } from "#test/setup/tools.ts";
import { printJob } from "../support/box-process.ts";
import { sizes, browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { addCondition, addRule, beginRule, chooseAction } from "../support/browser/rule-drawer.ts";
import { releaseWithCard, startHall, waitForEndedJobs, waitForPricedJobs } from "../support/hall.ts";

const skip = needs("window");

test("a rule's sentence saves each condition as it was chosen, and none that was removed", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const { page } = await openConsole(t, box, {}, "/admin/rules");
  const form = await beginRule(page);
  const press = (name: string | RegExp) => form.getByRole("button", { name, exact: true }).click();
  for (const [condition, label, text] of [
    ["Nombre de pages", "Nombre de pages", ""],
    ["Pages en couleur", "Pages en couleur", "0"],
    ["Nom", "Nom", "facture"],
    ["Prix", "Prix", "1,50"],
    ["Heure", "Seulement de", "09:30"],
    ["Quota restant", "Pages restantes", "20"],
    ["Quota restant", "Pages couleur restantes", "3"],
    ["Quota restant", "Montant restant", "2,50"],
  ] as const) {
    await addCondition(form, condition);
    await form.getByLabel(label, { exact: true }).first().fill(text);
  }
  for (const [condition, choice] of [
    ["Couleur ou noir", "en couleur"],
    ["Recto ou recto verso", "en recto seul"],
    ["Papier", "A5"],
    ["Type de document", "Word"],
    ["Confidentiel ou non", "pas confidentiel"],
  ] as const) {
    await addCondition(form, condition);
    await form.getByRole("button", { name: choice, exact: true }).last().click();
  }
  for (const [condition, name] of [
    ["Groupe", "chorale"],
    ["Département", "chimie"],
  ] as const) {
    await addCondition(form, condition);
    await form.getByRole("combobox", { name: condition }).fill(name);
    await page.keyboard.press("Enter");
  }
  await addCondition(form, "Mode d'envoi");
  await form.getByLabel("par e-mail").check();
  await addCondition(form, "Imprimante");
  await form.getByRole("combobox", { name: "Imprimante" }).click();
  await page.getByRole("option", { name: "hall" }).click();
  await page.keyboard.press("Escape");
  await form.getByRole("button", { name: "Ajouter la règle" }).click();
  await form.getByText("Cliquez sur les mots signalés pour les compléter.").waitFor();
  await press(/^Retirer la condition.*Nombre de pages/);
  await addRule(form);
  const { now } = await box.client.call("GET /api/v1/rules", {});
  assert.deepEqual(now.rules[0]?.when, {
    colorPagesOver: 0,
    title: "*facture*",
    costOver: 15_000,
    hours: { from: "09:30", to: "18:00" },
    pagesLeftUnder: 20,
    colorPagesLeftUnder: 3,
    amountLeftUnder: 25_000,
    color: true,
    twoSided: false,
    size: "a5",
    format: "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
    label: "none",
    groups: ["chorale"],
    departments: ["chimie"],
    sources: ["mail"],
    printers: ["hall"],
  });
});

test("the drawer tries a rule after each change, and says when it can have no effect", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  await printJob(box.ready.ipp, buildCalibrationPdf("Annales"), "amelie", "Annales");
  await waitForPricedJobs(box, 1);
  await releaseWithCard(box);
  await waitForEndedJobs(box);
  const { page, picture, assertAccessible } = await openConsole(t, box, {}, "/admin/rules");
  const takePictures = async (name: string): Promise<void> => {
    for (const size of ["phone", "desk"] as const) {
      await page.setViewportSize(sizes[size]);
      await picture(`rule-${name}-${size}`);
    }
  };
  const form = page.getByRole("dialog");
  const press = (name: string | RegExp) => form.getByRole("button", { name }).click();
  await page.getByRole("button", { name: "Ajouter une règle" }).click();
  await form.getByText("Partez d'un modèle").waitFor();
  await takePictures("models");
  await press(/^Économiser le papier/);
  await form.getByText("0 impression", { exact: true }).waitFor();
  await press("plus de 4 pages");
  await form.getByLabel("Nombre de pages", { exact: true }).fill("2");
  await form.getByText("Annales").waitFor();
  await takePictures("trial");
  await page.keyboard.press("Enter");
  await press("Ajouter une condition");
  await takePictures("conditions");
  await assertAccessible();
  await page.keyboard.press("Escape");
  await chooseAction(form, "Proposer une imprimante");
  await form.getByRole("button", { name: "choisir…" }).waitFor();
  await takePictures("missing");
  await form.getByRole("combobox", { name: "Imprimante" }).click();
  await page.getByRole("option", { name: /hall/i }).click();
  const warning = /Cette règle est sans effet\. Ces documents sortent déjà à/;
  await form.getByText(warning).waitFor();
  await press("proposer");
  await takePictures("actions");
  await press("Renommer");
  await form.getByLabel("Nom de la règle").fill("Au hall");
  await addRule(form);
  await page.getByRole("listitem").filter({ hasText: "Au hall" }).getByText(warning).waitFor();
  await takePictures("list");
});

test("a changed rule keeps what only the command line writes, and never replaces a colleague's change", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const when = { logins: ["amelie"], title: "CV", hours: { from: "22:00", to: "07:00", days: [6, 7] } };
  const put = (message: string) =>
    box.client.call("PUT /api/v1/rules", {
      body: { rules: [{ id: "cv", when, action: { do: "ask", message } }] },
    });
  await put("Sûr [vraiment] ?");
  const { page } = await openConsole(t, box, {}, "/admin/rules?open=cv");
  const form = page.getByRole("dialog");
  const rewrite = async (old: RegExp, message: string): Promise<void> => {
    await form.getByRole("button", { name: old }).click();
    await form.getByLabel("Message à la personne").fill(message);
  };
  await rewrite(/Sûr \[vraiment\] \?/, "La nuit ?");
  await form.getByRole("button", { name: "Enregistrer" }).click();
  await form.waitFor({ state: "detached" });
  const read = async () => (await box.client.call("GET /api/v1/rules", {})).now.rules;
  assert.deepEqual(await read(), [{ id: "cv", when, action: { do: "ask", message: "La nuit ?" } }]);
  await page.getByRole("link", { name: /^Demander d'abord/ }).click();
  await rewrite(/La nuit/, "Le soir ?");
  await put("Le week-end ?");
  await page
    .getByText(/Le week-end/)
    .first()
    .waitFor();
  await form.getByRole("button", { name: "Enregistrer" }).click();
  await form.getByRole("alert").waitFor();
  assert.deepEqual((await read())[0]?.action, { do: "ask", message: "Le week-end ?" });
});
