// Tests combining a printer's successive status reports on one job into the final record of what was printed
// (the "evidence").
import assert from "node:assert/strict";
import { test } from "node:test";
import { defined } from "#domain/defined.ts";
import type { ReservationId } from "#domain/ids.ts";
import { attribute, enumeration, group, integer, keyword, outOfBand } from "#ipp-protocol/build.ts";
import { tags } from "#ipp-protocol/message.ts";
import {
  addReading,
  buildIppEvidence,
  counterWentBackReason,
  emptyReadingSummary,
  isIncomplete,
  isStopped,
} from "#printing/printers/drivers/ipp/ipp-evidence.ts";
import { jobTokenOf, readJob } from "#printing/printers/drivers/ipp/ipp-messages.ts";
import { truncateToBytes } from "#printing/printers/drivers/printer-text.ts";
import { fc } from "#test/runner/properties.ts";

const evidenceAfter = (counts: (number | undefined)[], final: "canceled" | "completed" = "canceled") =>
  buildIppEvidence(
    counts.reduce(
      (seen, impressions, at) =>
        addReading(seen, {
          state: at === counts.length - 1 ? final : "processing",
          reasons: [],
          ...defined({ impressions }),
        }),
      emptyReadingSummary,
    ),
    final,
    true,
  );

const table: readonly [counts: (number | undefined)[], impressions: number | undefined, wentBack: boolean][] =
  [
    [[], undefined, false],
    [[undefined, undefined], undefined, false],
    [[0, 0], 0, false],
    [[1, 2, 3], 3, false],
    [[1, 2, undefined], 2, false],
    [[1, 5, 0], 5, true],
    [[4, 9, 3], 3, true],
    [[4_000_000, 3], 3, true],
  ];
for (const [counts, impressions, wentBack] of table) {
  test(`a stopped job's counter that shows ${counts.join(", ") || "nothing"} gives ${impressions} printed sides`, () => {
    const evidence = evidenceAfter(counts);
    assert.equal(evidence.impressions, impressions);
    assert.equal(evidence.reasons?.includes(counterWentBackReason) ?? false, wentBack);
  });
}

test("what was read while a completed job still printed is not taken for its count", () => {
  const counts = [3, 0, undefined].map((last) => evidenceAfter([1, 2, last], "completed").impressions);
  assert.deepEqual(counts, [3, undefined, undefined]);
});

test("the final page count never exceeds the highest that the printer reported", async () => {
  await fc.assert(
    fc.property(fc.array(fc.option(fc.nat(), { nil: undefined })), (counts) => {
      const { impressions } = evidenceAfter(counts);
      const shown = counts.filter((each) => each !== undefined);
      return shown.length === 0 ? impressions === undefined : shown.includes(impressions ?? -1);
    }),
  );
});

test("negative counts, unknown states and malformed reasons in a printer's job attributes are dropped", () => {
  assert.deepEqual(readJob(undefined), { reasons: [] });
  assert.deepEqual(
    readJob(
      group(tags.job, [
        integer("job-id", -3),
        enumeration("job-state", 99),
        integer("job-impressions-completed", -1, -7),
        outOfBand("job-media-sheets-completed", tags.unknown),
        keyword("job-state-reasons", "none", "media-jam", "<script>", "x".repeat(5000), "../../etc"),
      ]),
    ),
    { reasons: ["media-jam"] },
  );
  assert.deepEqual(
    readJob(
      group(tags.job, [
        integer("job-id", 3),
        enumeration("job-state", 6),
        integer("job-impressions-completed", 4),
        attribute("job-media-sheets-completed", tags.octetString, Buffer.from("2")),
      ]),
    ),
    { id: 3, state: "processing-stopped", impressions: 4, reasons: [] },
  );
});

test("a job's IPP state and reasons tell the box whether it is stopped at the printer or still awaits its document", () => {
  assert.ok(isStopped({ state: "processing-stopped", reasons: [] }));
  assert.ok(isStopped({ state: "processing", reasons: ["printer-stopped"] }));
  assert.ok(!isStopped({ state: "processing", reasons: ["job-printing"] }));
  assert.ok(isIncomplete({ state: "pending", reasons: ["job-incoming"] }));
  assert.ok(isIncomplete({ state: "pending-held", reasons: [] }));
  assert.ok(!isIncomplete({ state: "canceled", reasons: ["job-incoming"] }));
  assert.ok(!isIncomplete({ state: "processing", reasons: [] }));
});

test("job names sent to a printer are truncated at character boundaries, and their tracking tokens are unique", async () => {
  await fc.assert(
    fc.property(fc.string({ unit: "grapheme" }), fc.nat(40), (text, octets) => {
      const short = truncateToBytes(text, octets);
      return (
        text.startsWith(short) &&
        Buffer.byteLength(short) <= octets &&
        (short.length === text.length || Buffer.byteLength(short) > octets - 4)
      );
    }),
  );
  assert.notEqual(jobTokenOf("job.box.1.1" as ReservationId), jobTokenOf("job.box.1.2" as ReservationId));
});
