// Tests which other payers are tried as ways out of a refusal.
import assert from "node:assert/strict";
import { test } from "node:test";
import { money } from "#domain/money/money.ts";
import { type Depth, Rehearsal } from "#state/release/release-explanation.ts";
import { overlayState } from "#state/release/sample-site.ts";
import { keys } from "#state/storage/keys.ts";
import { allocate, setBudget } from "../limits/budget-fixtures.ts";
import { changeAmelie, sendJob } from "../limits/counted-jobs.ts";
import { readWithPeople } from "../limits/peopled-sites.ts";
import { amelie, operator as by, createSchool, hall } from "../school.ts";
import type { World } from "../world.ts";

/** Amélie has no credit, and three activities of which the first has no money. */
function createSite(): World {
  const world = createSchool(money(0));
  const activities = ["choir", "play", "trip"];
  changeAmelie(world, { activities });
  for (const name of activities) setBudget(world, { kind: "activity", name }, { pays: true });
  for (const name of activities.slice(1)) allocate(world, { kind: "activity", name }, 10_000);
  return world;
}

/** One decision finds the refusal, and one all obstacles. */
const decisionsOfRefusal = 2;

function explain(world: World, depth: Depth): { payers: string[]; decisions: number } {
  const job = world.reader.get(keys.job(sendJob(world, 1)));
  assert.ok(job);
  const state = readWithPeople(world);
  let decisions = 0;
  const counting = overlayState(state, (key) => {
    if (key === keys.queue(job.queue)) decisions++;
    return state.get(key);
  });
  const { ways = [] } = new Rehearsal(counting, depth).explain(job, job.ticket, [hall])[0] ?? {};
  return { payers: ways.flatMap((way) => ("purse" in way ? way.purse : [])), decisions };
}

test("the portal gets every budget that can pay, and a terminal the first", () => {
  assert.deepEqual(explain(createSite(), "ways").payers, ["activity:play", "activity:trip"]);
  assert.deepEqual(explain(createSite(), "first-ways").payers, ["activity:play"]);
});

test("no other payer is tried for a job that a rule refuses", () => {
  const world = createSite();
  world.must({
    name: "set-rules",
    by,
    zone: "UTC",
    rules: [{ id: "no", when: {}, action: { do: "refuse" } }],
  });
  assert.deepEqual(explain(world, "ways"), { payers: [], decisions: decisionsOfRefusal });
});

test("other payers are tried when offered pages run out, but not when a personal quota caps all prints", () => {
  const world = createSite();
  const quota = {
    owner: { kind: "user", name: amelie },
    limits: { pages: 0 },
    span: "month",
    zone: "UTC",
  } as const;
  world.must({ name: "set-quota", by, quota });
  assert.deepEqual(explain(world, "ways"), { payers: [], decisions: decisionsOfRefusal });
  world.must({ name: "set-quota", by, quota: { ...quota, offered: { beyond: "refuse" } } });
  assert.deepEqual(explain(world, "first-ways").payers, ["activity:play"]);
});
