// Runs whole lives: from a seed, or from recorded steps. A fault comes back with the few steps that cause it.
import { DeadlineError } from "#test/runner/deadline.ts";
import type { Fault } from "./demand.ts";
import { demands } from "./demands/index.ts";
import type { Ground } from "./ground.ts";
import { Life } from "./life.ts";
import { shrink } from "./shrink.ts";
import { type Place, Site } from "./site.ts";
import type { Step } from "./steps.ts";
import { Walker } from "./walker.ts";

export interface Conditions {
  readonly ground: Ground;
  readonly place: Place;
  /** Plants a fault in each new site. */
  readonly plant?: (site: Site) => void;
  /** The name of the only demand that judges, which makes a replay quicker. */
  readonly only?: string;
}

export async function live(
  { ground, place, plant, only = "" }: Conditions,
  act: (life: Life) => Promise<void>,
): Promise<Life> {
  const site = await Site.open(place, ground);
  const life = new Life(site, demands[only] ? { [only]: demands[only] } : demands);
  try {
    plant?.(site);
    await act(life);
  } catch (error) {
    const evidence = `${(error as Error).stack}\nat ${JSON.stringify(life.steps.at(-1))}`;
    const how = error instanceof DeadlineError ? "was kept waiting" : "broke off";
    life.faults.push({
      kind: `the walk ${how}: ${(error as Error).message}`,
      evidence,
      after: life.steps.at(-1)?.n ?? 0,
    });
  } finally {
    await site.close();
  }
  return life;
}

/** With `goesOn`, a life does not stop at its first fault. */
export const walkFromSeed = (
  conditions: Conditions,
  seed: number,
  steps: number,
  goesOn = false,
): Promise<Life> =>
  live(conditions, async (life) => {
    await new Walker(life, seed).walk(steps, goesOn);
    await life.end();
  });

export const replay = (conditions: Conditions, steps: readonly Step[]): Promise<Life> =>
  live(conditions, async (life) => {
    for (const step of steps) await life.repeat(step);
    await life.end();
  });

export const demandOf = (kind: string): string => kind.split(":")[0] ?? "";

export function shrinkFault(
  conditions: Conditions,
  life: Life,
  { kind, after }: Fault,
  maxReplays: number,
): Promise<readonly Step[]> {
  const stillFails = async (steps: readonly Step[]): Promise<boolean> =>
    (await replay({ ...conditions, only: demandOf(kind) }, steps)).faults.some(
      (fault) => fault.kind === kind,
    );
  return shrink(
    life.steps.filter(({ n }) => n <= after),
    life.statuses,
    stillFails,
    maxReplays,
  );
}
