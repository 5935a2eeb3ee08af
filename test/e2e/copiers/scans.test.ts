// Tests scans with a real box: started at the terminal, received by FTP and by mail, and delivered to a real
// file server. Also tests Internet faxes.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdir, readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { promisify } from "node:util";
import { createTransport } from "nodemailer";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { startEsclScanner } from "#test/fakes/copiers/escl-scanner.ts";
import { scannedPage } from "#test/fakes/copiers/scanned-page.ts";
import { freePort } from "#test/fakes/free-port.ts";
import { startSmtpServer } from "#test/fakes/mail/smtp-server.ts";
import { startFileServer } from "#test/fakes/smbd.ts";
import { tiffFile } from "#test/fixtures/tiff-bytes.ts";
import { needs } from "#test/setup/tools.ts";
import { say } from "#words/index.ts";
import { fetchEndedJobs, hallConfig, type TestBox, until } from "../support/box-process.ts";
import { readDownloadText, browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { openKioskScreen } from "../support/browser/kiosk-screen.ts";
import { openPortalAsAmelie } from "../support/browser/portal-person.ts";
import { fetchHeldJobs, pressKeys, startHall, waitForEndedJobs, waitForScreen } from "../support/hall.ts";
import { giveScansToAmelie } from "../support/scans.ts";

const scansIn = async (box: TestBox) => (await box.client.call("GET /api/v1/scans", {})).scans;

const tapCard = (box: TestBox, number = "C0FFEE"): Promise<unknown> =>
  box.client.call("POST /api/v1/terminals/{terminal}/card", {
    params: { terminal: "hall" },
    body: { number },
  });

test("scans received while the file server is down reach their owner's folder once the server is back", {
  skip: needs("curl", "smbd", "smbclient", "root"),
}, async (t) => {
  await using server = await startFileServer({ password: "secret" });
  await mkdir(join(server.folder, "amelie"));
  const ftp = await freePort();
  const smtp = await freePort();
  const scans = `scans: { ftp: "127.0.0.1:${ftp}", ftpDataPort: 0 }\n`;
  const mail = `mailToPrint: { address: documents@school.example, listen: "127.0.0.1:${smtp}" }\n`;
  const { box } = await startHall(t, { box: { config: hallConfig + scans + mail } });
  const scanner = { address: "127.0.0.1", terminal: "hall", password: "scan-secret" };
  await box.client.call("PUT /api/v1/scanning/scanners/{scanner}", {
    params: { scanner: "copier" },
    body: scanner,
  });
  const folder = { path: `${server.share}/{login}`, user: server.user, password: "secret" };
  await box.client.call("PUT /api/v1/scanning", { body: { to: "folder", folder } });
  await box.client.call("POST /api/v1/scanning/trial", { body: { login: "amelie" } });
  assert.equal((await readdir(join(server.folder, "amelie"))).length, 1);

  await server.stop();
  await tapCard(box);
  const document = Buffer.from(buildCalibrationPdf("Scan"));
  const send = promisify(execFile)("curl", [
    "-sS",
    "--user",
    "copier:scan-secret",
    "-T",
    "-",
    `ftp://127.0.0.1:${ftp}/Scan0001.pdf`,
  ]);
  send.child.stdin?.end(document);
  await send;
  const transport = createTransport({ host: "127.0.0.1", port: smtp, tls: { rejectUnauthorized: false } });
  const to = { from: "copier@school.example", to: "documents@school.example", subject: "Scan" };
  await transport.sendMail({ ...to, attachments: [{ filename: "Scan0002.pdf", content: document }] });
  await giveScansToAmelie(box, 2);
  const waiting = await until("both scans to wait", async () => {
    const found = await scansIn(box);
    return found.length >= 2 && found.every(({ problem }) => problem === "folder-away") ? found : undefined;
  });
  assert.equal(waiting.length, 2);
  assert.deepEqual(
    waiting.map(({ login, pages }) => [login, pages]),
    [
      ["amelie", 3],
      ["amelie", 3],
    ],
  );
  assert.deepEqual(await fetchHeldJobs(box), [], "a scan is no document to print");
  const booked = await until("both scans to be booked", async () => {
    const rows = (await fetchEndedJobs(box)).filter(({ service }) => service === "scan");
    return rows.length >= 2 ? rows : undefined;
  });
  assert.equal(booked.length, 2);
  assert.deepEqual(
    booked.map(({ login, impressions }) => [login, impressions]),
    [
      ["amelie", 3],
      ["amelie", 3],
    ],
  );

  await server.start();
  await until("both scans to arrive", async () =>
    (await scansIn(box)).every(({ arrivedAt }) => arrivedAt !== undefined) ? true : undefined,
  );
  assert.deepEqual(await readFile(join(server.folder, "amelie", "Scan0001.pdf")), document);
  assert.deepEqual(await readFile(join(server.folder, "amelie", "Scan0002.pdf")), document);
});

test("an Internet fax is forwarded and charged only for a user with the fax right", async (t) => {
  await using server = await startSmtpServer();
  const smtp = await freePort();
  const mail = `mail: { server: 127.0.0.1, port: ${server.port}, encryption: none, sender: print@school.example }\n`;
  const listen = `mailToPrint: { address: documents@school.example, listen: "127.0.0.1:${smtp}" }\n`;
  const { box } = await startHall(t, { box: { config: hallConfig + mail + listen } });
  await box.quoin("price", "set", "default", "--copier", "scan=0.01,fax=0.10");
  await box.quoin("scan", "scanner", "copier", "--address", "127.0.0.1", "--terminal", "hall");
  const page = { width: 172, height: 228, dpi: 20, kind: "gray", pixel: () => [255] } as const;
  const tiff = tiffFile([page, page]);
  const transport = createTransport({ host: "127.0.0.1", port: smtp, tls: { rejectUnauthorized: false } });
  const fax = (content = tiff, to = "fax@town-hall.example") =>
    transport.sendMail({
      from: "copier@school.example",
      to,
      attachments: [{ filename: "Fax.tif", content }],
    });

  await assert.rejects(fax(), /550 5.1.1/, "the scanner is not set up for it");
  await box.quoin("scan", "scanner", "copier", "--ifax");
  await assert.rejects(fax(), /550 .*sign in/);
  await tapCard(box);
  await box.quoin("right", "set", "*", "ifax", "no");
  await assert.rejects(fax(), /550 .*may not send Internet faxes/);
  await box.quoin("right", "set", "*", "ifax", "yes");
  await box.quoin("right", "set", "*", "fax", "no");
  await assert.rejects(fax(Buffer.from(buildCalibrationPdf("Scan"))), /554 .*TIFF/);
  assert.deepEqual(await scansIn(box), []);

  const { rejected } = await fax(tiff, "fax@town-hall.example, second@town-hall.example");
  assert.deepEqual(rejected, ["second@town-hall.example"]);
  const sent = await server.mail(({ to }) => to.includes("fax@town-hall.example"));
  const [head = "", body = ""] = sent.text.split("\n\n");
  assert.match(head, /^Content-Type: image\/tiff/m);
  assert.deepEqual(Buffer.from(body, "base64"), tiff);
  const [row] = await waitForEndedJobs(box);
  assert.deepEqual(
    [row?.service, row?.login, row?.impressions, row?.charged, row?.review],
    ["fax", "amelie", 2, 2_000, undefined],
  );

  server.refusesRecipients = "550 5.1.1 no such mailbox";
  await fax(tiff, "wrong@town-hall.example");
  await until("the refusal", async () =>
    (await scansIn(box)).find(
      ({ faxTo, problem }) => faxTo === "wrong@town-hall.example" && problem === "fax-refused",
    ),
  );
  await box.quoin("scan", "scanner", "copier", "--no-ifax");
  await assert.rejects(fax(), /550 5.1.1/);

  // A scanner, and nothing else, may mail to a person of the site.
  await box.quoin("user", "add", "paul", "--email", "paul@school.example");
  await fax(tiff, "paul@school.example");
  assert.equal((await scansIn(box))[0]?.login, "paul");
  const unpaid = await until("its booking", async () =>
    (await fetchEndedJobs(box)).find(({ service }) => service === "scan"),
  );
  assert.deepEqual([unpaid.login, unpaid.charged, unpaid.review], [undefined, 0, "copied-by-two"]);
  await box.quoin("scan", "remove-scanner", "copier");
  await assert.rejects(fax(tiff, "paul@school.example"), /550 5.1.1/);
});

test("a person whose scan may be waiting at the desk is told so, and gets it there", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async (t) => {
  const smtp = await freePort();
  const listen = `mailToPrint: { address: documents@school.example, listen: "127.0.0.1:${smtp}" }\n`;
  const { box } = await startHall(t, { box: { config: hallConfig + listen } });
  await box.quoin("scan", "scanner", "copier", "--address", "127.0.0.1", "--terminal", "hall");
  await box.quoin("user", "add", "paul", "--email", "paul@school.example");
  const transport = createTransport({ host: "127.0.0.1", port: smtp, ignoreTLS: true });
  const attachments = [{ filename: "Passeport.pdf", content: Buffer.from(buildCalibrationPdf("Scan")) }];
  const scan = (to: string) => transport.sendMail({ from: "copier@school.example", to, attachments });

  await scan("paul@school.example");
  const [free] = await waitForEndedJobs(box);
  assert.deepEqual([free?.login, free?.review], [undefined, undefined], "a free scan needs no check");

  await tapCard(box);
  await waitForScreen(box, /Am[ée]lie/i);
  await pressKeys(box, "***");
  await waitForScreen(box, /^(?!.*Am[ée]lie)/is);
  await scan("documents@school.example");
  const { page, picture } = await openPortalAsAmelie(t, box, { size: "phone" });
  const hint = page.getByText(say("fr", "portal.scans.at-desk"));
  await hint.waitFor();
  assert.equal(await page.getByRole("button", { name: say("fr", "portal.scans.claim") }).count(), 0);
  await picture("scans-at-desk-phone", true);
  await page.setViewportSize({ width: 1280, height: 800 });
  await picture("scans-at-desk-1280", true);
  await box.quoin("scan", "assign", (await scansIn(box))[0]?.id ?? "", "amelie");
  await page.reload();
  await page
    .getByRole("link", { name: say("fr", "portal.scans.download") })
    .first()
    .waitFor();
  assert.equal(await hint.count(), 0);
});

test("a scanner is set up in the console, started at the touch screen, and its scan appears in the portal", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async (t) => {
  await using device = await startEsclScanner((number) => scannedPage(number));
  const { box } = await startHall(t);
  const desk = await openConsole(t, box, {}, "/admin/scans");
  await desk.page
    .getByRole("button", { name: say("fr", "admin.scanner.add") })
    .first()
    .click();
  const form = desk.page.getByRole("dialog");
  await form.getByLabel(say("fr", "admin.name"), { exact: true }).fill("copieur");
  await form.getByLabel(say("fr", "admin.scanner.terminal")).selectOption("hall");
  await form.getByLabel(say("fr", "admin.scanner.escl")).fill(device.address);
  await form.getByLabel(say("fr", "admin.scanner.ifax")).check();
  await desk.picture("scanner-form");
  await desk.assertAccessible();
  await form.getByRole("button", { name: say("fr", "admin.scanner.add") }).click();
  await desk.page.getByRole("link", { name: "copieur", exact: true }).waitFor();

  assert.equal((await box.client.call("GET /api/v1/scanning", {})).scanners[0]?.ifax, true);
  await box.quoin("price", "set", "default", "--copier", "scan=0.01");
  const screen = await openKioskScreen(t, box, { size: { width: 390, height: 844 } });
  await screen.card();
  await screen.press(say("fr", "kiosk.scan"));
  for (const size of [
    { width: 390, height: 844 },
    { width: 800, height: 480 },
    { width: 1280, height: 800 },
  ]) {
    await screen.resize(size);
    await screen.page.getByRole("heading", { name: say("fr", "kiosk.scan.title") }).waitFor();
    await screen.picture(`scan-${size.width}`);
  }
  const panel = screen.page.getByRole("dialog");
  const scan = async (sheets: number): Promise<void> => {
    device.sheets = sheets;
    await panel.getByRole("button", { name: say("fr", "kiosk.scan.start") }).click();
    await panel.getByRole("heading", { name: new RegExp(`^${sheets} pages numérisées, \\d.*o$`) }).waitFor();
  };
  await scan(2);
  await panel.getByRole("button", { name: say("fr", "kiosk.scan.discard") }).click();
  await scan(4);
  const keep = panel.getByRole("button", { name: /^Garder.*0,04/ });
  await keep.waitFor();
  await screen.picture("scan-ready-1280");
  await screen.page.setViewportSize({ width: 390, height: 844 });
  await screen.picture("scan-ready-390");
  await screen.page.setViewportSize({ width: 1280, height: 800 });
  assert.deepEqual(await fetchEndedJobs(box), []);
  await keep.click();
  await panel.getByText(say("fr", "kiosk.scan.done.portal")).waitFor();
  assert.deepEqual(
    (await waitForEndedJobs(box)).map(({ service, impressions, charged }) => [service, impressions, charged]),
    [["scan", 4, 400]],
  );
  await screen.picture("scan-done-1280");

  const { page, picture, assertAccessible: accessible } = await openPortalAsAmelie(t, box, { size: "phone" });
  await page.getByRole("heading", { name: say("fr", "portal.scans") }).waitFor();
  await picture("scans-phone", true);
  await accessible();
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("link", { name: say("fr", "portal.scans.download") }).click(),
  ]);
  assert.match(await readDownloadText(download), /^%PDF-1.7.*%%EOF\n$/s);
  await page.getByRole("button", { name: say("fr", "portal.delete") }).click();
  await page.getByRole("button", { name: say("fr", "page.undo") }).click();
  await page.getByRole("link", { name: say("fr", "portal.scans.download") }).waitFor();

  await desk.page.getByText(say("fr", "admin.scans.state.waiting")).waitFor();
  await desk.picture("scans");
  await desk.page.getByRole("button", { name: say("fr", "admin.scans.to") }).click();
  await desk.page.getByRole("dialog").getByLabel(say("fr", "admin.scans.folder")).waitFor();
  await desk.picture("scan-targets");
  await desk.assertAccessible();
});

