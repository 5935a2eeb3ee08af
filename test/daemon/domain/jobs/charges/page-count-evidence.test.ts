// Table-driven tests of how a printer's report on a job (the "evidence") is judged. A report without a page
// count does not mean that zero pages were printed.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  type CountingProfile,
  type Evidence,
  type EvidenceProfile,
  type ExpectedPages,
  judgeEvidence,
  type Verdict,
} from "#domain/jobs/charges/page-count-evidence.ts";
import { fc } from "#test/runner/properties.ts";

const ten: ExpectedPages = { impressions: 10, copies: 1, duplex: false };
const twoCopiesDuplex: ExpectedPages = { impressions: 6, copies: 2, duplex: true };
const onePageTenTimes: ExpectedPages = { impressions: 10, copies: 10, duplex: true };
const threePagesFiveTimes: ExpectedPages = { impressions: 15, copies: 5, duplex: true };
const tenOfThemA3: ExpectedPages = { impressions: 20, copies: 1, duplex: false, large: 10 };
const calibrated: EvidenceProfile = { perCopy: false, countsBlankBacks: false, calibratedAt: 1 };

const lines: readonly [
  story: string,
  evidence: Partial<Evidence>,
  expected: ExpectedPages,
  counting: CountingProfile | undefined,
  verdict: Partial<Verdict>,
][] = [
  [
    "a completed job with all sides counted",
    { impressions: 10 },
    ten,
    calibrated,
    { impressions: 10, verified: true, none: false },
  ],
  [
    "a completed job with all sides counted by an uncalibrated printer",
    { impressions: 10 },
    ten,
    undefined,
    { impressions: 10, verified: false },
  ],
  [
    "a completed job without a count",
    {},
    ten,
    calibrated,
    { impressions: 10, verified: false, review: "no-count" },
  ],
  [
    "a completed job without a count on an uncalibrated printer",
    {},
    ten,
    undefined,
    { impressions: 10, review: "no-count" },
  ],
  [
    "a job on a printer known not to count, which needs no review",
    {},
    ten,
    "none",
    { impressions: 10, verified: false },
  ],
  [
    "a job over a raw connection, where no count is expected",
    { source: "quote" },
    ten,
    undefined,
    { impressions: 10, verified: false },
  ],
  [
    "a job without a count over a raw connection that counted at calibration",
    { source: "quote" },
    ten,
    { ...calibrated, source: "pjl" },
    { impressions: 10, verified: false, review: "no-count" },
  ],
  [
    "a job whose lifetime counter is obscured by somebody's copies",
    { source: "quote" },
    ten,
    { ...calibrated, source: "snmp" },
    { verified: false },
  ],
  [
    "a stopped job on a printer that cannot count",
    { final: "aborted" },
    ten,
    "none",
    { impressions: 0, review: "stopped-without-count" },
  ],
  [
    "a completed job with a count of 0",
    { impressions: 0 },
    ten,
    calibrated,
    { impressions: 10, verified: false, review: "no-count" },
  ],
  [
    "a negative count, which is ignored",
    { impressions: -4 },
    ten,
    calibrated,
    { impressions: 10, review: "no-count" },
  ],
  [
    "a fractional count, which is ignored",
    { impressions: 4.5 },
    ten,
    calibrated,
    { impressions: 10, review: "no-count" },
  ],
  [
    "a completed job with fewer sides counted than sent",
    { impressions: 7 },
    ten,
    calibrated,
    { impressions: 7, review: "fewer-than-sent" },
  ],
  [
    "a job with more sides counted than sent",
    { impressions: 12 },
    ten,
    calibrated,
    { impressions: 10, review: "more-than-sent" },
  ],
  [
    "a job stopped after four sides",
    { final: "aborted", impressions: 4 },
    ten,
    calibrated,
    { impressions: 4, verified: true, none: false },
  ],
  [
    "a job stopped before its first side, on a printer that counts",
    { final: "canceled", impressions: 0 },
    ten,
    calibrated,
    { impressions: 0, none: true },
  ],
  [
    "a job stopped at 0 on a printer never seen to count",
    { final: "canceled", impressions: 0 },
    ten,
    undefined,
    { impressions: 0, none: false, review: "stopped-without-count" },
  ],
  [
    "a stopped job without a count",
    { final: "aborted" },
    ten,
    calibrated,
    { impressions: 0, none: false, review: "stopped-without-count" },
  ],
  [
    "a job that the printer forgot",
    { final: "unknown" },
    ten,
    calibrated,
    { impressions: 0, none: false, review: "printer-lost" },
  ],
  [
    "a job lost after four sides were counted",
    { final: "unknown", impressions: 4 },
    ten,
    calibrated,
    { impressions: 4, verified: false, none: false, review: "never-confirmed" },
  ],
  [
    "a jammed job that the printer keeps after it is canceled",
    { final: "unknown", keeps: true },
    ten,
    calibrated,
    { impressions: 0, verified: false, none: false, review: "may-come-out" },
  ],
  [
    "a job of which nothing was sent",
    { sent: false, final: "aborted" },
    ten,
    undefined,
    { impressions: 0, none: true, verified: true },
  ],
  [
    "a printer that counts only one copy",
    { impressions: 3 },
    twoCopiesDuplex,
    { ...calibrated, perCopy: true },
    { impressions: 6, verified: true },
  ],
  [
    "a printer that counts blank back sides",
    { impressions: 8 },
    twoCopiesDuplex,
    { ...calibrated, countsBlankBacks: true },
    { impressions: 6, verified: true },
  ],
  [
    "four of ten copies printed, whose blank backs are free",
    { final: "aborted", impressions: 8 },
    onePageTenTimes,
    { ...calibrated, countsBlankBacks: true },
    { impressions: 4, verified: true },
  ],
  [
    "three of five copies printed, with blank backs",
    { final: "canceled", impressions: 12 },
    threePagesFiveTimes,
    { ...calibrated, countsBlankBacks: true },
    { impressions: 9, verified: true },
  ],
  [
    "a completed job whose count lacks the last blank backs",
    { impressions: 15 },
    threePagesFiveTimes,
    { ...calibrated, countsBlankBacks: true },
    { impressions: 15, verified: true },
  ],
  [
    "a stopped job on a printer that counts only one copy",
    { final: "aborted", impressions: 2 },
    twoCopiesDuplex,
    { ...calibrated, perCopy: true },
    { impressions: 2, verified: false },
  ],
  [
    "a completed job with A3 counted once",
    { impressions: 20 },
    tenOfThemA3,
    calibrated,
    { impressions: 20, verified: true },
  ],
  [
    "a completed job with A3 counted twice",
    { impressions: 30 },
    tenOfThemA3,
    calibrated,
    { impressions: 20, verified: true },
  ],
  [
    "a partial job with A3, taken as the fewest possible sides",
    { final: "aborted", impressions: 13 },
    tenOfThemA3,
    calibrated,
    { impressions: 7, verified: false, review: "fewer-than-sent" },
  ],
  [
    "a partial job with A3, whose sheets the printer has counted too",
    { final: "aborted", impressions: 5, sheets: 5 },
    tenOfThemA3,
    calibrated,
    { impressions: 5, verified: false },
  ],
  [
    "a paper log, which counts sides of any size",
    { source: "paper-log", final: "aborted", impressions: 13 },
    tenOfThemA3,
    undefined,
    { impressions: 13, verified: true },
  ],
  ["a one-sided job counted in sheets", { sheets: 10 }, ten, calibrated, { impressions: 10, verified: true }],
  [
    "a complete duplex job counted in sheets",
    { sheets: 4 },
    twoCopiesDuplex,
    calibrated,
    { impressions: 6, verified: true },
  ],
  [
    "a stopped job on a printer that counts only sheets",
    { final: "canceled", impressions: 0, sheets: 3 },
    ten,
    calibrated,
    { impressions: 3, verified: true, none: false },
  ],
  [
    "one copy and one sheet of the next, counted in sheets",
    { final: "aborted", sheets: 3 },
    twoCopiesDuplex,
    calibrated,
    { impressions: 5, verified: true },
  ],
  [
    "three of four sheets, on a printer that reports sheets as impressions",
    { impressions: 3 },
    twoCopiesDuplex,
    { ...calibrated, inSheets: true },
    { impressions: 5, verified: true, review: "fewer-than-sent" },
  ],
  [
    "all sheets, on a printer that reports sheets as impressions",
    { impressions: 4 },
    twoCopiesDuplex,
    { ...calibrated, inSheets: true },
    { impressions: 6, verified: true },
  ],
];

