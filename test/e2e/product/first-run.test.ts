// Tests a new box from its setup code to a school that prints, on the screen alone. Also tests skipped steps and
// their checklist, two browsers at once, and a restart midway. A box restored from a backup must not let anyone
// set up a first administrator again.

import assert from "node:assert/strict";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import type { Browser, Page } from "playwright-core";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { runQuoin } from "#test/daemon/cli/quoin.ts";
import { startSmtpServer } from "#test/fakes/mail/smtp-server.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import { settings as settingLabels } from "#words/fr/settings.ts";
import { say } from "#words/index.ts";
import {
  type BoxProcess,
  newDirectory,
  removeDirectory,
  startBoxProcess,
  until,
} from "../support/box-process.ts";
import { watchAdministrator } from "../support/browser/act-counter.ts";
import { waitForAmount } from "../support/browser/amounts.ts";
import {
  openBrowser,
  openWindow,
  sizes,
  browserTestMs as timeout,
  type Window,
} from "../support/browser/browser.ts";
import { takesPictures } from "../support/browser/shared-browser.ts";
import { addLatePupils } from "../support/late-pupils.ts";
import { readText } from "../support/slip-reader.ts";

const skip = needs("chromium-headless-shell");
const secret = "a long enough secret";
const laptop = { width: 1366, height: 768 };
const maxActs = 50;

/** The extended test run checks every page with axe, and the usual one only these. */
const checked = ["prices", "pupils"];

async function show({ page, picture, assertAccessible }: Window, name: string): Promise<void> {
  if (isSweep || takesPictures || checked.includes(name)) await assertAccessible();
  if (!takesPictures) return;
  await picture(`first-run-${name}`);
  await page.setViewportSize(sizes.phone);
  await page.emulateMedia({ colorScheme: "dark" });
  await picture(`first-run-${name}-phone-dark`, true);
  await page.emulateMedia({ colorScheme: "light" });
  await page.setViewportSize(laptop);
}

async function codeOf(box: BoxProcess): Promise<string> {
  return until("the code", async () => /: ([A-Z0-9]{5}-[A-Z0-9]{5})\n/.exec(box.log())?.[1]);
}

const heading = (page: Page, name: string | RegExp): Promise<void> =>
  page.getByRole("heading", { level: 1, name }).waitFor();

async function newBox(t: TestContext, args: readonly string[] = []): Promise<BoxProcess> {
  const data = await newDirectory();
  const box = await startBoxProcess({ data, args });
  t.after(async () => {
    await box.kill();
    await removeDirectory(data);
  });
  return box;
}

const press = (page: Page, name: string | RegExp): Promise<void> =>
  page.getByRole("button", { name, exact: true }).click();

/** Changes a word of a sentence. */
async function choose(page: Page, word: string, other: string): Promise<void> {
  await press(page, word);
  await page.getByRole("menuitem", { name: other, exact: true }).click();
}

async function chooseFile(
  page: Page,
  button: string,
  name: string,
  mimeType: string,
  buffer: Buffer,
): Promise<void> {
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), press(page, button)]);
  await chooser.setFiles({ name, mimeType, buffer });
}

const firstNames = "Léonie Yanis Zoé Noé Anne-Lou Élias Inès Hugo Maëlle Sacha Lina Tom Jade Adam Éva".split(
  " ",
);
const lastNames =
  "ABADIE BENALI CARON DUMAS EVRARD FABRE GARCIN HUET ISNARD JOLY KLEIN LEROY MORVAN NGUYEN OLIVIER PERRIN QUERE ROUX SIMON TESSIER VIDAL WEBER".split(
    " ",
  );

/** Builds a list without logins, whose people are dealt out to the units in turn. */
function buildList(head: string, from: number, people: number, units: readonly string[]): Buffer {
  const rows = Array.from({ length: people }, (_, i) =>
    [
      lastNames[Math.floor((from + i) / firstNames.length)],
      firstNames[(from + i) % firstNames.length],
      units[i % units.length],
    ].join(";"),
  );
  return Buffer.from([`Nom;Prénom;${head}`, ...rows].join("\r\n"));
}

