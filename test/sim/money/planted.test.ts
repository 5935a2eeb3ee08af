// Tests the money simulation: each planted bug is reported as a violation of the rule that it breaks, and the
// auditor is independent of the product.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { isSweep } from "#test/runner/sweeps.ts";
import { topUp } from "./actions/credit.ts";
import { printForProjects } from "./actions/terminal.ts";
import { rules } from "./audit/observations.ts";
import { type MoneyBug, moneyBugs } from "./bugs.ts";
import { EventCounts } from "./events.ts";
import { copyAfterPrint, firstLives } from "./first-lives.ts";
import { MoneySimulation } from "./simulation.ts";

const maxSimulations = 100;
/** A bug may take a dozen lives to show, on a machine that other tests keep busy. */
const searchTimeoutMs = 15 * 60_000;
/**
 * Bugs that take several simulations to show, or whose rule has a quicker one. Only the exhaustive test run
 * (`npm run sweeps`) searches for them.
 */
const rareBugs: ReadonlySet<MoneyBug> = new Set<MoneyBug>([
  "a refund turns the grant that paid into own money",
  "a reversal uses the VAT rate of its own day",
  "a moved till restarts its receipt numbers",
  "a change of group resets the quota's usage",
  "a charge names the current department instead of the one checked at release",
  "a group's payer does not apply to its subgroups",
  "a budget is refilled at each release",
  "an empty budget goes on paying",
  "the refund of a budget's charge goes to the person",
  "a refund returns no free pages",
  "moving a charge books no refund",
  "a month is closed before it ends",
  "an order that is canceled after a stop is free",
  "an order that is canceled while a cut-off box prints it is free",
  "the rest of a stopped order is free if it is finished by hand",
  "copies of a cut get the payer of the day on which they are booked",
  "copies of a cut count in the quota of the day on which they are booked",
  "copies bear another rate of VAT than prints",
  "a forgiven debt is booked as cash",
  "copies ignore a member's share",
  "the terminal leaves no message for somebody who has walked away",
]);
const bugs = (Object.keys(moneyBugs) as MoneyBug[]).filter((bug) => isSweep || !rareBugs.has(bug));

for (const bug of bugs) {
  const { rule } = moneyBugs[bug];
  const hasPayers = "needsPayers" in moneyBugs[bug];
  const options = {
    bug,
    hasPayers,
    terminalDays: "needsTerminals" in moneyBugs[bug] ? 1 : 0,
    hasRestore: rule === "restores",
  };
  test(`the money simulation reports rule ${rule} for a planted bug: ${bug}`, {
    timeout: searchTimeoutMs,
  }, async (t) => {
    const first = firstLives[bug] ?? { seed: 1 };
    for (let seed = first.seed; seed < first.seed + maxSimulations; seed++) {
      const { violations } = await new MoneySimulation({ ...first, ...options, seed }).run();
      const finding = violations.find((text) => text.startsWith(`rule ${rule}: `));
      if (finding !== undefined) return t.diagnostic(`life ${seed}: ${finding}`);
    }
    assert.fail(`not found in ${maxSimulations} lives`);
  });
}

test("each accounting rule that the simulator checks has a deliberately injected bug that breaks it", () => {
  assert.deepEqual([...new Set(Object.values(moneyBugs).map(({ rule }) => rule))], rules);
});

test("the simulation's accounting checker imports only types from the product", () => {
  const folder = join(import.meta.dirname, "audit");
  const imports = readdirSync(folder).flatMap(
    (name) => readFileSync(join(folder, name), "utf8").match(/^import [^;]+;/gm) ?? [],
  );
  assert.ok(imports.length > 0);
  assert.deepEqual(
    imports.filter((line) => !line.startsWith("import type ") && !/ from "\.\/[\w-]+\.ts";$/.test(line)),
    [],
  );
});

test("copies that people confirm after a print break no rule", async () => {
  const life = { seed: 3, days: 1, terminalDays: 1, hasPayers: true, favoured: [topUp, copyAfterPrint] };
  const { violations, events } = await new MoneySimulation(life).run();
  assert.deepEqual(violations, []);
  assert.ok(!events.missing().includes("copies confirmed after a print"));
});

test("people who name their projects and leave at once are asked nothing afterwards", async () => {
  const life = { seed: 1, days: 1, terminalDays: 1, hasPayers: false, favoured: [printForProjects] };
  const { violations, events } = await new MoneySimulation(life).run();
  assert.deepEqual(violations, []);
  assert.ok(!events.missing().includes("print of several documents"));
});

test("the same seed replays the same simulation, row by row", async () => {
  const rowsOfLife = async (): Promise<unknown> => {
    const life = new MoneySimulation({ seed: 2, days: 2, terminalDays: 0.5, hasRestore: true });
    await life.run();
    assert.ok(life.site.ledger.rows.length > 50);
    return life.site.ledger.rows;
  };
  assert.deepEqual(await rowsOfLife(), await rowsOfLife());
});

/** The thousand simulations of `npm run sweeps` take about twenty minutes. */
const timeout = 90 * 60_000;

test("simulations with no injected bug break no accounting rule, and report the situations that they never reached", {
  timeout,
}, async () => {
  const events = new EventCounts();
  assert.ok(events.missing().includes("dispute won"));
  // Start at a high seed, because `npm run seeds` covers the seeds from 1.
  for (let seed = 10_001; seed <= (isSweep ? 11_000 : 10_002); seed++) {
    const outcome = await new MoneySimulation({ seed }).run();
    assert.deepEqual(outcome.violations, [], `replay with: node test/sim/run.ts --from ${seed} --money 1`);
    events.add(outcome.events);
  }
  assert.ok(!events.missing().includes("print"));
  if (isSweep) assert.deepEqual(events.missing(), []);
});
