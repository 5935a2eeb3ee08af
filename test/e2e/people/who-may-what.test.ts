// Tests the console's page "Who may do what" in a browser, on a school with nested groups, and on a faculty whose
// departments have both students and teachers.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Locator, Page } from "playwright-core";
import { mustRequest } from "#test/daemon/http/lesser-roles/school.ts";
import { needs } from "#test/setup/tools.ts";
import type { TestBox } from "../support/box-process.ts";
import {
  openBrowser,
  openWindow,
  password,
  signInDirectly,
  browserTestMs as timeout,
} from "../support/browser/browser.ts";
import { openConsole, openConsolePage, openLimitTable } from "../support/browser/console.ts";
import { startHall } from "../support/hall.ts";

const skip = needs("window");
const address = "/admin/who-may-what";
const size = { width: 1366, height: 768 };

async function furnishSchool({ client }: TestBox): Promise<void> {
  for (const name of ["6e", "Club journal"])
    await client.call("PUT /api/v1/groups/{name}", { params: { name }, body: { parents: ["Élèves"] } });
  for (const [login, name, department, ...groups] of [
    ["lina", "Lina Roux", "6A", "6e", "Club journal"],
    ["noe", "Noé Garcin", "6A", "6e"],
    ["paul", "Paul Vidal", "Lettres", "Professeurs"],
    ["vera", "Véra Blanc", "Vie", "Vie scolaire"],
  ] as const) {
    await client.call("POST /api/v1/users", { body: { login, name } });
    await client.call("PATCH /api/v1/users/{login}", {
      params: { login },
      body: { groups: [...groups], department },
    });
  }
  await client.call("PUT /api/v1/quotas/{kind}/{name}", {
    params: { kind: "group", name: "Élèves" },
    body: { pages: 100, color: 20, offered: true, beyond: "credit" },
  });
  await client.call("PUT /api/v1/rights/{group}", {
    params: { group: "Club journal" },
    body: { ticks: { "print-color": true } },
  });
  await client.call("PATCH /api/v1/budgets/{kind}/{name}", {
    params: { kind: "department", name: "Lettres" },
    body: { pays: true, unlimited: true },
  });
}

const cardOf = (page: Page, name: string): Locator => page.getByRole("article", { name, exact: true });
const press = (within: Locator, name: string | RegExp): Promise<void> =>
  within.getByRole("button", { name, exact: true }).click();
const reads = (within: Locator, text: string): Promise<void> => within.getByText(text).first().waitFor();

const readLines = async (card: Locator): Promise<string[]> =>
  (await card.locator("dt, dd").allTextContents()).map((text) => text.replace(/\s+/g, " ").trim());

async function save(page: Page): Promise<void> {
  const button = page.getByRole("button", { name: /^(Enregistrer|Appliquer)$/ });
  await button.click();
  await button.waitFor({ state: "detached" });
}

