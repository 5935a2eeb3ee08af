// Walks from an empty box to a visitor who has photocopied with coins and a patron who has printed from home. An act
// is a press, a filled field, a typed number or an opened address. Coins and the copier's own button are not counted.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { buildDemoPdf } from "#demo/documents.ts";
import { sipAccount, startLibrarySystem } from "#demo/library-system.ts";
import { type FakeIoModule, startModule } from "#test/fakes/devices/io-module.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { say } from "#words/index.ts";
import {
  newDirectory,
  removeDirectory,
  startBoxProcess,
  type TestBox,
  until,
} from "../support/box-process.ts";
import { waitForAmount } from "../support/browser/amounts.ts";
import {
  openBrowser,
  openWindow,
  password,
  sizes,
  browserTestMs as timeout,
  type Window,
} from "../support/browser/browser.ts";
import { waitUntil } from "../support/locked-copier.ts";

const patron = { barcode: "21000001", name: "Samir Haddad", pin: "1789" };

function countActs({ page, picture, assertAccessible }: Window) {
  const hand = {
    page,
    picture,
    acts: 0,
    async act(done: Promise<unknown>): Promise<void> {
      await done;
      hand.acts++;
    },
    async press(name: string | RegExp): Promise<void> {
      const button = page.getByRole("button", { name, exact: true });
      await button.click({ trial: true });
      // A terminal ignores a touch just after its screen has changed.
      await page.locator("[data-settling=true]").waitFor({ state: "detached" });
      await hand.act(button.click());
    },
    fill: (label: string | RegExp, text: string): Promise<void> =>
      hand.act(page.getByLabel(label).first().fill(text)),
    see: (name: string): Promise<void> => page.getByRole("heading", { name }).waitFor(),
    async show(name: string): Promise<void> {
      await picture(`library-${name}`, true);
      await assertAccessible();
      await page.setViewportSize(sizes.phone);
      await picture(`library-${name}-phone`, true);
      await page.setViewportSize(sizes.desk);
    },
  };
  return hand;
}

type Hand = ReturnType<typeof countActs>;

async function setUpPrinting({ page, act, fill, press, see, show }: Hand, printer: string): Promise<void> {
  await fill("Votre nom", "Odile Varenne");
  assert.equal(await page.getByLabel("Identifiant").inputValue(), "odile.varenne");
  await fill(/Mot de passe, 8/, password);
  await press("Commencer");
  await press("J'ai noté le code");
  await act(page.getByRole("radio", { name: /^Bibliothèque/ }).click());
  await fill("Nom de la bibliothèque", "Médiathèque du Lavoir");
  await show("place");
  await press("Continuer");
  await fill("Nom ou adresse de l'imprimante", printer);
  await press("Chercher");
  await press("Ajouter cette imprimante");
  await page.getByRole("group", { name: "Quoin Fake Printer" }).waitFor();
  await press("Continuer");
  await see("Vos prix");
  await press("Continuer");
}

async function setUpCopier({ page, fill, press, show }: Hand, module: FakeIoModule): Promise<void> {
  await fill("Adresse du module", module.address);
  await show("copier");
  await press("Installer et essayer");
  for (const [request, pages] of [
    ["trois copies noires", 3],
    ["dix copies", 1],
  ] as const) {
    await page.getByRole("status").filter({ hasText: request }).waitFor();
    await waitUntil("the open copier", () => module.isOpen());
    module.pulse(pages);
  }
}

const findTerminal = async ({ client }: TestBox) =>
  (await client.call("GET /api/v1/terminals", {})).terminals[0] ?? assert.fail("no terminal");

async function dropCoin(box: TestBox, amount: number): Promise<void> {
  const params = { terminal: (await findTerminal(box)).name };
  await until("the slot", () =>
    box.client
      .call("POST /api/v1/terminals/{terminal}/coins", { params, body: { amount } })
      .catch(() => undefined),
  );
}

async function photocopy({ page, press, see }: Hand, box: TestBox, module: FakeIoModule): Promise<void> {
  await press(/^Photocopier/);
  await dropCoin(box, 10_000);
  await waitUntil("the copier to open for black and colour", () => module.isOpen(0) && module.isOpen(1));
  module.pulse(6);
  module.pulse(1, 1);
  await press(/^Quitter.*0,50/);
  await see("Reprenez votre monnaie");
  await page.getByText("7 pages").waitFor();
}

async function sendFromHome({ page, act, fill, press, show }: Hand, address: string): Promise<void> {
  await act(page.goto(address));
  await fill("Numéro de carte", patron.barcode);
  await fill("PIN", patron.pin);
  await press("Se connecter");
  const buffer = Buffer.from(buildDemoPdf([{ heading: "CV", lines: [] }]));
  await act(
    page
      .locator("[type=file]")
      .first()
      .setInputFiles({ name: "CV.pdf", mimeType: "application/pdf", buffer }),
  );
  await page.getByText(/borne de paiement/).waitFor();
  await show("sent");
}