/** Creates the accounts of the list that is shown, and returns the text of their slips. */
async function createAccounts(page: Page, people: number, file: string): Promise<string> {
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    press(page, `Créer ${people} comptes et leurs fiches`),
  ]);
  await download.saveAs(file);
  await page.getByText(`${people} fiches sont téléchargées.`).waitFor();
  return readText(file);
}

/** Signs in with the first password on a slip, chooses a password, and sends three pages, one of them in colour. */
async function sendWithSlip(
  t: TestContext,
  browser: Browser,
  box: BoxProcess,
  slips: string,
  login: string,
): Promise<Window> {
  const printed = [...slips.matchAll(/Identifiant\s+(\S+)\s+Premier mot de passe\s+(\S+)/g)];
  const [, , password = ""] = printed.find((slip) => slip[1] === login) ?? assert.fail(`no slip of ${login}`);
  const window = await openWindow(t, browser, { size: "phone" });
  const { page } = window;
  await page.goto(box.ready.http);
  await page.getByLabel("Identifiant").fill(login);
  await page.getByLabel("Mot de passe", { exact: true }).fill(password);
  await press(page, "Se connecter");
  await page.getByLabel("Nouveau mot de passe", { exact: true }).fill("trois hérons verts");
  await page.getByLabel("Le même, encore une fois", { exact: true }).fill("trois hérons verts");
  await press(page, "Enregistrer et continuer");
  await page.getByRole("navigation").waitFor();
  const buffer = Buffer.from(buildCalibrationPdf(login));
  await page
    .locator("input[type=file]")
    .first()
    .setInputFiles({ name: "expose.pdf", mimeType: "application/pdf", buffer });
  return window;
}

