// `node test/sim/run.ts [--seeds N] [--from S]`: as many seeded lives of a box, every step of one release crashed at once each, half as
// many lives of a few boxes on one ledger, and a fifth as many of a school's money. `--money N`: only those, N of them.
// The first violation ends the run with the seed that replays it.
import { parseArgs } from "node:util";
import { TownLife } from "./boxes/life.ts";
import { type Outcome, SimLife } from "./life.ts";
import { EventCounts } from "./money/events.ts";
import { MoneyLife } from "./money/life.ts";
import type { Quirk } from "./printer.ts";
import { Tally } from "./tally.ts";

/** From so many lives on every kind of step has its crash, or something keeps lives from getting there. */
const enoughForAll = 2000;
/** From so many lives of a school's money on, each kind of event has happened. */
const enoughForAllEvents = 40;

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

async function liveMoney(lives: number): Promise<void> {
  const events = new EventCounts();
  for (let seed = from; seed < from + lives; seed++) {
    const outcome = await new MoneyLife({ seed }).run();
    report(outcome.violations, `node test/sim/run.ts --from ${seed} --money 1`);
    events.add(outcome.events);
  }
  console.log(`${lives} lives of a school's money: ${events}`);
  const missing = lives < enoughForAllEvents ? [] : events.missing();
  report(
    missing.map((event) => `never happened: ${event}`),
    `node test/sim/run.ts --from ${from} --money ${lives}`,
  );
}

const moneyLives = values.money === undefined ? Math.ceil(seeds / 5) : Number(values.money);
await liveMoney(moneyLives);
if (values.money !== undefined) {
  console.log("no violation");
  process.exit(0);
}

for (let seed = from; seed < from + seeds; seed++)
  count(await new SimLife({ seed }).run(), `node test/sim/run.ts --from ${seed} --seeds 1`);

const quirks: readonly Quirk[] = ["honest", "silent", "zero-at-completed", "forgets"];
const releasesOfEach = seeds < enoughForAll ? 1 : 3;
let enumerated = 0;
for (const quirk of quirks) {
  for (let seed = 1; seed <= releasesOfEach; seed++) {
    const calm = new SimLife({ seed, quirk, deeds: 12, crashAtStep: 0 });
    await calm.run();
    for (let step = 1; step <= calm.steps; step++) {
      count(
        await new SimLife({ seed, quirk, deeds: 12, crashAtStep: step }).run(),
        `SimLife({ seed: ${seed}, quirk: "${quirk}", deeds: 12, crashAtStep: ${step} })`,
      );
      enumerated += 1;
    }
  }
}

const towns = { lives: Math.ceil(seeds / 2), crashes: 0, cuts: 0, sides: 0, drained: 0, quarantined: 0 };
for (let seed = from; seed < from + towns.lives; seed++) {
  // A disk is copied in some of them: then a wallet may be spent twice, and the copy must be found.
  const outcome = await new TownLife({ seed, copies: seed % 5 === 0 }).run();
  report(outcome.violations, `new TownLife({ seed: ${seed}, copies: ${seed % 5 === 0} })`);
  for (const count of ["crashes", "cuts", "sides", "drained", "quarantined"] as const)
    towns[count] += outcome[count];
}

const { crashes, releases, sides } = tally;
console.log(
  `${seeds} lives and ${enumerated} crashes one step at a time: ${crashes} crashes, ${releases} releases, ${sides} sides`,
);
console.log(`crashed at: ${[...tally.crashedAt()].join(", ")}`);
console.log(
  `${towns.lives} lives of a few boxes: ${towns.cuts} cuts, ${towns.crashes} crashes, ${towns.drained} entries booked later, ${towns.sides} sides, ${towns.quarantined} copies in quarantine`,
);
const never = Object.entries(towns).flatMap(([what, times]) =>
  times === 0 ? [`${what} of several boxes: none`] : [],
);
const missing = seeds < enoughForAll ? [] : [...tally.missing(), ...never];
for (const nothing of missing) console.log(`VIOLATION in ${seeds} seeds together: ${nothing}`);
if (missing.length > 0) process.exit(1);
console.log("no violation");
console.log(JSON.stringify({ seeds: seeds + enumerated + towns.lives + moneyLives }));
process.exit(0); // simulated boxes that crashed wait for ever
