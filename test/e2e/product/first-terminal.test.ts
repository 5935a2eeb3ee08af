// Takes an empty box through the first run to a page that a card releases, or a code, and counts the acts.

import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { type TestContext, test } from "node:test";
import type { Page } from "playwright-core";
import { systemClock } from "#runtime/clock.ts";
import { startCopier } from "#test/fakes/copiers/copier.ts";
import { plugInPcProx, withHidraw } from "#test/fakes/devices/hidraw.ts";
import { h10301, PcProx } from "#test/fakes/devices/pcprox.ts";
import { freePort } from "#test/fakes/free-port.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { addPerson, newDirectory, removeDirectory, startBoxProcess, until } from "../support/box-process.ts";
import { watchAdministrator } from "../support/browser/act-counter.ts";
import {
  browserTestMs,
  openBrowser,
  openWindow,
  password,
  sizes,
  type Window,
} from "../support/browser/browser.ts";

const maxActs = 35;
const timeout = 3 * browserTestMs;

const press = (page: Page, name: string | RegExp) => page.getByRole("button", { name, exact: true }).click();
const see = (page: Page, name: string | RegExp) => page.getByRole("heading", { level: 1, name }).waitFor();
const part = (page: Page, name: string) => page.getByRole("region", { name, exact: true });

async function show({ page, picture, assertAccessible }: Window, name: string): Promise<void> {
  await assertAccessible();
  await picture(`first-terminal-${name}`);
  await page.setViewportSize(sizes.phone);
  await picture(`first-terminal-${name}-phone`, true);
  await page.setViewportSize(sizes.desk);
}

/** Claims a new box, and adds printers with these names. */
async function reachTerminalStep(
  t: TestContext,
  kind: RegExp,
  names: readonly string[],
  snmpPort: number,
  env = {},
) {
  const data = await newDirectory();
  const box = await startBoxProcess({ data, env, config: `version: 1\nsnmp:\n  port: ${snmpPort}\n` });
  t.after(async () => {
    await box.kill();
    await removeDirectory(data);
  });
  const browser = await openBrowser(t);
  const window = await openWindow(t, browser);
  const { page } = window;
  const { acts } = await watchAdministrator(page, "Connexion perdue");
  await page.goto((await box.client.call("GET /api/v1/setup/notice", {})).link ?? box.ready.http);
  await page.getByLabel("Votre nom").fill("Nadia Ferrand");
  await page.getByLabel(/Mot de passe, 8/).fill(password);
  await press(page, "Commencer");
  await press(page, "J'ai noté le code");
  await page.getByRole("radio", { name: kind }).click();
  await page.getByLabel("Nom de l'établissement").fill("Les Trois-Rives");
  await press(page, "Continuer");
  const printers = [];
  for (const name of names) {
    const printer = await startFakePrinter();
    t.after(() => printer.close());
    printers.push(printer);
    await page.getByLabel("Nom ou adresse de l'imprimante").fill(printer.uri);
    await press(page, "Chercher");
    await page.getByLabel("Nom", { exact: true }).fill(name);
    await press(page, "Ajouter cette imprimante");
    await page.getByRole("group", { name }).waitFor();
  }
  await press(page, "Continuer");
  await see(page, "Votre premier terminal");
  const linkTablet = async (): Promise<Page> => {
    const address = (await page.locator("b", { hasText: /\/e\/\w{4}-\w{4}$/ }).textContent()) ?? "";
    const tablet = await openWindow(t, browser, { size: sizes.kiosk });
    await tablet.page.goto(address);
    await page.getByText("Tablette liée").waitFor();
    await tablet.page.getByRole("heading").first().waitFor();
    // A tablet that opens its used address again stays linked.
    await tablet.page.goto("about:blank");
    await tablet.page.goto(address);
    return tablet.page;
  };
  return { box, window, page, acts, printers, linkTablet };
}

async function bringList(page: Page, rows: readonly string[]): Promise<void> {
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), press(page, "Choisir un fichier")]);
  await chooser.setFiles({ name: "liste.csv", mimeType: "text/csv", buffer: Buffer.from(rows.join("\r\n")) });
  await Promise.all([page.waitForEvent("download"), press(page, /^Créer 2 comptes/)]);
  await press(page, "Continuer");
  await see(page, /^Qui paie/);
}

async function touch(tablet: Page, name: string | RegExp): Promise<void> {
  const button = tablet.getByRole("button", { name, exact: true });
  await button.click({ trial: true });
  // A terminal ignores a touch just after its screen has changed.
  await tablet.locator("[data-settling=true]").waitFor({ state: "detached" });
  await button.click();
}

type Run = Awaited<ReturnType<typeof reachTerminalStep>>;

const openPage = (page: Page, path: string) => page.goto(new URL(path, page.url()).href);

