// Tests the job index when two jobs share a number, which a box restored on a new disk may cause.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JobRow } from "#domain/money/ledger.ts";
import { JobIndex } from "#state/release/job-index.ts";
import { buildSpoolJob } from "#test/daemon/printing/spool-fixture.ts";

test("when two jobs have the same number, looking it up returns the newer job, even after the older one ends", () => {
  const index = new JobIndex();
  const first = buildSpoolJob({ number: 7 });
  const second = buildSpoolJob({ number: 7 });
  index.put(first);
  index.put(second);
  const row = { ended: "completed", at: 1, impressions: 1, charged: 0 } as JobRow;
  index.end(first.id, row);
  assert.equal(index.byNumber(7)?.id, second.id);
  index.end(second.id, row);
  assert.equal(index.byNumber(7), undefined);
  assert.equal(index.ended({ number: 7 })?.job.id, second.id);
});
