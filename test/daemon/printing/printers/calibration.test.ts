// Tests deriving a printer's counting behaviour from a calibration print.
import assert from "node:assert/strict";
import { test } from "node:test";
import { defined } from "#domain/defined.ts";
import type { ReservationId } from "#domain/ids.ts";
import { type Evidence, judgeEvidence } from "#domain/jobs/charges/page-count-evidence.ts";
import { concludeCalibration } from "#domain/printers/calibration-record.ts";
import { type CountingRule, deriveProfile } from "#domain/printers/counting-rules.ts";
import { buildCalibrationPdf, printTestPages } from "#printing/printers/calibration.ts";
import { createIppPrinter } from "#printing/printers/drivers/ipp/ipp.ts";
import { createFastClock } from "#test/fakes/clock.ts";
import { countPages, type FakePrinterOptions, type Quirks, startFakePrinter } from "#test/fakes/printer.ts";
import { buildPrintOrder, createRecordingWatcher } from "./drivers/driver-fixture.ts";

const total = { perCopy: false, countsBlankBacks: false };

const single = { ...total, singleCopies: true } as const;

const table: readonly [
  impressions: number | undefined,
  copies: number,
  duplex: boolean,
  derived: ReturnType<typeof deriveProfile>,
][] = [
  [6, 2, true, total],
  [3, 2, true, single],
  [8, 2, true, { perCopy: false, countsBlankBacks: true }],
  [4, 2, true, "ambiguous"],
  [2, 2, true, { ...single, inSheets: true }],
  [9, 3, true, total],
  [3, 3, true, single],
  [12, 3, true, { perCopy: false, countsBlankBacks: true }],
  [4, 3, true, { ...single, countsBlankBacks: true }],
  [6, 3, true, { ...total, inSheets: true }],
  [6, 2, false, total],
  [3, 2, false, single],
  [4, 2, false, "counts-in-no-known-way"],
  [3, 1, true, total],
  [3, 1, false, total],
  [0, 2, true, "nothing-counted"],
  [undefined, 2, true, "nothing-counted"],
  [-6, 2, true, "counts-in-no-known-way"],
  [7, 2, true, "counts-in-no-known-way"],
  [1_000_000, 2, true, "counts-in-no-known-way"],
];
for (const [impressions, copies, duplex, derived] of table) {
  test(`calibration with ${impressions} sides counted for ${copies} copies ${duplex ? "on both sides" : "one-sided"} gives ${JSON.stringify(derived)}`, () => {
    assert.deepEqual(deriveProfile(defined({ impressions }), { copies, duplex }), derived);
  });
}

test("calibration tells from a sheet count alone whether a printer counts all copies or only one", () => {
  const evidence: Evidence = { source: "ipp", final: "completed", sent: true, sheets: 4 };
  assert.deepEqual(deriveProfile(evidence, { copies: 2, duplex: true }), total);
  assert.deepEqual(deriveProfile({ ...evidence, sheets: 2 }, { copies: 2, duplex: true }), single);
  assert.equal(deriveProfile({ ...evidence, sheets: 3 }, { copies: 2, duplex: true }), "nothing-counted");
});

test("the test page is a PDF of three pages and less than a kilobyte", () => {
  assert.equal(countPages(Buffer.from(buildCalibrationPdf())), 3);
  assert.ok(buildCalibrationPdf().length < 1024);
});

async function calibrateFakePrinter(
  options: FakePrinterOptions,
  then?: (device: ReturnType<typeof createIppPrinter>, rule: CountingRule) => Promise<void>,
) {
  const printer = await startFakePrinter({ pageMs: 1, ...options });
  const device = createIppPrinter(printer.uri, {
    clock: createFastClock(20),
    trust: { accept: async () => true },
  });
  let prints = 0;
  const outcome = await printTestPages(
    { device, reference: () => `calibration.${prints++}` as ReservationId },
    { language: "en", isAttended: false },
    createRecordingWatcher(),
  );
  const counting = "printed" in outcome ? concludeCalibration(outcome.printed).counting : undefined;
  if (typeof counting === "object") await then?.(device, counting);
  await printer.close();
  return { outcome, counting, printer, prints };
}

const printers: readonly [quirks: Quirks, profile: CountingRule, prints: number][] = [
  [{}, total, 1],
  [{ counts: "copy" }, { perCopy: true, copiesProven: true, countsBlankBacks: false }, 1],
  [{ countsBlankBacks: true }, { perCopy: false, countsBlankBacks: true }, 1],
  [
    { counts: "copy", countsBlankBacks: true },
    { perCopy: true, copiesProven: true, countsBlankBacks: true },
    2,
  ],
  [{ counts: "sheets" }, { ...total, inSheets: true }, 2],
];
for (const [quirks, profile, prints] of printers) {
  test(`a printer with ${JSON.stringify(quirks)} is calibrated, and its next job is charged correctly`, async () => {
    const result = await calibrateFakePrinter({ quirks }, async (device, learnt) => {
      const order = buildPrintOrder(6, { ticket: { copies: 2, sides: "two-sided-long-edge" } });
      const evidence = await device.print(
        {
          ...order,
          document: async function* () {
            yield buildCalibrationPdf();
          },
        },
        createRecordingWatcher(),
      );
      assert.deepEqual(judgeEvidence(evidence, order.expected, { ...learnt, calibratedAt: 1 }), {
        impressions: 6,
        verified: true,
        none: false,
      });
    });
    assert.deepEqual(
      [result.counting, result.prints],
      [{ ...profile, countsSheets: true, source: "ipp" }, prints],
    );
  });
}

test("calibration marks a printer that ignores the number of copies as needing one job for each copy", async () => {
  const { printer, counting } = await calibrateFakePrinter({ ignoresCopies: true });
  assert.equal(printer.paper.length, 3);
  assert.partialDeepStrictEqual(counting, single);
});

test("a printer that reports no pages, or too many, for the test print stays uncalibrated", async () => {
  const why = async (quirks: Quirks) => (await calibrateFakePrinter({ quirks })).counting;
  assert.equal(await why({ counts: "none" }), "nothing-counted");
  assert.equal(await why({ overcount: 1 }), "counts-in-no-known-way");
});

test("calibration uses one copy or one side on printers without copies or duplex", async () => {
  const { printer, counting } = await calibrateFakePrinter({ maxCopies: 1, duplex: false, color: false });
  assert.deepEqual([printer.paper.length, counting], [3, { ...total, source: "ipp" }]);
});

test("calibration reports missing PDF support and prints nothing", async () => {
  const { printer, outcome } = await calibrateFakePrinter({ formats: ["image/urf"] });
  assert.deepEqual([outcome, printer.paper.length], [{ failed: ["calibration-no-pdf"] }, 0]);
});
