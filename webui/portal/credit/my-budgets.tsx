// The budgets of which the user is the head: their balances, their members and what these spent.
import { Card } from "@mantine/core";
import { Fragment } from "react";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { BudgetBalance } from "#shared/money/budget-balance.tsx";
import { BudgetUse } from "#shared/money/budget-use.tsx";
import { useApi } from "#shared/queries.ts";
import { CollapsibleSection } from "../collapsible-section.tsx";

export function MyBudgets() {
  const { say } = useWords();
  const { data } = useApi("GET /api/v1/me/budgets");
  return data?.budgets.map((budget) => (
    <Fragment key={budget.purse}>
      <Card
        shadow="sm"
        p="md"
        component="section"
        aria-label={say("budget.title.of", { name: budget.title })}
      >
        <Hint>{say("budget.title.of", { name: budget.title })}</Hint>
        <BudgetBalance budget={budget} />
      </Card>
      <CollapsibleSection
        title={data.budgets.length > 1 ? `${say("budget.use")} · ${budget.title}` : say("budget.use")}
      >
        <BudgetUse budget={budget} routes="/api/v1/me/budgets" mayChangeMembers />
      </CollapsibleSection>
    </Fragment>
  ));
}