test(`the setup assistant takes a school from an empty box to printing in at most ${maxActs} actions`, {
  skip: needs("chromium-headless-shell", "pdftoppm"),
  timeout,
}, async (t) => {
  const box = await newBox(t);
  const browser = await openBrowser(t);
  const window = await openWindow(t, browser, { zone: "Europe/Paris", size: laptop });
  const { page } = window;
  const printer = await startFakePrinter();
  t.after(() => printer.close());
  await using smtp = await startSmtpServer();
  const seen = await watchAdministrator(page, "Connexion perdue");

  await page.goto(`${box.ready.http}/admin`);
  await heading(page, /Bienvenue/);
  await page.getByLabel("Code du boîtier").fill((await codeOf(box)).toLowerCase());
  await page.getByLabel("Votre nom").fill("Nadia Ferrand");
  await page.getByLabel("Identifiant").fill("nadia");
  await page.getByLabel(/Mot de passe, 8/).fill(secret);
  await show(window, "code");
  await press(page, "Commencer");
  await press(page, "J'ai noté le code");

  await heading(page, /Où installez-vous Quoin/);
  assert.equal(seen.acts.length, 6, "four fields, a button, and the recovery code noted");
  await page.getByLabel("Nom de l'établissement").fill("Collège des Trois-Rives");
  await page.getByRole("button", { name: "EUR · Europe/Paris" }).waitFor();
  await show(window, "place");
  await press(page, "Continuer");

  await heading(page, "Vos imprimantes");
  await page.getByLabel("Nom ou adresse de l'imprimante").fill(printer.uri);
  await press(page, "Chercher");
  await page.getByLabel("Nom", { exact: true }).fill("Salle des profs");
  await press(page, "Ajouter cette imprimante");
  await page.getByRole("group", { name: "Salle des profs" }).waitFor();
  await show(window, "printer");
  await press(page, "Continuer");
  await heading(page, "Votre premier terminal");
  await press(page, "Continuer");

  await heading(page, "Vos élèves et votre personnel");
  await show(window, "people");
  const classes = ["6e", "5e", "4e", "3e"].flatMap((year) =>
    ["A", "B", "C"].map((letter) => `${year} ${letter}`),
  );
  await chooseFile(
    page,
    "Choisir un fichier",
    "eleves.csv",
    "text/csv",
    buildList("Classe", 0, 300, classes),
  );
  await heading(page, "Votre liste compte 300 personnes");
  await show(window, "pupils");
  const pupilSlips = await createAccounts(page, 300, join(box.data, "pupils.pdf"));
  await show(window, "slips");
  await press(page, "Ajouter une autre liste");
  await chooseFile(
    page,
    "Choisir un fichier",
    "profs.csv",
    "text/csv",
    buildList("Discipline", 300, 30, ["Lettres", "Sciences", "Langues"]),
  );
  await page.getByRole("radio", { name: /^Du personnel/, checked: true }).waitFor();
  await show(window, "staff");
  const staffSlips = await createAccounts(page, 30, join(box.data, "staff.pdf"));
  await press(page, "Continuer");

  await heading(page, "Qui paie ?");
  await choose(page, "en pages offertes, puis de leur crédit", "en pages offertes seulement");
  await press(page, /^avec 100 pages chaque mois, dont 20 en couleur/);
  await page.getByLabel("Pages offertes par élève").fill("10");
  await press(page, "Enregistrer et ouvrir 3 budgets");
  await page.getByRole("alert").getByText("Un nombre de 0 au total des pages offertes.").waitFor();
  await press(page, /^avec 10 pages/);
  await page.getByLabel("Pages offertes par élève").fill("100");
  await choose(page, "permise", "interdite à certaines classes");
  await press(page, /^40,00\s€ par personne/);
  await page.getByLabel("Montant par personne et par an").fill("25");
  await page.keyboard.press("Enter");
  await show(window, "prices");
  await press(page, "Enregistrer et ouvrir 3 budgets");

  await page.getByRole("link", { name: "Régler la messagerie" }).click();
  await heading(page, "L'envoi des e-mails");
  await press(page, say("fr", "mail.other-server"));
  const drawer = page.getByRole("dialog");
  const setting = (name: "server" | "sender" | "port" | "encryption") =>
    drawer.getByLabel(settingLabels[`mail.${name}`].label, { exact: true });
  await setting("server").fill("127.0.0.1");
  await setting("sender").fill("impression@trois-rives.example");
  await setting("port").fill(String(smtp.port));
  await setting("encryption").selectOption("none");
  await press(page, "Enregistrer");
  await drawer.waitFor({ state: "detached" });
  await page.locator("input[type=email]").fill("nadia@trois-rives.example");
  await press(page, say("fr", "mail.trial.act"));
  assert.deepEqual((await smtp.mail()).to, ["nadia@trois-rives.example"]);
  await show(window, "mail");
  await press(page, "Continuer");

  await heading(page, "330 personnes peuvent imprimer");
  await press(page, "Imprimer un essai");
  await waitForAmount(page.getByText(/C'est imprimé et compté\s: 0,30.*remboursé/));
  assert.partialDeepStrictEqual(await box.quoin("user", "show", "nadia"), {
    balance: 0,
    email: "nadia@trois-rives.example",
  });
  await show(window, "ready");
  await press(page, "Ouvrir la console");
  await page.waitForURL(/\/admin$/);
  t.diagnostic(`${seen.acts.length} acts`);
  assert.ok(seen.acts.length <= maxActs, seen.acts.join("\n"));
  assert.equal(seen.showedText(), false, "the box restarted for its time zone without a warning");
  await addLatePupils(window, box);
  await page.close();

  const printThree = /^Imprimer 3 pages/;
  for (const [slips, login, whatPays] of [
    [pupilSlips, "noe.abadie", /^Pages offertes\s*100$/],
    [staffSlips, "leonie.vidal", /^Budget Lettres\s*250,00/],
  ] as const) {
    const before = printer.paper.length;
    const sender = await sendWithSlip(t, browser, box, slips, login);
    await sender.page.getByRole("banner").getByRole("link", { name: whatPays }).waitFor();
    await sender.page.getByText("3 pages · dont 1 en couleur").waitFor();
    await press(sender.page, printThree);
    await untilEqual("the paper", () => printer.paper.length, before + 3);
    await sender.page.close();
  }
  const youngest = await sendWithSlip(t, browser, box, pupilSlips, "leonie.abadie");
  await youngest.page
    .getByText(/pas droit à la couleur\. Changer d'imprimante/)
    .first()
    .waitFor();
  await youngest.picture("first-run-youngest");
  assert.equal(
    await youngest.page.getByRole("button", { name: /^Imprimer 3 pages à/, disabled: false }).count(),
    0,
  );

  const budgets = await until("the teacher's charge", async () => {
    const all = (await box.client.call("GET /api/v1/budgets", {})).budgets;
    return all.some(({ balance }) => balance < 2_500_000) ? all : undefined;
  });
  assert.deepEqual(Object.fromEntries(budgets.map(({ name, balance }) => [name, balance])), {
    Langues: 2_500_000,
    Lettres: 2_497_000,
    Sciences: 2_500_000,
  });
  const { lines } = await box.client.call("GET /api/v1/quotas/{kind}/{name}", {
    params: { kind: "user", name: "noe.abadie" },
  });
  assert.deepEqual(
    lines.map(({ unit, limit, used, span, offered }) => [unit, limit, used, span, offered]),
    [
      ["pages", 100, 3, "month", true],
      ["color", 20, 1, "month", true],
    ],
  );
  for (const login of ["noe.abadie", "leonie.vidal"])
    assert.equal(
      (await box.client.call("GET /api/v1/users/{login}", { params: { login } })).balance,
      0,
      `${login} paid nothing`,
    );
  assert.equal(printer.paper.length, 9);
  assert.deepEqual(
    (await box.client.call("GET /api/v1/first-run/school", {})).noColor.departments.toSorted(),
    ["6e A", "6e B", "6e C"],
  );
  assert.deepEqual(
    (await box.client.call("GET /api/v1/first-run/steps", {})).steps.filter(({ state }) => state !== "done"),
    [{ step: "backup", state: "waiting" }],
  );
  assert.equal((await box.client.call("GET /api/v1/place", {})).zone, "Europe/Paris");
});

test("the first-run wizard resumes after a restart or in another browser, but is closed on a box restored from a backup", {
  skip,
  timeout,
}, async (t) => {
  const box = await newBox(t);
  const browser = await openBrowser(t);
  const code = await codeOf(box);
  const claim = (at: string) =>
    fetch(`${at}/api/v1/setup`, {
      method: "POST",
      headers: { "content-type": "application/json" },
      body: JSON.stringify({ code, login: "mallory", name: "Mallory", password: secret }),
    });
  const one = await openWindow(t, browser, { language: "en" });
  // The QR code on the box's screen includes the setup code.
  const { link = "" } = await box.client.call("GET /api/v1/setup/notice", {});
  await one.page.goto(link);
  assert.equal(await one.page.getByLabel("Code of this box").inputValue(), code);
  await one.page.getByLabel("Your name").fill("Bernard");
  await one.page.getByLabel("Login").fill("bernard");
  await one.page.getByLabel(/Password, 8/).fill(secret);
  await one.page.getByLabel("Code of this box").fill("AAAAA-AAAAA");
  await press(one.page, "Begin");
  await one.page.getByRole("alert").waitFor();
  await one.page.getByLabel("Code of this box").fill(code);
  await press(one.page, "Begin");
  await press(one.page, "I have written the code down");
  await heading(one.page, "Where are you installing Quoin?");
  await press(one.page, "Check the network and the clock");
  await one.page
    .getByRole("dialog")
    .getByRole("button", { name: say("en", "network.details") })
    .waitFor();
  await one.page.keyboard.press("Escape");
  assert.equal((await claim(box.ready.http)).status, 410, "claimed once");
  await press(one.page, /A4 · [A-Z]{3}/);
  const currency = one.page.getByRole("combobox", { name: "Currency" });
  await currency.fill("CHF");
  await one.page.getByRole("option", { name: /CHF/ }).click();
  await press(one.page, "Keep these choices");
  await press(one.page, "Skip this step");
  await heading(one.page, "Your printers");
  assert.equal((await box.client.call("GET /api/v1/place", {})).currency, "CHF");

  const enter = async (page: Page, at: string): Promise<void> => {
    await page.goto(`${at}/admin/first-run`);
    await page.getByLabel("Login").fill("bernard");
    await page.getByLabel("Password", { exact: true }).fill(secret);
    await page.getByRole("button", { name: "Sign in" }).click();
  };
  const two = await openWindow(t, browser, { language: "en" });
  await enter(two.page, box.ready.http);
  await heading(two.page, "Your printers");
  const printer = await startFakePrinter();
  t.after(() => printer.close());
  await two.page.getByLabel(say("en", "discovery.address")).fill(printer.uri);
  await press(two.page, say("en", "discovery.ask"));
  await press(two.page, "Add this printer");
  await press(two.page, "Continue");
  await heading(two.page, "Your first terminal");
  await press(two.page, "Continue");
  await heading(two.page, say("en", "first-run.person@school"));
  await press(one.page, "Back");
  await heading(one.page, "Where are you installing Quoin?");
  await two.page.close();

  await box.stop();
  const after = await startBoxProcess({ data: box.data });
  t.after(() => after.kill());
  await one.page.context().clearCookies();
  await enter(one.page, after.ready.http);
  await press(one.page, "Add one person");
  await one.page.getByLabel("First name").fill("Amélie");
  await one.page.getByLabel("Last name").fill("Brunel");
  await one.page.getByLabel("Opening credit").fill("5");
  await one.page.getByRole("radio", { name: "Give" }).check();
  await until("the card", async () => {
    await after.quoin("sim", "card", "C0FFEE", "--terminal", "hall");
    return (await one.page.getByText("Card read.").isVisible()) || undefined;
  });
  await press(one.page, "Add without a slip");
  await heading(one.page, "Who pays?");
  await press(one.page, "Skip this step");
  await one.page.getByText("The test needs a printer and a price.").waitFor();
  assert.partialDeepStrictEqual(await after.quoin("user", "show", "amelie.brunel"), {
    cards: 1,
    balance: 50_000,
    own: 0,
  });
  await press(one.page, "Open the console");

  const checklist = one.page.getByRole("list", { name: say("en", "admin.home.needs") });
  await checklist.waitFor();
  for (const more of await one.page.getByRole("button", { name: /^Show the .*other/ }).all())
    await more.click();
  await checklist.getByRole("button", { name: "No thanks: Mail" }).click();
  await checklist.getByRole("link", { name: "Set up mail" }).waitFor({ state: "detached" });
  await one.picture("first-run-checklist");
  await checklist.getByRole("link", { name: "Choose who pays" }).click();
  await one.page
    .getByRole("listitem")
    .filter({ hasText: /^StaffNobody yet/ })
    .waitFor();
  await press(one.page, "Continue");
  await checklist.waitFor();
  await checklist.getByRole("link", { name: "Choose who pays" }).waitFor({ state: "detached" });
  const stepLinks = await checklist.locator("a[href^='/admin/first-run/']").allInnerTexts();
  assert.deepEqual(stepLinks.sort(), ["Add name and logo", "Choose where backups go", "Print a test"]);
  assert.partialDeepStrictEqual((await after.client.call("GET /api/v1/quotas", {})).quotas, [
    { name: "Pupils", pages: 100, beyond: "credit" },
  ]);
  await one.page.goto(`${after.ready.http}/admin/first-run/prices`);
  await choose(one.page, say("en", "first-run.way.mixed"), "from their credit");
  await press(one.page, "Continue");
  await checklist.waitFor();
  assert.deepEqual((await after.client.call("GET /api/v1/quotas", {})).quotas, [], "prepaid offers no pages");
  assert.deepEqual(
    (await after.client.call("GET /api/v1/payers", {})).payers.map(({ name, pays }) => [name, pays]),
    [["Pupils", "credit"]],
    "the staff has nobody, and so no payer",
  );
  const backup = join(box.data, "all.backup");
  await after.quoin("backup", backup);
  await after.stop();

  const restored = await newDirectory();
  t.after(() => removeDirectory(restored));
  assert.equal((await runQuoin(["restore", backup, "--data", restored])).code, 0);
  const again = await startBoxProcess({ data: restored });
  t.after(() => again.kill());
  assert.equal((await claim(again.ready.http)).status, 410, "a restored box is claimed already");
  assert.equal((await again.client.call("GET /api/v1/setup", {})).open, false);
  assert.equal((await again.client.call("GET /api/v1/first-run", {})).open, false);
  const { steps } = await again.client.call("GET /api/v1/first-run/steps", {});
  assert.equal(steps.find(({ step }) => step === "mail")?.state, "declined");
  assert.doesNotMatch(again.log(), /[A-Z0-9]{5}-[A-Z0-9]{5}\n/, "no code at its console");
});

test("the setup assistant proposes a share of a class's budget, beyond which a pupil is refused", {
  skip: needs("chromium-headless-shell", "pdftoppm"),
  timeout,
}, async (t) => {
  const box = await newBox(t);
  const browser = await openBrowser(t);
  const window = await openWindow(t, browser, { size: laptop });
  const { page } = window;
  const printer = await startFakePrinter();
  t.after(() => printer.close());
  await page.goto(`${box.ready.http}/admin`);
  await page.getByLabel("Code du boîtier").fill(await codeOf(box));
  await page.getByLabel("Votre nom").fill("Nadia Ferrand");
  await page.getByLabel("Identifiant").fill("nadia");
  await page.getByLabel(/Mot de passe, 8/).fill(secret);
  await press(page, "Commencer");
  await press(page, "J'ai noté le code");
  await page.getByLabel("Nom de l'établissement").fill("École des Tilleuls");
  await press(page, "Continuer");
  await page.getByLabel("Nom ou adresse de l'imprimante").fill(printer.uri);
  await press(page, "Chercher");
  await page.getByLabel("Nom", { exact: true }).fill("Hall");
  await press(page, "Ajouter cette imprimante");
  await page.getByRole("group", { name: "Hall" }).waitFor();
  await press(page, "Continuer");
  await heading(page, "Votre premier terminal");
  await press(page, "Continuer");
  await heading(page, "Vos élèves et votre personnel");
  await chooseFile(page, "Choisir un fichier", "eleves.csv", "text/csv", buildList("Classe", 0, 4, ["CM2"]));
  const slips = await createAccounts(page, 4, join(box.data, "pupils.pdf"));
  await press(page, "Continuer");
  await choose(page, "en pages offertes, puis de leur crédit", "sur le budget de leur classe");
  await page.getByText("Soit 40 pages en noir.").waitFor();
  await show(window, "share");
  await page.getByLabel("Part par membre").fill("0,10");
  await press(page, "Enregistrer et ouvrir 1 budget");
  await heading(page, /peuvent imprimer/);
  const pupil = await sendWithSlip(t, browser, box, slips, "noe.abadie");
  await waitForAmount(pupil.page.getByText(/reste 0,10.€ sur 0,10.€.*payer vous-même/));
  await show(pupil, "share-refused");
});