/** Frees the printer that is kept for staff. Everybody's ban on colour and the pupils' ban on faxes must hold. */
async function checkStaffPrinter({ box: { client }, page }: Run): Promise<void> {
  const [{ name: printer } = assert.fail()] = (await client.call("GET /api/v1/printers", {})).printers;
  const { users } = await client.call("GET /api/v1/users", {});
  const { login } = users.find(({ roles }) => roles.length === 0) ?? assert.fail();
  const listDenied = async () => {
    const input = { params: { login }, query: { printer } };
    const { rights } = await client.call("GET /api/v1/users/{login}/rights", input);
    return rights.filter(({ allowed, group }) => !allowed && group).map((right) => right.function);
  };
  await client.call("PUT /api/v1/rights/{group}", {
    params: { group: "*" },
    body: { ticks: { "print-color": false } },
  });
  assert.deepEqual(await listDenied(), ["print", "print-color", "copy", "copy-color"]);
  await client.call("PUT /api/v1/rights/{group}", {
    params: { group: "Élèves" },
    body: { ticks: { fax: "never" }, printer },
  });
  await openPage(page, "/admin/first-run/prices");
  await press(page, /^à toutes les imprimantes sauf/);
  await page.getByRole("dialog").getByText("Salle des profs").click();
  await press(page, "Continuer");
  await page.waitForURL(/ready$/);
  assert.deepEqual(await listDenied(), ["print-color", "fax"]);
}

/** Switches the counted copier off, and gets it back with its trial. */
async function checkCopierRemoval({ box: { client }, page }: Run): Promise<void> {
  await openPage(page, "/admin/first-run/terminal");
  await page.getByText("3 copies sur 3").waitFor();
  await page.getByRole("switch", { name: "Compter les photocopies" }).click();
  await page.getByText("Copieur « Salle des profs » retiré.").waitFor();
  await part(page, "Copieur").getByText("Non compté").waitFor();
  assert.deepEqual((await client.call("GET /api/v1/copiers", {})).copiers, []);
  await press(page, "Annuler");
  await page.getByText("3 copies sur 3").waitFor();
}