test("an incomplete scan is flagged on the touch screen, in the portal and in its file name", {
  skip: needs("chromium-headless-shell", "curl"),
  timeout,
}, async (t) => {
  await using device = await startEsclScanner((number) => scannedPage(number));
  const ftp = await freePort();
  const { box } = await startHall(t, {
    box: { config: `${hallConfig}scans: { ftp: "127.0.0.1:${ftp}", ftpDataPort: 0 }\n` },
  });
  const scanner = {
    address: "127.0.0.1",
    terminal: "hall",
    password: "secret",
    escl: device.address,
  };
  await box.client.call("PUT /api/v1/scanning/scanners/{scanner}", {
    params: { scanner: "copieur" },
    body: scanner,
  });
  await box.quoin("price", "set", "default", "--copier", "scan=0.01");
  const screen = await openKioskScreen(t, box, { size: { width: 1280, height: 800 } });
  await screen.card();
  device.stopsAfter = { pages: 2, cause: "jam" };
  device.sheets = 5;
  await screen.press(say("fr", "kiosk.scan"));
  const panel = screen.page.getByRole("dialog");
  await panel.getByRole("button", { name: "A4" }).click();
  await panel.getByRole("button", { name: say("fr", "kiosk.scan.start") }).click();
  await panel.getByText(say("fr", "scan.cut.jam")).waitFor();
  assert.match(device.orders.at(-1) ?? "", /Width>2480</);
  await screen.picture("scan-jam-1280");
  await panel.getByRole("button", { name: /^Garder.*0,02/ }).click();
  await panel.getByRole("button", { name: say("fr", "kiosk.scan.close") }).click();

  const upload = promisify(execFile)("curl", [
    "-sS",
    "--user",
    "copieur:secret",
    "-P",
    "-",
    "-T",
    "-",
    `ftp://127.0.0.1:${ftp}/Devoir.pdf`,
  ]);
  upload.child.stdin?.end(buildCalibrationPdf("Scan").slice(0, 500));
  await upload;
  await screen.page.getByRole("alertdialog").getByText(say("fr", "scan.cut.transfer")).waitFor();
  await screen.picture("scan-cut-upload-1280");
  await screen.page.getByRole("button", { name: say("fr", "kiosk.scan.close") }).click();
  await screen.page.getByRole("alertdialog").waitFor({ state: "detached" });

  const { page, picture } = await openPortalAsAmelie(t, box, { size: "phone" });
  await page.getByRole("button", { name: say("fr", "portal.scans.claim") }).click();
  await page.getByText(say("fr", "scan.cut.jam")).waitFor();
  await page.getByText(say("fr", "scan.cut.transfer")).waitFor();
  await picture("scans-cut-phone", true);
  const newest = page.getByRole("link", { name: say("fr", "portal.scans.download") }).first();
  const [partial] = await Promise.all([page.waitForEvent("download"), newest.click()]);
  assert.equal(partial.suggestedFilename(), "Devoir (incomplet).pdf");
  assert.deepEqual(
    (await waitForEndedJobs(box)).map(({ impressions, charged }) => [impressions, charged]),
    [[2, 200]],
  );
});
