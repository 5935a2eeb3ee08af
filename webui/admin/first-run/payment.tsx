// Setup wizard step for a place that is open to all: how its public pays.
import { Anchor, Button, Stack } from "@mantine/core";
import { useState } from "react";
import { useAction } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { CheckboxField } from "#shared/forms/choices.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { Section } from "../parts/frame/section.tsx";
import { WizardStep } from "./step.tsx";
import type { StepProps } from "./step-props.ts";

const otherWays = [
  ["online", "/admin/payments/contracts"],
  ["coins", "/admin/devices"],
  ["vouchers", "/admin/vouchers"],
] as const;

/** The till pays out, because terminals send visitors to the desk with their vouchers. */
export async function addFirstTill(title: string): Promise<void> {
  if ((await callApi("GET /api/v1/tills")).tills.length > 0) return;
  await callApi("PUT /api/v1/tills/{till}", {
    params: { till: title.toLowerCase() },
    body: { title, paysOut: true },
  });
}

export function PaymentStep({ next, back }: StepProps) {
  const { say, labelled } = useWords();
  const { data: hasTill, error } = useApi("GET /api/v1/tills", { select: ({ tills }) => tills.length > 0 });
  const [wantsTill, setWantsTill] = useState(true);
  const save = useAction(async () => {
    if (wantsTill) await addFirstTill(say("first-run.payment.till"));
  }, next);
  return (
    <WizardStep
      title={say("first-run.payment")}
      back={back}
      skip={next}
      actions={
        <Button onClick={() => save.mutate()} loading={save.isPending} disabled={hasTill === undefined}>
          {say("first-run.next")}
        </Button>
      }
    >
      <Stack gap="xl" maw={640}>
        <CheckboxField
          {...labelled("first-run.payment.desk")}
          value={hasTill || wantsTill}
          change={setWantsTill}
          disabled={hasTill === true}
        />
        <Section isBare title={say("first-run.payment.others")}>
          {otherWays.map(([way, at]) => (
            <Anchor key={way} href={at} target="_blank">
              {say(`first-run.payment.${way}`)}
            </Anchor>
          ))}
          <Hint>{say("first-run.payment.others.hint")}</Hint>
        </Section>
        <ProblemNotice error={save.error ?? error} />
      </Stack>
    </WizardStep>
  );
}