test(`a school gets reader, screen, copier and till, and a card prints within ${maxActs} acts`, {
  skip: needs("chromium-headless-shell", "snmpd"),
  timeout,
}, async (t) => {
  const usb = await newDirectory();
  const reader = new PcProx(() => systemClock.monotonic());
  const [unplug, copier] = [await plugInPcProx(reader, usb), await startCopier("kyocera")];
  t.after(async () => {
    unplug();
    await Promise.all([copier.close(), removeDirectory(usb)]);
  });
  const run = await reachTerminalStep(t, /^École/, ["Salle des profs"], copier.port, withHidraw(usb));
  const { box, window, page } = run;
  const findStep = async () =>
    (await box.client.call("GET /api/v1/first-run/steps", {})).steps.find(({ step }) => step === "terminal");
  await part(page, "Lecteur de cartes").getByText("Connecté", { exact: true }).waitFor();
  await part(page, "Copieur").getByText("Non compté").waitFor();
  await show(window, "arrival");
  assert.deepEqual((await box.client.call("GET /api/v1/terminals", {})).terminals, []);

  reader.hold(h10301(123, 45_678));
  await page.getByText("Carte lue").waitFor();
  reader.hold(undefined);
  const tablet = await run.linkTablet();
  await page.getByRole("switch", { name: "Compter les photocopies" }).click();
  await page.getByText("Comptées : 0 sur 3").waitFor();
  await until("the trial", async () =>
    (await box.client.call("GET /api/v1/copiers", {})).copiers.find((each) => "countedSoFar" in each),
  );
  assert.deepEqual(await findStep(), { step: "terminal", state: "waiting", copier: "Salle des profs" });
  await show(window, "trial");
  await copier.press({ copy: 2 });
  await page
    .getByRole("alert")
    .getByText(/3.*2|2.*3/)
    .waitFor();
  await press(page, "Recommencer");
  await copier.press({ copy: 3 }, 3_000);
  await page.getByText("3 copies sur 3").waitFor();
  await see(page, "Votre terminal est prêt");
  await show(window, "ready");
  assert.deepEqual(await findStep(), { step: "terminal", state: "done" });
  await press(page, "Continuer");

  await bringList(page, ["Nom;Prénom;Classe", "ABADIE;Léonie;6e A", "GARCIN;Noé;5e B"]);
  await press(page, "à toutes les imprimantes");
  await page.getByRole("dialog").getByText("Salle des profs").click();
  await show(window, "who-pays");
  await press(page, "Continuer");
  await page.getByText("La carte 7BB26E devient la vôtre").waitFor();
  await press(page, "Essayer avec ma carte");
  await page.getByText(/^L'essai vous attend/).waitFor();
  await show(window, "test");
  reader.hold(h10301(123, 45_678));
  await touch(tablet, /^Imprimer|^Tout imprimer/);
  await page.getByText(/C'est imprimé et compté.*remboursé/).waitFor();
  assert.equal(run.printers[0]?.paper.length, 3);

  // Away from the console: two cards shown, a scan, two runs of copies and a touch.
  const acts = run.acts.length + 6;
  t.diagnostic(`${acts} acts`);
  assert.ok(acts <= maxActs, run.acts.join("\n"));
  assert.partialDeepStrictEqual((await box.client.call("GET /api/v1/tills", {})).tills, [
    { title: "Accueil" },
  ]);
  const { readiness } = await box.client.call("GET /api/v1/first-run/school", { query: { readiness: true } });
  assert.partialDeepStrictEqual(readiness?.lines, [{ audience: "pupils", obstacle: "right", people: 2 }]);
  await checkStaffPrinter(run);
  await checkCopierRemoval(run);
});

test("with only a screen, the terminal follows the chosen printer, and a code prints", {
  skip: needs("chromium-headless-shell", "snmpd"),
  timeout,
}, async (t) => {
  const silent = await startCopier("kyocera");
  t.after(() => silent.close());
  await silent.pull();
  const run = await reachTerminalStep(t, /^Mairie/, ["Accueil", "Atelier"], silent.port);
  const { box, window, page } = run;
  await page.getByText("Branchez-le sur le boîtier").waitFor();
  await page.getByRole("img", { name: /\/e\// }).waitFor();
  await show(window, "no-reader");
  const tablet = await run.linkTablet();
  await press(page, "Accueil");
  await page.getByRole("menuitem", { name: "Atelier" }).click();
  await tablet
    .getByText(/Atelier/)
    .first()
    .waitFor();
  await page.getByText(/^Accueil, Atelier photocopie aussi/).waitFor();
  assert.equal(await part(page, "Copieur").count(), 0);
  await show(window, "silent-copier");
  await press(page, "Continuer");
  await bringList(page, ["Identifiant;Nom;Prénom", "camille;Roux;Camille", "idris;Belkacem;Idris"]);
  await press(page, "Continuer");
  await press(page, "Imprimer un essai");
  await page.getByText(/^C'est imprimé et compté/).waitFor();
  await press(page, "Essayer avec mon code");
  const [code = ""] = /\d+/.exec((await page.getByText(/^Votre code est/).textContent()) ?? "") ?? [];
  await page.getByText(/^L'essai vous attend/).waitFor();
  await show(window, "code");
  for (const shown of [page, tablet]) assert.equal(await shown.getByText(/carte/i).count(), 0);
  await tablet.keyboard.type(code, { delay: 150 });
  await tablet.keyboard.press("Enter");
  await touch(tablet, /^Imprimer|^Tout imprimer/);
  await untilEqual("the paper", () => run.printers.map(({ paper }) => paper.length), [0, 6]);
  assert.deepEqual((await box.client.call("GET /api/v1/tills", {})).tills, []);
});

test("a network reader is added by its address, and the last page takes only the cards that it asks for", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async (t) => {
  let socket: Socket | undefined;
  const reader = createServer((connected) => {
    socket = connected.on("error", () => undefined);
    t.after(() => connected.destroy());
  }).listen(0, "127.0.0.1");
  await once(reader, "listening");
  t.after(() => reader.close());
  const { box, window, page } = await reachTerminalStep(t, /^Mairie/, ["Accueil"], await freePort());
  const addReader = async (port: number): Promise<void> => {
    await press(page, "Ajouter un lecteur réseau");
    await page.getByLabel("Adresse du lecteur").fill(`127.0.0.1:${port}`);
    await show(window, "reader-address");
    await press(page, "Ajouter un lecteur réseau");
  };
  const showCard = (number: string, answer: () => Promise<boolean>) =>
    until(`the answer to ${number}`, async () => {
      if (await answer()) return true;
      socket?.write(`${number}\r\n`);
      return undefined;
    });
  await addReader(await freePort());
  await page.getByRole("button", { name: "Retirer l'appareil" }).waitFor();
  await show(window, "wrong-address");
  await press(page, "Retirer l'appareil");
  const whenListening = () => page.waitForRequest(/terminals\/Accueil\/card-readings$/);
  await Promise.all([whenListening(), addReader((reader.address() as AddressInfo).port)]);
  await page.getByText("Présentez une carte").waitFor();
  await showCard("04A1B2C3", () => page.getByText("Carte lue").isVisible());
  await press(page, "Continuer");
  await bringList(page, ["Identifiant;Nom;Prénom", "camille;Roux;Camille", "idris;Belkacem;Idris"]);
  await press(page, "Continuer");
  await Promise.all([whenListening(), press(page, "Présenter une autre carte")]);
  const offer = page.getByText("La carte 04D4E5F6 devient la vôtre");
  await show(window, "no-card");
  await showCard("04D4E5F6", () => offer.isVisible());
  await show(window, "other-card");

  const params = { terminal: "Accueil" };
  await addPerson(box, { login: "zoe", name: "Zoé", card: "04778899" });
  await showCard("04778899", async () => {
    const { state } = await box.client.call("GET /api/v1/terminals/{terminal}/screen", { params });
    return state !== "idle" && state !== "message";
  });
  assert.ok(await offer.isVisible());
});
