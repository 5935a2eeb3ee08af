// Tests the simulator: each planted bug must be found.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type Plant, plants } from "./plants.ts";
import { BoxSimulation } from "./simulation.ts";
import { stepNames } from "./steps.ts";
import { Tally } from "./tally.ts";

const enoughSeeds = 300;
/**
 * For each bug that is rarely hit, a random seed known to reveal it. If a change to the simulation breaks
 * that, the search goes on with the next seeds.
 */
const firstSeeds: Partial<Record<Plant, number>> = {
  "the end of a job is forgotten": 38,
  "a commit does not check the account's revision": 21,
  "a timeout is reported as a refusal": 34,
};

for (const plant of Object.keys(plants) as Plant[]) {
  test(`the simulation catches a planted bug: ${plant}`, async (t) => {
    for (let seed = firstSeeds[plant] ?? 1; seed <= enoughSeeds; seed++) {
      const [violation] = (await new BoxSimulation({ seed, quirk: "honest", plant }).run()).violations;
      if (violation === undefined) continue;
      t.diagnostic(`life ${seed}: ${violation}`);
      return;
    }
    assert.fail(`not found in ${enoughSeeds} lives`);
  });
}

test("the simulator reports a coverage gap if none of its runs printed a page", () => {
  const tally = new Tally();
  const crashedAt = new Map(stepNames.map((step) => [step, 1]));
  tally.add({ crashes: 1, releases: 1, sides: 0, crashedAt });
  assert.deepEqual([...tally.missing()], ["no side was printed"]);
  tally.add({ crashes: 0, releases: 0, sides: 1, crashedAt: new Map() });
  assert.deepEqual([...tally.missing()], []);
});

test("the simulator reports a crash point that no run has reached", () => {
  const tally = new Tally();
  tally.add({
    crashes: 1,
    releases: 1,
    sides: 1,
    crashedAt: new Map(stepNames.slice(1).map((step) => [step, 1])),
  });
  assert.deepEqual([...tally.missing()], [`no box crashed at ${stepNames[0]}`]);
});
