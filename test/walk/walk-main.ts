// `npm run walk`: walks lives from seeds, or replays a file of steps. The boxes' log goes to stderr.
import { readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { minuteMs } from "#domain/time-units.ts";
import { systemClock } from "#runtime/clock.ts";
import { prepareGround } from "./ground.ts";
import type { Life } from "./life.ts";
import { plants } from "./plants.ts";
import { repeatEachRoute } from "./repeats.ts";
import { type Conditions, demandOf, replay, shrinkFault, walkFromSeed } from "./runs.ts";
import type { Place } from "./site.ts";
import { describeAction, isRequest } from "./steps.ts";

const { values: options } = parseArgs({
  options: {
    /** The first seed. Further lives take the next ones. */
    seed: { type: "string", default: "1" },
    lives: { type: "string", default: "1" },
    /** Begins new lives for this long. */
    minutes: { type: "string", default: "0" },
    steps: { type: "string", default: "1000" },
    at: { type: "string", default: "alone" },
    /** The most replays that are spent on shrinking a fault. */
    replays: { type: "string", default: "150" },
    replay: { type: "string" },
    /** The name of the only demand that judges. */
    only: { type: "string", default: "" },
    /** First replays the planted faults of the place, and fails if one is not found. */
    plants: { type: "boolean", default: false },
    /** Goes on after a fault, and reports each kind once. */
    all: { type: "boolean", default: false },
    /** Instead of walking, sends a request to each route that changes something, and repeats it. */
    twice: { type: "boolean", default: false },
  },
});

const recorded = options.replay && JSON.parse(readFileSync(options.replay, "utf8"));
const conditions: Conditions = {
  ground: prepareGround(),
  place: (recorded?.at ?? options.at) as Place,
  only: options.only,
};
const reported = new Set<string>();
const sent = new Set<string>();
const succeeded = new Set<string>();
const say = (line: string): void => void process.stdout.write(`${line}\n`);

async function report(life: Life, name: string): Promise<void> {
  for (const step of life.steps) if (isRequest(step)) sent.add(step.route);
  for (const route of life.succeededRoutes) succeeded.add(route);
  for (const fault of life.faults) {
    if (reported.has(fault.kind)) continue;
    reported.add(fault.kind);
    say(`FAULT ${fault.kind} (${name}, step ${fault.after})`);
    process.exitCode = 1;
    const steps = await shrinkFault(conditions, life, fault, Number(options.replays));
    const file = join(tmpdir(), `quoin-walk-${name.replace(/\W+/g, "-")}-${reported.size}.json`);
    writeFileSync(file, JSON.stringify({ at: conditions.place, steps }, undefined, 1));
    say(`  ${fault.evidence}`);
    for (const step of steps.slice(steps.length > 40 || options.replays === "0" ? -1 : 0))
      say(`  ${step.n}. ${describeAction(step)}`);
    say(`  ${steps.length} steps: npm run walk -- --replay ${file}`);
  }
}

async function tryPlants(): Promise<void> {
  for (const [name, { found, place = "alone", plant, actions }] of Object.entries(plants)) {
    if (place !== conditions.place) continue;
    const steps = actions.map((action, index) => ({ n: index + 1, ...action }));
    const { faults } = await replay({ ...conditions, plant, only: demandOf(found) }, steps);
    const isFound = faults.some(({ kind }) => kind.startsWith(found));
    say(isFound ? `found ${name}` : `MISSED ${name}: ${JSON.stringify(faults)}`);
    if (!isFound) process.exitCode = 1;
  }
}

if (options.plants) await tryPlants();
if (recorded) await report(await replay(conditions, recorded.steps), "replay");
else {
  const endAt = systemClock.monotonic() + Number(options.minutes) * minuteMs;
  let steps = 0;
  for (let n = 0; n < Number(options.lives) || systemClock.monotonic() < endAt; n++) {
    const seed = Number(options.seed) + n;
    const life = await (options.twice
      ? repeatEachRoute(conditions, seed)
      : walkFromSeed(conditions, seed, Number(options.steps), options.all));
    steps += life.steps.length;
    await report(life, `seed ${seed}`);
    if (process.exitCode && !options.all) break;
  }
  say(`${steps} steps at ${conditions.place}: ${sent.size} routes sent, ${succeeded.size} succeeded`);
}
process.exit();
