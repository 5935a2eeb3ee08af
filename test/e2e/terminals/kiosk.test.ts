// Tests the terminal's screen in a real browser against a real box: signing in by card or code, choosing,
// printing, and interruptions.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import { printJob, type TestBox, until } from "../support/box-process.ts";
import { waitForAmount } from "../support/browser/amounts.ts";
import { openBrowser, openWindow, sizes, browserTestMs as timeout } from "../support/browser/browser.ts";
import { openKioskScreen } from "../support/browser/kiosk-screen.ts";
import {
  fetchUser,
  restartBoxProcess,
  startHall,
  startHallInOwnProcess,
  waitForEndedJobs,
  waitForPricedJobs,
} from "../support/hall.ts";
import { createJumpingClock } from "../support/jumping-clock.ts";

const skip = needs("window");
const small = { width: 480, height: 320 };
const medium = { width: 800, height: 480 };
const large = { width: 1280, height: 800 };

const send = (box: TestBox, ...titles: string[]): Promise<unknown> =>
  Promise.all(
    titles.map((title) => printJob(box.ready.ipp, buildCalibrationPdf("Essay"), "amelie", title)),
  ).then(() => waitForPricedJobs(box, titles.length));

test("at the touch screen a user taps a card, picks a priced job and prints it", {
  skip,
  timeout,
}, async (t) => {
  const { box, printer } = await startHall(t, { printer: { pageMs: 400, finishings: [3, 4, 5] } });
  await send(box, "Rapport de stage");
  const { page, shows, showsAgain, resize, press, pick, card } = await openKioskScreen(t, box, {
    size: medium,
  });
  await shows(/Présentez votre carte/, "idle-800");
  for (const size of [
    { width: 768, height: 1024 },
    { width: 390, height: 844 },
  ]) {
    await resize(size);
    await showsAgain(/Présentez votre carte/, `idle-upright-${size.width}`);
    await page.getByRole("img", { name: /127\.0\.0\.1/ }).waitFor();
  }
  await resize(medium);
  assert.equal(new URL(page.url()).hash, "");
  await card();
  await waitForAmount(page.getByText("Crédit 5,00 €"));
  await showsAgain("1 document à imprimer", "list-800");
  await press(/Rapport de stage/);
  await waitForAmount(page.getByRole("button", { name: /Imprimer 3 pages.*0,30 €/ }));
  await shows("1 document à imprimer", "chosen-800");
  await press("Options");
  await shows("Rapport de stage", "job-800");
  await press(/Recto verso/);
  await page.getByRole("button", { name: /Recto verso.*2 feuilles/, pressed: true }).waitFor();
  await pick(/Agrafe et trous/);
  await press(/^agrafé$/);
  await page.getByRole("button", { name: /Agrafe et trous.*agrafé/ }).waitFor();
  await press("Retour");
  await press(/Imprimer 3 pages.*0,30 €/);
  await shows(/Page [23] sur 3/, "printing-800");
  await waitForAmount(page.getByText("3 pages imprimées · 0,30 €"));
  await shows(/Au revoir, Amélie/, "result-800");
  await waitForAmount(page.getByText("Crédit 4,70 €"));
  assert.equal(printer.paper.length, 3);
  assert.deepEqual(printer.jobs[0]?.ticket.finishings, [4]);
  await waitForEndedJobs(box);
  await press("English");
  await page.getByText("3 pages printed").waitFor();
  await press("Leave");
  await showsAgain(/Présentez votre carte/, "idle-again-800");
});

/**
 * Screen sizes, languages and colour schemes to test. The first, smallest one always runs; the others only in
 * `npm run sweeps`.
 */
const looks = [
  { size: small, language: "fr", scheme: "dark" },
  { size: large, language: "en", scheme: "light" },
  { size: sizes.phone, language: "fr", scheme: "light" },
  { size: medium, language: "fr", scheme: "dark" },
  { size: small, language: "en", scheme: "light" },
  { size: large, language: "fr", scheme: "dark" },
] as const;

