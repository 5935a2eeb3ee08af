// Tests the department volume report in the console: after a print, for another period, and as a file that
// LibreOffice can sum.
import assert from "node:assert/strict";
import { test } from "node:test";
import { reportNames } from "#domain/reports/report.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { mustRequest } from "#test/daemon/http/lesser-roles/school.ts";
import { printJob, removeDirectory } from "#test/e2e/support/box-process.ts";
import {
  openBrowser,
  openWindow,
  password,
  readDownloadText,
  signInDirectly,
  browserTestMs as timeout,
} from "#test/e2e/support/browser/browser.ts";
import { openConsole } from "#test/e2e/support/browser/console.ts";
import { moveTo, shareConsole, withPreparation } from "#test/e2e/support/browser/shared-console.ts";
import { releaseWithCard, shareHall, waitForEndedJobs, waitForPricedJobs } from "#test/e2e/support/hall.ts";
import { startHostedBox } from "#test/e2e/support/hosted-box.ts";
import { readPrintedText } from "#test/e2e/support/on-paper.ts";
import { startSmtpServer } from "#test/fakes/mail/smtp-server.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";

const skip = needs("window");
/** Shared box on which Amélie, of the Physique department, has printed one document. */
const shared = withPreparation(shareHall(), async ({ box }) => {
  await box.client.call("PATCH /api/v1/users/{login}", {
    params: { login: "amelie" },
    body: { department: "Physique" },
  });
  await printJob(box.ready.ipp, buildCalibrationPdf("Exposé"), "amelie", "Exposé");
  await waitForPricedJobs(box, 1);
  await releaseWithCard(box);
  await waitForEndedJobs(box);
});
const consoleOn = shareConsole(shared);

test("a department's print appears in the report for its own period only", {
  skip,
  timeout,
}, async () => {
  const { page, picture, assertAccessible: accessible } = await consoleOn("/admin");
  await page.getByRole("link", { name: "Rapports", exact: true }).click();
  await page.getByRole("link", { name: /^Économies/ }).waitFor();
  const listed = await page.getByRole("main").getByRole("listitem").count();
  assert.equal(listed, reportNames.length + 3, "every report, and 3 logs");
  await picture("admin-report-list");
  await accessible();
  await page.getByRole("link", { name: /^Coût des impressions/ }).click();
  await page.getByRole("heading", { name: "Coût depuis la rentrée" }).waitFor();
  await page.getByRole("row", { name: /^Physique \d+,\d\d\s€/ }).waitFor();
  assert.equal(await page.getByText(/ que sur /).count(), 0, "a first year has no comparison");
  await page.getByRole("slider", { name: "Mois par mois" }).focus();
  await page
    .locator("[data-tip]")
    .getByText(/^Septembre/)
    .waitFor();
  await picture("admin-costs");
  await accessible();
  await page.getByRole("button", { name: "Département" }).click();
  await page.getByRole("menuitem", { name: "Imprimante" }).click();
  await page.getByRole("row", { name: /^hall \d+,\d\d\s€/ }).waitFor();
  await page.getByRole("link", { name: "Tous les rapports" }).click();
  await page.getByRole("link", { name: "Volume par département" }).click();
  await page.getByRole("heading", { name: "Pages depuis la rentrée" }).waitFor();
  const line = page.getByRole("row", { name: /^Physique/ });
  await line.getByText("33 %").waitFor();
  await picture("admin-report");
  await accessible();
  await page.getByRole("button", { name: "Exporter" }).click();
  const [file] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("menuitem", { name: "CSV" }).click(),
  ]);
  assert.match(file.suggestedFilename(), /^volume-par-departement-[\d-]{21}\.csv$/);
  assert.match(await readDownloadText(file), /\r\nPhysique;2;1;3;0;0,3333;/);
  if (!needs("pdftoppm")) {
    const paper = await readPrintedText(page, "report-on-paper");
    assert.match(paper, /Volume par département\s+.* · Du .* au .*/);
    assert.match(paper, /Physique\s+2\s+1\s+3\s+0\s+33\s%.*\s100\s%/, "the whole width of the table");
    assert.doesNotMatch(paper, /Imprimantes|Excel|Envoyer/, "nothing to press");
  }
  await page.getByRole("button", { name: "Année scolaire" }).click();
  await page.getByLabel("Du", { exact: true }).fill("2020-01-01");
  await page.getByLabel("Au", { exact: true }).fill("2020-01-31");
  await page.getByRole("button", { name: "Afficher la période" }).click();
  await page.getByText("Rien n'a été imprimé sur cette période.").waitFor();
});

test("the audit log's entry for a price change is two clicks from the console's home page", {
  skip,
  timeout,
}, async () => {
  const { page } = await consoleOn("/admin");
  await page.getByRole("link", { name: "Rapports", exact: true }).click();
  await page.getByRole("link", { name: "Toutes les modifications" }).click();
  await page
    .getByRole("list", { name: "Modifications" })
    .getByText(/ a .* tarif/)
    .first()
    .waitFor();
});

