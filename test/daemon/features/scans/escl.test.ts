// Tests our eSCL client against a simulated scanner. Also checks the simulated scanner itself, using Debian's
// sane-airscan as the client.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdir, mkdtemp, readdir, rm, writeFile } from "node:fs/promises";
import { BlockList } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { promisify } from "node:util";
import { PDFDocument } from "@cantoo/pdf-lib";
import { isRefusal } from "#domain/refusal.ts";
import { EsclScanner } from "#features/scans/escl/escl-client.ts";
import type { ScanOptions } from "#features/scans/escl/escl-messages.ts";
import { ScanCutOff } from "#features/scans/incomplete-scans.ts";
import { streamScanPdf } from "#features/scans/scan-pdf.ts";
import { type Clock, systemClock } from "#runtime/clock.ts";
import {
  type EsclScannerFake,
  type ScannerModel,
  startEsclScanner,
} from "#test/fakes/copiers/escl-scanner.ts";
import { scannedPage } from "#test/fakes/copiers/scanned-page.ts";
import { needs } from "#test/setup/tools.ts";

/** A clock whose pauses between requests take no time. */
const clock: Clock = { ...systemClock, sleep: async () => undefined };
const parts = { clock, closed: () => new BlockList(), accept: async () => true };
const never = new AbortController().signal;
const scanOptions = { color: "color", duplex: false } as const;

