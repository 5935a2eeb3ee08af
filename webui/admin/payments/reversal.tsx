// Takes back a user's credit after the bank reversed the payment for it. This is for cases where the box can
// no longer query the payment provider about that payment.
import { Button, Divider, Stack, Text } from "@mantine/core";
import { useForm } from "@mantine/form";
import { bindField } from "../parts/bind-field.ts";
import type { PaymentView } from "../../../daemon/features/payments/routes/payments.ts";
import { useApiAction } from "../../shared/actions.ts";
import { MoneyInput } from "../../shared/money-input.tsx";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { Allowed } from "../parts/permissions.tsx";
import { ReasonInput } from "../parts/reason-input.tsx";

export function PaymentReversal({ payment }: { readonly payment: PaymentView }) {
  return (
    <Allowed to="settings.change">
      <ReversalForm payment={payment} />
    </Allowed>
  );
}

function ReversalForm({ payment: { id, amount: paid, reversed = 0 } }: { readonly payment: PaymentView }) {
  const { say } = useWords();
  const form = useForm({ initialValues: { amount: (paid - reversed) as number | undefined, reason: "" } });
  const { amount, reason } = form.values;
  const { mutate, error, isPending } = useApiAction(
    "POST /api/v1/payments/{payment}/reversal",
    (total: number) => ({ params: { payment: id }, body: { total, reason } }),
  );
  const isReady = amount !== undefined && amount > 0 && amount + reversed <= paid && reason.trim() !== "";
  if (reversed >= paid) return null;
  return (
    <form
      onSubmit={form.onSubmit(() => {
        if (isReady) mutate(amount + reversed);
      })}
    >
      <Stack gap="xs">
        <Divider mb="xs" />
        <Text size="sm" c="dimmed">
          {say("payments.reverse.hint")}
        </Text>
        <MoneyInput
          label={say("payments.amount")}
          first={paid - reversed}
          onAmount={(value) => form.setValues({ amount: value })}
        />
        <ReasonInput {...bindField(form, "reason")} disabled={isPending} />
        <ProblemNotice error={error} />
        <Button
          type="submit"
          variant="default"
          loading={isPending}
          disabled={!isReady}
          style={{ alignSelf: "flex-start" }}
        >
          {say("payments.reverse")}
        </Button>
      </Stack>
    </form>
  );
}
