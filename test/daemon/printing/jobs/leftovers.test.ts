// Tests files that a start finds in the spool while the fate of their jobs is unknown.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { BoxId, JobId } from "../../../../daemon/domain/ids.ts";
import type { Documents } from "../../../../daemon/printing/jobs/remote-documents.ts";
import { createIntake, type LeftoverState } from "../../../../daemon/printing/jobs/intake.ts";
import { highestNumber, settleSpool } from "../../../../daemon/printing/jobs/leftovers.ts";
import { systemRandom } from "../../../../daemon/runtime/random.ts";
import { until } from "../../../cluster/until.ts";
import { ManualClock } from "../../../fakes/clock.ts";
import { aDocument, aJob, openSpool, put, quiet, temporary } from "../spool-fixture.ts";

test("a document that only boxes out of reach could tell of is nobody's to destroy until one answers, and then it is taken up", async (t) => {
  const data = await temporary(t);
  const clock = new ManualClock();
  const box = "box-1" as BoxId;
  const spool = await openSpool(t, data);
  const job = aJob();
  await put(spool, job, aDocument(1_000));
  const accepted: JobId[] = [];
  const intake = createIntake({
    spool,
    clock,
    random: systemRandom,
    box,
    log: quiet,
    accepted: ({ id }) => void accepted.push(id),
  });
  let said: LeftoverState = "unsure";
  const parts = {
    data,
    box,
    clock,
    log: quiet,
    voters: () => ["box-2"],
    accounting: {
      ask: ({ name }: { name: string }) => (name === "reservations" ? [] : undefined),
      rows: () => [],
    } as never,
    books: { findJob: () => undefined, highestNumber: () => 0 },
    shutdown: { add: (_: string, stop: () => void) => t.after(stop) } as never,
  };
  const documents = { fateAt: async () => said } as unknown as Documents;
  const isUnsure = await settleSpool(parts, { spool, intake, documents });
  assert.deepEqual([isUnsure(job.id), accepted], [true, []]);
  said = "unknown";
  clock.advance(10_000);
  await until("it is taken up", () => accepted.includes(job.id));
  assert.equal(isUnsure(job.id), false);
});

test("a job number in the outbox counts for the box that gave it, whichever box ended the job", () => {
  const rows = [
    { row: { kind: "job", number: 7, spoolBox: "box-1", box: "box-2" } },
    { row: { kind: "job", number: 90, spoolBox: "box-2", box: "box-1" } },
  ];
  const parts = {
    box: "box-1",
    accounting: { ask: () => [], rows: () => rows },
    books: { highestNumber: () => 3 },
  };
  assert.equal(highestNumber(parts as never), 7);
});