for (const look of isSweep ? looks : looks.slice(0, 1)) {
  const { size, language, scheme } = look;
  const name = `${size.width}-${language}-${scheme}`;
  const en = language === "en";
  test(`options, copies, print all and delete work at ${size.width}×${size.height}, ${language}, ${scheme}`, {
    skip,
    timeout,
  }, async (t) => {
    const { box } = await startHall(t, { printer: { pageMs: 200, finishings: [3, 4, 5] } });
    await send(
      box,
      "Rapport de stage sur la qualité de l'eau.pdf",
      "Exposé",
      "affiche-fête-du-lycée-format-A3.pdf",
      "",
      "Notes",
    );
    const { page, shows, showsAgain, press, pick, openOptions, card } = await openKioskScreen(t, box, look);
    await shows(en ? /Present your card/ : /Présentez votre carte/, `idle-${name}`);
    await press("1");
    await press("2");
    await shows(en ? "Your code" : "Votre code", `code-${name}`);
    await press(en ? "Erase" : "Effacer");
    await card();
    await waitForAmount(page.getByText(en ? "Credit €5.00" : "Crédit 5,00 €"));
    const waiting = en ? "5 documents to print" : "5 documents à imprimer";
    await shows(waiting, `list-${name}`);
    await pick(/Exposé.*0.30/);
    await showsAgain(waiting, `chosen-${name}`);
    await openOptions(/Exposé/);
    await shows("Exposé", `job-${name}`);
    await pick(/^Pages\s*(toutes|all)$/);
    await shows(en ? "From which page?" : "À partir de quelle page ?", `pages-${name}`);
    await press(en ? "Back" : "Retour");
    await pick(en ? "1 copy" : "1 exemplaire");
    await press(/^2$/);
    await shows(en ? "How many copies?" : "Combien d'exemplaires ?", `copies-${name}`);
    await press(en ? "Confirm" : "Valider");
    await waitForAmount(
      page.getByRole("button", { name: en ? /Print 6 pages.*€0\.60/ : /Imprimer 6 pages.*0,60 €/ }),
    );
    await press(en ? "Back" : "Retour");
    await pick(en ? "Choose all" : "Tout choisir");
    await press(en ? "My selection" : "Ma sélection");
    await shows(en ? "5 documents to print" : "5 documents à imprimer", `basket-${name}`);
    await press(en ? "Delete" : "Supprimer");
    await shows(en ? "Delete these 5 documents?" : "Supprimer ces 5 documents ?", `delete-${name}`);
    await press(en ? "Keep" : "Garder");
    await press(en ? "Choose none" : "Ne rien choisir");
    await openOptions(/Notes/);
    await pick(en ? "Delete" : "Supprimer");
    await page
      .getByRole("heading", { level: 1, name: en ? "Delete this document?" : "Supprimer ce document ?" })
      .waitFor();
    await press(en ? "Delete" : "Supprimer");
    await page.getByText(en ? "4 documents to print" : "4 documents à imprimer").waitFor();
    await pick(en ? "Choose all" : "Tout choisir");
    await press(en ? /Print 15 pages/ : /Imprimer 15 pages/);
    await page.getByText(en ? /Document 2 of 4/ : /Document 2 sur 4/).waitFor();
    await showsAgain(/Page \d|Printing|Impression en cours/, `printing-${name}`);
    await waitForAmount(page.getByText(en ? "15 pages printed · €1.50" : "15 pages imprimées · 1,50 €"));
    await showsAgain(en ? /Goodbye/ : /Au revoir/, `result-${name}`);
    await press(en ? "Leave" : "Quitter");
    await showsAgain(en ? /Present your card/ : /Présentez votre carte/, `idle-${name}`);
  });
}

