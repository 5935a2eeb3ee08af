// Tests delayed deletions: after some seconds, at once when the box stops, and not at all after an undo by somebody who may.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Actor } from "../../../../daemon/domain/actor.ts";
import type { JobId } from "../../../../daemon/domain/ids.ts";
import { Deletions } from "../../../../daemon/printing/jobs/deletions.ts";
import { ManualClock } from "../../../fakes/clock.ts";

const [one, two] = ["one", "two"] as JobId[] as [JobId, JobId];
const owner: Actor = { kind: "user", name: "ann" };
const operator: Actor = { kind: "operator", name: "desk" };

function begun() {
  const clock = new ManualClock();
  const deletions = new Deletions(clock);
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

const settled = () => new Promise((resolve) => setImmediate(resolve));

test("a deletion is done once its time is over, and not at all when it is undone", async () => {
  const { clock, deletions, done, begin } = begun();
  for (const job of [one, two, one]) begin(job);
  assert.deepEqual(
    [deletions.has(one), deletions.undo(two, owner), deletions.undo(two, owner)],
    [true, true, false],
  );
  clock.advance(9_999);
  assert.deepEqual(done, []);
  clock.advance(1);
  assert.deepEqual(
    [done, deletions.has(one), deletions.undo(one, operator)],
    [["one by ann"], true, false],
    "it is being done",
  );
  await settled();
  assert.deepEqual([deletions.has(one), deletions.undo(one, operator)], [false, false]);
});

test("an operator's deletion replaces the owner's, who cannot undo it; an owner's replaces none", async () => {
  const { clock, deletions, done, begin } = begun();
  begin(one);
  clock.advance(5_000);
  begin(one, operator);
  begin(one);
  assert.deepEqual(
    [deletions.canUndo(one, owner), deletions.undo(one, owner), deletions.has(one)],
    [false, false, true],
  );
  clock.advance(9_999);
  assert.deepEqual(done, [], "the operator has ten seconds, too");
  clock.advance(1);
  assert.deepEqual(done, ["one by desk"]);
  await settled();
  begin(two);
  assert.equal(deletions.undo(two, { kind: "user", name: "ben" }), false);
  assert.equal(deletions.undo(two, operator), true);
});

test("a deletion that no box could decide is tried again, and can be undone between two tries", async () => {
  const { clock, deletions, done, begin } = begun();
  begin(one, operator, [false, true]);
  begin(two, operator, [false]);
  clock.advance(10_000);
  await settled();
  assert.deepEqual([done.length, deletions.has(one), deletions.undo(two, operator)], [2, true, true]);
  clock.advance(10_000);
  await settled();
  assert.deepEqual([done.slice(2), deletions.has(one), clock.waiting], [["one by desk"], false, 0]);
});

test("a box that goes does at once what was said", async () => {
  const { clock, deletions, done, begin } = begun();
  begin(one, owner, [false]);
  await deletions.finish();
  clock.advance(20_000);
  assert.deepEqual([done, clock.waiting], [["one by ann"], 0]);
});
