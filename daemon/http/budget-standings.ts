// Reads the balances of many budgets in steps, so that a large site does not block the event loop.
import type { Core } from "#core.ts";
import type { Budget, BudgetStanding } from "#domain/limits/budget.ts";
import { type LongWork, mapInSteps } from "#domain/long-work.ts";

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
