// Proves the misbehaving printer against CUPS's own backends and Ghostscript's rasters, on a fast clock.
import assert from "node:assert/strict";
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { type TestContext, test } from "node:test";
import { promisify } from "node:util";
import { until } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { createFastClock } from "../clock.ts";
import { hasEnded } from "./engine.ts";
import { type HabitName, keepCompatible, printerLogin } from "./habits.ts";
import { markedDocument } from "./marks.ts";
import { type MisbehavingPrinter, startMisbehavingPrinter } from "./printer.ts";
import { formats, readDocument } from "./read-document.ts";

const essay = markedDocument(4711, 3, { color: true });
const skip = needs("cupsd", "root");

async function startPrinter(t: TestContext, ...habits: HabitName[]): Promise<MisbehavingPrinter> {
  const printer = await startMisbehavingPrinter({ habits, clock: createFastClock(50) });
  t.after(() => printer.close());
  return printer;
}

/** Sends the essay as cupsd would, and returns what the backend logged. */
async function runBackend(uri: string, options = ""): Promise<string> {
  const isRaw = uri.startsWith("socket:");
  const env = { DEVICE_URI: uri, CONTENT_TYPE: formats.pdf, FINAL_CONTENT_TYPE: formats.pdf };
  const backend = spawn(
    `/usr/lib/cups/backend/${isRaw ? "socket" : "ipp"}`,
    ["1", "amelie", "Essay", "1", options],
    {
      env,
      // A backend takes descriptors 3 and 4 for its back and side channels.
      stdio: ["pipe", "ignore", "pipe", "pipe", "pipe"],
    },
  );
  let log = "";
  backend.stderr?.on("data", (text) => (log += text));
  backend.stdin?.end(essay);
  await once(backend, "exit");
  return log;
}

/** Waits for the printer's jobs, and lists the sides as "page on sheet". */
async function readPaper({ jobs, paper }: MisbehavingPrinter): Promise<string[]> {
  await until("the end of the printer's jobs", () => jobs.every(hasEnded) || undefined);
  return paper.map(({ page, sheet, isColor }) => `${page} on ${sheet}${isColor ? " in colour" : ""}`);
}

const inColor = ["1 on 1 in colour", "2 on 2 in colour", "3 on 3 in colour"];

test("a printer without habits obeys CUPS's sides and colour, and counts its sides", { skip }, async (t) => {
  const printer = await startPrinter(t);
  const log = await runBackend(printer.uri, "sides=two-sided-long-edge print-color-mode=monochrome");
  assert.deepEqual(await readPaper(printer), ["1 on 1", "2 on 1", "3 on 2"]);
  assert.match(log, /PAGE: total 3/);
});

test("CUPS steps down to IPP 1.0 and sends a length to an old printer", { skip }, async (t) => {
  const printer = await startPrinter(t, "speaks-only-ipp-1.0", "takes-no-chunks");
  const log = await runBackend(printer.uri);
  assert.deepEqual(await readPaper(printer), inColor);
  assert.match(log, /trying IPP\/1\.0.*HTTP\/1\.0 Content-Length/s);
});

test("CUPS upgrades to TLS and gives the password of its address", { skip }, async (t) => {
  const printer = await startPrinter(t, "wants-tls", "wants-digest-password");
  await runBackend(printer.uri.replace("//", `//${printerLogin.user}:${printerLogin.password}@`));
  assert.deepEqual(await readPaper(printer), inColor);
  const answers = printer.requests.map(({ answer }) => answer);
  for (const answer of ["HTTP 426", "HTTP 101", "HTTP 401"]) assert.ok(answers.includes(answer), answer);
});

test("CUPS asks for a raster when the printer rejects its PDF", { skip }, async (t) => {
  const printer = await startPrinter(t, "rejects-pdf-at-request");
  assert.match(await runBackend(printer.uri), /cups-retry-as-raster/);
  assert.deepEqual(await readPaper(printer), []);
});

test("CUPS leaves a held job, which comes out once it is released at the panel", { skip }, async (t) => {
  const printer = await startPrinter(t, "holds-a-job");
  await runBackend(printer.uri);
  assert.deepEqual([printer.jobs[0]?.state, printer.paper], ["held", []]);
  printer.releaseHeld();
  assert.deepEqual(await readPaper(printer), inColor);
});

test("on port 9100, only a client that waits for the printer gets the last page", { skip }, async (t) => {
  const printer = await startPrinter(t, "9100-loses-the-end");
  await runBackend(printer.uri);
  assert.deepEqual(await readPaper(printer), inColor);
  await runBackend(`${printer.uri}/?waiteof=false`);
  await until("the second job", () => printer.jobs[1]);
  assert.deepEqual((await readPaper(printer)).slice(3), ["1 on 4 in colour", "2 on 5 in colour"]);
});

for (const [format, isColor, ...device] of [
  [formats.pwg, true, "-sDEVICE=pwgraster", "-dcupsColorSpace=19", "-dcupsBitsPerColor=8"],
  [formats.pwg, false, "-sDEVICE=pwgraster", "-dcupsColorSpace=3", "-dcupsBitsPerColor=1"],
  [formats.urf, false, "-sDEVICE=appleraster", "-dcupsColorSpace=18", "-dcupsBitsPerColor=8"],
  [formats.postScript, true, "-sDEVICE=ps2write"],
  [formats.pcl, false, "-sDEVICE=ljet4"],
  [formats.pdf, true, "-sDEVICE=pdfwrite", "-g1200x800", "-dPDFFitPage"],
] as const)
  test(`the marks survive Ghostscript's ${device.join(" ")}`, { skip: needs("gs") }, async () => {
    const options = ["-q", "-r150", "-sstdout=%stderr", ...device, "-o", "-", "-"];
    const converting = promisify(execFile)("gs", options, { encoding: "buffer" });
    converting.child.stdin?.end(essay);
    const document = await readDocument((await converting).stdout);
    const pages = [1, 2, 3].map((page) => ({ document: 4711, page, isColor, isBlank: false }));
    assert.deepEqual([document.format, document.pages], [format, pages]);
  });

test("habits that decide the same thing, or need different ports, exclude each other", () => {
  const names = ["counts-zero", "counts-nothing", "port-9100", "refuses-connections"] as const;
  assert.deepEqual(keepCompatible(names), ["counts-zero", "refuses-connections"]);
});
