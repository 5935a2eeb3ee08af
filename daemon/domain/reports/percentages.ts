// Shares of a whole in percent that add up to 100.
import { sumAll } from "../sum.ts";

/**
 * Converts counts to whole percentages that sum to 100 (largest remainder method; ties go to earlier
 * entries). All are 0 if the total is 0.
 */
export function toPercentages(counts: readonly number[]): number[] {
  const whole = sumAll(counts);
  if (whole <= 0) return counts.map(() => 0);
  const exact = counts.map((count) => (100 * count) / whole);
  const floors = exact.map(Math.floor);
  const missing = 100 - sumAll(floors);
  const remainder = (i: number): number => (exact[i] ?? 0) - (floors[i] ?? 0);
  const raised = new Set(
    [...counts.keys()].sort((a, b) => remainder(b) - remainder(a) || a - b).slice(0, missing),
  );
  return floors.map((floor, i) => floor + (raised.has(i) ? 1 : 0));
}