test("a class's ban on colour overrides a club's permission, as a dry run for a pupil shows", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  await furnishSchool(box);
  const { page, picture, assertAccessible } = await openConsole(t, box, { size }, address);
  const [sixth, club] = [cardOf(page, "6e"), cardOf(page, "Club journal")];
  const form = page.getByRole("dialog");
  await reads(cardOf(page, "Élèves"), "100 pages offertes par mois, dont 20 en couleur, puis son crédit");
  await reads(cardOf(page, "Professeurs"), "Continue si le budget est épuisé");
  await reads(page.getByRole("main"), "1 autre groupe n'a aucune différence.");
  assert.equal(await sixth.count(), 0);
  await press(page.getByRole("main"), "Le voir");
  await reads(sixth, "Comme « Élèves »");
  const trial = page.getByRole("region", { name: "Essayer avec…" });
  await trial.getByRole("combobox", { name: "Personne" }).fill("Lina");
  await page.getByRole("option", { name: /Lina/ }).click();
  await reads(trial, "Ses groupes");
  assert.equal(await trial.getByRole("img", { name: "Refusé" }).count(), 0);

  await sixth.getByRole("button", { name: /Ajouter une ligne/ }).focus();
  await page.keyboard.press("Enter");
  await form.getByRole("button", { name: "Qui paie" }).and(page.locator(":focus")).waitFor();
  for (const key of ["Tab", "Tab", "Enter", "Tab"]) await page.keyboard.press(key);
  await form.getByRole("radio", { name: "Jamais", checked: true }).and(page.locator(":focus")).waitFor();
  await picture("who-may-what-form");
  await assertAccessible();
  await page.keyboard.press("Enter");
  await reads(sixth, "Couleur, même si un autre groupe l'autorise");
  await sixth.locator(":focus").waitFor();
  await reads(club, "Désaccord avec « 6e » pour 1 personne.");
  await reads(club, "sans effet : « 6e » l'emporte");
  await reads(club.locator("s"), "Couleur");
  const body = { login: "lina", printer: "hall", pages: 4, colorPages: 4 };
  assert.equal((await box.client.call("POST /api/v1/limits/trial", { body })).code, "right-missing");
  await trial.getByRole("heading", { name: "Refusé en couleur" }).waitFor();
  await picture("who-may-what");
  await assertAccessible();
  await press(trial, "Voir cette ligne");
  await sixth.and(page.locator(":focus")).waitFor();
  await page.setViewportSize({ width: 390, height: 844 });
  await picture("who-may-what-phone", true);
  assert.equal(await page.evaluate("document.documentElement.scrollWidth"), 390);
  await page.setViewportSize(size);

  await press(club, "Autoriser cette personne");
  await save(page);
  await trial.getByRole("heading", { name: "Refusé en couleur" }).waitFor({ state: "detached" });
  const verdictOf = async (login: string) =>
    (await box.client.call("POST /api/v1/limits/trial", { body: { ...body, login } })).verdict;
  assert.deepEqual([await verdictOf("lina"), await verdictOf("noe")], ["allowed", "refused"]);
  await openLimitTable(page, "Droits d'accès");
  await page.getByRole("button", { name: "6e · Impression couleur : Non autorisé" }).waitFor();
  await openLimitTable(page, "Quotas");
  await page.getByText("100 pages et 20 pages en couleur par mois").waitFor();
  await picture("who-may-what-quotas");
});

test("an administrator edits a group's quota on the rights overview page, where an auditor gets no edit buttons", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  await furnishSchool(box);
  const { page, picture } = await openConsole(t, box, { size }, address);
  const [staff, all, form] = [
    cardOf(page, "Vie scolaire"),
    cardOf(page, "Tout le monde"),
    page.getByRole("dialog"),
  ];
  await reads(staff, "Ce groupe ne peut pas imprimer.");
  await press(staff, "Offrir des pages");
  await form.getByLabel("Pages", { exact: true }).fill("1");
  await save(page);
  await reads(staff, "1 page offerte par mois, puis son crédit");
  assert.equal(await staff.getByText("ne peut pas imprimer").count(), 0);
  await staff.and(page.locator(":focus")).waitFor();

  const params = { kind: "group", name: "Vie scolaire" } as const;
  await box.client.call("PUT /api/v1/quotas/{kind}/{name}", { params, body: { pages: 30, now: true } });
  await reads(staff, "30 pages par mois");
  await press(staff, "30 pages par mois");
  await form.getByLabel("Par", { exact: true }).selectOption("week");
  await box.client.call("PUT /api/v1/quotas/{kind}/{name}", { params, body: { pages: 40, now: true } });
  await reads(staff, "40 pages par mois");
  await press(form, "Enregistrer");
  await form.getByRole("alert").waitFor();
  await press(form, "Annuler");
  await press(staff, "Choisir un budget");
  await save(page);
  await reads(staff, "Budget Lettres, sans part fixée");
  await press(staff, "continue si le budget est épuisé");
  await form.getByLabel("Lettres", { exact: true }).uncheck();
  await save(page);
  await reads(staff, "Le budget est épuisé.");

  assert.equal(await all.getByRole("link", { name: "tarif général" }).getAttribute("href"), "/admin/prices");
  await press(staff, /Ajouter une ligne/);
  await press(form, "Prix");
  await form.getByLabel("Part du prix").fill("50");
  await save(page);
  await reads(staff, "à 50 % du prix");
  await press(staff, /Ajouter une ligne/);
  await press(form, "Règle");
  await page.getByRole("dialog", { name: /Ajouter une ligne/ }).waitFor({ state: "detached" });
  await press(form, /^Économiser le papier/);
  await picture("who-may-what-rule");
  await press(form, "Ajouter la règle");
  await reads(staff, "si un document fait plus de 4 pages → imprimer recto verso");
  await press(page.getByRole("main"), "Ajouter un groupe");
  await form.getByRole("combobox", { name: "Nom", exact: true }).fill("5e");
  await form.getByLabel("Dans le groupe").selectOption("Élèves");
  await save(page);
  await reads(cardOf(page, "5e"), "Comme « Élèves »");

  const vera = { login: "vera" };
  await box.client.call("PUT /api/v1/users/{login}/password", { params: vera, body: { password } });
  await box.client.call("PATCH /api/v1/users/{login}", { params: vera, body: { roles: ["auditor"] } });
  const reader = await openWindow(t, await openBrowser(t), { size, language: "en", scheme: "dark" });
  await signInDirectly(reader, box, vera.login);
  await reader.page.goto(new URL(address, box.ready.http).href);
  await reads(cardOf(reader.page, "Élèves"), "100 pages free a month, 20 of them in colour, then own credit");
  assert.equal(await reader.page.getByRole("article").getByRole("button").count(), 0);
  await reader.picture("who-may-what-reader");
  await reader.assertAccessible();
});

