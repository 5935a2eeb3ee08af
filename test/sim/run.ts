// `node test/sim/run.ts [--seeds N] [--from S]` runs N single-box simulations, one crash at each step of a
// release, N/2 cluster simulations and N/7 money simulations. `--money N` runs only N money simulations. The
// first violation ends the run and prints the seed that replays it.
import { parseArgs } from "node:util";
import { defined } from "#domain/defined.ts";
import type { PayerPlanName } from "./boxes/payer-plans.ts";
import { ClusterSimulation } from "./boxes/simulation.ts";
import { EventCounts, rareEvents } from "./money/events.ts";
import { MoneySimulation } from "./money/simulation.ts";
import type { Quirk } from "./printer.ts";
import { BoxSimulation, type Outcome } from "./simulation.ts";
import { Tally } from "./tally.ts";

/**
 * A run with at least this many seeds must have crashed a box at every kind of crash point. If one kind is
 * missing after so many seeds, the simulation cannot reach it.
 */
const seedsForAllSteps = 2000;
/** With at least this many money simulations, every kind of event but the rare ones must have occurred. */
const seedsForCommonEvents = 29;
const seedsForRareEvents = 200;

/**
 * The cluster simulations with budgets and offered pages, by the remainder of their seed divided by 50. They
 * are few, because each prints ten times as much as the others.
 */
const plansBySeed: Readonly<Record<number, PayerPlanName>> = {
  1: "thirty people on 5.00",
  2: "every way to pay",
};

const { values } = parseArgs({
  options: {
    seeds: { type: "string", default: "2000" },
    from: { type: "string", default: "1" },
    money: { type: "string" },
  },
});
const seeds = Number(values.seeds);
const from = Number(values.from);

const tally = new Tally();

function count(outcome: Outcome, replay: string): void {
  tally.add(outcome);
  report(outcome.violations, replay);
}

function report(violations: readonly string[], replay: string): void {
  if (violations.length === 0) return;
  console.log(`VIOLATION, replay with: ${replay}`);
  for (const violation of violations.slice(0, 5)) console.log(`  ${violation}`);
  process.exit(1);
}

async function runMoneySimulations(lives: number): Promise<void> {
  const events = new EventCounts();
  for (let seed = from; seed < from + lives; seed++) {
    const outcome = await new MoneySimulation({ seed }).run();
    report(outcome.violations, `node test/sim/run.ts --from ${seed} --money 1`);
    events.add(outcome.events);
  }
  console.log(`${lives} lives of a school's money: ${events}`);
  const missing = events
    .missing()
    .filter((event) => lives >= (rareEvents.has(event) ? seedsForRareEvents : seedsForCommonEvents));
  report(
    missing.map((event) => `never happened: ${event}`),
    `node test/sim/run.ts --from ${from} --money ${lives}`,
  );
}

const moneySimulationCount = values.money === undefined ? Math.ceil(seeds / 7) : Number(values.money);
await runMoneySimulations(moneySimulationCount);
if (values.money !== undefined) {
  console.log("no violation");
  process.exit(0);
}

for (let seed = from; seed < from + seeds; seed++)
  count(await new BoxSimulation({ seed }).run(), `node test/sim/run.ts --from ${seed} --seeds 1`);

const quirks: readonly Quirk[] = ["honest", "silent", "zero-at-completed", "forgets"];
const releasesOfEach = seeds < seedsForAllSteps ? 1 : 3;
let enumerated = 0;
for (const quirk of quirks) {
  for (let seed = 1; seed <= releasesOfEach; seed++) {
    const calm = new BoxSimulation({ seed, quirk, actions: 12, crashAtStep: 0 });
    await calm.run();
    for (let step = 1; step <= calm.steps; step++) {
      count(
        await new BoxSimulation({ seed, quirk, actions: 12, crashAtStep: step }).run(),
        `SimLife({ seed: ${seed}, quirk: "${quirk}", actions: 12, crashAtStep: ${step} })`,
      );
      enumerated += 1;
    }
  }
}

const clusterTotals = {
  lives: Math.ceil(seeds / 2),
  crashes: 0,
  cuts: 0,
  sides: 0,
  drained: 0,
  quarantined: 0,
};
for (let seed = from; seed < from + clusterTotals.lives; seed++) {
  // Every fifth simulation copies a disk. Credit may then be spent twice, and the copy must be detected.
  const options = { seed, copies: seed % 5 === 0, ...defined({ plan: plansBySeed[seed % 50] }) };
  const outcome = await new ClusterSimulation(options).run();
  report(outcome.violations, `new ClusterSimulation(${JSON.stringify(options)})`);
  for (const count of ["crashes", "cuts", "sides", "drained", "quarantined"] as const)
    clusterTotals[count] += outcome[count];
}

const { crashes, releases, sides } = tally;
console.log(
  `${seeds} lives and ${enumerated} crashes one step at a time: ${crashes} crashes, ${releases} releases, ${sides} sides`,
);
console.log(`crashed at: ${[...tally.crashedAt()].join(", ")}`);
console.log(
  `${clusterTotals.lives} lives of a few boxes: ${clusterTotals.cuts} cuts, ${clusterTotals.crashes} crashes, ${clusterTotals.drained} entries booked later, ${clusterTotals.sides} sides, ${clusterTotals.quarantined} copies in quarantine`,
);
const missingClusterEvents = Object.entries(clusterTotals).flatMap(([what, times]) =>
  times === 0 ? [`${what} of several boxes: none`] : [],
);
const missing = seeds < seedsForAllSteps ? [] : [...tally.missing(), ...missingClusterEvents];
for (const nothing of missing) console.log(`VIOLATION in ${seeds} seeds together: ${nothing}`);
if (missing.length > 0) process.exit(1);
console.log("no violation");
console.log(JSON.stringify({ seeds: seeds + enumerated + clusterTotals.lives + moneySimulationCount }));
process.exit(0); // exit explicitly, because crashed simulated boxes wait forever
