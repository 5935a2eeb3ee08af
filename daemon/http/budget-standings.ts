// Reads the money of many budgets, which takes too long for one turn at a large site.
import type { Core } from "../core.ts";
import type { Budget, BudgetStanding } from "../domain/budget.ts";
import { type LongWork, mapInSteps } from "../domain/long-work.ts";

/** Describes budgets one by one, without those that are removed meanwhile. */
export function* describeBudgets<Result>(
  { accounting }: Pick<Core, "accounting">,
  budgets: readonly Pick<Budget, "owner">[],
  present: (standing: BudgetStanding) => Result,
): LongWork<Result[]> {
  const standings = yield* mapInSteps(budgets, ({ owner }) => {
    const standing = accounting.query({ name: "budget", owner });
    return standing ? [present(standing)] : [];
  });
  return standings.flat();
}
