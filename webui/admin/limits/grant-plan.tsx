// Section of a group's page for the free credit that each member receives periodically.
import { Button, Group, Select, Skeleton, Stack, Switch, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { GrantPlanView } from "../../../daemon/features/credit/routes/grants.ts";
import { formatDay } from "../../../daemon/words/format.ts";
import { useAction } from "../../shared/actions.ts";
import { callApi } from "../../shared/api.ts";
import { MoneyInput } from "../../shared/money-input.tsx";
import { omitUndefined } from "../../shared/omit-undefined.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { Section } from "../parts/section.tsx";
import { quotaSpans } from "./quotas.tsx";

export function GrantPlanSection({ group }: { readonly group: string }) {
  const { say } = useWords();
  const { data } = useQuery({ queryKey: ["grants"], queryFn: () => callApi("GET /api/v1/grants") });
  const plan = data?.plans.find((each) => each.group.toLowerCase() === group.toLowerCase());
  return (
    <Section title={say("grant.title")}>
      <Text size="sm" c="dimmed">
        {say("grant.hint")}
      </Text>
      {data ? <PlanForm key={JSON.stringify(plan)} group={group} plan={plan} /> : <Skeleton h={96} />}
    </Section>
  );
}

function PlanForm({ group, plan }: { readonly group: string; readonly plan: GrantPlanView | undefined }) {
  const { say, language } = useWords();
  const [amount, setAmount] = useState(plan?.amount);
  const [span, setSpan] = useState<GrantPlanView["span"]>(plan?.span ?? "month");
  const [adds, setAdds] = useState(plan?.adds ?? false);
  const params = { group };
  const save = useAction(() =>
    callApi("PUT /api/v1/grants/{group}", { params, body: { amount: amount ?? 0, span, adds } }),
  );
  const remove = useAction(() => callApi("DELETE /api/v1/grants/{group}", { params }));
  const isReady = amount !== undefined && amount > 0;
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        if (isReady) save.mutate();
      }}
    >
      <Stack gap="sm">
        <Group gap="sm" align="flex-end">
          <MoneyInput
            w={160}
            label={say("grant.amount")}
            {...omitUndefined({ first: amount })}
            onAmount={setAmount}
          />
          <Select
            w={160}
            label={say("grant.span")}
            value={span}
            allowDeselect={false}
            data={quotaSpans.map((value) => ({ value, label: say(`quota.span.${value}`) }))}
            onChange={(value) => setSpan(quotaSpans.find((each) => each === value) ?? span)}
          />
        </Group>
        <Switch
          label={say("grant.adds")}
          checked={adds}
          onChange={(event) => setAdds(event.currentTarget.checked)}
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
