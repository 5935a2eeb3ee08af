// Tests how much a printer may count before a job is an overrun.
import assert from "node:assert/strict";
import { test } from "node:test";
import { maxExplainedCount, nameOverrun } from "#domain/jobs/charges/overrun.ts";
import { amelie, hall } from "#test/daemon/state/school.ts";

test("a printer may count a blank back for each odd two-sided copy, and large sides twice", () => {
  for (const [impressions, copies, duplex, large, most] of [
    [6, 2, false, 0, 6],
    [6, 2, true, 0, 8],
    [6, 3, true, 0, 6],
    [6, 2, true, 6, 16],
    [3, 1, false, 1, 4],
  ] as const)
    assert.equal(maxExplainedCount({ impressions, copies, duplex, large }), most);
});

test("an overrun is filed under its sender, or else under its printer", () => {
  assert.equal(nameOverrun({ user: amelie, printer: hall }), amelie);
  assert.equal(nameOverrun({ printer: hall }), "printer hall");
});