test("the on-screen keypad takes a code and a PIN, and a wrong PIN or unknown card shows an error", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  await box.client.call("PUT /api/v1/users/{login}/code", {
    params: { login: "amelie" },
    body: { code: "4829137" },
  });
  await box.client.call("PUT /api/v1/users/{login}/pin", {
    params: { login: "amelie" },
    body: { pin: "2580" },
  });
  const { page, shows, showsAgain, press, card } = await openKioskScreen(t, box, { size: medium });
  const type = async (digits: string): Promise<void> => {
    for (const digit of digits) await page.getByRole("button", { name: digit, exact: true }).click();
    await press("Valider");
  };
  await page.getByRole("heading", { name: /Présentez votre carte/ }).waitFor();
  await type("4829137");
  await showsAgain("Votre code PIN", "pin-800");
  await type("1111");
  await page.getByRole("alert").waitFor();
  await shows("Votre code PIN", "pin-wrong-800");
  await type("2580");
  await shows("Aucun document à votre nom", "nothing-800");
  await press("Quitter");
  await card("DEAD00");
  await page.getByRole("alert").waitFor();
  await shows(/./, "unknown-card-800");
  assert.match((await page.getByRole("alert").textContent()) ?? "", /carte|reconnu/i);
  await press("Continuer");
  await page.getByRole("heading", { name: /Présentez votre carte/ }).waitFor();
});

test("the touch screen is fully usable with only a keypad or the Tab key", {
  skip,
  timeout,
}, async (t) => {
  const { box, printer } = await startHall(t);
  await box.client.call("PUT /api/v1/users/{login}/code", {
    params: { login: "amelie" },
    body: { code: "4829137" },
  });
  await send(box, "Essay", "Talk");
  const { page } = await openKioskScreen(t, box, { size: small, language: "en" });
  await page.getByRole("heading", { name: /Present your card/ }).waitFor();
  await page.keyboard.type("4829137");
  await page.keyboard.press("Enter");
  await waitForAmount(page.getByRole("button", { name: /Talk.*€0\.30/ }));
  await page.keyboard.press("1");
  await page.locator("[aria-pressed=true]").waitFor();
  await page.keyboard.press("Enter");
  await page.getByRole("heading", { name: /Essay|Talk/ }).waitFor();
  await page.keyboard.press("Enter");
  await waitForAmount(page.getByText("3 pages printed · €0.30"));
  assert.equal(printer.paper.length, 3);
  await page.keyboard.press("Enter");
  const row = page.getByRole("button", { name: /€0\.30/ });
  await row.first().waitFor();
  await tabTo(page, /€0\.30/);
  await page.keyboard.press("Space");
  await page.locator("[aria-pressed=true]").waitFor();
  await tabTo(page, /Print 3 pages/);
  await page.keyboard.press("Enter");
  await waitForAmount(page.getByText("3 pages printed · €0.30"));
  await page.keyboard.press("Escape");
  await page.getByRole("heading", { name: /Present your card/ }).waitFor();
  assert.equal((await waitForEndedJobs(box, 2)).length, 2);
});

async function tabTo(page: Page, name: RegExp): Promise<void> {
  for (let presses = 0; presses < 20; presses++) {
    await page.keyboard.press("Tab");
    if (name.test(await page.evaluate<string>("document.activeElement?.textContent ?? ''"))) return;
  }
  assert.fail(`Tab does not lead to ${name}`);
}

test("the touch screen offers the documents that the credit covers, at their price", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  await box.client.call("POST /api/v1/users/{login}/adjustments", {
    params: { login: "amelie" },
    once: "paid-out-1",
    body: { amount: -43_000, reason: "paid out" },
  });
  await send(box, "Un", "Deux", "Trois");
  const { page, press, card } = await openKioskScreen(t, box, { size: medium });
  await card();
  await waitForAmount(page.getByText("0,30 €").nth(2));
  await press("Tout choisir");
  await waitForAmount(page.getByText(/il manque 0,20/));
  await waitForAmount(page.getByText(/suffit pour 2 documents sur 3.*0,60/));
  assert.match((await page.getByRole("button", { name: /Imprimer 2 sur 3/ }).textContent()) ?? "", /0,60/);
  await press(/Imprimer 2 sur 3/);
  await waitForAmount(page.getByText("6 pages imprimées · 0,60 €"));
  await page.getByText("1 document reste à imprimer.").waitFor();
  assert.equal((await fetchUser(box)).balance, 1_000);
});

