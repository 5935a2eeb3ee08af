// Sets up a faculty from an empty box, with a real OpenLDAP in which students and teachers share their departments,
// and counts the administrator's acts.

import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import type { Page } from "playwright-core";
import { systemClock } from "#runtime/clock.ts";
import { plugInPcProx, withHidraw } from "#test/fakes/devices/hidraw.ts";
import { h10301, PcProx } from "#test/fakes/devices/pcprox.ts";
import { baseOf, type Realm, readerOf, readerPassword, startSlapd } from "#test/fakes/directories/slapd.ts";
import { startSmtpServer } from "#test/fakes/mail/smtp-server.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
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
  browserTestMs,
  openBrowser,
  openWindow,
  password,
  sizes,
  type Window,
} from "../support/browser/browser.ts";
import { openLimitTable } from "../support/browser/console.ts";
import { addRule } from "../support/browser/rule-drawer.ts";

const skip = needs("chromium-headless-shell", "slapd", "openssl");
const timeout = 2 * browserTestMs;
const maxActs = 70;
const maxActsToFirstPage = 35;
const realm = "valcreuse";
const departments = ["Chimie", "Physique", "Histoire", "Lettres"];

const listLogins = (stem: string, n: number): string[] => Array.from({ length: n }, (_, i) => `${stem}${i}`);
const [undergraduates, doctoral, teachers] = [
  listLogins("etu", 40),
  listLogins("doc", 4),
  listLogins("prof", 12),
];
const inDepartments = (logins: readonly string[], name: string, affiliation: string) =>
  logins.map((uid, i) => {
    const department = departments[i % departments.length] ?? "";
    return { uid, name: `${name} ${i}`, affiliation, unit: department, entity: department };
  });

const faculty: Realm = {
  entities: Object.fromEntries(departments.map((name) => [name, name])),
  people: [
    ...inDepartments(undergraduates, "Léa Moreau", "student"),
    ...inDepartments(doctoral, "Inès Roy", "student"),
    ...inDepartments(teachers, "Claire Noël", "faculty"),
    { uid: "sophie", name: "Sophie Bernard", affiliation: "staff" },
    { uid: "odile", name: "Odile Faure", affiliation: "registered-reader" },
    { uid: "remi", name: "Rémi Castel" },
  ],
  groups: [
    { cn: "licence1", members: undergraduates.slice(0, 20) },
    { cn: "master", members: undergraduates.slice(20) },
    { cn: "doctorants", members: doctoral },
    { cn: "etudiants", members: ["group:licence1", "group:master", "group:doctorants"] },
    { cn: "enseignants", members: [...teachers, "group:doctorants"] },
    { cn: "biatss", members: ["sophie"] },
    { cn: "lecteurs-exterieurs", members: ["odile"] },
  ],
};

const press = (page: Page, name: string | RegExp) => page.getByRole("button", { name, exact: true }).click();
const see = (page: Page, name: string | RegExp) => page.getByRole("heading", { level: 1, name }).waitFor();

async function show({ page, picture, assertAccessible }: Window, name: string): Promise<void> {
  await assertAccessible();
  await picture(`faculty-${name}`);
  await page.setViewportSize(sizes.phone);
  await picture(`faculty-${name}-phone`, true);
  assert.ok((await page.evaluate<number>("document.documentElement.scrollWidth")) <= sizes.phone.width, name);
  await page.setViewportSize(sizes.desk);
}

const card = h10301(123, 45_678);