async function typeDigits(page: Page, digits: string): Promise<void> {
  await page.locator("[data-settling=false]").waitFor();
  for (const name of digits) await page.getByRole("button", { name, exact: true }).click();
}

async function release({ page, act, press, see }: Hand, box: TestBox): Promise<void> {
  await press(/numéro de carte/);
  await act(typeDigits(page, patron.barcode));
  await press("Valider");
  await see("PIN");
  await act(typeDigits(page, patron.pin));
  await press("Valider");
  await page
    .getByText(/Insérez/)
    .first()
    .waitFor();
  // Enough for several copies too, so that the copier stays open.
  await dropCoin(box, 5000);
  await press(/^Imprimer/);
}

async function assertStepNeedsCoins(box: TestBox): Promise<void> {
  const { name: terminal, devices } = await findTerminal(box);
  const device = devices[0]?.name.split("/")[1] ?? "";
  await box.client.call("DELETE /api/v1/terminals/{terminal}/devices/{device}", {
    params: { terminal, device },
  });
  const { steps } = await box.client.call("GET /api/v1/first-run/steps", {});
  assert.equal(steps.find(({ step }) => step === "photocopy")?.state, "waiting");
}

test("a new library has sold a photocopy and a patron's print after at most 36 acts", {
  skip: needs("chromium-headless-shell", "pdftoppm"),
  timeout,
}, async (t) => {
  const data = await newDirectory();
  const box = await startBoxProcess({ data, config: "version: 1\ndevices: { simulated: true }\n" });
  const [printer, module] = [await startFakePrinter(), await startModule()];
  const system = await startLibrarySystem({ dialect: "koha", patrons: [patron] });
  t.after(async () => {
    await box.kill();
    await Promise.all([printer.close(), module.close(), system.close(), removeDirectory(data)]);
  });
  const browser = await openBrowser(t);
  const librarian = countActs(await openWindow(t, browser, { size: sizes.desk }));
  const { page, act, fill, press, see, show } = librarian;
  await act(page.goto((await box.client.call("GET /api/v1/setup/notice", {})).link ?? ""));
  await setUpPrinting(librarian, printer.uri);
  await fill("Adresse SIP2", system.url);
  await fill("Code de l'institution", sipAccount.institution);
  await fill("Compte SIP2", sipAccount.user);
  await fill("Mot de passe SIP2", sipAccount.password);
  await show("patrons");
  await press("Enregistrer");
  await act(page.getByRole("link", { name: "Relier copieur et monnayeur" }).click());
  await setUpCopier(librarian, module);
  const tablet = countActs(await openWindow(t, browser, { size: sizes.kiosk }));
  await tablet.page.addInitScript("localStorage.setItem('quoin-simulation', 'no')");
  await act(tablet.page.goto((await page.locator("b", { hasText: "/e/" }).textContent()) ?? ""));
  await page.getByText("Tablette liée").waitFor();
  await page.getByText(say("fr", "first-run.reader.plug"), { exact: true }).waitFor();
  await show("photocopy");
  await press("Continuer");
  await see("Imprimez un essai");
  await show("ready");

  const home = countActs(await openWindow(t, browser, { size: sizes.desk }));
  await photocopy(tablet, box, module);
  assert.equal(tablet.acts, 2);
  await sendFromHome(home, box.ready.http);
  // The visitor's receipt leaves the screen by itself, while the patron is on the way to the library.
  await tablet.page.getByText("Reprenez votre monnaie").waitFor({ state: "detached" });
  await release(tablet, box);
  await untilEqual("the patron's page", () => printer.paper.length, 1);
  await tablet.page.getByRole("heading", { name: /^Au revoir/ }).waitFor();
  assert.equal(module.isOpen(), false);
  await tablet.picture("library-printed");
  await tablet.page.setViewportSize({ width: 480, height: 320 });
  await tablet.picture("library-printed-480");
  t.diagnostic(
    `${librarian.acts} acts of the librarian, ${home.acts} at home, ${tablet.acts} at the terminal`,
  );
  assert.ok(librarian.acts + home.acts + tablet.acts <= 36);
  // The library sells before its first run is closed.
  await press(say("fr", "first-run.finish"));

  await page.goto(new URL("/admin/reports/show/takings", box.ready.http).href);
  await waitForAmount(page.getByRole("row", { name: /Monnayeur.*Espèces 1,00\s€ 1,50\s€ 0,50\s€ 2/ }));
  // The patron walks away, and the terminal signs them out by itself.
  await tablet.page
    .getByRole("heading", { name: /^Au revoir/ })
    .waitFor({ state: "detached", timeout: 50_000 });
  await tablet.page.getByRole("button", { name: /^Photocopier/ }).waitFor();
  await tablet.picture("library-idle");
  await assertStepNeedsCoins(box);
});
