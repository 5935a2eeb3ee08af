// Tests multi-file jobs and banner pages from a real `lp`, through a CUPS server's queues and directly to the
// box.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { test } from "node:test";
import { promisify } from "node:util";
import { writeSimplePdf } from "#printing/documents/plain-pdf.ts";
import { readSavedQueues, startPrintServer } from "#test/fakes/printers/cups-server.ts";
import { needsCupsd } from "#test/setup/cupsd.ts";
import { startHall, waitForEndedJobs } from "../support/hall.ts";

const run = promisify(execFile);
const pdfOf = (pages: number): Uint8Array =>
  writeSimplePdf(Array.from({ length: pages }, (_, i) => `BT /F 12 Tf 72 720 Td (Page ${i}) Tj ET`));

test("every file of a job prints in its order, and a banner page costs nothing", {
  skip: needsCupsd(),
}, async (t) => {
  const { box, printer } = await startHall(t);
  const server = await startPrintServer([
    {
      name: "postscript",
      device: `${printer.uri}/1`,
      model: "drv:///sample.drv/generic.ppd",
      more: ["-o", "job-sheets-default=standard"],
    },
    { name: "pdf", device: `${printer.uri}/2`, model: "lsb/usr/cupsfilters/Generic-PDF_Printer-PDF.ppd" },
  ]);
  t.after(() => server.close());
  const files = [server.at("long.pdf"), server.at("short.pdf"), server.at("short.pdf")];
  await writeFile(server.at("long.pdf"), pdfOf(6));
  await writeFile(server.at("short.pdf"), pdfOf(2));
  await readSavedQueues(server);
  const places = ["--cups", server.at("etc"), "--socket", server.at("socket")];
  await box.quoin("print-server", "redirect", "--all", "--mode", "direct", "--trust", ...places);
  const { uri } = await box.quoin("queue", "add", "straight", "--printer", "hall", "--trust", "127.0.0.1");

  const ways = [
    { to: ["-h", server.at("socket"), "-d", "postscript"], sheets: [1, 6, 2, 2] },
    {
      to: ["-h", server.at("socket"), "-d", "pdf", "-o", "job-sheets=secret,standard"],
      sheets: [1, 6, 2, 2],
    },
    { to: ["-h", new URL(String(uri)).host, "-d", "straight"], sheets: [6, 2, 2] },
  ];
  for (const [i, { to, sheets }] of ways.entries()) {
    const before = printer.jobs.length;
    await run("lp", ["-U", "amelie", ...to, "-t", `Way ${i}`, ...files]);
    const rows = (await waitForEndedJobs(box, 3 * (i + 1))).slice(-3);
    assert.deepEqual(
      printer.jobs.slice(before).map(({ out }) => out),
      sheets,
    );
    assert.deepEqual(
      rows.map(({ charged }) => charged),
      [3000, 1000, 1000],
    );
  }
  assert.equal(printer.documents.filter((document) => document.includes("(Secret)")).length, 1);
});
