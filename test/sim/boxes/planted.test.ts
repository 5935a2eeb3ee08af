// Tests the simulation of a few boxes on one ledger: lives without a bug show nothing, and each planted bug is found.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type Bug, bugs } from "./bugs.ts";
import { TownLife } from "./life.ts";
import { isSweep } from "../../runner/sweeps.ts";

const enoughSeeds = 300;
/** The search for a rare one begins at a life that shows it, and goes on from there if the lives change. */
const firstSeeds: Partial<Record<Bug, number>> = {
  "the copy of the state is believed for what was spent": 3,
  "what is drained undoes what is printed elsewhere": 11,
};
/** In a short life some bugs meet what shows them once in five hundred; in one of this length each is found within a few. */
const manyDeeds = 200;
/** `npm run seeds` lives a thousand. */
const fewSeeds = isSweep ? 60 : 15;

for (const bug of Object.keys(bugs) as Bug[]) {
  test(`several boxes: ${bug} is found`, async (t) => {
    for (let seed = firstSeeds[bug] ?? 1; seed <= enoughSeeds; seed++) {
      const [violation] = (await new TownLife({ seed, bug, deeds: manyDeeds }).run()).violations;
      if (violation === undefined) continue;
      t.diagnostic(`life ${seed}: ${violation}`);
      return;
    }
    assert.fail(`not found in ${enoughSeeds} lives`);
  });
}

test("whatever is cut, lost, late, doubled or dies: nothing is overspent, each entry is booked once, and all is exact after the heal", async () => {
  for (let seed = 1; seed <= fewSeeds; seed++)
    assert.deepEqual((await new TownLife({ seed }).run()).violations, [], `life ${seed}`);
});

test("of a copied disk one goes on and the other is found", async () => {
  let found = 0;
  for (let seed = 1; seed <= fewSeeds; seed++) {
    const { violations, quarantined } = await new TownLife({ seed, copies: true }).run();
    assert.deepEqual(violations, [], `life ${seed}`);
    found += quarantined;
  }
  assert.ok(found > 0, "some copy was found");
});
