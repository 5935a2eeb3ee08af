// Tests budgets as people meet them: an administrator opens one in the console, a teacher without credit prints
// for her department in the portal and at a touch screen, and as its head she watches it and adds a colleague.

import assert from "node:assert/strict";
import { test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { needs } from "#test/setup/tools.ts";
import { printJob, type TestBox } from "../support/box-process.ts";
import { waitForAmount } from "../support/browser/amounts.ts";
import { sizes, browserTestMs as timeout, type Window } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { openKioskScreen } from "../support/browser/kiosk-screen.ts";
import { openPortalAsAmelie } from "../support/browser/portal-person.ts";
import {
  fetchUser,
  pressKeys,
  startHall,
  tapCard,
  waitForEndedJobs,
  waitForPricedJobs,
  waitForScreen,
} from "../support/hall.ts";
import { countInputs, editFact, saveFact } from "../support/records.ts";

const skip = needs("window");
const letters = "department:Lettres";

/** Sends a document that costs 0.30. */
async function send(box: TestBox, login = "amelie", held = 1): Promise<void> {
  await printJob(box.ready.ipp, buildCalibrationPdf(`${held}`), login, held === 1 ? "Dictée" : "Poème");
  await waitForPricedJobs(box, held);
}

const balancesOf = async (box: TestBox): Promise<unknown[]> => [
  (await box.quoin("budget", "show", letters))["balance"],
  (await fetchUser(box)).balance,
];

async function takePictures({ page, picture }: Window, name: string): Promise<void> {
  for (const size of ["phone", "desk"] as const) {
    await page.setViewportSize(sizes[size]);
    await picture(`${name}-${size}`, true);
  }
}

test("a teacher without credit prints on the department's budget, and as its head adds a colleague", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  await box.quoin("user", "change", "amelie", "--department", "Lettres");
  await box.quoin(
    "user",
    "add",
    "colette",
    "--name",
    "Colette Roux",
    "--limited",
    "--department",
    "Sciences",
  );
  await box.quoin("card", "add", "colette", "BEEF01");
  await box.quoin("quota", "set", "department:Sciences", "--amount", "20.00", "--period", "year");
  await box.client.call("POST /api/v1/users/{login}/adjustments", {
    params: { login: "amelie" },
    body: { amount: -50_000, reason: "none of her own" },
    once: "no-credit",
  });

  const desk = await openConsole(t, box, {}, "/admin/departments/Lettres");
  await desk.page.getByRole("combobox", { name: /^Pour qui/ }).click();
  await desk.page.getByRole("option", { name: "Tout le monde" }).click();
  await desk.page.getByLabel("Budget de Lettres").fill("10");
  await desk.page.getByRole("button", { name: /^Ouvrir 1 budget/ }).click();
  await desk.page.getByRole("link", { name: "Gérer le budget" }).click();
  await desk.page.getByRole("button", { name: "Allouer" }).click();
  const panel = desk.page.getByRole("dialog");
  await panel.getByLabel("Montant").fill("40");
  await panel.getByLabel("Motif").fill("Dotation");
  await panel.getByRole("button", { name: "Allouer" }).click();
  await waitForAmount(desk.page.getByText("+40,00 €"));
  await desk.page.getByText(/Motif.*Dotation/).waitFor();
  await panel.waitFor({ state: "detached" });
  assert.equal(await countInputs(desk.page), 0);
  await editFact(desk.page, "Responsable");
  await desk.page.getByRole("combobox", { name: "Responsable" }).fill("amel");
  await desk.page.getByRole("option", { name: /amelie/ }).click();
  await saveFact(desk.page);

  await send(box);
  const portal = await openPortalAsAmelie(t, box, { size: "phone" });
  const { page } = portal;
  const payer = page.getByLabel("Payé par");
  assert.equal(await payer.inputValue(), letters);
  await payer.selectOption("credit");
  await page.getByRole("button", { name: /^Imprimer 3/ }).waitFor({ state: "detached" });
  await payer.selectOption(letters);
  await page.getByRole("button", { name: /^Imprimer 3/ }).waitFor();
  await takePictures(portal, "budget-job");
  await page.getByRole("button", { name: /^Imprimer 3/ }).click();
  await waitForEndedJobs(box);
  assert.deepEqual(await balancesOf(box), [497_000, 0]);

  await page.getByRole("link", { name: "Compte" }).click();
  const budget = page.getByRole("region", { name: "Budget « Lettres »" });
  await waitForAmount(budget.getByText("49,70 €"));
  await page.getByText("Membres et dépenses").click();
  await page.getByLabel("Identifiant du nouveau membre").fill("colette");
  await page.getByRole("region", { name: "Membres" }).getByRole("button", { name: "Ajouter" }).click();
  // The head learns her name only once the budget has paid for her.
  await page.getByRole("button", { name: "Retirer colette", exact: true }).waitFor();
  await send(box, "colette");
  await tapCard(box, "BEEF01");
  await waitForScreen(box, /Dictée/);
  await pressKeys(box, "#");
  await waitForScreen(box, /Paid by Lettres · €49\.70 left/);
  await pressKeys(box, "#");
  await waitForAmount(budget.getByText("49,40 €"));
  await page
    .getByRole("region", { name: /^Dépenses/ })
    .getByText("Colette Roux")
    .waitFor();
  assert.doesNotMatch((await page.textContent("main")) ?? "", /Budget « Lettres ».*Dictée/);
  assert.equal((await fetchUser(box, "colette")).department, "Sciences");
  await takePictures(portal, "budget-head");
  await portal.assertAccessible();

  await waitForAmount(desk.page.getByText("49,40 €", { exact: true }));
  await desk.page.goto(new URL(`/admin/budgets?open=${letters}`, box.ready.http).href);
  await desk.page.getByRole("heading", { name: /^Budget «.Lettres.»/, level: 1 }).waitFor();
  await desk.page.getByText("Colette Roux", { exact: true }).waitFor();
  await takePictures(desk, "budget-page");
  await desk.assertAccessible();
  await desk.page.getByRole("main").getByRole("link", { name: "Budgets" }).first().click();
  await takePictures(desk, "budgets");
  await desk.page.getByRole("button", { name: "Changer en budget" }).click();
  await waitForAmount(desk.page.getByRole("row", { name: /Sciences.*19,70/ }));
});

