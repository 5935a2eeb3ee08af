// Tests for which documents a terminal offers a preview.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Core } from "#core.ts";
import type { BoxId } from "#domain/ids.ts";
import type { Job } from "#domain/jobs/job.ts";
import { canPreview } from "#features/terminals/previewable-jobs.ts";
import { buildDocumentFacts, jobOf } from "#test/daemon/state/school.ts";

const job = jobOf("j1", buildDocumentFacts(2));
const annex = "annex" as BoxId;

function isOffered(box: BoxId, held: Job, { role = "voter", isUpdated = true } = {}): boolean {
  const query = ({ name }: { readonly name: string }) => (name === "box" ? { role } : isUpdated);
  return canPreview({ box, accounting: { query } } as unknown as Core, { canRender: () => true }, held);
}

test("a job that staff gave to somebody has no preview", () => {
  const assigned: Job = { ...job, sender: { ...job.sender, steps: ["assigned"] } };
  assert.deepEqual([isOffered(job.spoolBox, job), isOffered(job.spoolBox, assigned)], [true, false]);
});

test("another box's document has a preview only at a voter, without a PIN, and once every box is updated", () => {
  assert.equal(isOffered(annex, job), true);
  assert.equal(isOffered(annex, job, { role: "observer" }), false);
  assert.equal(isOffered(job.spoolBox, job, { role: "observer" }), true);
  assert.equal(isOffered(annex, job, { isUpdated: false }), false);
  assert.equal(isOffered(annex, { ...job, pin: "hash" } as unknown as Job), false);
});
