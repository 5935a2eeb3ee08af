// Tests that a site which keeps every preselected answer leaks no title, password or page. Chromium and CUPS are
// the clients, ippeveprinter is the printer, and tcpdump watches the line.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { join } from "node:path";
import { test } from "node:test";
import { promisify } from "node:util";
import { placeKinds } from "#domain/boxes/place-kind.ts";
import { noIppeveprinter } from "#test/fakes/printers/ippeveprinter.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needsOwnNetwork, onWatchedCable } from "#test/setup/own-network.ts";
import { needs } from "#test/setup/tools.ts";
import type { MarkedDay } from "./marked-day-main.ts";

const skip =
  needs("chromium-headless-shell", "lp", "ipptool", "tcpdump", "pdftotext") ||
  noIppeveprinter() ||
  needsOwnNetwork();

for (const kind of isSweep ? placeKinds : ["school"])
  test(`a new ${kind} shows no title, password or page on the wire, to its printer or to other people`, {
    skip,
    timeout: 1_200_000,
  }, async ({ signal }) => {
    const [program, ...args] = onWatchedCable;
    const day = join(import.meta.dirname, "marked-day-main.ts");
    const { stdout } = await promisify(execFile)(program, [...args, process.execPath, day, kind], { signal });
    assert.deepEqual(JSON.parse(stdout), {
      onWire: [],
      atPrinter: [],
      inAnswers: { nadia: [], noe: [], head: [], auditor: [] },
      wireHasRequests: true,
      pagesAtPrinter: 2,
      ownerSeesTitles: true,
    } satisfies MarkedDay);
  });
