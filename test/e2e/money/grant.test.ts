// Tests a research grant's budget in a browser: it is opened in the console, then pays at a terminal.
import assert from "node:assert/strict";
import { test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { needs } from "#test/setup/tools.ts";
import { printJob } from "../support/box-process.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { openKioskScreen } from "../support/browser/kiosk-screen.ts";
import { startHall, waitForEndedJobs, waitForPricedJobs } from "../support/hall.ts";

const skip = needs("chromium-headless-shell");

test("a budget whose opening fails half-way says so, and a second attempt completes it", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const { page, picture } = await openConsole(t, box, {}, "/admin/budgets?add=1");
  await page.route("**/allocations", (route) => route.abort());
  await page.getByRole("combobox", { name: "Activité" }).fill("ERC");
  await page.getByLabel("Montant", { exact: true }).fill("50");
  await page.getByRole("button", { name: "Ouvrir le budget" }).click();
  await page.getByText("Le budget est ouvert, mais incomplet.").waitFor();
  await picture("admin-budget-incomplete");
  await page.unroute("**/allocations");
  await page.getByRole("button", { name: "Ouvrir le budget" }).click();
  await page.getByRole("dialog").waitFor({ state: "detached" });
  assert.equal((await box.quoin("budget", "show", "activity:ERC"))["balance"], 500_000);
});

test("a terminal prints at once on the grant that its member chooses, and names any other new payer", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  await box.quoin("user", "change", "amelie", "--department", "Lettres");
  for (const budget of ["activity:ERC", "department:Lettres"]) {
    await box.quoin("budget", "set", budget, "--pays");
    await box.quoin("budget", "allocate", budget, "50.00", "--reason", "this year");
  }
  await box.client.call("PUT /api/v1/budgets/{kind}/{name}/members/{login}", {
    params: { kind: "activity", name: "ERC", login: "amelie" },
  });
  await box.quoin("user", "change", "amelie", "--asks-activity");
  const { shows, press, card } = await openKioskScreen(t, box, {
    size: { width: 800, height: 480 },
    language: "fr",
  });
  const askFor = async (title: string): Promise<void> => {
    await printJob(box.ready.ipp, buildCalibrationPdf(title), "amelie", title);
    await waitForPricedJobs(box, 1);
    await card();
    await press(/^Imprimer/);
    await shows(new RegExp(title), "grant-question");
  };
  await askFor("Affiche");
  await press(/ERC/);
  assert.partialDeepStrictEqual(await waitForEndedJobs(box), [{ purse: "activity:ERC" }]);
  await press("Quitter");
  await shows(/Présentez votre carte/, "grant-idle");

  await askFor("Rapport");
  await box.client.call("PUT /api/v1/payers/{kind}/{name}", {
    params: { kind: "user", name: "amelie" },
    body: { pays: "establishment" },
  });
  await press("Aucune activité");
  await shows(/^Payé par l.établissement/, "new-payer");
});

test("an operator gives a grant a last day, after which the console and the terminal say that it has ended", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  await box.quoin("user", "change", "amelie", "--department", "Lettres");
  await box.quoin("budget", "set", "department:Lettres", "--pays", "--add", "50.00");
  const { page, picture } = await openConsole(t, box, {}, "/admin/budgets/department:Lettres");
  await page.getByRole("button", { name: /Dernier jour/ }).click();
  await page.getByLabel("Dernier jour", { exact: true }).fill("2020-06-30");
  await picture("admin-budget-last-day");
  await page.getByRole("button", { name: "Enregistrer" }).click();
  await page.getByText("Choisissez aujourd'hui ou un jour à venir.").waitFor();
  await page.getByRole("button", { name: "Annuler" }).click();
  await box.client.call("PATCH /api/v1/budgets/{kind}/{name}", {
    params: { kind: "department", name: "Lettres" },
    body: { lastDay: "2020-06-30" },
  });
  await page.getByText(/Le budget de «\sLettres\s» a pris fin le 30 juin 2020/).waitFor();
  await picture("admin-budget-ended");

  await printJob(box.ready.ipp, buildCalibrationPdf("Affiche"), "amelie", "Affiche");
  const screen = await openKioskScreen(t, box, {
    size: { width: 800, height: 480 },
    language: "fr",
  });
  await screen.card();
  await screen.waitForElement(screen.page.getByText(/a pris fin le 30\sjuin 2020/));
  await screen.picture("grant-ended");
  const prolonged = await box.quoin("budget", "set", "department:Lettres", "--last-day", "");
  assert.deepEqual([prolonged["spendable"], prolonged["lastDay"]], [500_000, undefined]);
});
