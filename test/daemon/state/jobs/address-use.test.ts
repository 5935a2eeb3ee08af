// Tests that a personal address records its first job.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Job } from "#domain/jobs/job.ts";
import { keys, type QueueToken } from "#state/storage/keys.ts";
import { amelie, buildDocumentFacts, byBox, createSchool, jobOf, operator, pages } from "../school.ts";

test("a personal address keeps the time of its first job, and no job keeps its id", () => {
  const world = createSchool();
  for (const hash of ["phone", "laptop"])
    world.must({ name: "add-queue-token", by: operator, user: amelie, hash, queue: pages });
  const send = (createdAt: number, tokenHash: string): void => {
    const job = jobOf(`j${createdAt}`, buildDocumentFacts(1));
    world.must({
      name: "accept-job",
      by: byBox,
      job: { ...job, createdAt, sender: { ...job.sender, tokenHash } },
    });
    assert.deepEqual((world.get(keys.job(job.id)) as Job).sender, job.sender);
  };
  send(2, "phone");
  send(3, "phone");
  send(4, "withdrawn");
  assert.deepEqual(
    ["phone", "laptop"].map((hash) => (world.get(keys.token(hash)) as QueueToken).firstUsedAt),
    [2, undefined],
  );
  assert.equal(world.get(keys.token("withdrawn")), undefined);
});
