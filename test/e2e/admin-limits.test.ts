// Tests quotas, rights and rules as a school sets them in the console, and as a student meets them in the portal.
import assert from "node:assert/strict";
import { test } from "node:test";
import { testDocument } from "../../daemon/printing/printers/calibration.ts";
import { needs } from "../setup/tools.ts";
import { printJob } from "./box-process.ts";
import { browserTestMs as timeout } from "./browser.ts";
import { consoleAt, open } from "./console.ts";
import { hall, pricedJobs, printed } from "./hall.ts";
import { amelieAt, tab } from "./portal-person.ts";

const skip = needs("chromium-headless-shell");

test("a quota on a person's page, a right in the matrix and a rule in plain words hold for the next print", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await hall(t);
  const { page, picture, assertAccessible: accessible } = await consoleAt(t, box, {}, "/admin/accounts/amelie");
  const quota = page
    .getByRole("region", { name: "Quota" })
    .or(page.locator("section", { hasText: "Fixer le quota" }));
  await quota.getByLabel("Pages", { exact: true }).last().fill("5");
  await page.getByRole("button", { name: "Fixer le quota" }).click();
  await page.getByText("Reste 5 sur 5").waitFor();
  await picture("admin-quota");
  await open(page, "Imprimantes", "Droits");
  await page.getByRole("button", { name: /^Tous les autres · Impression couleur/ }).click();
  await page.getByRole("button", { name: "Tous les autres · Impression couleur : Autorisé" }).click();
  await page.getByRole("button", { name: "Tous les autres · Impression couleur : Interdit" }).waitFor();
  await picture("admin-rights");
  await accessible();
  await open(page, "Imprimantes", "Règles");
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

test("a student reads what is left, says what the document is for, and prints it", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await hall(t);
  const params = { kind: "user", name: "amelie" } as const;
  await box.client.call("PUT /api/v1/quotas/{kind}/{name}", { params, body: { pages: 10 } });
  await box.client.call("PUT /api/v1/rules", {
    body: {
      rules: [{ id: "long", when: { pagesOver: 2 }, action: { do: "ask", message: "Trois pages ?" } }],
    },
  });
  await printJob(box.ready.ipp, testDocument("Exposé"), "amelie", "Exposé");
  await pricedJobs(box, 1);
  const { page, picture, assertAccessible: accessible } = await amelieAt(t, box, { size: "phone" });
  const card = page.getByRole("article", { name: "Exposé" });
  await card.getByText("Trois pages ?").waitFor();
  await picture("portal-asked");
  await card.getByRole("button", { name: "Oui, continuer" }).click();
  await card.getByRole("button", { name: /^Imprimer/ }).click();
  await printed(box);
  await tab(page, "portal.account").click();
  await page.getByText("Reste 7 sur 10").waitFor();
  await picture("portal-quota");
  await accessible();
});
