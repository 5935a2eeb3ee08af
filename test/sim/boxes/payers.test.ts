// Tests budgets, the establishment and offered pages at three boxes under cuts, crashes and jams, and that the
// auditor finds each planted bug in them.
import assert from "node:assert/strict";
import { test } from "node:test";
import { isSweep } from "#test/runner/sweeps.ts";
import { type PayerBugName, payerBugs } from "./bugs.ts";
import { ClusterSimulation } from "./simulation.ts";

const enoughSeeds = 40;
/** The first seeds are lives with every kind of fault, in which the budget runs out before the faults end. */
const firstSeed = 4;
const seeds = Array.from({ length: isSweep ? 300 : 2 }, (_, i) => firstSeed + i);
const timeout = 20 * 60_000;

test("thirty users at three boxes spend exactly a 5.00 budget and none of their own money", {
  timeout,
}, async () => {
  let livesWithAllFaults = 0;
  for (const seed of seeds) {
    const life = await new ClusterSimulation({ seed, plan: "thirty people on 5.00" }).run();
    assert.deepEqual(life.violations, [], `life ${seed}`);
    assert.equal(life.sides, 100, `life ${seed}: a side costs 0.05`);
    assert.equal(life.fromCredit, 0, `life ${seed}`);
    if (life.fromBudgets === 50_000 && Math.min(life.cuts, life.crashes, life.jams, life.drained) > 0)
      livesWithAllFaults += 1;
  }
  assert.ok(livesWithAllFaults > 0, "the budget never ran out in a life with a cut, a crash and a jam");
});

test("a simulated cluster whose jobs are paid by budgets, personal credit and free pages breaks no accounting rule", {
  timeout,
}, async () => {
  const used = { fromBudgets: 0, fromCredit: 0, offered: 0 };
  for (const seed of seeds) {
    const life = await new ClusterSimulation({ seed, plan: "every way to pay" }).run();
    assert.deepEqual(life.violations, [], `life ${seed}`);
    for (const way of ["fromBudgets", "fromCredit", "offered"] as const) used[way] += life[way];
  }
  assert.ok(Math.min(...Object.values(used)) > 0, JSON.stringify(used));
});

test("with a plan for cuts, people print within its bound and nothing ends in suspense", {
  timeout,
}, async () => {
  let planned = 0;
  for (const seed of seeds) {
    const life = await new ClusterSimulation({ seed, plan: "every way to pay, with a plan for cuts" }).run();
    assert.deepEqual(life.violations, [], `life ${seed}`);
    // In the other lives, allowances may have paid.
    if (seed % 2 === 1) planned += life.planned;
  }
  assert.ok(planned > 0, "nobody printed on the plan");
});

for (const bug of Object.keys(payerBugs) as PayerBugName[]) {
  const { plan, rule } = payerBugs[bug];
  test(`the cluster simulation reports rule ${rule} for a planted bug: ${bug}`, async (t) => {
    for (let seed = 1; seed <= enoughSeeds; seed++) {
      const { violations } = await new ClusterSimulation({ seed, bug, plan }).run();
      const finding = violations.find((text) => text.startsWith(`rule ${rule}: `));
      if (finding !== undefined) return t.diagnostic(`life ${seed}: ${finding}`);
    }
    assert.fail(`not found in ${enoughSeeds} lives`);
  });
}
