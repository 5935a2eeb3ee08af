// Tests how the console proves a printer that misbehaves: the test print, its questions and its failures.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import type { Page } from "playwright-core";
import { type HabitName, printerLogin } from "#test/fakes/misbehaving-printer/habits.ts";
import { startMisbehavingPrinter } from "#test/fakes/misbehaving-printer/printer.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { needs } from "#test/setup/tools.ts";
import type { TestBox } from "../support/box-process.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { shareHall } from "../support/hall.ts";

const skip = needs("window", "gs");
const shared = shareHall();

async function startPrinter(t: TestContext, habits: readonly HabitName[]) {
  const pace = { firstPrintMs: 10, sideMs: 10, duplexSideMs: 10 };
  const printer = await startMisbehavingPrinter({ habits, pace });
  t.after(() => printer.close());
  return { printer, box: (await shared()).box };
}

const press = (page: Page, name: string): Promise<void> =>
  page.getByRole("button", { name, exact: true }).click();

const choose = (page: Page, question: string, name: "Oui" | "Non"): Promise<void> =>
  page.getByRole("radiogroup", { name: question }).getByRole("radio", { name }).click();

async function listFindings(box: TestBox, printer: string): Promise<string[]> {
  const { findings } = await box.client.call("GET /api/v1/findings", {});
  return findings.flatMap(({ code, subject }) =>
    subject === printer && /test|calibr/.test(code) ? code : [],
  );
}

test("an operator adds a printer that counts nothing, and their answers become its habits", {
  skip,
  timeout,
}, async (t) => {
  const { box, printer } = await startPrinter(t, [
    "counts-nothing",
    "ignores-sides-silently",
    "ignores-black",
  ]);
  const { page, picture, assertAccessible } = await openConsole(t, box, {}, "/admin/printers?add=1");
  await page.getByLabel("Nom ou adresse de l'imprimante").fill(printer.uri);
  await press(page, "Chercher");
  await page.getByRole("button", { pressed: true }).waitFor();
  await page.getByLabel("Nom", { exact: true }).fill("annex");
  await page.getByRole("dialog").getByRole("button", { name: "Ajouter une imprimante" }).click();
  await press(page, "Étalonner");
  await choose(page, "Les pages d'essai sont-elles sorties", "Oui");
  assert.deepEqual(await listFindings(box, "annex"), ["printer-test-unconfirmed"]);
  const sheets = new Set(printer.paper.map(({ sheet }) => sheet)).size;
  assert.equal(sheets, 7);
  await page.getByLabel("Combien de feuilles").fill(String(sheets));
  await choose(page, "au dos de la page 1", "Non");
  await choose(page, "rouge", "Oui");
  await choose(page, "sans couleur", "Non");
  await picture("admin-calibration-questions");
  await assertAccessible();
  await press(page, "Enregistrer les réponses");
  await page.getByText("Le recto verso n'y est plus proposé.").waitFor();
  const annex = await box.client.call("GET /api/v1/printers/{printer}", { params: { printer: "annex" } });
  assert.deepEqual(
    [annex.habits?.map(({ habit }) => habit), annex.duplex, annex.calibration?.questions],
    [["ignores-sides", "ignores-black"], false, []],
  );
  assert.deepEqual(await listFindings(box, "annex"), []);
});

test("a script's calibration prints no extra sheet, and an operator later says that nothing came out", {
  skip,
  timeout,
}, async (t) => {
  const { box, printer } = await startPrinter(t, ["counts-zero"]);
  const params = { printer: "attic" };
  await box.client.call("PUT /api/v1/printers/{printer}", { params, body: { uri: printer.uri } });
  await box.quoin("printer", "calibrate", "attic");
  assert.equal(printer.paper.length, 6);
  const { page, assertAccessible } = await openConsole(t, box, {}, "/admin/printers?open=attic");
  await press(page, "Répondre");
  await choose(page, "Les pages d'essai sont-elles sorties", "Non");
  await press(page, "Enregistrer les réponses");
  await page.getByText("mais rien n'est sorti").waitFor();
  await assertAccessible();
  assert.deepEqual(await listFindings(box, "attic"), ["printer-test-failed"]);
  await page.getByRole("link", { name: "Choisir le format" }).click();
  await page.getByLabel("Format envoyé", { exact: true }).selectOption("image/pwg-raster");
  await press(page, "Enregistrer");
  await page.getByRole("button", { name: /Modifier.*Format envoyé/ }).waitFor();
  await press(page, "Étalonner de nouveau");
  await page.getByText("Les pages d'essai sont-elles sorties").waitFor();
  await box.quoin("printer", "answer", "attic", "--sheets", "3", "--red", "yes", "--black", "yes");
  const attic = await box.client.call("GET /api/v1/printers/{printer}", { params });
  // The raster went as one copy, which proves no copies.
  assert.deepEqual(
    [attic.format, attic.calibration?.questions, attic.habits?.map(({ habit }) => habit)],
    ["image/pwg-raster", [], ["ignores-copies"]],
  );
  assert.deepEqual(await listFindings(box, "attic"), []);
});

