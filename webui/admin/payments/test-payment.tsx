// Leads an administrator through the real payment from which a contract learns the status that means "paid".
import { Alert, Button, Group, Stack, Text } from "@mantine/core";
import type { PaymentContractView } from "#features/payments/routes/contracts.ts";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { CheckboxField } from "#shared/forms/choices.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";

interface Props {
  readonly contract: string;
  readonly test: NonNullable<PaymentContractView["testPayment"]>;
}

export function TestPayment({ contract, test }: Props) {
  const { say, money } = useWords();
  const form = useFields({ login: "", isDebitSeen: false, isRestarting: false });
  const { isDebitSeen, isRestarting } = form.values;
  const login = form.values.login.trim();
  const step = isRestarting ? "start" : test.next;
  const amount = money(test.amount);
  const advance = useApiAction("POST /api/v1/payment-contracts/{contract}/test-payment", {
    params: { contract },
    body: { step: step ?? "start", ...(login ? { login } : {}) },
  });
  return (
    <Alert color={step ? "yellow" : "teal"} title={say("contracts.proof")} role="group" mb="md">
      <Stack gap="sm">
        <Text size="sm" role="status">
          {step
            ? say(`contracts.proof.${step}.hint`, { amount })
            : say("contracts.proof.done", { status: test.paidStatus ?? "" })}
        </Text>
        {step === "start" && <TextField label={say("contracts.proof.login")} {...form.bind("login")} />}
        {step !== "start" && test.page !== undefined && (
          <Button component="a" href={test.page} variant="default" w="fit-content">
            {say("contracts.proof.open")}
          </Button>
        )}
        {step === "debited" && (
          <CheckboxField
            label={say("contracts.proof.seen", { amount })}
            description={say("contracts.proof.seen.hint")}
            {...form.bind("isDebitSeen")}
          />
        )}
        <Group gap="xs">
          {step && (
            <ActionButton action={advance} disabled={step === "debited" && !isDebitSeen}>
              {say(`contracts.proof.${step}`)}
            </ActionButton>
          )}
          {step !== "start" && (
            <Button variant="subtle" onClick={() => form.setValues({ isRestarting: true })}>
              {say("contracts.proof.again")}
            </Button>
          )}
        </Group>
        <ProblemNotice error={advance.error} />
      </Stack>
    </Alert>
  );
}
