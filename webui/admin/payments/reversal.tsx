// Takes back a user's credit after the bank reversed the payment for it. This is for cases where the box can
// no longer query the payment provider about that payment.
import { Divider } from "@mantine/core";
import type { PaymentView } from "#features/payments/routes/payments.ts";
import { useApiAction } from "#shared/actions.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot } from "#shared/forms/form.tsx";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { ReasonInput } from "../parts/inputs/reason-input.tsx";

export function PaymentReversal({
  payment: { id, amount: paid, reversed = 0 },
}: {
  readonly payment: PaymentView;
}) {
  const { say } = useWords();
  const form = useFields({ amount: (paid - reversed) as number | undefined, reason: "" });
  const { amount, reason } = form.values;
  const reverse = useApiAction("POST /api/v1/payments/{payment}/reversal", (total: number) => ({
    params: { payment: id },
    body: { total, reason },
  }));
  const isReady = amount !== undefined && amount > 0 && amount + reversed <= paid && reason.trim() !== "";
  if (reversed >= paid) return null;
  return (
    <Form
      record={id}
      action={reverse}
      isReady={isReady}
      onSubmit={() => isReady && reverse.mutate(amount + reversed)}
      gap="xs"
    >
      <Divider mb="xs" />
      <Hint>{say("payments.reverse.hint")}</Hint>
      <MoneyInput
        label={say("payments.amount")}
        first={paid - reversed}
        required
        least={1}
        most={paid - reversed}
        onAmount={form.set("amount")}
      />
      <ReasonInput {...form.bind("reason")} disabled={reverse.isPending} />
      <FormFoot label={say("payments.reverse")} variant="default" w="fit-content" row={false} />
    </Form>
  );
}
