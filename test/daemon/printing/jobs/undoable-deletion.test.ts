// Tests delayed deletions: they happen after a few seconds or when the box stops, unless an authorised user
// undoes them.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Actor } from "#domain/access/actor.ts";
import type { JobId } from "#domain/ids.ts";
import { PendingJobDeletions } from "#printing/jobs/undoable-deletion.ts";
import { ManualClock } from "#test/fakes/clock.ts";

const [firstJob, secondJob] = ["one", "two"] as JobId[] as [JobId, JobId];
const owner: Actor = { kind: "user", name: "ann" };
const operator: Actor = { kind: "operator", name: "desk" };

function setUp() {
  const clock = new ManualClock();
  const deletions = new PendingJobDeletions(clock);
  const done: string[] = [];
  const begin = (job: JobId, by = owner, outcomes: boolean[] = []): void =>
    deletions.begin(job, {
      by,
      ms: 10_000,
      act: async () => {
        done.push(`${job} by ${by.name}`);
        return outcomes.shift() ?? true;
      },
    });
  return { clock, deletions, done, begin };
}

const flushPromises = () => new Promise((resolve) => setImmediate(resolve));

test("a job deleted with an undo delay is removed when the delay ends, unless the deletion is undone", async () => {
  const { clock, deletions, done, begin } = setUp();
  for (const job of [firstJob, secondJob, firstJob]) begin(job);
  assert.deepEqual(
    [deletions.has(firstJob), deletions.undo(secondJob, owner), deletions.undo(secondJob, owner)],
    [true, true, false],
  );
  clock.advance(9_999);
  assert.deepEqual(done, []);
  clock.advance(1);
  assert.deepEqual(
    [done, deletions.has(firstJob), deletions.undo(firstJob, operator)],
    [["one by ann"], true, false],
    "it is being done",
  );
  await flushPromises();
  assert.deepEqual([deletions.has(firstJob), deletions.undo(firstJob, operator)], [false, false]);
});

test("an owner cannot undo an operator's deletion of a job, but an operator can undo the owner's", async () => {
  const { clock, deletions, done, begin } = setUp();
  begin(firstJob);
  clock.advance(5_000);
  begin(firstJob, operator);
  begin(firstJob);
  assert.deepEqual(
    [deletions.canUndo(firstJob, owner), deletions.undo(firstJob, owner), deletions.has(firstJob)],
    [false, false, true],
  );
  clock.advance(9_999);
  assert.deepEqual(done, [], "the operator has ten seconds, too");
  clock.advance(1);
  assert.deepEqual(done, ["one by desk"]);
  await flushPromises();
  begin(secondJob);
  assert.equal(deletions.undo(secondJob, { kind: "user", name: "ben" }), false);
  assert.equal(deletions.undo(secondJob, operator), true);
});

test("a job deletion that could not be committed is retried, and can be undone between attempts", async () => {
  const { clock, deletions, done, begin } = setUp();
  begin(firstJob, operator, [false, true]);
  begin(secondJob, operator, [false]);
  clock.advance(10_000);
  await flushPromises();
  assert.deepEqual(
    [done.length, deletions.has(firstJob), deletions.undo(secondJob, operator)],
    [2, true, true],
  );
  clock.advance(10_000);
  await flushPromises();
  assert.deepEqual([done.slice(2), deletions.has(firstJob), clock.waiting], [["one by desk"], false, 0]);
});

test("job deletions still in their undo delay are carried out immediately at shutdown", async () => {
  const { clock, deletions, done, begin } = setUp();
  begin(firstJob, owner, [false]);
  await deletions.finish();
  clock.advance(20_000);
  assert.deepEqual([done, clock.waiting], [["one by ann"], 0]);
});
