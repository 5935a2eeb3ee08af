// Who could print at each box if it were cut off now, and the one question that lets everybody go on.
import { Button, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useApiAction } from "#shared/actions.ts";
import type { Answer } from "#shared/api.ts";
import { type Bound, Form, FormFoot } from "#shared/forms/form.tsx";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice } from "#shared/layout/states.tsx";
import { Facts } from "../parts/facts.tsx";
import { Section } from "../parts/frame/section.tsx";
import { cutPlanQuery } from "./queries.ts";

/** With `box`, shows only that box's figures. */
export function CutPlanSection({
  box,
  isReadOnly,
}: {
  readonly box?: string;
  readonly isReadOnly?: boolean;
}) {
  const { say, charges } = useWords();
  const { data: plan, error } = useQuery({ ...cutPlanQuery, enabled: charges });
  if (!charges) return null;
  return (
    <Section title={say("cut-plan.title")} id="cut-plan">
      <ProblemNotice error={error} />
      {!plan && !error && <Hint>{say("cut-plan.counting")}</Hint>}
      {plan && box !== undefined && <Text>{plan.boxes.find(({ id }) => id === box)?.sentence}</Text>}
      {plan && box === undefined && (
        <>
          <Facts facts={plan.boxes.map(({ name, sentence }) => [name, sentence])} />
          {!isReadOnly && <PlanForm key={plan.version} plan={plan} />}
        </>
      )}
    </Section>
  );
}

type Plan = Answer<"GET /api/v1/cluster/cut-plan">;

function PlanForm({ plan }: { readonly plan: Plan }) {
  const { say, money } = useWords();
  const [amount, setAmount] = useState<number | undefined>(plan.each);
  const save = useApiAction(
    "PUT /api/v1/cluster/cut-plan",
    (each: number) => ({ body: { each, version: plan.version } }),
    {
      refetch: "awaited",
      toast: ({ each }) => (each > 0 ? say("cut-plan.set", { amount: money(each) }) : say("cut-plan.none")),
    },
  );
  return (
    <Form action={save} isReady={amount !== undefined} onSubmit={() => save.mutate(amount ?? 0)} gap="xs">
      <PlanAmount plan={plan} value={amount} change={setAmount} />
      <FormFoot label={say("cut-plan.save")} row={{ gap: "xs" }}>
        {plan.each > 0 && (
          <Button variant="default" onClick={() => save.mutate(0)}>
            {say("cut-plan.end")}
          </Button>
        )}
      </FormFoot>
    </Form>
  );
}

interface AmountProps extends Bound<number | undefined> {
  readonly plan: Plan;
  /** Set if a main box that decides alone is about to be one of three. */
  readonly allCanBeCutOff?: boolean;
}

export function PlanAmount({ plan, allCanBeCutOff, value, change }: AmountProps) {
  const { say, money, labelled } = useWords();
  // The worst case follows the typed amount, so that it is known before the answer is given.
  const people = plan.boxes.reduce(
    (sum, box) => sum + (box.decidesAlone && !allCanBeCutOff ? 0 : box.people),
    0,
  );
  const worstCase = plan.worstCase + people * ((value ?? plan.each) - plan.each);
  return (
    <>
      <MoneyInput
        {...labelled("cut-plan.question")}
        first={value}
        aria-required
        least={0}
        onAmount={change}
        maw={480}
      />
      <Text>
        {worstCase > 0
          ? say("cut-plan.worst-case", { amount: money(worstCase) })
          : !value && say("cut-plan.none")}
      </Text>
    </>
  );
}