for (const [story, evidence, expected, counting, verdict] of lines) {
  test(`the sides to charge are derived for ${story}`, () => {
    const judged = judgeEvidence(
      { source: "ipp", final: "completed", sent: true, ...evidence },
      expected,
      counting,
    );
    assert.deepEqual({ ...judged, ...verdict }, judged);
    assert.equal(judged.review, verdict.review);
  });
}

test("whatever a printer reports, the charge is between zero and the reserved amount", async () => {
  const anyEvidence = fc.record({
    source: fc.constantFrom("ipp" as const, "paper-log" as const),
    final: fc.constantFrom("completed" as const, "aborted" as const, "canceled" as const, "unknown" as const),
    impressions: fc.double(),
    sheets: fc.double(),
    sent: fc.boolean(),
  });
  await fc.assert(
    fc.property(
      anyEvidence,
      fc.integer({ min: 1, max: 99 }),
      fc.integer({ min: 1, max: 9 }),
      fc.boolean(),
      fc.boolean(),
      (evidence, perCopy, copies, duplex, flag) => {
        const expected = { impressions: perCopy * copies, copies, duplex };
        const judged = judgeEvidence(evidence, expected, {
          perCopy: flag,
          countsBlankBacks: !flag,
          calibratedAt: 0,
        });
        assert.ok(
          Number.isSafeInteger(judged.impressions) &&
            judged.impressions >= 0 &&
            judged.impressions <= expected.impressions,
        );
        assert.ok(!judged.none || judged.impressions === 0);
      },
    ),
  );
});