/** Goes from the box's code to the groups of its directory, and installs `reader` on the way. */
async function connect(t: TestContext, preset: string, reader?: PcProx) {
  const [data, usb] = [await newDirectory(), await newDirectory()];
  const unplug = reader && (await plugInPcProx(reader, usb));
  const box = await startBoxProcess({
    data,
    ...(reader && { env: withHidraw(usb), config: "version: 1\n" }),
  });
  const [ldap, printer] = [await startSlapd({ [realm]: faculty }), await startFakePrinter()];
  t.after(async () => {
    await Promise.all([box.kill(), ldap[Symbol.asyncDispose](), printer.close()]);
    unplug?.();
    await Promise.all([data, usb].map(removeDirectory));
  });
  const window = await openWindow(t, await openBrowser(t));
  const { page } = window;
  const { acts } = await watchAdministrator(page, "Connexion perdue");
  await page.goto(`${box.ready.http}/admin`);
  const code = await until("the code", async () => /: ([A-Z0-9]{5}-[A-Z0-9]{5})\n/.exec(box.log())?.[1]);
  await page.getByLabel("Code du boîtier").fill(code);
  await page.getByLabel("Votre nom").fill("Anne Girard");
  await page.getByLabel("Identifiant").fill("anne");
  await page.getByLabel(/Mot de passe, 8/).fill(password);
  await press(page, "Commencer");
  await press(page, "J'ai noté le code");
  await page.getByRole("radio", { name: /^Université/ }).click();
  await page.getByLabel("Nom de l'établissement").fill("Faculté de Valcreuse");
  await press(page, "Continuer");
  await page.getByLabel("Nom ou adresse de l'imprimante").fill(printer.uri);
  await press(page, "Chercher");
  await press(page, "Ajouter cette imprimante");
  await press(page, "Continuer");
  await see(page, "Votre premier terminal");
  if (reader) {
    // A card that already lies on the reader at the first poll is ignored.
    await until("the reader's polls", async () => reader.polls > 1 || undefined);
    reader.hold(card);
    await page.getByText("Carte lue").waitFor();
    reader.hold(undefined);
  }
  await press(page, "Continuer");

  await page.getByRole("combobox", { name: "Type d'annuaire" }).click();
  await page.getByRole("option", { name: preset }).click();
  await page.getByLabel("Adresse", { exact: true }).fill(ldap.secure);
  await page.getByLabel("Compte de lecture").fill(readerOf(realm));
  await page.getByLabel("Mot de passe", { exact: true }).fill(readerPassword);
  await page.getByLabel("Base de recherche").fill(baseOf(realm));
  await press(page, "Essayer sur dix personnes");
  await press(page, "Faire confiance à ce certificat");
  await page
    .getByRole("status")
    .getByText(/Léa Moreau/)
    .first()
    .waitFor();
  await show(window, "connect");
  await press(page, "Ajouter un annuaire");
  await see(page, "Qui est étudiant, qui est du personnel");
  return { box, window, page, acts, printer };
}

const readCounts = async (page: Page): Promise<string> =>
  (await page.getByRole("region", { name: "Cela donne" }).allInnerTexts()).join().replaceAll(/\s+/g, " ");

async function readPayers({ client }: BoxProcess, login: string) {
  const params = { login };
  const { purses } = await client.call("GET /api/v1/users/{login}/purses", { params });
  const { balance } = await client.call("GET /api/v1/users/{login}", { params });
  return { purses: purses.map(({ purse }) => purse), balance };
}

async function choosePayers(window: Window): Promise<void> {
  const { page } = window;
  await see(page, "Qui paie");
  const warning = page.getByText(/^Sans crédit offert, il faut payer/);
  await warning.waitFor();
  await press(page, "sans crédit offert");
  await page.getByLabel("Montant par personne", { exact: true }).fill("5");
  await page.keyboard.press("Enter");
  await waitForAmount(page.getByRole("button", { name: /^avec 5,00\s€ offerts chaque semestre$/ }));
  await warning.waitFor({ state: "detached" });
  await press(page, "permise");
  await page.getByRole("menuitem", { name: "interdite" }).click();
  await page.getByLabel("Budget de Chimie").fill("300");
  await page.getByText("1 membre du personnel est sans département.").waitFor();
  await show(window, "payers");
  await press(page, "Enregistrer et ouvrir 4 budgets");
}

async function connectMail(page: Page, port: number): Promise<void> {
  await page.getByRole("link", { name: "Régler la messagerie" }).click();
  await press(page, say("fr", "mail.other-server"));
  const drawer = page.getByRole("dialog");
  const setting = (name: "server" | "sender" | "port" | "encryption") =>
    drawer.getByLabel(settingLabels[`mail.${name}`].label, { exact: true });
  await setting("server").fill("127.0.0.1");
  await setting("sender").fill("impression@valcreuse.example");
  await setting("port").fill(String(port));
  await setting("encryption").selectOption("none");
  await press(page, "Enregistrer");
  await drawer.waitFor({ state: "detached" });
  await press(page, "Continuer");
}