test("a printer denied to a class on the rights overview page is refused to that class's pupils", {
  skip,
  timeout,
}, async (t) => {
  const { box, printer } = await startHall(t);
  await furnishSchool(box);
  await box.client.call("PUT /api/v1/printers/{printer}", {
    params: { printer: "lab" },
    body: { uri: `${printer.uri}/lab` },
  });
  const { page, picture, assertAccessible } = await openConsole(t, box, { size }, address);
  const [main, form] = [page.getByRole("main"), page.getByRole("dialog")];
  await press(main, "Ajouter un groupe");
  await reads(form, "une classe importée comme département");
  await form.getByRole("combobox", { name: "Nom", exact: true }).fill("6A");
  await page.getByRole("option", { name: "6A (département)", exact: true }).click();
  await form.getByLabel("Dans le groupe").selectOption("6e");
  await save(page);
  await reads(cardOf(page, "6A"), "2 personnes");
  await press(cardOf(page, "6A"), /Ajouter une ligne/);
  await press(form, "Imprimantes");
  await form.getByLabel("Imprimante", { exact: true }).selectOption({ label: "hall" });
  await save(page);
  await reads(cardOf(page, "6A"), "Impression (hall)");
  const tryAs = (login: string) =>
    box.client.call("POST /api/v1/limits/trial", { body: { login, printer: "hall" } });
  assert.equal((await tryAs("noe")).code, "right-missing");
  const unqueued = await box.client.call("POST /api/v1/limits/trial", {
    body: { login: "noe", printer: "lab" },
  });
  assert.match(unqueued.summary, /in no queue/);

  await press(main, "Autres actions");
  await page.getByRole("menuitem", { name: "Exceptions" }).click();
  await reads(form, "Tout le monde suit ses groupes.");
  await press(form, "Ajouter une exception");
  await form.getByRole("combobox", { name: "Personne", exact: true }).fill("Véra");
  await page.getByRole("option", { name: "Véra Blanc (vera)", exact: true }).click();
  const vera = cardOf(page, "Véra Blanc");
  await press(vera.getByRole("definition").first(), "Comme ses groupes");
  await form.getByRole("radio", { name: "L'établissement" }).check();
  await save(page);
  await reads(vera, "L'établissement");
  assert.equal((await tryAs("vera")).cost?.purse, "establishment");
  await press(vera, "Comme ses groupes");
  await form.getByLabel("Pages", { exact: true }).fill("30");
  await save(page);
  await reads(vera, "30 pages par mois");
  await page.reload();
  await reads(vera, "30 pages par mois");
  await box.client.call("PUT /api/v1/payers/{kind}/{name}", {
    params: { kind: "user", name: "noe" },
    body: { pays: "establishment" },
  });
  await page.keyboard.press("Escape");
  await press(cardOf(page, "Élèves"), "1 exception");
  await reads(form, "1 personne : aux frais de l'établissement.");
  await reads(cardOf(page, "Noé Garcin"), "L'établissement");
  await picture("who-may-what-exceptions");
  await assertAccessible();
  await page.keyboard.press("Escape");

  await openConsolePage(page, "Rapports", "Droits et prix modifiés");
  const changes = main.getByRole("list", { name: "Modifications", exact: true });
  for (const text of [
    "Odile Marchand a choisi qui paie pour Véra Blanc.",
    "Impression N&B) : aucun → jamais",
    "Pages : aucun → 100",
  ])
    await reads(changes, text);
  assert.equal(await changes.getByText("Lettres").count(), 0, "budgets are in the whole list only");
  await openConsolePage(page, "Argent", "Prix");
  await main.getByRole("heading", { name: "Tarifs", exact: true }).waitFor();
});

