// Tests deriving a printer's counting behaviour from a calibration print.
import assert from "node:assert/strict";
import { test } from "node:test";
import { defined } from "#domain/defined.ts";
import type { ReservationId } from "#domain/ids.ts";
import { type Evidence, judgeEvidence } from "#domain/jobs/charges/page-count-evidence.ts";
import {
  buildCalibrationPdf,
  type Calibration,
  calibrate,
  deriveProfile,
} from "#printing/printers/calibration.ts";
import { createIppPrinter } from "#printing/printers/drivers/ipp/ipp.ts";
import { createFastClock } from "#test/fakes/clock.ts";
import { countPages, type FakePrinterOptions, type Quirks, startFakePrinter } from "#test/fakes/printer.ts";
import { buildPrintOrder, createRecordingWatcher } from "./drivers/driver-fixture.ts";

const evidenceWith = (impressions: number | undefined, final: Evidence["final"] = "completed"): Evidence => ({
  source: "ipp",
  final,
  sent: true,
  ...defined({ impressions }),
});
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
    assert.deepEqual(deriveProfile(evidenceWith(impressions), { copies, duplex }), derived);
    assert.equal(deriveProfile(evidenceWith(impressions, "canceled"), { copies, duplex }), "not-finished");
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
  then?: (device: ReturnType<typeof createIppPrinter>, calibration: Calibration) => Promise<void>,
) {
  const printer = await startFakePrinter({ pageMs: 1, ...options });
  const device = createIppPrinter(printer.uri, {
    clock: createFastClock(20),
    trust: { accept: async () => true },
  });
  let prints = 0;
  const calibration = await calibrate(
    { device, clock: createFastClock(1), reference: () => `calibration.${prints++}` as ReservationId },
    createRecordingWatcher(),
  );
  await then?.(device, calibration);
  await printer.close();
  return { calibration, printer, prints };
}

const printers: readonly [quirks: Quirks, profile: Partial<Calibration["profile"]>, prints: number][] = [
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
    const result = await calibrateFakePrinter({ quirks }, async (device, { profile: learnt }) => {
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
      assert.deepEqual(judgeEvidence(evidence, order.expected, learnt), {
        impressions: 6,
        verified: true,
        none: false,
      });
    });
    const { calibratedAt, source: _, ...learnt } = result.calibration.profile ?? { calibratedAt: 0 };
    assert.deepEqual([learnt, result.prints], [profile, prints]);
    assert.ok(calibratedAt > 0);
  });
}

test("calibration marks a printer that ignores the number of copies as needing one job for each copy", async () => {
  const { printer, calibration } = await calibrateFakePrinter({ ignoresCopies: true });
  assert.equal(printer.paper.length, 3);
  assert.partialDeepStrictEqual(calibration.profile, single);
});

test("a printer that reports no pages, or too many, for the test print stays uncalibrated", async () => {
  const why = async (quirks: Quirks) => (await calibrateFakePrinter({ quirks })).calibration;
  assert.equal((await why({ counts: "none" })).why, "nothing-counted");
  assert.equal((await why({ overcount: 1 })).profile, undefined);
});

test("calibration uses one copy or one side on printers without copies or duplex", async () => {
  const { printer, calibration } = await calibrateFakePrinter({ maxCopies: 1, duplex: false, color: false });
  assert.deepEqual(
    [printer.paper.length, calibration.profile && { ...calibration.profile, calibratedAt: 0 }],
    [3, { ...total, calibratedAt: 0, source: "ipp" }],
  );
});

test("calibration reports missing PDF support and prints nothing", async () => {
  const { printer, calibration } = await calibrateFakePrinter({ formats: ["image/urf"] });
  assert.deepEqual([calibration, printer.paper.length], [{ why: "lacks", lacks: ["document-format"] }, 0]);
});