const openMenu = (page: Page, name: string) => page.getByRole("banner").getByRole("link", { name }).click();

async function openActivities(window: Window): Promise<void> {
  const { page } = window;
  await openMenu(page, "Argent");
  await page.getByRole("main").getByRole("link", { name: "Budgets", exact: true }).click();
  for (const [name, head] of [
    ["ANR Lumen", "prof0"],
    ["Erasmus", "prof2"],
  ] as const) {
    await press(page, "Ouvrir un budget");
    await page.getByRole("combobox", { name: "Activité" }).fill(name);
    await page.getByLabel("Montant", { exact: true }).fill("500");
    await page.getByRole("combobox", { name: "Responsable" }).fill(head);
    await page.getByRole("option", { name: `(${head})` }).click();
    if (head === "prof2") await show(window, "activity");
    await press(page, "Ouvrir le budget");
    await page.getByRole("dialog").waitFor({ state: "detached" });
  }
}

async function addRuleTerminalAndReport(page: Page): Promise<void> {
  await openLimitTable(page, "Règles");
  await page.getByRole("button", { name: /^Économiser le papier/ }).click();
  await addRule(page.getByRole("dialog"));
  await openMenu(page, "Rapports");
  await page.locator('main a[href*="/mails"]').first().click();
  await page.getByRole("combobox", { name: "À", exact: true }).fill("doyen@valcreuse.example");
  await page.keyboard.press("Enter");
  await press(page, say("fr", "report.mail.add"));
  await page.getByRole("button", { name: say("fr", "report.mail.stop") }).waitFor();
  await openMenu(page, "Appareils");
  await press(page, "Ajouter un appareil");
  await page.getByRole("menuitem", { name: say("fr", "admin.terminals.add") }).click();
  const drawer = page.getByRole("dialog");
  await drawer.getByLabel("Nom", { exact: true }).fill("bibliotheque");
  await drawer.getByRole("combobox").click();
  await page.getByRole("option").first().click();
  // The open list covers the button.
  await drawer.getByRole("heading").click();
  await drawer.getByRole("button", { name: say("fr", "admin.terminals.add") }).click();
  await page.waitForURL(/open=bibliotheque/);
}

test(`a faculty with one directory for students and staff is set up in at most ${maxActs} acts`, {
  skip,
  timeout,
}, async (t) => {
  const { box, window, page, acts } = await connect(t, "OpenLDAP");
  assert.match(
    await readCounts(page),
    /40 étudiants 17 membres du personnel Dont 4 qui sont aussi étudiants\. 2 autres personnes Dont 1 sans groupe/,
  );
  await page.getByText(/3 groupes sont compris dans ceux-ci/).waitFor();
  await show(window, "groups");
  await press(page, "Ajouter 59 personnes");
  await choosePayers(window);
  await using smtp = await startSmtpServer();
  await connectMail(page, smtp.port);

  await see(page, "56 personnes peuvent imprimer");
  await waitForAmount(page.getByText(/5,00\s€ offerts, soit 100 pages/));
  await page.getByText("Sans département, donc sans budget.").waitFor();
  assert.equal(await page.getByText(/\bfiche/).count(), 0, "everybody has a password in the directory");
  await show(window, "ready");
  await press(page, "Ouvrir la console");
  await page.waitForURL(/\/admin$/);
  t.diagnostic(`${acts.length} acts in the first run`);
  await openActivities(window);
  await addRuleTerminalAndReport(page);
  t.diagnostic(`${acts.length} acts in all`);
  assert.ok(acts.length <= maxActs, acts.join("\n"));

  const { budgets } = await box.client.call("GET /api/v1/budgets", {});
  assert.partialDeepStrictEqual(
    budgets.find(({ name }) => name === "Chimie"),
    { balance: 3_000_000, groups: ["biatss", "enseignants"] },
  );
  assert.ok(budgets.every(({ share }) => share === undefined));
  assert.deepEqual(await readPayers(box, "etu0"), { purses: ["credit"], balance: 50_000 });
  for (const login of ["prof4", "doc0"])
    assert.deepEqual(await readPayers(box, login), { purses: ["department:Chimie", "credit"], balance: 0 });
  assert.partialDeepStrictEqual(
    budgets.find(({ name }) => name === "ANR Lumen"),
    { balance: 5_000_000, manager: "prof0" },
  );
  assert.ok((await readPayers(box, "prof0")).purses.includes("activity:ANR Lumen"));
  const { units } = await box.client.call("GET /api/v1/groups", {});
  assert.deepEqual(units.map(({ name }) => name).sort(), faculty.groups?.map(({ cn }) => cn).sort());

  await page.goto(`${box.ready.http}/admin/first-run/ready`);
  await press(page, "Choisir leur budget");
  await page.getByRole("dialog").getByRole("combobox").selectOption("department:Lettres");
  await press(page, "Enregistrer");
  await see(page, "57 personnes peuvent imprimer");
  await press(page, "Offrir du crédit");
  await page.getByRole("dialog").getByLabel("Montant").fill("1");
  await press(page, /^Offrir 2,00/);
  await see(page, "59 personnes peuvent imprimer");
});

