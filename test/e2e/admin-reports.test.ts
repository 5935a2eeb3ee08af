// Tests the volume by department in the console: after a print, for another period, and as a file that LibreOffice adds up.
import assert from "node:assert/strict";
import { test } from "node:test";
import { startSmtpServer } from "../fakes/smtp-server.ts";
import { testDocument } from "../../daemon/printing/printers/calibration.ts";
import { isSweep } from "../runner/sweeps.ts";
import { needs } from "../setup/tools.ts";
import { printJob } from "./box-process.ts";
import { browserTestMs as timeout, savedText } from "./browser.ts";
import { pricedJobs, printed, release, sharedHall } from "./hall.ts";
import { textOnPaper } from "./on-paper.ts";
import { moveTo, prepared, sharedConsole } from "./shared-console.ts";

const skip = needs("chromium-headless-shell", "pdftoppm");
/** Amélie, of Physique, has printed one document. */
const shared = prepared(sharedHall(), async ({ box }) => {
  await box.client.call("PATCH /api/v1/users/{login}", {
    params: { login: "amelie" },
    body: { department: "Physique" },
  });
  await printJob(box.ready.ipp, testDocument("Exposé"), "amelie", "Exposé");
  await pricedJobs(box, 1);
  await release(box);
  await printed(box);
});
const consoleOn = sharedConsole(shared);

test("a department's pages stand in the report after a print, and in no other period", {
  skip,
  timeout,
}, async () => {
  const { page, picture, assertAccessible: accessible } = await consoleOn("/admin/reports/departments");
  const line = page.getByRole("row", { name: /^Physique/ });
  await line.getByText("33,33 %").waitFor();
  await picture("admin-report");
  await accessible();
  const [file] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("link", { name: "CSV" }).click(),
  ]);
  assert.match(await savedText(file), /\r\nPhysique;2;1;3;0;0,3333;/);
  const paper = await textOnPaper(page, "report-on-paper");
  assert.match(paper, /^Volume par département\s+.* · Du .* au .*/);
  assert.match(paper, /Physique\s+2\s+1\s+3\s+0\s+33,33\s%.*\s100,00\s%/, "the whole width of the table");
  assert.doesNotMatch(paper, /Imprimantes|Excel|Envoyer/, "nothing to press");
  await page.getByRole("button", { name: "Le mois dernier" }).click();
  await page.getByText("Rien n'a été imprimé sur cette période.").waitFor();
});

test("a report goes to an address every month, and at once when asked", { skip, timeout }, async () => {
  await using server = await startSmtpServer();
  const { box } = await shared();
  const values = {
    "mail.server": "127.0.0.1",
    "mail.port": String(server.port),
    "mail.encryption": "none",
    "mail.sender": "print@school.example",
  };
  await box.client.call("PATCH /api/v1/settings", { body: { values } });
  const { page, picture, assertAccessible: accessible } = await consoleOn("/admin/reports/people");
  await page.getByRole("combobox", { name: "À", exact: true }).fill("head@school.example");
  await page.keyboard.press("Enter");
  await page.getByRole("button", { name: "Envoyer par e-mail" }).click();
  await page.getByText(/Chaque mois · Excel · head@school.example/).waitFor();
  await picture("report-mails", true);
  await accessible();
  await page.getByRole("button", { name: "Envoyer maintenant" }).click();
  assert.match((await server.mail()).text, /\.xlsx/);
  await page.getByRole("button", { name: "Ne plus envoyer" }).click();
  await page.getByText(/Chaque mois · Excel/).waitFor({ state: "detached" });
});

test("a report leads to the jobs behind a line, and the newer reports show what was printed", {
  skip,
  timeout,
}, async () => {
  const { page, picture, assertAccessible: accessible } = await consoleOn("/admin/reports/comparison");
  await page.getByRole("link", { name: "Physique" }).waitFor();
  await picture("report-comparison");
  if (isSweep) await accessible();
  await page.getByRole("link", { name: "Physique" }).click();
  await page.getByText("Exposé").first().waitFor();
  await page.getByText("Seulement : Physique").waitFor();
  await picture("report-jobs");
  await moveTo(page, "/admin/reports/formats");
  // Pages in black and in colour: the figure itself is pressed.
  await page.getByRole("row", { name: /^PDF/ }).getByText("3", { exact: true }).first().click();
  await page.getByText("Seulement : PDF").waitFor();
  await page.getByText("Exposé").first().waitFor();
  // Neighbours show different texts, so that the table of the report before does not pass for the next.
  const shown = {
    "rarely-used": "hall",
    savings: "Physique",
    transactions: "débit",
    environment: "Physique",
    operations: "hall",
    people: "amelie",
  } as const;
  for (const [report, text] of Object.entries(shown)) {
    await moveTo(page, `/admin/reports/${report}`);
    await page.getByRole("table").getByText(text).first().waitFor();
    await picture(`report-${report}`);
    if (isSweep) await accessible();
  }
  // People who printed at one printer.
  await page.getByRole("combobox", { name: "Seulement pour" }).click();
  await page.getByRole("option", { name: "hall" }).click();
  await page.getByText("Seulement : hall").waitFor();
  await page.getByRole("table").getByText("amelie").waitFor();
  assert.equal(new URL(page.url()).searchParams.get("printer"), "hall");
  await moveTo(page, "/admin/reports/statement?user=amelie");
  await page.getByText("débit · Exposé").waitFor();
  await picture("report-statement");
});