test("a printer that rejects PDF, and makes no copies of a raster, is calibrated with one copy", {
  skip,
}, async (t) => {
  const { box, printer } = await startPrinter(t, ["rejects-pdf-as-aborted"]);
  const params = { printer: "cellar" };
  await box.client.call("PUT /api/v1/printers/{printer}", { params, body: { uri: printer.uri } });
  const { habits, evidence } = await box.client.call("POST /api/v1/printers/{printer}/calibration", {
    params,
  });
  assert.deepEqual(
    [printer.paper.length, habits?.map(({ habit }) => habit), evidence?.perCopy],
    [3, ["ignores-copies", "rejects:application/pdf"], false],
  );
});

test("a printer that wants a password fails its calibration, until the operator gives it", {
  skip,
  timeout,
}, async (t) => {
  const { box, printer } = await startPrinter(t, ["wants-password"]);
  const params = { printer: "office" };
  const withPassword = { params, body: { uri: printer.uri.replace("//", "//office:secret@") } };
  await assert.rejects(box.client.call("PUT /api/v1/printers/{printer}", withPassword), /Printer's password/);
  await box.client.call("PUT /api/v1/printers/{printer}", { params, body: { uri: printer.uri } });
  const { page } = await openConsole(t, box, {}, "/admin/printers?open=office");
  await press(page, "Étalonner");
  await page.getByRole("link", { name: "Saisir le mot de passe" }).click();
  assert.deepEqual([printer.paper.length, await listFindings(box, "office")], [0, ["printer-test-failed"]]);
  await page.getByLabel("Utilisateur", { exact: true }).fill(printerLogin.user);
  await page.getByLabel("Mot de passe", { exact: true }).fill(printerLogin.password);
  await press(page, "Enregistrer et tester");
  await page.getByText("Enregistré, pour l'utilisateur office").waitFor();
  await press(page, "Étalonner de nouveau");
  await page.getByText("La page 2 est-elle rouge").waitFor();
  assert.deepEqual([printer.paper.length, await listFindings(box, "office")], [7, []]);
});

test("the form that adds a printer asks for the password of one that tells nothing without it", {
  skip,
  timeout,
}, async (t) => {
  const printer = await startFakePrinter();
  t.after(() => printer.close());
  printer.refuseHttp(401, 1_000);
  const { box } = await shared();
  const { page, picture } = await openConsole(t, box, {}, "/admin/printers?add=1");
  await page.getByLabel("Nom ou adresse de l'imprimante").fill(printer.uri);
  await press(page, "Chercher");
  await page.getByRole("button", { pressed: true }).waitFor();
  await page.getByLabel("Nom", { exact: true }).fill("vault");
  const add = page.getByRole("dialog").getByRole("button", { name: "Ajouter une imprimante" });
  await add.click();
  await page.getByText("Saisissez son utilisateur et son mot de passe").waitFor();
  printer.refuseHttp(401, 0);
  await page.getByLabel("Utilisateur", { exact: true }).fill("office");
  await page.getByLabel("Mot de passe", { exact: true }).fill("secret");
  await picture("admin-printer-login");
  await add.click();
  await page.getByText("Vérifiez comment cette imprimante compte").waitFor();
  const vault = await box.client.call("GET /api/v1/printers/{printer}", { params: { printer: "vault" } });
  assert.deepEqual(vault.login, { user: "office" });
});
