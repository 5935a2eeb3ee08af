// Section of a group's page for the free credit that each member receives periodically.
import { Button, Group, Select, Skeleton, Stack, Switch, Text } from "@mantine/core";
import { useForm } from "@mantine/form";
import type { GrantPlanView } from "../../../daemon/features/credit/routes/grants.ts";
import { formatDay } from "../../../daemon/words/format.ts";
import { useApiAction } from "../../shared/actions.ts";
import { MoneyInput } from "../../shared/money-input.tsx";
import { omitUndefined } from "../../shared/omit-undefined.ts";
import { useApi } from "../../shared/queries.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { EditableFact, Facts } from "../parts/facts.tsx";
import { Section } from "../parts/section.tsx";
import { quotaSpans } from "./quotas.tsx";

export function GrantPlanSection({ group }: { readonly group: string }) {
  const { say, money } = useWords();
  const { data } = useApi("GET /api/v1/grants");
  const plan = data?.plans.find((each) => each.group.toLowerCase() === group.toLowerCase());
  return (
    <Section title={say("grant.title")}>
      <Text size="sm" c="dimmed">
        {say("grant.hint")}
      </Text>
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
  const { say, language } = useWords();
  const form = useForm({
    initialValues: { amount: plan?.amount, span: plan?.span ?? "month", adds: plan?.adds ?? false },
  });
  const { amount, span, adds } = form.values;
  const params = { group };
  const save = useApiAction(
    "PUT /api/v1/grants/{group}",
    { params, body: { amount: amount ?? 0, span, adds } },
    close,
  );
  const remove = useApiAction("DELETE /api/v1/grants/{group}", { params }, close);
  const isReady = amount !== undefined && amount > 0;
  return (
    <form onSubmit={form.onSubmit(() => (isReady ? save.mutate() : undefined))}>
      <Stack gap="sm">
        <Group gap="sm" align="flex-end">
          <MoneyInput
            w={160}
            label={say("grant.amount")}
            {...omitUndefined({ first: amount })}
            onAmount={(typed) => form.setValues({ amount: typed })}
          />
          <Select
            w={160}
            label={say("grant.span")}
            value={span}
            allowDeselect={false}
            data={quotaSpans.map((value) => ({ value, label: say(`quota.span.${value}`) }))}
            onChange={(value) =>
              form.setFieldValue("span", quotaSpans.find((each) => each === value) ?? span)
            }
          />
        </Group>
        <Switch
          label={say("grant.adds")}
          checked={adds}
          onChange={(event) => form.setFieldValue("adds", event.currentTarget.checked)}
        />
        {plan && (
          <Text size="sm">
            {say("grant.next", { day: formatDay(language, Date.parse(plan.next), "UTC") })}
          </Text>
        )}
        <ProblemNotice error={save.error ?? remove.error} />
        <Group>
          <Button type="submit" variant="default" loading={save.isPending} disabled={!isReady}>
            {say("grant.set")}
          </Button>
          <Button variant="subtle" onClick={close}>
            {say("page.cancel")}
          </Button>
          {plan && (
            <Button variant="subtle" color="red" loading={remove.isPending} onClick={() => remove.mutate()}>
              {say("grant.remove")}
            </Button>
          )}
        </Group>
      </Stack>
    </form>
  );
}
