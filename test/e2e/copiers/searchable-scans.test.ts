// Tests searchable scans with a real box, Tesseract and real WebDAV servers, from the scanner to the cloud.

import assert from "node:assert/strict";
import { chmod, readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { createTransport } from "nodemailer";
import { sendScan } from "#demo/scanner.ts";
import { startEsclScanner } from "#test/fakes/copiers/escl-scanner.ts";
import { freePort } from "#test/fakes/free-port.ts";
import { startSmtpServer } from "#test/fakes/mail/smtp-server.ts";
import { startNextcloud } from "#test/fakes/nextcloud.ts";
import { startWebdavServer } from "#test/fakes/webdav-server.ts";
import { extractText, letterLines, scanSheet } from "#test/fixtures/scanned-text.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import { say } from "#words/index.ts";
import { hallConfig, startBoxProcess, type TestBox, until } from "../support/box-process.ts";
import {
  openBrowser,
  openWindow,
  password,
  signInDirectly,
  type Window,
} from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { openSession } from "../support/browser/cookie-session.ts";
import { openKioskScreen } from "../support/browser/kiosk-screen.ts";
import { expandSections, openPortalAsAmelie, tab } from "../support/browser/portal-person.ts";
import { startHall, startHallInOwnProcess, waitForEndedJobs } from "../support/hall.ts";
import { giveScansToAmelie } from "../support/scans.ts";

const skip = needs("tesseract", "tessdata/fra.traineddata", "gs", "pdftoppm", "bwrap", "apache2", "rclone");
/** Recognition gives way to every other process, and so to all other tests. */
const recognitionMs = 600_000;
const timeout = 2 * recognitionMs;
const terminal = "hall";

const listScans = async (box: TestBox) => (await box.client.call("GET /api/v1/scans", {})).scans;
type ListedScan = Awaited<ReturnType<typeof listScans>>[number];

async function waitForScans(
  box: TestBox,
  count: number,
  matches: (scan: ListedScan) => unknown,
): Promise<ListedScan[]> {
  const findEnough = async (): Promise<ListedScan[] | undefined> => {
    const found = (await listScans(box)).filter(matches);
    return found.length < count ? undefined : found;
  };
  const found = await until(`${count} scans with ${matches}`, findEnough, recognitionMs);
  assert.equal(found.length, count);
  return found;
}

const tapCard = (box: TestBox): Promise<unknown> =>
  box.client.call("POST /api/v1/terminals/{terminal}/card", {
    params: { terminal },
    body: { number: "C0FFEE" },
  });

test("a scan delivered to Nextcloud is searchable, down to a word on page 7", {
  skip,
  timeout,
}, async (t) => {
  const front = scanSheet(letterLines);
  const seventh = scanSheet([...letterLines, "Visite du planétarium"], { turn: 180 });
  const blank = scanSheet([]);
  const sheets = [...Array<Buffer>(6).fill(front), blank, seventh];
  await using device = await startEsclScanner(() => sheets.shift() ?? blank);
  device.sheets = sheets.length;
  await using cloud = await startNextcloud();
  // Apache writes the files, and its locks two folders above them, under an account of its own.
  for (const folder of [".", "../.."]) await chmod(join(cloud.files, folder), 0o777);
  const { box } = await startHall(t, {
    box: { config: `${hallConfig}clouds: { nextcloud: "${cloud.address}" }\n` },
  });
  await box.quoin("scan", "scanner", "copier", "--terminal", "hall", "--escl", device.address);
  await box.quoin("scan", "searchable", "on");
  await box.client.call("PUT /api/v1/users/{login}/password", {
    params: { login: "amelie" },
    body: { password },
  });
  const amelie = await openSession(box, "/session", { login: "amelie", password });
  const connect = () =>
    amelie("PUT", "/me/scanning/cloud", { folder: { kind: "nextcloud", path: "Mes scans" } });
  await assert.rejects(connect(), /scan-not-delivered/);
  const { page = "", ticket } = await amelie("POST", "/me/clouds/nextcloud/sign-in");
  cloud.allow(page);
  await amelie("POST", "/me/clouds/nextcloud/permission", { ticket });
  await connect();
  await amelie("PUT", "/me/scanning", { dropsBlankPages: true, turnsPages: true });

  const { address } = await box.client.call("POST /api/v1/terminals/{terminal}/screens", {
    params: { terminal },
  });
  const screen = await openSession(box, "/kiosk", { token: address.split("#")[1] });
  await tapCard(box);
  await screen("POST", "/kiosk/scan", { scanner: "copier", color: "color", duplex: false, to: "cloud" });
  await untilEqual(
    "the scan",
    async () => (await screen("PUT", "/kiosk/scan", { act: "send" }))["state"],
    "done",
  );
  const [scan] = await waitForScans(box, 1, ({ arrivedAt, problem }) => arrivedAt ?? problem);
  assert.deepEqual([scan?.problem, scan?.recognition], [undefined, "done"]);
  const pdf = await readFile(join(cloud.files, "Mes scans", scan?.name ?? ""));
  assert.equal(
    extractText(pdf)
      .split("\f")
      .findIndex((text) => text.includes("planétarium")) + 1,
    7,
  );
  assert.ok(pdf.includes(front) && pdf.includes(seventh) && !pdf.includes(blank), "the scanner's own bytes");
  assert.partialDeepStrictEqual(scan?.textLayer, { droppedPages: 1, turnedPages: 1, pdfA: true });
  assert.equal((await waitForEndedJobs(box))[0]?.impressions, 8, "every scanned page is booked");
});

if (isSweep)
  test("scans by FTP and mail survive SIGKILL and a cloud outage", {
    skip: skip || needs("chromium-headless-shell"),
    timeout,
  }, async (t) => {
    await using cloud = await startWebdavServer();
    await using mails = await startSmtpServer();
    await using device = await startEsclScanner(() => scanSheet([]));
    const copier = { port: await freePort(), user: "copier", password: "scan-secret" };
    const smtp = await freePort();
    const config = `${hallConfig}scans: { ftp: "127.0.0.1:${copier.port}", ftpDataPort: 0 }
mailToPrint: { address: documents@school.example, listen: "127.0.0.1:${smtp}" }
mail: { server: 127.0.0.1, port: ${mails.port}, encryption: none, sender: print@school.example }\n`;
    const { box: first } = await startHallInOwnProcess(t, { box: { config } });
    const body = { address: "127.0.0.1", terminal, password: copier.password, escl: device.address };
    await first.client.call("PUT /api/v1/scanning/scanners/{scanner}", {
      params: { scanner: "copier" },
      body,
    });
    await t.test(
      "an administrator allows a cloud server, and a user connects their scan folder",
      async (step) => {
        const desk = await openConsole(step, first, {}, "/admin/scans");
        await desk.page.getByRole("switch", { name: say("fr", "admin.scans.searchable") }).click();
        await desk.page.getByRole("switch", { checked: true }).waitFor({ state: "attached" });
        await desk.page.getByRole("button", { name: say("fr", "admin.scans.to") }).click();
        await desk.page.getByLabel(say("fr", "admin.scans.cloud-servers")).fill(cloud.origin);
        await desk.page.getByLabel(say("fr", "admin.scans.recipients")).fill("@Town.example");
        await desk.page.getByRole("button", { name: say("fr", "page.save") }).click();
        await until(
          "the lists",
          async () => (await first.client.call("GET /api/v1/scanning", {})).recipients[0],
        );
        await takePictures(desk, "searchable-console");
        const portal = await openPortalAsAmelie(step, first, { size: "phone" });
        const { page } = portal;
        await tab(page, "portal.account").click();
        await expandSections(page, "portal.scanning");
        await page.getByLabel(say("fr", "portal.scanning.url")).fill(`${cloud.origin}/Scans`);
        await page.getByLabel(say("fr", "portal.scanning.login")).fill(cloud.account.login);
        const connect = async (secret: string): Promise<void> => {
          await page.getByLabel(say("fr", "portal.scanning.password")).fill(secret);
          await page.getByRole("button", { name: say("fr", "portal.scanning.connect") }).click();
        };
        await connect("wrong");
        await page.getByText(say("fr", "detail.cloud-password")).waitFor();
        await takePictures(portal, "searchable-settings");
        await connect(cloud.account.password);
        await page.getByLabel(say("fr", "portal.scanning.prefersCloud")).waitFor();
        const exported = await (
          await page.request.get(new URL("/api/v1/me/data", first.ready.http).href)
        ).text();
        assert.ok(exported.includes(`<td>${cloud.origin}/Scans/`) && !exported.includes('"secret"'));
        await first.client.call("PUT /api/v1/scanning", {
          body: { folder: { path: "//files.example/scans" } },
        });
        const screen = await openKioskScreen(step, first, { size: { width: 800, height: 480 } });
        await screen.card();
        await screen.press(say("fr", "kiosk.scan"));
        await screen.page.getByRole("button", { name: say("fr", "scan.to.cloud"), pressed: true }).waitFor();
        await screen.picture("searchable-kiosk-800");
        await screen.resize({ width: 390, height: 844 });
        await screen.picture("searchable-kiosk-390");
      },
    );

    await cloud.stop();
    await tapCard(first);
    await sendScan(
      copier,
      "Lettre.tif",
      scanSheet(letterLines, { device: ["tiffg4", "-dTIFFDateTime=false"] }),
    );
    await createTransport({ host: "127.0.0.1", port: smtp, tls: { rejectUnauthorized: false } }).sendMail({
      from: "copier@school.example",
      to: "documents@school.example",
      attachments: [{ filename: "Lettre.jpg", content: scanSheet(letterLines) }],
    });
    await giveScansToAmelie(first, 2);
    await until("a recognition", async () =>
      (await readdir(join(first.data, "scans"))).find((name) => name.endsWith(".searchable")),
    );
    await first.kill();
    const box = await startBoxProcess({ data: first.data, config });
    try {
      await waitForScans(box, 2, ({ problem }) => problem === "cloud-away");
      await cloud.start();
      await waitForScans(box, 2, ({ arrivedAt }) => arrivedAt);
      for (const name of ["Lettre.pdf", "Lettre (2).pdf"])
        assert.match(extractText(await readFile(join(cloud.folder, "Scans", name))), /conseil/);
      assert.ok(!(first.log() + box.log()).includes(cloud.account.password));

      await box.quoin("scan", "allow", "--webdav", "");
      await tapCard(box);
      await sendScan(copier, "Devis.jpg", scanSheet(letterLines));
      await giveScansToAmelie(box, 1);
      await waitForScans(box, 1, ({ problem }) => problem === "cloud-server");
      await t.test("a user whose cloud server is no longer allowed mails the scan instead", async (step) => {
        const portal = await openPortalAsAmelie(step, box, { size: "phone" });
        await portal.page.getByRole("button", { name: say("fr", "portal.scans.other") }).click();
        const field = portal.page.getByLabel(say("fr", "portal.scans.other.address"));
        await field.fill("desk@town.example");
        await takePictures(portal, "searchable-scans");
        await field.press("Enter");
        assert.match((await mails.mail(({ to }) => to.includes("desk@town.example"))).text, /Devis\.pdf/);
        assert.doesNotMatch(JSON.stringify(await listScans(box)), /town/);
        const desk = await openWindow(step, await openBrowser(step), {});
        await signInDirectly(desk, box, "odile");
        await desk.page.goto(new URL("/admin/scans", box.ready.http).href);
        await desk.page.getByText(say("fr", "scan.text.pdf-a")).first().waitFor();
        await takePictures(desk, "searchable-list");
      });
    } finally {
      await box.kill();
    }
  });

async function takePictures({ page, picture, assertAccessible }: Window, name: string): Promise<void> {
  await assertAccessible();
  for (const width of [1280, 390]) {
    await page.setViewportSize({ width, height: 1000 });
    await picture(`${name}-${width}`, true);
  }
}
