// Saves what goes with a group's payer, for its card and for the setup wizard: budgets and the regular gift.
import { callApi } from "#shared/api.ts";
import type { Budget, Card } from "./overview.ts";

/** An amount for each period. Without an amount there is none. */
export interface Recurring {
  readonly amount?: number | undefined;
  readonly span: NonNullable<Card["gift"]>["span"];
}

export async function saveBudgets(
  groupsOf: ReadonlyMap<Budget, readonly string[]> = new Map(),
  shared: readonly Budget[] = [],
  { amount, span }: Recurring = { span: "month" },
): Promise<void> {
  for (const budget of new Set([...groupsOf.keys(), ...shared])) {
    const { kind, name, version } = budget;
    const groups = groupsOf.get(budget);
    const share = amount === undefined ? null : { amount, span };
    await callApi("PATCH /api/v1/budgets/{kind}/{name}", {
      params: { kind, name },
      body: { version, ...(groups && { groups: [...groups] }), ...(shared.includes(budget) && { share }) },
    });
  }
}

export async function saveGift(
  name: string,
  given: { readonly group: string; readonly adds?: boolean } | undefined,
  { amount, span }: Recurring = { span: "month" },
): Promise<void> {
  const params = { group: given?.group ?? name };
  if (amount)
    await callApi("PUT /api/v1/grants/{group}", {
      params,
      body: { amount, span, adds: given?.adds ?? false },
    });
  else if (given) await callApi("DELETE /api/v1/grants/{group}", { params });
}
