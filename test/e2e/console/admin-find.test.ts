// Tests the console's search (Ctrl-K) by keyboard only: it finds records, and runs typed commands after
// showing what they will do.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import { addPerson, printJob } from "../support/box-process.ts";
import { waitForAmount } from "../support/browser/amounts.ts";
import { sizes, browserTestMs as timeout } from "../support/browser/browser.ts";
import { shareConsole, withPreparation } from "../support/browser/shared-console.ts";
import { fetchHeldJobs, fetchUser, shareHall, tapCard, waitForPricedJobs } from "../support/hall.ts";

const skip = needs("chromium-headless-shell");
const shared = withPreparation(shareHall(), ({ box }) =>
  printJob(box.ready.ipp, buildCalibrationPdf("Secret"), "stranger", "Secret"),
);
const consoleOn = shareConsole(shared);

async function type(page: Page, text: string): Promise<void> {
  await page.keyboard.press("Control+k");
  await page.keyboard.type(text.slice(0, 1));
  // Insert the rest at once, because every typed letter triggers a search.
  await page.keyboard.insertText(text.slice(1));
}

/** Waits for the status text that a screen reader announces while the focus stays in the field. */
const waitForStatus = (page: Page, text: string | RegExp): Promise<void> =>
  page.getByRole("status").filter({ hasText: text }).waitFor({ state: "attached" });

test("a top-up typed into the console's search is previewed first, and can be reversed", {
  skip,
  timeout,
}, async () => {
  const { box } = await shared();
  await addPerson(box, { login: "karim", name: "Karim Benali", card: "04A1B2" });
  const { page, picture, assertAccessible: accessible } = await consoleOn();
  await page.getByRole("combobox", { name: "Chercher une personne" }).waitFor();
  await page.keyboard.press("Control+k");
  await page.getByRole("option", { name: /encaisser amelie 5/ }).waitFor();
  await picture("find-empty");
  await accessible();
  await page.keyboard.press("Enter");
  await page.locator('input[value="encaisser "]').waitFor();
  await waitForStatus(page, "À qui, et combien ?");
  await page.keyboard.type("karim");
  await waitForStatus(page, "Il manque le montant.");
  await page.keyboard.type(" 5,5x");
  await waitForStatus(page, "« 5,5x » n'est pas un montant.");
  await picture("find-lacks");
  if (isSweep) await accessible();
  await page.keyboard.press("Backspace");
  await page.keyboard.insertText(" espèces");
  await waitForAmount(page.getByRole("option", { name: /Encaisser 5,50.*pour Karim Benali/ }));
  await picture("find-act");
  await page.keyboard.press("Enter");
  await waitForStatus(
    page,
    /Encaisser 5,50.€ pour Karim Benali \(karim\)\. Crédit.: 5,00.€ avant, 10,50.€ après\. Motif.: espèces\. Entrée confirme/,
  );
  await picture("find-sure");
  await accessible();
  assert.equal((await fetchUser(box, "karim")).balance, 50_000, "the first Enter does nothing");
  await page.keyboard.press("Escape");
  await waitForAmount(page.getByRole("option", { name: /Encaisser 5,50.*pour Karim Benali/ }));
  assert.equal((await fetchUser(box, "karim")).balance, 50_000, "Escape goes back");
  await page.keyboard.press("Enter");
  await waitForStatus(page, "Entrée confirme");
  // A payment from elsewhere must update the confirmation sentence while it is shown.
  await box.client.call("POST /api/v1/users/{login}/top-ups", {
    params: { login: "karim" },
    once: "paid-in-elsewhere",
    body: { amount: 10_000, reason: "Guichet" },
  });
  await waitForStatus(page, /6,00.€ avant, 11,50.€ après/);
  await page.keyboard.press("Enter");
  await waitForStatus(page, /5,50.€ encaissés pour Karim Benali/);
  assert.equal((await fetchUser(box, "karim")).balance, 115_000);
  await picture("find-done");
  await page.getByRole("button", { name: "Annuler", exact: true }).press("Enter");
  await page.getByText("encaissés pour Karim Benali").waitFor({ state: "detached" });
  assert.equal((await fetchUser(box, "karim")).balance, 60_000);
  const { entries } = await box.client.call("GET /api/v1/ledger/entries", { query: { search: "karim" } });
  assert.deepEqual(
    entries.slice(0, 2).map(({ kind, amount, reason }) => [kind, amount, reason]),
    [
      ["top-up", -55_000, "Annulé par un administrateur"],
      ["top-up", 55_000, "espèces"],
    ],
  );
});

