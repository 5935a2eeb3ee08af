// Form that transfers credit to another user, if the site allows it. Common amounts take one tap.
import { Button, Group, Text } from "@mantine/core";
import { useState } from "react";
import { useApiAction } from "#shared/actions.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form, SubmitButton, TextField } from "#shared/forms/form.tsx";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { CollapsibleSection } from "../collapsible-section.tsx";

const usualAmounts = [10_000, 20_000, 50_000] as const;

export function TransferForm() {
  const { say, money } = useWords();
  const form = useFields<{ to: string; amount: number | undefined }>(
    { to: "", amount: undefined },
    {
      validate: { to: (to) => (to.trim() === "" ? say("pay.give.to.needed") : null) },
    },
  );
  // The amount field keeps its own text, so it is mounted anew after each transfer.
  const [transferCount, setTransferCount] = useState(0);
  const transfer = useApiAction(
    "POST /api/v1/me/transfers",
    (body: { to: string; amount: number }) => ({ body }),
    () => {
      form.reset();
      setTransferCount(transferCount + 1);
    },
  );
  const { to, amount: typedAmount } = form.values;
  const give = (amount: number | undefined): void => {
    if (!form.validate().hasErrors && amount && !transfer.isPending)
      transfer.mutate({ to: to.trim(), amount });
  };
  return (
    <CollapsibleSection title={say("pay.give")} open>
      <Form action={transfer} onSubmit={form.onSubmit(({ amount }) => give(amount))} gap="sm">
        <TextField
          label={say("pay.give.to")}
          description={say("pay.give.hint")}
          isVerbatim
          {...form.bind("to")}
        />
        <Group gap="xs" grow>
          {usualAmounts.map((amount) => (
            <Button
              key={amount}
              variant="default"
              h="auto"
              mih={48}
              px={4}
              className="figures"
              styles={{ label: { whiteSpace: "normal", lineHeight: 1.2 } }}
              disabled={transfer.isPending}
              onClick={() => give(amount)}
            >
              {say("pay.give.act", { amount: money(amount) })}
            </Button>
          ))}
        </Group>
        <MoneyInput key={transferCount} label={say("pay.give.other")} onAmount={form.set("amount")} />
        {typedAmount !== undefined && typedAmount > 0 && (
          <SubmitButton className="figures">
            {say("pay.give.act", { amount: money(typedAmount) })}
          </SubmitButton>
        )}
        <ProblemNotice error={transfer.error} />
        {transfer.isSuccess && (
          <Text role="status">
            {say("pay.given", {
              amount: money(transfer.variables.amount),
              login: transfer.data.toName ?? transfer.variables.to,
            })}
          </Text>
        )}
      </Form>
    </CollapsibleSection>
  );
}
