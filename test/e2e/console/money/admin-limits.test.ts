// Tests setting quotas, rights and rules in the console, and their effect on a student in the portal.
import assert from "node:assert/strict";
import { test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { printJob } from "#test/e2e/support/box-process.ts";
import { browserTestMs as timeout } from "#test/e2e/support/browser/browser.ts";
import { openConsole, openLimitTable } from "#test/e2e/support/browser/console.ts";
import { openPortalAsAmelie, tab } from "#test/e2e/support/browser/portal-person.ts";
import { addRule } from "#test/e2e/support/browser/rule-drawer.ts";
import { startHall, waitForEndedJobs, waitForPricedJobs } from "#test/e2e/support/hall.ts";
import { editFact } from "#test/e2e/support/records.ts";
import { needs } from "#test/setup/tools.ts";
import { say } from "#words/index.ts";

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
  await page.getByRole("button", { name: /^Économiser le papier/ }).click();
  const form = page.getByRole("dialog");
  await form.getByRole("button", { name: "plus de 4 pages" }).click();
  await form.getByLabel("Nombre de pages", { exact: true }).fill("2");
  await form.getByText("Sur les 30 derniers jours").waitFor();
  await picture("admin-rule-form");
  await accessible();
  await addRule(form);
  await page.getByText("Si un document fait plus de 2 pages, alors imprimer recto verso.").waitFor();
  await picture("admin-rules");
  await accessible();
  const { now } = await box.client.call("GET /api/v1/rules", {});
  assert.deepEqual(
    now.rules.map(({ when, action }) => [when, action]),
    [[{ pagesOver: 2 }, { do: "two-sided" }]],
  );
  let loads = 0;
  page.on("domcontentloaded", () => loads++);
  await page.getByRole("link", { name: "Économiser le papier" }).click();
  await page.getByRole("dialog", { name: "Économiser le papier" }).waitFor();
  assert.equal(loads, 0, "a rule opens without reloading the page");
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

test("changing the pages in the step “Who pays” keeps the other limits of the quota", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const params = { kind: "group", name: "*" } as const;
  const body = { pages: 100, color: 10, sheets: true };
  await box.client.call("PUT /api/v1/quotas/{kind}/{name}", { params, body });
  const { page } = await openConsole(t, box, {}, "/admin/first-run/prices");
  await page.getByRole("button", { name: say("fr", "first-run.only-count") }).click();
  await page.getByRole("button", { name: say("fr", "place.limit.pages", { n: 100 }) }).click();
  await page.getByLabel(say("fr", "place.limit.field")).fill("200");
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: say("fr", "first-run.next") }).click();
  await page.waitForURL((url) => !url.pathname.endsWith("/prices"));
  const { quotas } = await box.client.call("GET /api/v1/quotas", {});
  assert.partialDeepStrictEqual(quotas, [{ ...body, pages: 200 }]);
});
