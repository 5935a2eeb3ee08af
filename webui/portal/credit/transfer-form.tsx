// Form that transfers credit to another user, if the site allows it. Once it shows the receiver's name,
// common amounts take one tap.

import { Button, Group, Text } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { useState } from "react";
import { useApiAction } from "#shared/actions.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form, SubmitButton, TextField } from "#shared/forms/form.tsx";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { maxLengthOf } from "#shared/limits.ts";
import { useApi } from "#shared/queries.ts";
import { CollapsibleSection } from "../collapsible-section.tsx";

const usualAmounts = [10_000, 20_000, 50_000] as const;
const typingPauseMs = 500;

/** Looks up whose login this is. It has no answer while the login is being changed. */
function useReceiver(login: string) {
  const [to] = useDebouncedValue(login, typingPauseMs);
  const { data, error } = useApi("POST /api/v1/me/transfers/receiver", {
    body: { to },
    enabled: to !== "",
    gcTime: 0,
  });
  return to === login ? { receiver: data, error } : {};
}

export function TransferForm() {
  const { say, money } = useWords();
  const form = useFields<{ to: string; amount: number | undefined }>({ to: "", amount: undefined });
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
  const { receiver, error } = useReceiver(to.trim());
  const give = (amount: number | undefined): void => {
    if (receiver && amount && !transfer.isPending) transfer.mutate({ to: receiver.login, amount });
  };
  return (
    <CollapsibleSection title={say("pay.give")} open>
      <Form
        action={transfer}
        isReady={receiver !== undefined || Boolean(error)}
        onSubmit={form.onSubmit(({ amount }) => give(amount))}
        gap="sm"
      >
        <TextField
          label={say("pay.give.to")}
          description={say("pay.give.hint")}
          isVerbatim
          aria-required
          {...form.bind("to")}
          data-path="login"
          maxLength={maxLengthOf("POST /api/v1/me/transfers", "to")}
        />
        {error ? (
          <ProblemNotice error={error} />
        ) : (
          <Text aria-live="polite" className="wraps" {...(receiver ? { fw: 650 } : { c: "dimmed" })}>
            {receiver ? say("pay.give.receiver", receiver) : say("pay.give.to.needed")}
          </Text>
        )}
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
              disabled={!receiver || transfer.isPending}
              onClick={() => give(amount)}
            >
              {say("pay.give.act", { amount: money(amount) })}
            </Button>
          ))}
        </Group>
        <MoneyInput
          key={transferCount}
          label={say("pay.give.other")}
          aria-required
          least={1}
          onAmount={form.set("amount")}
        />
        <SubmitButton className="figures">
          {typedAmount && typedAmount > 0
            ? say("pay.give.act", { amount: money(typedAmount) })
            : say("pay.give")}
        </SubmitButton>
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
