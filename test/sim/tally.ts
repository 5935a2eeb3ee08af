// Sums up the events of many simulations and checks that every kind occurred. Without this, a bug that stops
// all activity would pass, because it violates no invariant.
import type { Outcome } from "./simulation.ts";
import { type StepName, stepNames } from "./steps.ts";

export class Tally {
  crashes = 0;
  releases = 0;
  sides = 0;
  readonly #crashedAt = new Map<StepName, number>(stepNames.map((step) => [step, 0]));

  add({
    crashes,
    releases,
    sides,
    crashedAt,
  }: Pick<Outcome, "crashes" | "releases" | "sides" | "crashedAt">): void {
    this.crashes += crashes;
    this.releases += releases;
    this.sides += sides;
    for (const [step, times] of crashedAt)
      this.#crashedAt.set(step, (this.#crashedAt.get(step) ?? 0) + times);
  }

  /** Yields a sentence for each event that never occurred in any simulation. */
  *missing(): Generator<string> {
    if (this.releases === 0) yield "no release was asked for";
    if (this.sides === 0) yield "no side was printed";
    for (const [step, times] of this.#crashedAt) if (times === 0) yield `no box crashed at ${step}`;
  }

  *crashedAt(): Generator<string> {
    for (const [step, times] of this.#crashedAt) yield `${step} ${times}`;
  }
}
