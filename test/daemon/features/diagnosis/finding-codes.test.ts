// Tests the closed set of the findings' codes: what the compiler refuses, and what another release may still send.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { FindingFacts } from "#features/diagnosis/findings/finding.ts";
import { sortByGravity } from "#features/diagnosis/gravity.ts";
import { finding } from "#features/diagnosis/routes/status.ts";
import { isAmong } from "#words/finding-codes.ts";

test("a finding compiles only with a known code, the facts of its texts and a remedy", () => {
  const level = "needs";
  const found: FindingFacts[] = [
    { level, code: "spool-full", facts: { percent: 95 } },
    // @ts-expect-error: no text has this code
    { level, code: "spool-ful", facts: { percent: 95 } },
    // @ts-expect-error: the fact is misspelt
    { level, code: "spool-full", facts: { percentage: 95 } },
    // @ts-expect-error: the remedy quotes `uri`
    { level, code: "printer-unreachable", facts: { name: "hall" } },
    // @ts-expect-error: this code has no text for its remedy
    { level, code: "printer-fails", facts: { name: "hall", reasons: "jam" } },
  ];
  assert.equal(found.filter(({ code }) => isAmong(code, ["spool-full", "printer-*"])).length, 4);
  // @ts-expect-error: no code has this topic
  assert.equal(isAmong("spool-full", ["spoon-*"]), false);
});

test("a finding with a code that only the previous release has is kept and ranked", () => {
  const words = { sentence: "Too old for shared nightly updates: annex.", remedy: "Update it." };
  const old = finding.parse({ level: "advice", code: "update-old-boxes", ...words });
  const own = finding.parse({ level: "needs", code: "spool-full", ...words });
  assert.deepEqual(
    sortByGravity([old, own]).map(({ code }) => code),
    ["spool-full", "update-old-boxes"],
  );
});
