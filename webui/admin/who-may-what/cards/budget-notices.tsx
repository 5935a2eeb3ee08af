// Says in the payer's form what the choice does to the budgets of departments, and what is missing for it to hold.
import { Anchor, Text } from "@mantine/core";
import { useState } from "react";
import { Link } from "wouter";
import { useUnitNames } from "#admin/parts/unit-names.ts";
import { CheckboxField } from "#shared/forms/choices.tsx";
import type { Bound } from "#shared/forms/form.tsx";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { useApi } from "#shared/queries.ts";
import { type BudgetPlan, matchDepartments, planAdmission, planWithdrawal } from "./budget-plan.ts";
import classes from "./cards.module.css";
import { type Budget, type Card, type CardProps, type Pays, useOverview } from "./overview.ts";

const maxNames = 3;

function joinNames(
  { say, language }: Words,
  names: readonly string[],
  nameOf = (name: string) => name,
): string {
  const n = names.length - maxNames;
  const named = names.slice(0, maxNames).map(nameOf);
  return new Intl.ListFormat(language).format(n > 0 ? [...named, say("step.groups.others", { n })] : named);
}

interface Plan extends BudgetPlan {
  /** Set if budgets that pay for everybody can be kept for the groups whose payer they are. */
  readonly narrowing?: Bound<boolean> & { readonly groups: readonly string[] };
}

/** Returns undefined until the box has said who pays for the other groups. A person, who has no card, changes no budget. */
export function useBudgetPlan(card: Card | undefined, pays: Pays): Plan | undefined {
  const { budgets } = useOverview();
  // Taking a budget from people of other groups needs a yes.
  const [narrows, setNarrows] = useState(false);
  const withdraws = card !== undefined && pays === "credit" && budgets.length > 0;
  const { data, error } = useApi("GET /api/v1/payers", { enabled: withdraws, gcTime: 0 });
  if (!withdraws)
    return card && pays === "department" ? planAdmission(card, budgets) : { groups: new Map(), open: [] };
  if (!data && !error) return undefined;
  const plan = planWithdrawal(card, budgets, ({ purse }) =>
    (data?.payers ?? []).flatMap((each) =>
      each.kind === "group" && (each.pays === "department" || each.pays === purse) ? each.name : [],
    ),
  );
  const narrowed = [...plan.groups.keys()].filter(({ groups }) => !groups);
  if (narrowed.length === 0) return plan;
  const groups = [...new Set(narrowed.flatMap((budget) => plan.groups.get(budget) ?? []))];
  const narrowing = { value: narrows, change: setNarrows, groups };
  return { ...(narrows ? plan : planWithdrawal(card, budgets, () => [])), narrowing };
}

export function BudgetNotices({
  card,
  pays,
  plan,
}: CardProps & { readonly pays: Pays; readonly plan: Plan }) {
  const words = useWords();
  const { say } = words;
  const { budgets, groupOf } = useOverview();
  const { titleOf } = useUnitNames("department");
  const name = (some: readonly Budget[]) => ({
    n: some.length,
    names: joinNames(
      words,
      some.map(({ title }) => title),
    ),
  });
  const changed = [...plan.groups.keys()];
  const { narrowing } = plan;
  const groups = joinNames(words, narrowing?.groups ?? [], (group) => groupOf(group)?.title ?? group);
  const { lacking, unplaced } =
    pays === "department" ? matchDepartments(card, budgets) : { lacking: [], unplaced: 0 };
  const hasNoBudget = pays === "department" && !budgets.some(({ kind }) => kind === "department");
  const departments = joinNames(
    words,
    lacking.map((each) => each.name),
    titleOf,
  );
  return (
    <>
      {changed.length > 0 && (
        <Text size="sm">
          {say(pays === "credit" ? "may.plan.withdraws" : "may.plan.admits", name(changed))}
        </Text>
      )}
      {plan.open.length > 0 && (
        <p className={classes.notice}>
          {say("may.plan.open", name(plan.open))}{" "}
          <Anchor component={Link} href="/admin/budgets" fz="inherit">
            {say("may.plan.budgets")}
          </Anchor>
        </p>
      )}
      {narrowing && (
        <CheckboxField
          label={say("may.plan.narrows", { groups })}
          description={say("may.plan.losers")}
          value={narrowing.value}
          change={narrowing.change}
        />
      )}
      {(hasNoBudget || lacking.length > 0) && (
        <p className={classes.notice}>
          {lacking.length > 0
            ? say("may.plan.lacking", { n: lacking.length, departments })
            : say("may.plan.none")}{" "}
          <Anchor component={Link} href="/admin/budgets?add=1" fz="inherit">
            {say("budget.open")}
          </Anchor>
        </p>
      )}
      {unplaced > 0 && <p className={classes.notice}>{say("may.plan.unplaced", { n: unplaced })}</p>}
    </>
  );
}