/** Chemistry's budget pays for its whole department, and physics' for the technicians. History has none. */
async function furnishFaculty(box: TestBox): Promise<(route: string, body?: object) => Promise<unknown>> {
  const socket = { socketPath: `${box.data}/quoin.sock` };
  const send = (route: string, body: object = {}) => mustRequest(socket, route, body);
  await send("PUT establishment", {
    name: "Faculté de Valcreuse",
    kind: "university",
    terms: ["09-01", "02-01"],
  });
  for (const name of ["Doctorants", "Licence 1", "Licence 2"])
    await send(`PUT groups/${encodeURIComponent(name)}`, { parents: ["Étudiants"] });
  for (const [login, name, department, group] of [
    ["chloe", "Chloé Aubry", "Chimie", "Doctorants"],
    ["hugo", "Hugo Petit", "Chimie", "Licence 1"],
    ["ines", "Inès Faure", "Chimie", "Licence 2"],
    ["jules", "Jules Marin", "Chimie", "Licence 2"],
    ["marie", "Marie Colin", "Chimie", "Enseignants"],
    ["omar", "Omar Benali", "Physique", "Enseignants"],
    ["rose", "Rose Adam", "Histoire", "Enseignants"],
    ["theo", "Théo Lenoir", "Physique", "BIATSS"],
  ] as const)
    await send("POST users", { login, name, department, groups: [group] });
  const monthly = (amount: number) => ({ amount, span: "month" });
  await send("PATCH budgets/department/Chimie", { pays: true, share: monthly(20_000) });
  await send("PATCH budgets/department/Physique", { groups: ["BIATSS"] });
  await send("PUT activities/ed", { title: "École doctorale" });
  await send("PATCH budgets/activity/ed", { share: monthly(64_000) });
  for (const owner of ["department/Chimie", "department/Physique", "activity/ed"])
    await send(`POST budgets/${owner}/allocations`, { amount: 5_000_000, reason: "Dotation" });
  await send("PUT payers/group/Doctorants", { pays: "activity:ed" });
  await send("PUT payers/group/Étudiants", { pays: "credit" });
  await send("PUT payers/group/BIATSS", { pays: "establishment" });
  await send("PUT quotas/group/BIATSS", { pages: 2000 });
  await send("PUT quotas/group/Étudiants", { color: 100 });
  await send("PUT rights/Licence%201", { ticks: { "print-color": "never" } });
  await send("PUT rights/*", { ticks: { fax: false } });
  return send;
}

