// Tests parsing the page_log that Debian's cupsd writes in its default format.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { appendFile, readFile, writeFile } from "node:fs/promises";
import { test } from "node:test";
import { promisify } from "node:util";
import { readPrintLog } from "#features/print-servers/print-log-parser.ts";
import { writeSimplePdf } from "#printing/documents/plain-pdf.ts";
import { readDateOfPeers } from "#test/fakes/clock.ts";
import { retryUntilSuccess, startPrintServer } from "#test/fakes/printers/cups-server.ts";
import { needsCupsd } from "#test/setup/cupsd.ts";

/** A CUPS backend that reports three pages, or none if the title is "silent". */
const backend = `#!/bin/sh
[ $# -eq 0 ] || [ "$3" = silent ] || printf 'PAGE: 1 1\\nPAGE: 2 2\\n' >&2
`;

test("every line that a real CUPS server writes to page_log is counted, or reported as a job without pages", {
  skip: needsCupsd(),
}, async (t) => {
  const server = await startPrintServer([]);
  t.after(() => server.close());
  await writeFile(server.at("bin/backend/paper"), backend, { mode: 0o700 });
  await writeFile(server.at("page.pdf"), writeSimplePdf([""]));
  await appendFile(server.at("etc/cupsd.conf"), "LogTimeFormat usecs\n");
  await server.kill();
  await server.restart({ TZ: "NST3:30" });
  const run = (program: string, ...args: string[]) =>
    promisify(execFile)(program, ["-h", server.at("socket"), ...args]);
  const print = (...args: string[]) => run("lp", "-d", "salle", "-U", "hugo", ...args, server.at("page.pdf"));
  const idle = () => retryUntilSuccess("lpstat", ["-h", server.at("socket"), "-o"], /^$/);
  await run("lpadmin", "-p", "salle", "-E", "-v", "paper:/");
  await run("lpadmin", "-p", "salle", "-c", "etage");
  await run("lpadmin", "-p", "etage", "-E");

  const began = readDateOfPeers();
  await print(
    "-U",
    "Jean de La Tour",
    "-t",
    "Cours n° 1",
    "-o",
    "sides=two-sided-short-edge",
    "-o",
    "media=A4",
  );
  await print("-d", "etage", "-U", "Salle 12", "-t", "a [b] - c");
  await print("-t", "Budget", "-o", "job-billing='Projet 7 B'");
  await print("-t", "Sans code", "-o", "job-billing=");
  await print("-t", "two\nlines");
  await print("-t", "");
  await print("-t", "silent");
  await idle();
  await run("lp", "-i", "3", "-H", "restart");
  await idle();

  const log = await readFile(server.at("page"));
  assert.match(log.toString(), /\.\d{6} -03-?30\]/);
  const parsed = await readPrintLog(log);
  assert.ok(parsed !== "too-large");
  const { prints, skipped } = parsed;
  assert.deepEqual(
    prints
      .toSorted((a, b) => a.number - b.number)
      .map(({ printer, user, title, impressions, twoSided }) => [
        printer,
        user,
        title,
        impressions,
        twoSided ?? false,
      ]),
    [
      ["salle", "Jean de La Tour", "Cours n° 1", 3, true],
      ["etage", "Salle 12", "a [b] - c", 3, false],
      ["salle", "hugo", "Budget", 6, false],
      ["salle", "hugo", "Sans code", 3, false],
      ["salle", "hugo", "two lines", 3, false],
      ["salle", "hugo", "", 3, false],
    ],
  );
  assert.ok(prints.every(({ at }) => at >= began && at <= readDateOfPeers()));
  assert.deepEqual(
    skipped.map(({ reason, text }) => [reason, text.includes("silent")]),
    [["no-pages", true]],
  );
});
