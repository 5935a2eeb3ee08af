// Tests which jobs print without a card.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { QueueMode } from "#domain/printers/printing.ts";
import { type AutoPrintDeps, mayAutoPrint, mayAutoResume } from "#printing/jobs/auto-print-policy.ts";
import { answerQuery } from "#state/queries.ts";
import { buildDocumentFacts, createSchool, jobOf } from "#test/daemon/state/school.ts";
import { ManualClock, testStart } from "#test/fakes/clock.ts";

const job = jobOf("j1", buildDocumentFacts(1));

function buildDeps(mode: QueueMode): AutoPrintDeps {
  const { reader } = createSchool(undefined, mode);
  return {
    accounting: { query: (query) => answerQuery(query, reader) },
    clock: new ManualClock(),
    zone: "UTC",
  };
}

test("a direct queue prints a job unless it is held back or may have reached a printer", () => {
  const deps = buildDeps("direct");
  assert.ok(job.document);
  const { facts: _, ...unread } = job.document;
  for (const [change, prints] of [
    [{}, true],
    [{ attempt: 1 }, false],
    [{ attempt: 1, unsent: true }, true],
    [{ heldByClient: true }, false],
    [{ pin: "1234" }, false],
    [{ state: "processing" }, false],
    [{ holdUntil: "night" }, false],
    [{ holdUntil: "day-time" }, true],
    [{ document: unread }, false],
    [{ document: { ...job.document, sentTwice: true } }, false],
  ] as const)
    assert.equal(mayAutoPrint(deps, { ...job, ...change }), prints, JSON.stringify(change));
  assert.equal(mayAutoPrint({ ...deps, isLeaving: () => true }, job), false);
});

test("after ten minutes only a tracked or deferred job resumes without a card", () => {
  for (const [mode, ageMs, resumes] of [
    ["direct", 599_999, true],
    ["direct", 600_000, false],
    ["tracked", 600_000, true],
    ["pull", 0, false],
  ] as const)
    assert.equal(
      mayAutoResume(buildDeps(mode), { ...job, createdAt: testStart - ageMs }),
      resumes,
      `${mode} ${ageMs}`,
    );
  assert.equal(mayAutoResume(buildDeps("direct"), { ...job, holdUntil: "day-time" }), true);
});