test("the console's search releases and deletes jobs by number, and finds other records", {
  skip,
  timeout,
}, async () => {
  const { box } = await shared();
  await addPerson(box, { login: "samir", name: "Samir Haddad", card: "04C1D2" });
  for (const title of ["Rapport", "Exposé"])
    await printJob(box.ready.ipp, buildCalibrationPdf(title), "amelie", title);
  await waitForPricedJobs(box, 2);
  const [report, talk] = (await fetchHeldJobs(box)).toSorted((a, b) => a.number - b.number);
  const { page, picture, assertAccessible: accessible } = await consoleOn();
  await page.getByRole("combobox", { name: "Chercher une personne" }).waitFor();

  await type(page, `liberer ${report?.number} hall`);
  await waitForAmount(page.getByRole("option", { name: /Libérer l'impression \d+ sur hall pour 0,30/ }));
  await page.keyboard.press("Enter");
  await waitForStatus(page, /d'Amélie, «.Rapport.», sort sur hall \(prête\)\. Amélie paie 0,30/);
  await picture("find-release");
  if (isSweep) await accessible();
  await page.keyboard.press("Enter");
  await waitForStatus(page, /1 impression est libérée sur hall, pour 0,30/);
  await type(page, `libérer ${report?.number}`);
  await waitForStatus(page, /n'est plus en attente/);

  await type(page, `supprimer ${talk?.number} en double`);
  await page.getByRole("option", { name: `Supprimer l'impression ${talk?.number}` }).waitFor();
  await page.keyboard.press("Enter");
  await waitForStatus(page, /«.Exposé.», d'Amélie est supprimée\. Motif.: en double/);
  await page.keyboard.press("Enter");
  await waitForStatus(page, "1 impression est supprimée.");
  assert.deepEqual(
    (await fetchHeldJobs(box)).filter(({ login, deleting }) => login === "amelie" && !deleting),
    [],
  );
  const stranger = (await box.client.call("GET /api/v1/jobs", { query: { unclaimed: true } })).jobs[0];
  await type(page, `libérer ${stranger?.number}`);
  await waitForStatus(page, "n'a pas de propriétaire");
  await type(page, "supprimer 999999 en double");
  await waitForStatus(page, /999999/);
  await type(page, "recharger personne-ici 5");
  await waitForStatus(page, "Personne ne s'appelle « personne-ici ».");

  for (const [typed, option, at] of [
    ["hadda", /Samir Haddad/, /\/admin\/accounts\/samir$/],
    ["school", /^school/, /\/admin\/queues\?open=school$/],
    ["hall", /^hall hall$/, /\/admin\/devices\?open=hall$/],
    ["listen.http", /sans chiffrement/, /&setting=listen\.http$/],
    ["journal", /^Journal Page$/, /\/admin\/log$/],
  ] as const) {
    await type(page, typed);
    await page.getByRole("option", { name: option }).first().click();
    await page.waitForURL(at);
    if (!/open=|setting=/.test(page.url())) continue;
    await page.getByRole("dialog").waitFor();
    await page.keyboard.press("Escape");
    await page.getByRole("dialog").waitFor({ state: "detached" });
  }
  await type(page, "étalonnage");
  await picture("find-manual");
  const [manual] = await Promise.all([
    page.waitForEvent("popup"),
    page
      .getByRole("group", { name: /manuel/ })
      .getByRole("option")
      .first()
      .click(),
  ]);
  await manual.waitForURL(/\/help\/fr\//);
  await manual.close();
  await page.setViewportSize(sizes.phone);
  await page.emulateMedia({ colorScheme: "dark" });
  await type(page, "recharger samir 5");
  await page.getByRole("option", { name: /Offrir/ }).click();
  await page.getByRole("button", { name: "Confirmer" }).waitFor();
  await picture("find-phone");
  if (isSweep) await accessible();
  await page.getByRole("button", { name: "Confirmer" }).click();
  await waitForStatus(page, /5,00.€ offerts à Samir Haddad/);
  await page.getByRole("button", { name: "Annuler", exact: true }).click();
  await page.getByText("offerts à Samir Haddad").first().waitFor({ state: "detached" });
  assert.equal((await fetchUser(box, "samir")).balance, 50_000);
});

test('searching for an action such as "badge" asks for a user and opens it on their record', {
  skip,
  timeout,
}, async () => {
  const { box } = await shared();
  const { page, picture } = await consoleOn();
  await page.getByRole("combobox", { name: "Chercher une personne" }).waitFor();
  await type(page, "badge");
  await page.getByRole("option", { name: /Donner ou retirer une carte/ }).waitFor();
  await picture("find-badge");
  await page.keyboard.press("Enter");
  await waitForStatus(page, "Pour qui ?");
  await page.keyboard.insertText("amé");
  await page.getByRole("option", { name: /Amélie/ }).waitFor();
  await picture("find-whose");
  await page.keyboard.press("Enter");
  await page.locator("form input:focus").waitFor();
  await picture("find-card");
  await page.keyboard.insertText("04D5E6F7");
  await page.keyboard.press("Enter");
  await page
    .getByText(/finit par F7/)
    .first()
    .waitFor();
  assert.equal((await fetchUser(box)).cards, 1, "the new card ends the old one");
  await type(page, "mot de passe d'amélie");
  await page.getByRole("option", { name: /Amélie/ }).click();
  await page.locator("input[type=password]:focus").waitFor();
  await type(page, "supprimer un élève");
  await page.getByRole("option", { name: /Fermer un compte/ }).click();
  await page.keyboard.insertText("amelie");
  await page.getByRole("option", { name: /Amélie/ }).click();
  await page
    .getByRole("dialog")
    .getByRole("button", { name: /Amélie/ })
    .waitFor();
});

test("a card on a reader opens its holder, and its number gets into no address", {
  skip,
  timeout,
}, async () => {
  const { box } = await shared();
  const card = "4123456789";
  await addPerson(box, { login: "kim", name: "Kim Carter", card });
  const { page, picture } = await consoleOn();
  const urls: string[] = [];
  page.on("request", (request) => urls.push(request.url()));
  page.on("framenavigated", (frame) => urls.push(frame.url()));
  await page.getByRole("combobox", { name: "Chercher une personne" }).waitFor();
  await page.keyboard.press("Control+k");
  await page.keyboard.type(`${card}\n`);
  await page.waitForURL(/\/admin\/accounts\/kim$/);

  await type(page, "lire carte ha");
  const reading = page.waitForRequest(/card-readings$/);
  await page.getByRole("option", { name: "hall" }).click();
  await waitForStatus(page, "Présentez la carte au lecteur de hall.");
  await reading;
  // A request that was sent later is answered after the box has begun to wait for the card.
  await fetchUser(box, "kim");
  await tapCard(box, card);
  await page.getByRole("option", { name: /Kim Carter kim · sa carte/ }).waitFor();
  await picture("find-holder");

  await page.goto(new URL("/admin/accounts", page.url()).href);
  await page.getByRole("link", { name: "Amélie" }).waitFor();
  await page.getByRole("searchbox").pressSequentially(card);
  await page.getByRole("link", { name: "Amélie" }).waitFor({ state: "detached" });
  await page.getByRole("link", { name: "Kim Carter" }).waitFor();
  assert.equal(await page.getByRole("searchbox").inputValue(), card);
  assert.deepEqual(
    urls.filter((url) => url.includes(card) || url.includes(`=${card.slice(0, 4)}`)),
    [],
  );
});
