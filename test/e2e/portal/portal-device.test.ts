// Tests the page on which a person adds their own device: the way that each system gets, and its confirmation.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { promisify } from "node:util";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { needs } from "#test/setup/tools.ts";
import { printJob, until } from "../support/box-process.ts";
import { readDownloadText, browserTestMs as timeout, type Window } from "../support/browser/browser.ts";
import { chooseFiles, openPortalAsAmelie, password } from "../support/browser/portal-person.ts";
import { startHall, startHallInOwnProcess, waitForPricedJobs } from "../support/hall.ts";

const skip = needs("chromium-headless-shell");
const android = {
  size: "phone",
  userAgent: "Mozilla/5.0 (Linux; Android 10; K) Chrome/142.0.0.0 Mobile",
} as const;
const iphone = {
  size: "phone",
  userAgent: "Mozilla/5.0 (iPhone; CPU iPhone OS 18_6 like Mac OS X)",
} as const;
const windows = { userAgent: "Mozilla/5.0 (Windows NT 10.0; Win64; x64) Chrome/142.0.0.0" };
const withTls = { box: { args: ["--ipps", "127.0.0.1:0"] } };
const pdf = (title: string): Buffer => Buffer.from(buildCalibrationPdf(title));
const press = (page: Window["page"], name: string) => page.getByRole("button", { name, exact: true }).click();
const waiting = (page: Window["page"]) => page.getByText("En attente de votre premier document");
const ready = (page: Window["page"]) => page.getByRole("heading", { name: "Votre appareil est prêt" });

test("only a document by the phone's own address confirms it, also after the page was reloaded", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const { page, picture, assertAccessible } = await openPortalAsAmelie(t, box, android);
  await page.goto(`${box.ready.http}/moi`);
  await page.getByRole("heading", { name: "Imprimer depuis cet appareil Android" }).waitFor();
  await picture("device-android", true);
  await press(page, "Copier l'adresse");
  const address = await page.getByLabel("Adresse", { exact: true }).inputValue();
  await assertAccessible();

  await chooseFiles(page, { name: "upload.pdf", mimeType: "application/pdf", buffer: pdf("Upload") });
  await page.getByRole("heading", { name: "À imprimer" }).waitFor();
  const { token } = await box.client.call("POST /api/v1/users/{login}/queue-tokens", {
    params: { login: "amelie" },
    body: { queue: "school" },
  });
  await printJob(address.replace(/[^/]+$/, token), pdf("Laptop"), "amelie", "From the laptop");
  await waitForPricedJobs(box, 2);
  await page.goto(`${box.ready.http}/me`);
  await waiting(page).waitFor();

  await printJob(address, pdf("Phone"), "android", "From the phone");
  await ready(page).waitFor();
  await page.getByText("From the phone").waitFor();
  await page.getByRole("link", { name: "Voir mes documents" }).click();
  await page.getByText("From the laptop").waitFor();

  await printJob(box.ready.ipp, pdf("Nameless"), "somebody", "Nameless");
  await until(
    "the claim",
    async () => (await (await page.request.get(`${box.ready.http}/api/v1/me/unclaimed`)).json()).jobs[0],
  );
  await page.goto(`${box.ready.http}/me`);
  await page.getByRole("button", { name: "C'est à moi" }).waitFor();
});

test("where printing from outside is on, the page gives the public name, however it was opened", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const { page, picture } = await openPortalAsAmelie(t, box, android);
  await box.quoin("network", "set", "Office", "--ranges", "127.0.0.1", "--allows", "console");
  await box.quoin("network", "elsewhere", "--allows", "portal");
  await box.quoin("establishment", "--public-address", "print.example.org", "--outside-print-port", "443");
  await page.goto(`${box.ready.http}/me`);
  await page.getByText("Cela fonctionne aussi de chez vous").waitFor();
  await press(page, "Copier l'adresse");
  const address = await page.getByLabel("Adresse", { exact: true }).inputValue();
  assert.equal(address.replace(/[^/]+$/, ""), "ipps://print.example.org:443/ipp/print/school/");
  await picture("device-anywhere", true);
});

test("an iPhone gets a profile, and is told to type the password only where the queue asks for it", {
  skip: needs("chromium-headless-shell", "ipptool"),
  timeout,
}, async (t) => {
  const { box } = await startHallInOwnProcess(t, withTls);
  const { page, picture } = await openPortalAsAmelie(t, box, iphone);
  await page.goto(`${box.ready.http}/me`);
  const [profile] = await Promise.all([page.waitForEvent("download"), press(page, "Télécharger le profil")]);
  assert.match(await readDownloadText(profile), /<string>ipp\/print\/school\/[\w-]{16,}<\/string>/);
  await picture("device-iphone-profile", true);

  await box.client.call("PUT /api/v1/queues/{queue}", {
    params: { queue: "school" },
    body: { mode: "pull", printers: ["hall"], least: "proven" },
  });
  await page.getByText(/tapez l'identifiant «.amelie.»/).waitFor();
  await picture("device-iphone-password", true);
  const file = join(box.data, "essay.pdf");
  await writeFile(file, pdf("Essay"));
  const uri = box.ready.ipps?.replace("//", `//amelie:${encodeURIComponent(password)}@`) ?? "";
  await promisify(execFile)("ipptool", ["-t", "-f", file, uri, "print-job.test"]);
  await ready(page).waitFor();
});

test("Windows first trusts the box, and on a shared network is offered the upload instead", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHallInOwnProcess(t, withTls);
  const { page, picture, assertAccessible } = await openPortalAsAmelie(t, box, windows);
  await box.client.call("PUT /api/v1/establishment", {
    body: {
      networks: {
        named: [{ name: "Reading room", ranges: ["127.0.0.1"], allows: "console", shared: true }],
        elsewhere: "console",
      },
    },
  });
  await page.goto(`${box.ready.http}/me`);
  await page.getByText("La personne suivante imprimerait à votre nom").waitFor();
  assert.equal(await page.getByRole("button", { name: "Copier l'adresse" }).count(), 0);
  await picture("device-shared");
  await assertAccessible();

  await page.getByRole("button", { name: "Un autre appareil" }).click();
  await press(page, "Android");
  await press(page, "Obtenir l'adresse");
  await page.getByRole("img", { name: "Adresse" }).waitFor();
  await picture("device-other", true);

  await page.reload();
  await press(page, "Cet appareil ne sert qu'à moi");
  await page.getByRole("listitem").first().getByText("Faites d'abord confiance").waitFor();
  await press(page, "Copier l'adresse");
  assert.match(
    await page.getByLabel("Adresse", { exact: true }).inputValue(),
    /^https:\/\/127\.0\.0\.1:\d+\/ipp\/print\/school\/./,
  );
  await picture("device-windows");
  await press(page, "Cela ne marche pas");
  assert.match(
    await page.getByLabel(/PowerShell/).inputValue(),
    /^Add-Printer -Name 'school \(amelie\)' -IppURL "https:/,
  );
  await picture("device-windows-help", true);
});