test("at a faculty, the payer that is chosen on a card pays, and the card names each share, gift and other budget", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const send = await furnishFaculty(box);
  const { page, picture, assertAccessible } = await openConsole(
    t,
    box,
    { size: { width: 1280, height: 860 } },
    address,
  );
  const [students, teachers, form] = [
    cardOf(page, "Étudiants"),
    cardOf(page, "Enseignants"),
    page.getByRole("dialog"),
  ];
  const listPurses = async (login: string) =>
    (await box.client.call("GET /api/v1/users/{login}/purses", { params: { login }, query: {} })).purses.map(
      ({ purse }) => purse,
    );
  await reads(students, "Son crédit, ou au choix budget de son département");
  await press(teachers, "1 exception");
  await reads(form, "Part de 2,00 € par mois.");
  await page.keyboard.press("Escape");

  await press(teachers, /Ajouter une ligne/);
  await press(form, "Qui paie");
  await form.getByRole("radio", { name: "Budget de son département" }).check();
  await reads(form, "Le budget Physique paiera aussi pour ce groupe.");
  await reads(form, "Histoire n'a pas de budget");
  await form.getByLabel("Part de chacun").fill("30");
  await reads(form, "Cette part vaut aussi pour 5 personnes hors du groupe.");
  await picture("who-may-what-payer");
  await assertAccessible();
  await save(page);
  await reads(teachers, "Budget de son département, part de 30,00 € par mois");
  assert.deepEqual(await listPurses("omar"), ["department:Physique", "credit"]);

  await press(students, "Son crédit");
  await form.getByRole("checkbox", { name: /^Ne payer que pour/, checked: false }).click();
  await reads(form, "Le budget Chimie ne paiera plus pour ce groupe.");
  await form.getByLabel("Crédit offert", { exact: true }).fill("5");
  await save(page);
  await reads(students, "5,00 € offerts par semestre");
  assert.deepEqual(await readLines(students), [
    ...["Qui paie", "Son crédit, avec 5,00 € offerts par semestre"],
    ...["Limite", "100 pages en couleur par mois"],
  ]);
  assert.deepEqual(
    [await listPurses("hugo"), await listPurses("marie")],
    [["credit"], ["department:Chimie", "credit"]],
  );
  await reads(cardOf(page, "Doctorants"), "Budget École doctorale, part de 6,40 € par mois");
  assert.deepEqual(await readLines(cardOf(page, "Licence 1")), [
    "Interdit",
    "Couleur, même si un autre groupe l'autorise",
  ]);
  assert.equal(await students.getByText("exception").count(), 0, "the doctoral students have their own card");

  await send("PUT rules", {
    rules: [
      { id: "a", when: { pagesOver: 200 }, action: { do: "two-sided" } },
      { id: "c", when: { pagesOver: 900 }, action: { do: "refuse" } },
    ],
  });
  await press(cardOf(page, "Tout le monde"), "2 règles");
  await press(form, /900/);
  await page.getByRole("dialog", { name: "Refuser", exact: true }).getByText(/900/).first().waitFor();
  await page.keyboard.press("Escape");

  const trial = page.getByRole("region", { name: "Essayer avec…" });
  await trial.getByRole("combobox", { name: "Personne" }).fill("Chloé");
  await page.getByRole("option", { name: /Chloé/ }).click();
  await press(trial, /^4 pages/);
  await form.getByLabel("Pages", { exact: true }).fill("45");
  await page.keyboard.press("Escape");
  await trial.getByRole("heading", { name: "Refusé sur le budget" }).waitFor();
  assert.deepEqual(await trial.locator("h4").allTextContents(), [
    "Ses groupes",
    "Qui paie",
    "Limite",
    "Droits",
  ]);
  await picture("who-may-what-faculty");
  await page.setViewportSize({ width: 390, height: 844 });
  await picture("who-may-what-faculty-phone", true);
  assert.equal(await page.evaluate("document.documentElement.scrollWidth"), 390);
  await press(trial, "Voir cette ligne");
  await press(cardOf(page, "Doctorants").and(page.locator(":focus")), /^6,40/);
  await form.getByRole("radio", { name: "Budget École doctorale", checked: true }).waitFor();
  await picture("who-may-what-payer-phone");

  await page.keyboard.press("Escape");
  await page.keyboard.press("Control+k");
  await page.keyboard.type("cadeau Étudiants");
  await page.getByRole("option", { name: /Étudiants.*4 personnes/ }).click();
  await page.getByRole("dialog", { name: "Offrir du crédit à tous" }).waitFor();
});