test("a teacher who changes the payer from her department's budget to herself at the touch screen is charged personally", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  await box.quoin("user", "change", "amelie", "--department", "Lettres");
  await box.quoin("budget", "set", letters, "--fill-up", "50.00", "--pays");
  await send(box);
  const screen = await openKioskScreen(t, box, { size: sizes.kiosk });
  await screen.card();
  await screen.showsAgain(/document/, "payer-list");
  await screen.openOptions(/Dictée/);
  await screen.waitForElement(screen.page.getByRole("button", { name: /Lettres.*50,00/, pressed: true }));
  await screen.showsAgain("Dictée", "payer-job");
  await screen.press(/Moi-même/);
  await screen.waitForElement(screen.page.getByRole("button", { name: /Moi-même.*5,00/, pressed: true }));
  await screen.showsAgain("Dictée", "payer-myself");
  await send(box, "amelie", 2);
  await pressKeys(box, "*");
  await waitForScreen(box, /Poème/);
  await pressKeys(box, "0#");
  await screen.showsAgain(/2 documents/, "payer-basket");
  await screen.press(/Payé par/);
  await screen.shows("Qui paie ?", "payer");
  await screen.press(/Moi-même/);
  await screen.waitForElement(screen.page.getByRole("button", { name: /Payé par.*Moi-même/ }));
  await screen.press(/^Imprimer/);
  await waitForEndedJobs(box, 2);
  assert.deepEqual(await balancesOf(box), [500_000, 44_000]);
});
