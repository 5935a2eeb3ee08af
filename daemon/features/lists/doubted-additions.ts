// Holds back the rows of a list that would add somebody by mistake, until the operator calls them a new person.
import { defined } from "#domain/defined.ts";
import type { IdentityChoices, RowToCheck } from "./row-identities.ts";
import type { ImportPlan, RefusedRow } from "./user-import-plan.ts";

export interface CheckedPlan {
  readonly plan: ImportPlan;
  readonly toCheck: readonly RowToCheck[];
}

/** Refuses the rows of `doubts`, and asks about each. The answer "a new person" lets a row through. */
export function askBeforeAdding(
  { plan, toCheck }: CheckedPlan,
  doubts: readonly RefusedRow[],
  { same }: IdentityChoices,
): CheckedPlan {
  const refused = doubts.filter(({ row }) => same?.get(row) !== "");
  const toRows = (some: readonly RefusedRow[]): Set<number> => new Set(some.map(({ row }) => row));
  const [asked, skipped] = [toRows(doubts), toRows(refused)];
  const candidatesOf = new Map(toCheck.map(({ person, candidates }) => [person.row, candidates]));
  const questions = plan.added
    .filter(({ row }) => asked.has(row))
    .map(
      ({ row, login, name = login, email = "", department }): RowToCheck => ({
        ...(skipped.has(row) ? { kind: "doubt" } : { kind: "chosen", login }),
        person: { row, name, address: email, ...defined({ department }) },
        candidates: candidatesOf.get(row) ?? [],
      }),
    );
  return {
    plan: {
      ...plan,
      added: plan.added.filter(({ row }) => !skipped.has(row)),
      refused: [...plan.refused, ...refused].sort((a, b) => a.row - b.row),
    },
    toCheck: [...toCheck.filter(({ person }) => !asked.has(person.row)), ...questions],
  };
}