test(`a faculty's first page is released at a reader without a screen within ${maxActsToFirstPage} acts`, {
  skip,
  timeout,
}, async (t) => {
  const reader = new PcProx(() => systemClock.monotonic());
  const { box, window, page, acts, printer } = await connect(t, "OpenLDAP", reader);
  await press(page, "Ajouter 59 personnes");
  await press(page, "Enregistrer et ouvrir 4 budgets");
  await page.getByText(/^Ce terminal n'a pas d'écran/).waitFor();
  await show(window, "reader-alone");
  await press(page, "Essayer avec ma carte");
  await page.getByText(/^L'essai vous attend/).waitFor();
  reader.hold(card);
  await page.getByText(/C'est imprimé et compté/).waitFor();
  assert.equal(printer.paper.length, 3);
  const { tills } = await box.client.call("GET /api/v1/tills", {});
  assert.equal(tills.length, 1, "students who pay first have a place to pay");
  const cardsShown = 2;
  t.diagnostic(`${acts.length + cardsShown} acts`);
  assert.ok(acts.length + cardsShown <= maxActsToFirstPage, acts.join("\n"));
});

test("SupAnn's affiliations are sorted like groups, and budgets that were left out are opened later for staff", {
  skip,
  timeout,
}, async (t) => {
  const { box, window, page } = await connect(t, "SupAnn");
  assert.match(await readCounts(page), /44 étudiants 13 membres du personnel 2 autres personnes/);
  await press(page, "Ajouter 59 personnes");
  await page.getByRole("checkbox", { name: "Lettres" }).uncheck();
  await press(page, "Enregistrer et ouvrir 3 budgets");
  await see(page, "9 personnes peuvent imprimer");
  await page
    .getByRole("listitem")
    .filter({ hasText: /^3 membres du personnelAucun budget/ })
    .waitFor();

  await page.goto(`${box.ready.http}/admin/budgets?add=1`);
  await page.getByRole("combobox", { name: /^Pour qui/ }).click();
  await page.getByRole("option").first().waitFor();
  assert.equal(await page.getByRole("option", { name: /Étudiant|Tout le monde/ }).count(), 0);
  await page.getByRole("heading", { name: "Ouvrir un budget" }).click();
  await page.getByRole("dialog").getByRole("button", { name: "Choisir" }).click();
  await page.getByRole("combobox", { name: "Responsable de Lettres" }).fill("prof3");
  await page.getByRole("option", { name: /prof3/ }).click();
  await show(window, "later");
  await press(page, /^Ouvrir 1 budget · 120,00/);
  await page.getByRole("link", { name: "Lettres" }).waitFor();
  const params = { kind: "department", name: "Lettres" } as const;
  const { groups, manager, share } = await box.client.call("GET /api/v1/budgets/{kind}/{name}", { params });
  assert.deepEqual([groups?.toSorted(), manager, share], [["faculty", "staff"], "prof3", undefined]);
});
