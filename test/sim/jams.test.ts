// Tests that every page of a jammed job comes out and none is paid twice, wherever it jams and wherever its box
// is killed.
import assert from "node:assert/strict";
import { test } from "node:test";
import { plainTicket, type Ticket } from "#domain/jobs/document.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { type JamPlan, simulateJams } from "./jam-simulation.ts";

const pages = [true, false, false, true, false];
const collated: Ticket = { ...plainTicket, copies: 3, sides: "two-sided-long-edge" };
const uncollated: Ticket = { ...collated, uncollated: true };
const upTo = (length: number): number[] => Array.from({ length }, (_, n) => n);

async function assertSound(plan: JamPlan): Promise<number> {
  const { violations, steps } = await simulateJams(plan);
  assert.deepEqual(violations, [], JSON.stringify({ plan, violations }));
  return steps;
}

test("three duplex copies print fully and are paid once, at whichever pages the print and its resumption jam", async () => {
  for (const ticket of [collated, uncollated])
    for (const jam of upTo(15)) await assertSound({ pages, ticket, jams: [jam, 3] });
});

test("a jammed job is never paid twice, at whichever step its box is killed", {
  timeout: 1_800_000,
}, async (t) => {
  const plans: JamPlan[] = isSweep
    ? [collated, uncollated].flatMap((ticket) =>
        upTo(15).flatMap((jam) => [[jam], [jam, 3]].map((jams) => ({ pages, ticket, jams }))),
      )
    : [{ pages, ticket: collated, jams: [8] }];
  let kills = 0;
  for (const plan of plans) {
    const steps = await assertSound(plan);
    assert.ok(steps > 20, "the job was sent twice");
    for (const step of upTo(steps)) await assertSound({ ...plan, killAtStep: step + 1 });
    kills += steps;
  }
  t.diagnostic(`${plans.length} plans, ${kills} kills`);
});
