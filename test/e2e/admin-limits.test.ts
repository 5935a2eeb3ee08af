// Tests setting quotas, rights and rules in the console, and their effect on a student in the portal.
import assert from "node:assert/strict";
import { test } from "node:test";
import { buildCalibrationPdf } from "../../daemon/printing/printers/calibration.ts";
import { needs } from "../setup/tools.ts";
import { printJob } from "./box-process.ts";
import { browserTestMs as timeout } from "./browser.ts";
import { openConsole, openLimitTable } from "./console.ts";
import { startHall, waitForEndedJobs, waitForPricedJobs } from "./hall.ts";
import { openPortalAsAmelie, tab } from "./portal-person.ts";
import { editFact } from "./records.ts";

const skip = needs("window");

test("a quota, a right and a print rule set in the console apply to the next print", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const {
    page,
    picture,
    assertAccessible: accessible,
  } = await openConsole(t, box, {}, "/admin/accounts/amelie?tab=limits");
  await editFact(page, "Son propre quota");
  const quota = page.locator("#quota");
  await quota.getByLabel("Pages", { exact: true }).last().fill("5");
  await quota.getByRole("button", { name: "Enregistrer" }).click();
  await page.getByText("Reste 5 sur 5").waitFor();
  await picture("admin-quota");
  await openLimitTable(page, "Droits d'accès");
  await page.getByRole("button", { name: /^Tous les autres · Impression couleur/ }).click();
  await page.getByRole("button", { name: "Tous les autres · Impression couleur : Autorisé" }).click();
  await page.getByRole("button", { name: "Tous les autres · Impression couleur : Non autorisé" }).waitFor();
  await picture("admin-rights");
  await accessible();
  await openLimitTable(page, "Règles");
  await page.getByRole("button", { name: "Ajouter une règle" }).click();
  const form = page.getByRole("dialog");
  await form.getByLabel("Plus de pages que", { exact: true }).fill("1");
  await form.getByText("Plus d'une page : Imprimer recto verso").waitFor();
  await picture("admin-rule-form");
  await form.getByRole("button", { name: "Ajouter une règle" }).click();
  await page.getByText("Plus d'une page : Imprimer recto verso").waitFor();
  await picture("admin-rules");
  await accessible();
  const { now } = await box.client.call("GET /api/v1/rules", {});
  assert.deepEqual(
    now.rules.map(({ when, action }) => [when, action]),
    [[{ pagesOver: 1 }, { do: "two-sided" }]],
  );
  let loads = 0;
  page.on("domcontentloaded", () => loads++);
  await page.getByRole("link", { name: "Imprimer recto verso" }).click();
  await page.getByRole("dialog", { name: "Modifier la règle" }).waitFor();
  assert.equal(loads, 0, "a rule opens without reloading the page");
});

test("the rule form saves each condition as it was chosen, and drops one that was emptied", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const { page } = await openConsole(t, box, {}, "/admin/rules");
  await page.getByRole("button", { name: "Ajouter une règle" }).click();
  const form = page.getByRole("dialog");
  for (const [label, text] of [
    ["Plus de pages que", "9"],
    ["Plus de pages que", ""],
    ["Plus de pages couleur que", "0"],
    ["Nom du document", "facture"],
    ["Coûte plus de", "1,50"],
    ["Seulement de", "09:30"],
    ["Pages restantes", "20"],
    ["Reste en couleur", "5"],
    ["Reste du quota", "2"],
  ] as const)
    await form.getByLabel(label).fill(text);
  for (const [name, choice] of [
    ["Couleurs", "en couleur"],
    ["Faces", "recto seul"],
    ["Papier", "A3"],
    ["Mention", "non confidentiel"],
  ] as const) {
    await form.getByRole("combobox", { name }).click();
    await page.getByRole("option", { name: choice, exact: true }).click();
  }
  await form.getByRole("button", { name: "Ajouter une règle" }).click();
  await form.waitFor({ state: "detached" });
  const { now } = await box.client.call("GET /api/v1/rules", {});
  assert.deepEqual(now.rules[0]?.when, {
    colorPagesOver: 0,
    title: "*facture*",
    costOver: 15_000,
    hours: { from: "09:30", to: "18:00" },
    pagesLeftUnder: 20,
    colorPagesLeftUnder: 5,
    amountLeftUnder: 20_000,
    color: true,
    twoSided: false,
    size: "a3",
    label: "none",
  });
});

test("a student sees their remaining quota, chooses a billing code and prints", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const params = { kind: "user", name: "amelie" } as const;
  await box.client.call("PUT /api/v1/quotas/{kind}/{name}", { params, body: { pages: 10 } });
  await box.client.call("PUT /api/v1/rules", {
    body: {
      rules: [{ id: "long", when: { pagesOver: 2 }, action: { do: "ask", message: "Trois pages ?" } }],
    },
  });
  await printJob(box.ready.ipp, buildCalibrationPdf("Exposé"), "amelie", "Exposé");
  await waitForPricedJobs(box, 1);
  const { page, picture, assertAccessible: accessible } = await openPortalAsAmelie(t, box, { size: "phone" });
  const card = page.getByRole("article", { name: "Exposé" });
  await card.getByText("Trois pages ?").waitFor();
  await picture("portal-asked");
  await card.getByRole("button", { name: "Oui, continuer" }).click();
  await card.getByRole("button", { name: /^Imprimer/ }).click();
  await waitForEndedJobs(box);
  await tab(page, "portal.account").click();
  await page.getByText("Reste 7 sur 10").waitFor();
  await picture("portal-quota");
  await accessible();
});
