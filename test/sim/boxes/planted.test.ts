// Tests the cluster simulation: it finds nothing in the correct product, and finds each planted bug.
import assert from "node:assert/strict";
import { test } from "node:test";
import { isSweep } from "#test/runner/sweeps.ts";
import { type Bug, bugs } from "./bugs.ts";
import { ClusterSimulation } from "./simulation.ts";

const enoughSeeds = 300;
/**
 * For each bug that is rarely hit, a random seed known to reveal it. If a change to the simulation breaks
 * that, the search goes on with the next seeds.
 */
const firstSeeds: Partial<Record<Bug, number>> = {
  "a cut-off box spends a payment that another box has booked": 7,
  "one of three quotas is not charged": 6,
  "the replica is trusted for how much was spent": 3,
  "replaying a journal undoes a print at another box": 91,
};
/**
 * Number of actions in a long simulation. Some bugs show in only one of five hundred short simulations, but
 * within a few simulations of this length.
 */
const manyActions = 200;
/**
 * Time for a search through all seeds, which takes three minutes of processor. Its result is the same on
 * every machine, so a busy one must not end it. A test that prints a later life than its first seed above has
 * searched: write that life there.
 */
const timeout = 20 * 60_000;
/** Few seeds here, because `npm run seeds` runs a thousand. */
const fewSeeds = isSweep ? 60 : 15;

for (const bug of Object.keys(bugs) as Bug[]) {
  test(`the cluster simulation catches a planted bug: ${bug}`, { timeout }, async (t) => {
    for (let seed = firstSeeds[bug] ?? 1; seed <= enoughSeeds; seed++) {
      const [violation] = (await new ClusterSimulation({ seed, bug, actions: manyActions }).run()).violations;
      if (violation === undefined) continue;
      t.diagnostic(`life ${seed}: ${violation}`);
      return;
    }
    assert.fail(`not found in ${enoughSeeds} lives`);
  });
}

test("under network faults and crashes nothing is overspent, and every transaction is recorded exactly once", async () => {
  for (let seed = 1; seed <= fewSeeds; seed++)
    assert.deepEqual((await new ClusterSimulation({ seed }).run()).violations, [], `life ${seed}`);
});

test("when a box and a clone of its disk both run in a cluster, one is quarantined and no accounting rule is broken", async () => {
  let found = 0;
  for (let seed = 1; seed <= fewSeeds; seed++) {
    const { violations, quarantined } = await new ClusterSimulation({ seed, copies: true }).run();
    assert.deepEqual(violations, [], `life ${seed}`);
    found += quarantined;
  }
  assert.ok(found > 0, "some copy was found");
});
