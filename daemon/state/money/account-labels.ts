// The words by which a department or an activity can be typed as a job's account: name, code and title.
import { defined } from "#domain/defined.ts";
import type { BudgetOwner } from "#domain/limits/purse.ts";
import type { User } from "#domain/people/user.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { deriveFrom } from "../storage/kept-records.ts";
import { keys } from "../storage/keys.ts";
import type { StateReader } from "../storage/reader.ts";
import type { KeyReader, View } from "../storage/transaction-view.ts";

/** Capitals, accents and spacing make no difference. */
export const foldLabel = (typed: string): string => foldForSearch(typed).trim().replaceAll(/\s+/g, " ");

function indexByLabel(labels: readonly (readonly [string | undefined, BudgetOwner])[]) {
  return Map.groupBy(labels, ([label]) => label && foldLabel(label));
}

const indexUnits = deriveFrom("/q/unit/", (units) =>
  indexByLabel(
    units.flatMap(({ kind, name, code, title }) =>
      kind === "activity" || kind === "department"
        ? [name, code, title].map((label) => [label, { kind, name }] as const)
        : [],
    ),
  ),
);

const indexBudgets = deriveFrom("/q/budget/", (budgets) =>
  indexByLabel(
    budgets.flatMap(({ owner, code }) => [owner.name, code].map((label) => [label, owner] as const)),
  ),
);

/** Lists the departments and activities that have this name, code or title. One may be listed several times. */
export const listAccountsLabeled = (state: StateReader, label: string): readonly BudgetOwner[] =>
  [indexUnits, indexBudgets]
    .flatMap((index) => index(state).get(foldLabel(label)) ?? [])
    .map(([, owner]) => owner);

/**
 * Returns what a job stores for a typed account. That is the text, unless it is one activity's code and the name of
 * another that has a new code. A job's `activity` is read as a name first, so it gets the name of the code's holder.
 */
export function readTypedAccount(state: StateReader, text: string): string {
  const label = foldLabel(text);
  const coded = listAccountsLabeled(state, text).flatMap(({ kind, name }) => {
    const code = kind === "activity" ? state.get(keys.unit(kind, name))?.code : undefined;
    return code === undefined ? [] : [{ name, code }];
  });
  const holder = coded.find(({ code }) => foldLabel(code) === label);
  const isRenumbered = coded.some(({ name }) => name !== holder?.name && foldLabel(name) === label);
  return holder && isRenumbered ? holder.name : text;
}

/** Runs that search for a decision or for a query. */
export function searchAccounts(view: KeyReader | View | StateReader, label: string): readonly BudgetOwner[] {
  if ("scan" in view) return listAccountsLabeled(view, label);
  return ("stamp" in view && view.stamp.accountsLabeled?.(label)) || [];
}

/** Replaces each code in a person's activities by the name of its activity. It would otherwise become a second one. */
export function withActivityNames<T extends Pick<User, "activities" | "optionalActivities">>(
  view: View,
  given: T,
): T {
  const toName = (text: string): string => {
    if (view.get(keys.unit("activity", text))) return text;
    const hasCode = ({ name }: BudgetOwner): boolean =>
      foldLabel(view.get(keys.unit("activity", name))?.code ?? "") === foldLabel(text);
    return searchAccounts(view, foldLabel(text)).find(hasCode)?.name ?? text;
  };
  const toNames = (texts: readonly string[] | undefined) => texts && [...new Set(texts.map(toName))];
  const { activities, optionalActivities } = given;
  return {
    ...given,
    ...defined({ activities: toNames(activities), optionalActivities: toNames(optionalActivities) }),
  };
}
