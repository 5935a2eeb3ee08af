// Tests every generated document with each engine alone and both together: pages, colour, sizes, copies, sides, or the right refusal.
import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import { isRefusal } from "../../../../../daemon/domain/refusal.ts";
import {
  createInspection,
  type Inspection,
} from "../../../../../daemon/printing/documents/inspect/inspection.ts";
import { systemClock } from "../../../../../daemon/runtime/clock.ts";
import { findProgram } from "../../../../../daemon/runtime/sandbox.ts";
import { fixture, fixtureNames } from "../../../../fixtures/make.ts";
import { needs } from "../../../../setup/tools.ts";
import { scratchFiles } from "../../../../setup/scratch.ts";
import { inspectFixture, quietLog } from "./looking.ts";
import { isSweep } from "../../../../runner/sweeps.ts";
import { machineSandbox } from "../../../../setup/sandbox.ts";

/** A bomb is given up after this; an honest document has a minute. */
const bombTimeoutMs = 4_000;

/** Inspects an honest document among bombs. A busy machine may need more than their time for it, so it is sent again. */
async function inspectHonest(inspection: Inspection, name: string): ReturnType<typeof inspectFixture> {
  const deadline = systemClock.monotonic() + 120_000;
  for (;;) {
    const found = await inspectFixture(inspection, await fixture(name));
    if (!isRefusal(found) || found.refused !== "document-unreadable" || systemClock.monotonic() > deadline)
      return found;
  }
}

const names = fixtureNames();
const honest = names.filter((name) => !name.includes("bomb"));
/** The long documents, and those that the reader of the page tree refuses before any engine begins, meet each engine alone in the sweep. */
const isLongOrUndrawn = (name: string): boolean =>
  /^(scan-48mb|mixed-100|pages-100000|wide-tree|long-xref)\.pdf$/.test(name) || name.startsWith("endless-");
const pdfs = honest.filter((name) => name.endsWith(".pdf") && (isSweep || !isLongOrUndrawn(name)));
const pdfBombs = names.filter((name) => name.endsWith("bomb.pdf"));
/** A program without end takes two time limits. The one that also writes pages stands for the one that only loops. */
const psBombs = names.filter((name) => name.endsWith("bomb.ps") && (isSweep || name !== "loop-bomb.ps"));
/** By the ending of a file: the program that makes a PDF of it. */
const office =
  needs("soffice") ||
  ((await machineSandbox()).bubblewrap ? false : "needs a machine where bubblewrap works");
const makers: Readonly<Record<string, string | false>> = {
  ".doc": office,
  ".rtf": office,
  ".heic": needs("heif-convert"),
  ".ps": needs("gs"),
  ".tiff": needs("tiff2pdf"),
};
const missing = (name: string): string | false => makers[name.slice(name.lastIndexOf("."))] ?? false;
const poppler = await findProgram("pdftoppm");

for (const engine of ["auto", "pdfium", "poppler"] as const) {
  describe(`engine ${engine}`, { skip: engine === "poppler" && poppler === undefined }, () => {
    let inspection: Inspection;
    before(() => {
      inspection = createInspection({ clock: systemClock, log: quietLog, settings: { engine } });
    });
    after(() => inspection.close());

    for (const name of engine === "auto" ? honest : pdfs) {
      test(name, { skip: missing(name) }, async () => {
        const made = await fixture(name);
        let found = await inspectFixture(inspection, made);
        // A program that crashed gets another try, as accepted-jobs.ts gives it.
        if (made.facts && isRefusal(found) && found.refused === "document-unreadable")
          found = await inspectFixture(inspection, made);
        if (isRefusal(found)) {
          assert.equal(found.refused, made.refused);
          return;
        }
        const { raster, ...facts } = found;
        assert.deepEqual({ ...facts, engine: "any" }, made.facts);
        assert.equal(
          raster?.dpi,
          made.format === "image/pwg-raster" || made.format === "image/urf" ? 100 : undefined,
        );
        if (made.format === "application/pdf" && engine !== "auto") assert.equal(found.engine, engine);
      });
    }
  });

  // With both engines, each has one of the two tries at a bomb.
  if (engine !== "auto" && !isSweep) continue;
  test(`a document that unpacks without end is refused by ${engine}`, {
    skip: engine === "poppler" && poppler === undefined,
  }, async () => {
    const inspection = createInspection({
      clock: systemClock,
      log: quietLog,
      settings: { engine, timeoutMs: bombTimeoutMs },
    });
    try {
      for (const name of pdfBombs) {
        const made = await fixture(name);
        const found = await inspectFixture(inspection, made);
        assert.ok(isRefusal(found), `${name} was taken`);
        assert.equal(found.refused, made.refused);
      }
      const next = await inspectHonest(inspection, "zero-pages.pdf");
      assert.ok(isRefusal(next) && next.refused === "document-empty", "the next document is looked at");
    } finally {
      await inspection.close();
    }
  });
}

test("a scan of 16 bits may be as long as any other: its plain pages are packed", {
  skip: missing("deep.tiff"),
}, async () => {
  const inspection = createInspection({
    clock: systemClock,
    log: quietLog,
    settings: { mostBytes: 2 * 1024 * 1024 },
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
  test(`${name}: a program without end is given up, and what it wrote takes no room from the next`, {
    skip: missing(name),
  }, async () => {
    // The one that writes files ends at a full scratch folder. On a busy machine a short time limit would come first.
    const limit = name === "file-bomb.ps" ? {} : { timeoutMs: bombTimeoutMs };
    const inspection = createInspection({
      clock: systemClock,
      log: quietLog,
      settings: { ...limit, inspectors: 1 },
    });
    const before = scratchFiles();
    try {
      const made = await fixture(name);
      const found = await inspectFixture(inspection, made);
      assert.ok(isRefusal(found), `${name} was taken`);
      assert.equal(found.refused, made.refused);
      assert.ok(
        !isRefusal(await inspectHonest(inspection, "onepage-a4.ps")),
        "the next document is looked at",
      );
      assert.deepEqual(scratchFiles(), before);
    } finally {
      await inspection.close();
    }
  });
}
