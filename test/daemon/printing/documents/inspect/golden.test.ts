// Tests inspecting every generated document, with each rendering engine alone and with both together. Checks
// the pages, colour, sizes, copies and sides, or that the document is refused for the right reason.
import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import { isRefusal } from "#domain/refusal.ts";
import type { InspectSettings } from "#printing/documents/inspect/inspection-limits.ts";
import { createInspection, type Inspection } from "#printing/documents/inspect/inspector-pool.ts";
import { type Clock, systemClock } from "#runtime/clock.ts";
import { fixture, fixtureNames } from "#test/fixtures/make.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { machineSandbox } from "#test/setup/sandbox.ts";
import { scratchFiles } from "#test/setup/scratch.ts";
import { needs } from "#test/setup/tools.ts";
import { inspectFixture, quietLog } from "./inspection-fixture.ts";

/** Timeout for decompression bombs; normal documents get a minute. */
const bombTimeoutMs = 4_000;

/**
 * Creates an inspection for bombs, whose timeout is short. `inspectHonest` stretches that timeout from then on,
 * because a busy machine needs longer just to start the inspector that replaces a killed one.
 */
function createImpatientInspection(settings: Partial<InspectSettings>) {
  let stretch = 1;
  const clock: Clock = { ...systemClock, after: (ms, callback) => systemClock.after(ms * stretch, callback) };
  const inspection = createInspection({ clock, log: quietLog, settings });
  const inspectHonest = async (name: string): ReturnType<typeof inspectFixture> => {
    stretch = 30;
    return inspectFixture(inspection, await fixture(name));
  };
  return { inspection, inspectHonest };
}

const names = fixtureNames();
const honest = names.filter((name) => !name.includes("bomb"));
const pdfBombs = names.filter((name) => name.endsWith("bomb.pdf"));
/**
 * The PostScript programs that never end. Testing one takes two timeouts, so loop-bomb.ps is tested only in
 * the extended test run (`npm run sweeps`). In other runs, a program that loops and also writes pages covers
 * the same case.
 */
const psBombs = names.filter((name) => name.endsWith("bomb.ps") && (isSweep || name !== "loop-bomb.ps"));
/**
 * The reason to skip the tests of office documents, or false if this machine has LibreOffice and the sandbox
 * for it. `makers`, below, holds the reason to skip each file extension.
 */
const office =
  needs("soffice") ||
  ((await machineSandbox()).bubblewrap ? false : "needs a machine where bubblewrap works");
const makers: Readonly<Record<string, string | false>> = {
  ".doc": office,
  ".rtf": office,
  ".heic": needs("heif-convert"),
  ".ps": needs("gs"),
};
const skipReasonFor = (name: string): string | false => makers[name.slice(name.lastIndexOf("."))] ?? false;

describe("inspection", () => {
  let inspection: Inspection;
  before(() => {
    inspection = createInspection({ clock: systemClock, log: quietLog });
  });
  after(() => inspection.close());

  for (const name of honest) {
    test(`inspecting ${name} gives the expected pages or refusal`, {
      skip: skipReasonFor(name),
    }, async () => {
      const made = await fixture(name);
      let found = await inspectFixture(inspection, made);
      // Retry once after a converter crash, as accepted-jobs.ts does.
      if (made.facts && isRefusal(found) && found.refused === "document-unreadable")
        found = await inspectFixture(inspection, made);
      if (isRefusal(found)) {
        assert.equal(found.refused, made.refused);
        return;
      }
      const { raster, ...facts } = found;
      const pages = facts.pages.map(({ tinted: _, ...page }) => page);
      assert.deepEqual({ ...facts, pages, engine: "any" }, made.facts);
      assert.equal(
        raster?.dpi,
        made.format === "image/pwg-raster" || made.format === "image/urf" ? 100 : undefined,
      );
    });
  }
});

test("a decompression bomb is refused", async () => {
  const { inspection, inspectHonest } = createImpatientInspection({ timeoutMs: bombTimeoutMs });
  try {
    for (const name of pdfBombs) {
      const made = await fixture(name);
      const found = await inspectFixture(inspection, made);
      assert.ok(isRefusal(found), `${name} was taken`);
      // On a fast machine PDFium fills its memory and gives up before the time is over.
      assert.equal(found.refused, found.with?.["seconds"] ? made.refused : "document-unreadable");
    }
    const next = await inspectHonest("zero-pages.pdf");
    assert.ok(isRefusal(next) && next.refused === "document-empty", "the next document is looked at");
  } finally {
    await inspection.close();
  }
});

test("a 16-bit TIFF scan of four pages is accepted under a size limit of 2 MiB", {
  skip: skipReasonFor("deep.tiff"),
}, async () => {
  const inspection = createInspection({
    clock: systemClock,
    log: quietLog,
    settings: { maxBytes: 2 * 1024 * 1024 },
  });
  try {
    const found = await inspectFixture(inspection, await fixture("deep.tiff"));
    assert.ok(!isRefusal(found), JSON.stringify(found));
    assert.equal(found.pages.length, 4);
  } finally {
    await inspection.close();
  }
});

for (const name of psBombs) {
  test(`${name}: an endless PostScript program is refused, leaves no temporary file and does not block the next document`, {
    skip: skipReasonFor(name),
  }, async () => {
    // This test checks that file-bomb.ps is stopped when it has filled its scratch folder. So do not give it
    // the short timeout, which on a busy machine would stop it first.
    const limit = name === "file-bomb.ps" ? {} : { timeoutMs: bombTimeoutMs };
    const { inspection, inspectHonest } = createImpatientInspection({ ...limit, inspectors: 1 });
    const before = scratchFiles();
    try {
      const made = await fixture(name);
      const found = await inspectFixture(inspection, made);
      assert.ok(isRefusal(found), `${name} was taken`);
      assert.equal(found.refused, made.refused);
      const next = await inspectHonest("onepage-a4.ps");
      assert.ok(!isRefusal(next), `the next document was refused: ${JSON.stringify(next)}`);
      assert.deepEqual(scratchFiles(), before);
    } finally {
      await inspection.close();
    }
  });
}