test("the touch screen warns and lists each document if only one of two printed", {
  skip,
  timeout,
}, async (t) => {
  const { box, printer } = await startHall(t);
  await send(box, "Un", "Deux");
  const { page, press, card } = await openKioskScreen(t, box, { size: medium });
  await card();
  await waitForAmount(page.getByText("0,30 €").nth(1));
  await press("Tout choisir");
  // A jam holds the first document back while an operator takes the printer out of service.
  printer.jam(1);
  await press(/Imprimer 6 pages/);
  await until("the first page", async () => printer.paper[0]);
  await box.client.call("PUT /api/v1/printers/{printer}", {
    params: { printer: "hall" },
    body: { uri: printer.uri, outOfService: true },
  });
  printer.resume();
  await waitForAmount(page.getByText("3 pages imprimées · 0,30 €"));
  assert.match((await page.getByRole("heading", { level: 1 }).textContent()) ?? "", /pas été imprimé/);
  const rows = page.getByRole("listitem").filter({ hasText: /^(Un|Deux)/ });
  assert.equal(await rows.count(), 2);
  assert.match((await rows.first().textContent()) ?? "", /0,30\s€3\s\/\s3\spages/);
});

test("the touch screen explains a jam, offers to wait or cancel, and shows the refund", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async (t) => {
  const clock = await createJumpingClock(t);
  const { box, printer } = await startHallInOwnProcess(t, {
    box: { env: clock.env },
    printer: { pageMs: 20 },
  });
  await send(box, "Essay");
  printer.jam(1);
  const { page, shows, showsAgain, resize, press, pick, card } = await openKioskScreen(t, box, {
    size: medium,
  });
  await card();
  await press(/Essay/);
  await press(/Imprimer 3 pages/);
  await showsAgain("L'imprimante s'est arrêtée", "stopped-800");
  await clock.forward(box, 125);
  await page.getByRole("button", { name: /Arrêter et être remboursé/ }).waitFor();
  await showsAgain("L'imprimante s'est arrêtée", "stopped-offer-800");
  // A page that is opened during the jam shows the same offer.
  await resize(small);
  await page.reload();
  await page.getByRole("button", { name: /Arrêter et être remboursé/ }).waitFor();
  await shows("L'imprimante s'est arrêtée", "stopped-offer-480");
  await pick(/Terminer ici/);
  await pick(/Arrêter et être remboursé/);
  await page.getByText(/remboursés? pour les pages/).waitFor();
  await shows("Tout n'a pas été imprimé", "refunded-480");
  await press("Quitter");
  // Stopping the job also ended the jam, so the screen must show the printer as ready again.
  await page.locator("header").getByText("prête", { exact: true }).waitFor();
  await showsAgain(/Présentez votre carte/, "idle-mended-480");
  assert.equal((await waitForEndedJobs(box))[0]?.charged, 500);
  assert.equal((await fetchUser(box)).reserved, 0);
});

test("the touch screen keeps the chosen language through a jam, until the person leaves", {
  skip: needs("window"),
  timeout,
}, async (t) => {
  const { box, printer } = await startHall(t);
  await send(box, "Essay");
  printer.jam(1);
  const { showsAgain, press, card } = await openKioskScreen(t, box, { size: medium });
  await card();
  await press(/Essay/);
  await press("English");
  await press(/Print 3 pages/);
  await showsAgain("The printer has stopped", "stopped-english");
  await press("Leave");
  await showsAgain(/Présentez votre carte/, "idle-after-english");
});

