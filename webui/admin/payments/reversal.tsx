// Takes back a user's credit after the bank reversed the payment for it. This is for cases where the box can
// no longer query the payment provider about that payment.
import { Divider } from "@mantine/core";
import { useFields } from "../../shared/fields.ts";
import { Form, FormFoot } from "../../shared/form.tsx";
import type { PaymentView } from "../../../daemon/features/payments/routes/payments.ts";
import { useApiAction } from "../../shared/actions.ts";
import { MoneyInput } from "../../shared/money-input.tsx";
import { Hint } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { ReasonInput } from "../parts/reason-input.tsx";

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
      action={reverse}
      isReady={isReady}
      onSubmit={() => isReady && reverse.mutate(amount + reversed)}
      gap="xs"
    >
      <Divider mb="xs" />
      <Hint>{say("payments.reverse.hint")}</Hint>
      <MoneyInput label={say("payments.amount")} first={paid - reversed} onAmount={form.set("amount")} />
      <ReasonInput {...form.bind("reason")} disabled={reverse.isPending} />
      <FormFoot label={say("payments.reverse")} variant="default" w="fit-content" row={false} />
    </Form>
  );
}