test("a report is mailed monthly, and immediately on request", { skip, timeout }, async () => {
  await using server = await startSmtpServer();
  const { box } = await shared();
  const values = {
    "mail.server": "127.0.0.1",
    "mail.port": String(server.port),
    "mail.encryption": "none",
    "mail.sender": "print@school.example",
  };
  await box.client.call("PATCH /api/v1/settings", { body: { values } });
  const {
    page,
    picture,
    assertAccessible: accessible,
  } = await consoleOn("/admin/reports/show/costs?by=user");
  await page.getByRole("link", { name: "Envoyer chaque mois" }).click();
  await page.getByRole("combobox", { name: "À", exact: true }).fill("head@school.example");
  await page.keyboard.press("Enter");
  await page.getByRole("button", { name: "Envoyer par e-mail" }).click();
  await page.getByText(/Coût des impressions · Chaque mois · PDF · head@school.example · Lignes/).waitFor();
  await picture("report-mails", true);
  await accessible();
  await page.getByRole("button", { name: "Envoyer maintenant" }).click();
  assert.match((await server.mail()).text, /\.pdf/);
  await page.getByRole("button", { name: "Ne plus envoyer" }).click();
  await page.getByText(/Chaque mois · PDF/).waitFor({ state: "detached" });
});

test("a teacher chooses the period of their class's pages in the portal", { skip, timeout }, async (t) => {
  const { box } = await shared();
  const call = (route: string, body: object) =>
    mustRequest({ socketPath: `${box.data}/quoin.sock` }, route, body);
  await call("POST users", { login: "prof" });
  await call("PUT users/prof/password", { password });
  await call("PUT groups/5A", { manager: "prof", audience: "pupils" });
  await call("PATCH users/amelie", { groups: ["5A"] });
  const window = await openWindow(t, await openBrowser(t), { size: "phone" });
  const { page } = window;
  await signInDirectly(window, box, "prof");
  await page.goto(box.ready.http);
  await page.getByRole("link", { name: "Compte" }).click();
  await page.getByText("Pages imprimées par 5A").click();
  await page.getByRole("row", { name: /^Amélie.* 3 1$/ }).waitFor();
  await window.picture("portal-class", true);
  await window.assertAccessible();
  await page.getByRole("button", { name: /^Ce mois-ci|^Année/ }).click();
  await page.getByRole("button", { name: "Mois dernier" }).click();
  await page.getByRole("row", { name: "Total 0 0" }).waitFor();
});

test("clicking a department or a file format in a report opens the job list filtered to it", {
  skip,
  timeout,
}, async () => {
  const { page, picture, assertAccessible: accessible } = await consoleOn("/admin/reports/show/comparison");
  await page.getByRole("link", { name: "Physique" }).waitFor();
  await picture("report-comparison");
  if (isSweep) await accessible();
  await page.getByRole("link", { name: "Physique" }).click();
  await page.getByText("Exposé").first().waitFor();
  await page.getByText("Seulement : Physique").waitFor();
  await picture("report-jobs");
  await moveTo(page, "/admin/reports/show/formats");
  // Click the number 3 in the PDF row (its black and colour pages together), which filters the jobs to PDF.
  await page.getByRole("row", { name: /^PDF/ }).getByText("3", { exact: true }).first().click();
  await page.getByText("Seulement : PDF").waitFor();
  await page.getByText("Exposé").first().waitFor();
  // Wait for a different text in each report, so that the previous report's table is not mistaken for the
  // next one.
  const shown = {
    "rarely-used": "hall",
    savings: "Physique",
    transactions: "débit",
    environment: "Physique",
    operations: "hall",
    users: "amelie",
  } as const;
  for (const [report, text] of Object.entries(shown)) {
    await moveTo(page, `/admin/reports/show/${report}`);
    await page.getByRole("table").getByText(text).first().waitFor();
    await picture(`report-${report}`);
    if (isSweep) await accessible();
  }
  // Filter to the users who printed at one printer.
  await page.getByRole("button", { name: "Filtrer" }).click();
  await page.getByRole("combobox", { name: "Seulement pour" }).click();
  await page.getByRole("option", { name: "hall" }).click();
  await page.getByRole("button", { name: "hall", exact: true }).waitFor();
  await page.getByRole("table").getByText("amelie").waitFor();
  assert.equal(new URL(page.url()).searchParams.get("printer"), "hall");
  await moveTo(page, "/admin/reports/show/statement");
  await page.getByRole("combobox", { name: "Personne", exact: true }).click();
  await page.getByRole("option", { name: /amelie/ }).click();
  await page.getByText("débit · Exposé").waitFor();
  await picture("report-statement");
});

test("a place that charges nothing has its costs, and files in the page's language", {
  skip,
  timeout,
}, async (t) => {
  const box = await startHostedBox();
  t.after(async () => {
    await box.stop();
    await removeDirectory(box.data);
  });
  await box.client.call("PUT /api/v1/establishment", { body: { chargesNothing: true, version: 0 } });
  const { page } = await openConsole(t, box, {}, "/admin/reports");
  await page.getByRole("button", { name: "English" }).click();
  await page.getByRole("heading", { name: "What have we saved?" }).waitFor();
  assert.equal(await page.getByRole("heading", { name: "Where does the money go?" }).count(), 0);
  await page.getByRole("link", { name: /^Cost of printing/ }).click();
  await page.getByRole("button", { name: "Export" }).click();
  const [file] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("menuitem", { name: "Excel" }).click(),
  ]);
  assert.match(
    file.suggestedFilename(),
    /^cost-of-printing-[\d-]{21}\.xlsx$/,
    "although the browser is French",
  );
});

test("the list of budgets leads to who spends what", { skip, timeout }, async () => {
  const { box } = await shared();
  await box.client.call("PATCH /api/v1/budgets/{kind}/{name}", {
    params: { kind: "department", name: "Physique" },
    body: { pays: true },
  });
  const { page, picture } = await consoleOn("/admin/budgets");
  await page.getByRole("link", { name: "Voir qui dépense quoi" }).waitFor();
  await picture("budgets-link");
  await page.getByRole("link", { name: "Voir qui dépense quoi" }).click();
  await page.getByRole("heading", { name: "Coût des impressions" }).waitFor();
});