test("with 18 jobs selected and credit for only 16, the touch screen offers to print those 16", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async (t) => {
  const clock = await createJumpingClock(t);
  const { box } = await startHallInOwnProcess(t, { box: { env: clock.env } });
  await send(box, ...Array.from({ length: 18 }, (_, place) => `Fiche de lecture ${place + 1}.pdf`));
  const all = [
    [medium, "800"],
    [small, "480"],
    [large, "1280"],
  ] as const;
  for (const [size, name] of isSweep ? all : all.slice(0, 1)) {
    const {
      page,
      waitForElement: sees,
      shows,
      showsAgain,
      press,
      card,
    } = await openKioskScreen(t, box, {
      size,
      scheme: size === small ? "light" : "dark",
    });
    await card();
    await sees(page.getByText("0,30 €").first());
    await shows("18 documents à imprimer", `many-${name}`);
    const first = page.getByRole("button", { name: /^Fiche de lecture \d+\.pdf/ }).first();
    const tile = await first.boundingBox();
    const number = await first.getByText(/^\s*\d+\.pdf$/).boundingBox();
    assert.ok(
      tile && number && number.x + number.width <= tile.x + tile.width,
      "the number that tells the titles apart is in sight",
    );
    await press(/Page suivante/);
    await sees(page.getByText(/^2\/\d$/));
    await showsAgain("18 documents à imprimer", `second-page-${name}`);
    await press(/Page précédente/);
    await press(/Tout choisir/);
    await sees(page.getByText(/il manque 0,40/));
    await shows("18 documents à imprimer", `covered-${name}`);
    await waitForAmount(page.getByRole("button", { name: /Imprimer 16 sur 18.*4,80 €/ }));
    if (size !== medium) {
      await press("Quitter");
      continue;
    }
    await clock.forward(box, 91);
    await page.getByRole("heading", { name: /Au revoir, Amélie/ }).click();
    await press("Ma liste");
    await page.getByRole("button", { name: "Ma liste" }).waitFor({ state: "detached" });
    await press("English");
    await page.getByRole("heading", { name: "18 documents to print" }).waitFor();
    await clock.forward(box, 91);
    await page.getByRole("button", { name: "My list" }).waitFor();
    // Check this screen last, because on a slow machine the half-minute countdown ends during the check.
    await shows(/./, "countdown-800");
    await clock.forward(box, 31);
    await page.getByRole("heading", { name: /Présentez votre carte/ }).waitFor();
  }
});

test("an unpaired screen shows instructions, and one that loses its box reconnects by itself", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async (t) => {
  const { box } = await startHallInOwnProcess(t);
  const stranger = await openWindow(t, await openBrowser(t), { size: medium });
  await stranger.page.goto(`${box.ready.http}/kiosk#not-a-token-of-this-box`);
  await stranger.page.getByRole("heading", { name: "Cet écran n'est lié à aucune imprimante" }).waitFor();
  await stranger.picture("kiosk-unbound-800");
  await stranger.assertAccessible();
  const { page, picture } = await openKioskScreen(t, box, { size: medium });
  await page.getByRole("heading", { name: /Présentez votre carte/ }).waitFor();
  await page.reload();
  await page.getByRole("heading", { name: /Présentez votre carte/ }).waitFor();
  const { host } = new URL(box.ready.http);
  await box.kill();
  const notice = page.getByRole("heading", { name: "Reconnexion" });
  await notice.waitFor();
  // The screen cannot know whether anything prints.
  await page.getByText("Connexion perdue.", { exact: true }).waitFor();
  await picture("lost-800");
  await restartBoxProcess(t, box.data, { args: ["--http", host] });
  await notice.waitFor({ state: "detached" });
  await page.getByRole("button", { name: "1", exact: true }).click();
  await page.getByRole("heading", { name: "Votre code" }).waitFor();
});
