// Forms that take money out of a till: a deposit with the accountant, and the count at the end of the day.
import { Alert, Text } from "@mantine/core";
import { useState } from "react";
import type { TillView } from "../../../daemon/features/tills/routes.ts";
import { useApiAction } from "../../shared/actions.ts";
import { useFields } from "../../shared/fields.ts";
import { Form, FormFoot } from "../../shared/form.tsx";
import { MoneyInput } from "../../shared/money-input.tsx";
import { omitUndefined } from "../../shared/omit-undefined.ts";
import { useWords } from "../../shared/words.tsx";

const paymentForms = ["cash", "cheque", "card"] as const;
type Amounts = Partial<Record<(typeof paymentForms)[number], number | undefined>>;

interface Props {
  readonly till: TillView;

  readonly close: () => void;
}

/** Form that takes money out of a till for the accountant. */
export function DepositForm({ till, close }: Props) {
  const { say } = useWords();
  const initialAmounts: Amounts = { cash: till.beyond, cheque: till.held.cheque, card: till.held.card };
  const form = useFields(initialAmounts);
  const deposit = useApiAction(
    "POST /api/v1/tills/{till}/deposits",
    (body: Amounts) => ({ params: { till: till.name }, body: omitUndefined(body) }),
    close,
  );
  return (
    <Form action={deposit} onSubmit={form.onSubmit((amounts) => deposit.mutate(amounts))}>
      <Text>{say("till.empty.hint")}</Text>
      {paymentForms.map((kind, i) => (
        <MoneyInput
          key={kind}
          label={say(`till.form.${kind}`)}
          first={initialAmounts[kind] ?? 0}
          onAmount={(amount) => form.setFieldValue(kind, amount)}
          {...(i === 0 ? { "data-autofocus": true } : {})}
        />
      ))}
      <FormFoot label={say("till.empty.act")} />
    </Form>
  );
}

/** Form for the amount counted in a till. It hides the expected sum until the cashier has counted. */
export function CountForm({ till }: Pick<Props, "till">) {
  const { say, money } = useWords();
  const float = till.open?.float ?? 0;
  const form = useFields({ amounts: {} as Amounts, left: float as number | undefined });
  const { amounts, left } = form.values;
  const [isConfirming, setConfirming] = useState(false);
  const count = useApiAction(
    "POST /api/v1/tills/{till}/count",
    (body: Amounts & { left?: number | undefined }) => ({
      params: { till: till.name },
      body: omitUndefined(body),
    }),
  );
  const counted = paymentForms.reduce((sum, kind) => sum + (amounts[kind] ?? 0), 0);
  const difference = counted - paymentForms.reduce((sum, kind) => sum + till.held[kind], 0);
  const resetConfirmation = (): void => setConfirming(false);
  return (
    <Form
      action={count}
      isReady={amounts.cash !== undefined}
      onSubmit={() => {
        if (difference !== 0 && !isConfirming) setConfirming(true);
        else count.mutate({ ...amounts, left });
      }}
    >
      {paymentForms.map((kind, i) => (
        <MoneyInput
          key={kind}
          label={say(`till.form.${kind}`)}
          description={kind === "cash" ? say("till.count.hint") : undefined}
          onAmount={(amount) => {
            form.setValues({ amounts: { ...amounts, [kind]: amount } });
            resetConfirmation();
          }}
          {...(i === 0 ? { "data-autofocus": true } : {})}
        />
      ))}
      <MoneyInput
        label={say("till.left")}
        description={say("till.left.hint")}
        first={float}
        onAmount={form.set("left")}
      />
      {isConfirming && (
        <Alert color="yellow" role="alert">
          {say(difference > 0 ? "till.too-much" : "till.missing", { amount: money(Math.abs(difference)) })}
        </Alert>
      )}
      <FormFoot label={say(isConfirming ? "till.count.sure" : "till.count.act")} />
    </Form>
  );
}
