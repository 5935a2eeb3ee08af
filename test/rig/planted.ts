// npm run soak -- --planted: each mistake of `test/rig/plants.ts` is built into a copy of the product, which is soaked until the auditor
// finds it.
import { systemClock } from "../../daemon/runtime/clock.ts";
import { checkoutWith } from "./checkout.ts";
import { byPlan } from "./faults.ts";
import type { Links } from "./links.ts";
import { plants } from "./plants.ts";
import { soak } from "./soak.ts";

/** Time limit for each. */
const withinMs = 10 * 60_000;
/** Duration of one soak: most are found in the first. */
const roundMs = 40_000;

export interface PlantedOptions {
  readonly seed: number;
  readonly boxes: number;
  readonly links: () => Promise<Links>;
  readonly say: (line: string) => void;
  /** Only those whose name contains it. */
  readonly only?: string;
}

/** Answers the names of those that were not found. */
export async function findPlanted({
  seed,
  boxes,
  links,
  say,
  only = "",
}: PlantedOptions): Promise<readonly string[]> {
  const missed: string[] = [];
  for (const [name, { file, line, instead, by }] of Object.entries(plants).filter(([name]) =>
    name.includes(only),
  )) {
    await using checkout = await checkoutWith([[file, line, instead]]);
    const { program } = checkout;
    const beganAt = systemClock.monotonic();
    const spentMs = (): number => systemClock.monotonic() - beganAt;
    let found: string | undefined;
    for (let round = 0; found === undefined && spentMs() < withinMs; round++) {
      const options = { seed: seed + round, boxes, links: await links(), say: () => undefined, program };
      [found] = (await soak(options, byPlan(seed + round, roundMs, by))).violations;
    }
    if (found === undefined) missed.push(name);
    const after = `after ${Math.round(spentMs() / 1_000)} s: ${name}`;
    say(found === undefined ? `MISSED ${after}` : `found ${after}\n  ${found.slice(0, 300)}`);
  }
  return missed;
}
