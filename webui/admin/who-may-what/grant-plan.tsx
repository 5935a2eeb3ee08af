// Section of a group's page for the free credit that each member receives periodically.
import { Button, Group, Skeleton, Text } from "@mantine/core";
import type { GrantPlanView } from "#features/credit/routes/grants.ts";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { SwitchField } from "#shared/forms/choices.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot } from "#shared/forms/form.tsx";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { SelectField } from "#shared/forms/select-field.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { spans } from "#words/choices.ts";
import { EditableFact, Facts } from "../parts/facts.tsx";
import { Section } from "../parts/frame/section.tsx";
import { AtMainBox } from "../parts/main-box.tsx";
import { useReviewed } from "../parts/review/review.tsx";

export function GrantPlanSection({ group }: { readonly group: string }) {
  const { say, money } = useWords();
  const { data } = useApi("GET /api/v1/grants");
  const plan = data?.plans.find((each) => each.group.toLowerCase() === group.toLowerCase());
  return (
    <Section title={say("grant.title")}>
      <Hint>{say("grant.hint")}</Hint>
      {!data && <Skeleton h={32} />}
      {data && (
        <Facts>
          <EditableFact
            name={say("grant.amount")}
            value={plan ? `${money(plan.amount)} ${say(`budget.each.${plan.span}`)}` : "–"}
            edit={(close) => <PlanForm group={group} plan={plan} close={close} />}
          />
        </Facts>
      )}
    </Section>
  );
}

interface PlanFormProps {
  readonly group: string;
  readonly plan: GrantPlanView | undefined;
  readonly close: () => void;
}

function PlanForm({ group, plan, close }: PlanFormProps) {
  const { say, optionsOf, calendarDay } = useWords();
  const form = useFields({ amount: plan?.amount, span: plan?.span ?? "month", adds: plan?.adds ?? false });
  const { amount, span, adds } = form.values;
  const params = { group };
  const save = useApiAction(
    "PUT /api/v1/grants/{group}",
    { params, body: { amount: amount ?? 0, span, adds } },
    close,
  );
  const removal = useApiAction("DELETE /api/v1/grants/{group}", { params }, close);
  const remove = useReviewed(
    removal,
    "DELETE /api/v1/grants/{group}",
    { params },
    { act: say("grant.remove") },
  );
  const isReady = amount !== undefined && amount > 0;
  return (
    <Form record={group} action={save} isReady={isReady} gap="sm">
      <AtMainBox act="approval" />
      <Group gap="sm" align="flex-end">
        <MoneyInput
          w={160}
          label={say("grant.amount")}
          first={amount}
          aria-required
          least={1}
          onAmount={form.set("amount")}
        />
        <SelectField
          w={160}
          label={say("grant.span")}
          data={optionsOf("quota.span", spans)}
          {...form.bind("span")}
        />
      </Group>
      <SwitchField label={say("grant.adds")} {...form.bind("adds")} />
      {plan && <Text size="sm">{say("grant.next", { day: calendarDay(plan.next) })}</Text>}
      <FormFoot label={say("grant.set")} variant="default" otherError={remove.error}>
        <Button variant="subtle" onClick={close}>
          {say("page.cancel")}
        </Button>
        {plan && (
          <ActionButton action={remove} variant="subtle" color="red">
            {say("grant.remove")}
          </ActionButton>
        )}
      </FormFoot>
    </Form>
  );
}