test("sane-airscan, as on any Linux computer, gets all pages of the simulated scanner, also a late one", {
  skip: needs("scanimage", "airscan-discover"),
}, async () => {
  await using device = await startEsclScanner((number) => scannedPage(number), { listsJobs: true });
  device.sheets = 3;
  device.latePages = { 2: [503] };
  const folder = await mkdtemp(join(tmpdir(), "quoin-sane-"));
  try {
    await writeFile(join(folder, "dll.conf"), "airscan\n");
    await writeFile(
      join(folder, "airscan.conf"),
      `[devices]\nhall = ${device.address}, eSCL\n[options]\ndiscovery = disable\n`,
    );
    await mkdir(join(folder, "out"));
    const run = promisify(execFile);
    const env = { ...process.env, SANE_CONFIG_DIR: folder, HOME: folder };
    const scan = [
      "-d",
      "airscan:e0:hall",
      "--source",
      "ADF",
      "--resolution",
      "75",
      "--format=pnm",
      `--batch=${join(folder, "out", "%d.pnm")}`,
    ];
    await run("scanimage", scan, { env, timeout: 60_000 });
    assert.equal((await readdir(join(folder, "out"))).length, 3);
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
});

async function runScan(
  device: EsclScanner,
  order: ScanOptions = scanOptions,
): Promise<{ pages: number; pdf: Buffer; broken: unknown }> {
  const found = await device.scan(order, never);
  assert(!isRefusal(found), JSON.stringify(found));
  const outcome = { pages: 0, broken: undefined as unknown };
  const pieces: Uint8Array[] = [];
  const listener = {
    counted: () => void outcome.pages++,
    broken: (error: unknown) => void (outcome.broken = error),
  };
  for await (const piece of streamScanPdf(found, { ...listener, hasRoom: async () => true }))
    pieces.push(piece);
  return { ...outcome, pdf: Buffer.concat(pieces) };
}

test("sheets from the scanner's feeder become one PDF, each page at its paper size", async () => {
  await using device = await startEsclScanner((number) => scannedPage(number));
  device.sheets = 5;
  const scanner = new EsclScanner(device.address, parts);
  const { pages, pdf, broken } = await runScan(scanner, { ...scanOptions, duplex: true });
  assert.deepEqual({ pages, broken }, { pages: 10, broken: undefined });
  const document = await PDFDocument.load(pdf);
  assert.equal(document.getPageCount(), 10);
  const { width, height } = document.getPage(0).getSize();
  assert(Math.abs(width - 595) < 2 && Math.abs(height - 842) < 2, `${width} × ${height} points`);
  // With an empty feeder, the scanner uses the flatbed.
  assert.equal((await runScan(scanner)).pages, 1);
  assert.match(device.orders[1] ?? "", /InputSource>Platen</);
});

test("an interrupted scan yields a valid PDF of the pages received", async () => {
  await using device = await startEsclScanner((number) => scannedPage(number));
  Object.assign(device, { sheets: 5, breaksAfter: 2 });
  const { pages, pdf, broken } = await runScan(new EsclScanner(device.address, parts));
  assert.equal(pages, 2);
  assert(broken instanceof Error);
  assert.equal((await PDFDocument.load(pdf)).getPageCount(), 2);
});

test("a scan that cannot start reports whether the scanner is busy, jammed or unreachable", async () => {
  const device = await startEsclScanner((number) => scannedPage(number));
  const scanner = new EsclScanner(device.address, parts);
  device.trouble = "busy";
  assert.deepEqual(await scanner.scan(scanOptions, never), {
    refused: "scan-not-made",
    with: { detail: "scan-busy" },
  });
  device.trouble = "jam";
  assert.deepEqual(await scanner.scan(scanOptions, never), {
    refused: "scan-not-made",
    with: { detail: "scan-jam" },
  });
  await device[Symbol.asyncDispose]();
  assert.deepEqual(await scanner.scan(scanOptions, never), {
    refused: "scan-not-made",
    with: { detail: "scan-silent" },
  });
});

const page = scannedPage(1, 50);

/** Scans five sheets, and returns the number of pages and the reason if the scan was interrupted. */
async function scanFive(
  model: ScannerModel,
  habits: Partial<EsclScannerFake>,
  maxPages = 100,
): Promise<[number, unknown]> {
  await using device = await startEsclScanner(() => page, model);
  Object.assign(device, { sheets: 5 }, habits);
  const { pages, broken } = await runScan(new EsclScanner(device.address, { ...parts, maxPages }));
  return [pages, broken instanceof ScanCutOff ? broken.reason : broken];
}

const times = (count: number, status: number): number[] => Array<number>(count).fill(status);

test("the eSCL client waits for a slow feeder's pages, whatever it responds meanwhile", async () => {
  const whole = [5, undefined];
  assert.deepEqual(await scanFive({}, { latePages: { 1: [404], 3: [404, 410, 503, 404] } }), whole);
  assert.deepEqual(
    await scanFive({}, { latePages: { 5: times(20, 410) } }),
    whole,
    "the last sheet has left the tray",
  );
  assert.deepEqual(await scanFive({ listsJobs: true }, { latePages: { 2: times(40, 503) } }), whole);
  assert.deepEqual(
    await scanFive(
      { name: "Brother MFC-L2710DW", hidesLatePages: true },
      { latePages: { 2: [404], 4: [404] } },
    ),
    whole,
  );
  assert.deepEqual(
    await scanFive(
      { name: "B215", origin: "http://[fe80", hidesLatePages: true },
      { latePages: { 3: times(6, 410) } },
    ),
    whole,
  );
});

test("two scans in a row return all pages from a scanner that stays busy, requires Host: localhost or gives a wrong host name", async () => {
  for (const model of [
    { staysProcessing: true },
    { name: "HP LaserJet MFP M630", needsLocalhost: true },
    { origin: "http://other-name" },
  ]) {
    await using device = await startEsclScanner(() => page, model);
    for (const sheets of [2, 3]) {
      device.sheets = sheets;
      const { pages, broken } = await runScan(new EsclScanner(device.address, parts));
      assert.deepEqual([pages, broken], [sheets, undefined], JSON.stringify(model));
    }
  }
});

test("a scan that ends early says why", async () => {
  assert.deepEqual(await scanFive({}, { stopsAfter: { pages: 2, cause: "jam" } }), [2, "jam"]);
  assert.deepEqual(await scanFive({ listsJobs: true }, { stopsAfter: { pages: 3, cause: "cancel" } }), [
    3,
    "scanner",
  ]);
  assert.deepEqual(await scanFive({}, { latePages: { 3: times(200, 404) } }), [2, "scanner"]);
  assert.deepEqual(await scanFive({}, { latePages: { 5: times(200, 500) } }), [4, "scanner"]);
  assert.deepEqual(await scanFive({}, {}, 4), [4, "limit"]);
  assert.deepEqual(await scanFive({}, {}, 5), [5, undefined]);
});

test("a half-scanned page is dropped with a warning, and the scanner's job is canceled", async () => {
  await using device = await startEsclScanner((number) => (number === 2 ? page.subarray(0, -100) : page));
  device.sheets = 3;
  const { pages, broken } = await runScan(new EsclScanner(device.address, parts));
  assert.deepEqual([pages, broken instanceof Error, device.canceled], [1, true, 1]);
});

test("a scanned JPEG that declares its height only at the end of the file gets the right page height in the PDF", async () => {
  const frame = page.indexOf(Buffer.from([0xff, 0xc0]));
  const lines = Buffer.concat([Buffer.from([0xff, 0xdc, 0, 4]), page.subarray(frame + 5, frame + 7)]);
  const late = Buffer.concat([page.subarray(0, -2), lines, page.subarray(-2)]).fill(0, frame + 5, frame + 7);
  await using device = await startEsclScanner(() => late);
  const { pdf } = await runScan(new EsclScanner(device.address, parts));
  assert.equal(Math.round((await PDFDocument.load(pdf)).getPage(0).getHeight()), 842);
});

/** Returns the left edge, width and height of the requested scan area, or the refusal's detail. */
async function orderedArea(
  model: ScannerModel,
  sheets: number,
  size?: ScanOptions["size"],
): Promise<unknown> {
  await using device = await startEsclScanner(() => page, { ...model, listsJobs: true });
  device.sheets = sheets;
  const found = await new EsclScanner(device.address, parts).scan({ ...scanOptions, size }, never);
  if (isRefusal(found)) return found.with?.detail;
  return ["XOffset", "Width", "Height"].map((name) =>
    Number(new RegExp(`<pwg:${name}>(\\d+)`).exec(device.orders[0] ?? "")?.[1]),
  );
}

test("with no paper size chosen, the whole scan area is scanned, up to A3, and a size that does not fit is refused", async () => {
  const large: ScannerModel = { glass: [5100, 3508], feeder: [3508, 36_600], centersPaper: true };
  assert.deepEqual(await orderedArea({}, 0), [0, 2550, 3508]);
  assert.deepEqual(await orderedArea({}, 1), [0, 2550, 4200]);
  assert.deepEqual(await orderedArea(large, 1), [0, 3508, 5100]);
  assert.deepEqual(await orderedArea(large, 1, "a3"), [0, 3508, 4961]);
  assert.deepEqual(await orderedArea(large, 0, "a3"), [0, 4961, 3508], "across the glass");
  assert.deepEqual(await orderedArea(large, 1, "a4"), [514, 2480, 3508], "in the middle of the feeder");
  assert.deepEqual(await orderedArea({ glass: [2550, 3507] }, 0, "a4"), [0, 2480, 3507]);
  assert.deepEqual(await orderedArea({}, 1, "legal"), [0, 2550, 4200]);
  assert.deepEqual(
    [await orderedArea({}, 0, "legal"), await orderedArea({}, 1, "a3")],
    ["scan-size", "scan-size"],
  );
});
