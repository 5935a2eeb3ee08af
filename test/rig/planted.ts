// npm run soak -- --planted: checks that the soak test detects bugs. For each deliberate bug in
// `test/rig/plants.ts`, it builds a copy of the product with that bug, and runs the soak test on the copy
// until the audit finds the bug.
import { systemClock } from "#runtime/clock.ts";
import { createPatchedCheckout } from "./checkout.ts";
import { injectPlannedFaults } from "./faults.ts";
import { hardwareNeeds } from "./hardware.ts";
import type { Links } from "./links.ts";
import { plants } from "./plants.ts";
import { runSoak } from "./soak.ts";

/** Time limit for finding one bug. */
const withinMs = 10 * 60_000;
/** Duration of one soak round. Most bugs are found in the first round. */
const roundMs = 40_000;

export interface PlantedOptions {
  readonly seed: number;
  readonly boxes: number;
  readonly links: () => Promise<Links>;
  readonly say: (line: string) => void;
  /** Runs only the bugs whose name contains this text. */
  readonly only?: string;
}

/** Runs the planted bugs, and returns the names of the ones that were not found. */
export async function findPlanted({
  seed,
  boxes,
  links,
  say,
  only = "",
}: PlantedOptions): Promise<readonly string[]> {
  const missed: string[] = [];
  for (const [name, { file, line, instead, by, lasting = [] }] of Object.entries(plants).filter(([name]) =>
    name.includes(only),
  )) {
    const [lack] = lasting.map(hardwareNeeds).filter(Boolean);
    if (lack) {
      say(`skipped: ${name} (${lack})`);
      continue;
    }
    await using checkout = await createPatchedCheckout([[file, line, instead]]);
    const { program } = checkout;
    const beganAt = systemClock.monotonic();
    const spentMs = (): number => systemClock.monotonic() - beganAt;
    let found: string | undefined;
    for (let round = 0; found === undefined && spentMs() < withinMs; round++) {
      const options = {
        seed: seed + round,
        boxes,
        links: await links(),
        say: () => undefined,
        program,
        lasting,
      };
      [found] = (await runSoak(options, injectPlannedFaults(seed + round, roundMs, by))).violations;
    }
    if (found === undefined) missed.push(name);
    const after = `after ${Math.round(spentMs() / 1_000)} s: ${name}`;
    say(found === undefined ? `MISSED ${after}` : `found ${after}\n  ${found.slice(0, 300)}`);
  }
  return missed;
}
