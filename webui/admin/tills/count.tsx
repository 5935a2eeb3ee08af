// Forms that take money out of a till: a deposit with the accountant, the count at the end of the day, and its
// correction.
import { Alert, Text } from "@mantine/core";
import { useState } from "react";
import type { TillView } from "#features/tills/routes.ts";
import { useApiAction } from "#shared/actions.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot, TextField } from "#shared/forms/form.tsx";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { payForms } from "#words/choices.ts";
import { defined } from "#words/defined.ts";

type Amounts = Partial<Record<(typeof payForms)[number], number | undefined>>;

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
    { params: { till: till.name }, body: defined(form.values) },
    close,
  );
  return (
    <Form record={till.name} action={deposit}>
      <Text>{say("till.empty.hint")}</Text>
      {payForms.map((kind, i) => (
        <MoneyInput
          key={kind}
          label={say(`till.form.${kind}`)}
          first={initialAmounts[kind] ?? 0}
          onAmount={form.set(kind)}
          data-autofocus={i === 0 || undefined}
        />
      ))}
      <FormFoot label={say("till.empty.act")} />
    </Form>
  );
}

/** Form for the amount counted in a till or a coin acceptor. It hides the expected sum until then. */
export function CountForm({ till, close }: Props) {
  const { say, money, labelled } = useWords();
  const texts = till.automatic ? "coins" : "till";
  const kinds = till.automatic ? (["cash"] as const) : payForms;
  const float = till.automatic ? 0 : (till.open?.float ?? 0);
  const form = useFields({
    amounts: {} as Amounts,
    left: "float" as number | "float" | undefined,
    topped: undefined as number | undefined,
  });
  const { amounts, topped } = form.values;
  const isSuggested = form.values.left === "float";
  const left = form.values.left === "float" ? Math.min(float, amounts.cash ?? float) : form.values.left;
  const [isConfirming, setConfirming] = useState(false);
  const counted = kinds.reduce((sum, kind) => sum + (amounts[kind] ?? 0), 0);
  const count = useApiAction(
    "POST /api/v1/tills/{till}/count",
    {
      params: { till: till.name },
      body: defined({ ...amounts, topped, left: left ?? 0 }),
    },
    { onSuccess: close, toast: () => say(`${texts}.count.done`, { amount: money(counted) }) },
  );
  const difference = counted - kinds.reduce((sum, kind) => sum + till.held[kind], topped ?? 0);
  return (
    <Form
      record={till.name}
      action={count}
      isReady={amounts.cash !== undefined}
      onSubmit={() => {
        if (difference !== 0 && !isConfirming) setConfirming(true);
        else count.mutate();
      }}
    >
      {kinds.map((kind, i) => (
        <MoneyInput
          key={kind}
          label={say(till.automatic ? "coins.counted" : `till.form.${kind}`)}
          description={kind === "cash" ? say("till.count.hint") : undefined}
          aria-required={kind === "cash"}
          least={0}
          onAmount={(amount) => {
            form.setValues({ amounts: { ...amounts, [kind]: amount } });
            setConfirming(false);
          }}
          data-autofocus={i === 0 || undefined}
        />
      ))}
      {till.automatic && (
        <MoneyInput
          label={say("coins.topped")}
          onAmount={(amount) => {
            form.setValues({ topped: amount });
            setConfirming(false);
          }}
        />
      )}
      <MoneyInput
        {...labelled(`${texts}.left`)}
        {...(isSuggested && { suggested: left ?? 0 })}
        onAmount={form.set("left")}
      />
      {isConfirming && (
        <Alert color="yellow" role="alert">
          {say(difference > 0 ? "till.too-much" : "till.missing", { amount: money(Math.abs(difference)) })}
        </Alert>
      )}
      <FormFoot label={say(isConfirming ? "till.count.sure" : `${texts}.count.act`)} />
    </Form>
  );
}

interface RecountProps extends Pick<Props, "close"> {
  readonly till: string;
  /** The id of the count's line, and what it is called. */
  readonly count: string;
  readonly name: string;
}

/** Form that corrects a mistyped till count. */
export function RecountForm({ till, count, name, close }: RecountProps) {
  const { say, money } = useWords();
  const form = useFields({ amounts: {} as Amounts, left: undefined as number | undefined, reason: "" });
  const { amounts, left, reason } = form.values;
  const counted = payForms.reduce((sum, kind) => sum + (amounts[kind] ?? 0), 0);
  const correct = useApiAction(
    "POST /api/v1/tills/{till}/count",
    { params: { till }, body: { ...defined({ ...amounts, left }), corrects: count, reason } },
    { onSuccess: close, toast: () => say("till.recount.done", { amount: money(counted) }) },
  );
  return (
    <Form
      record={[till, count]}
      action={correct}
      isReady={amounts.cash !== undefined && reason.trim() !== ""}
    >
      <Text c="dimmed">{name}</Text>
      <Text>{say("till.recount.hint")}</Text>
      {payForms.map((kind, i) => (
        <MoneyInput
          key={kind}
          label={say(`till.form.${kind}`)}
          aria-required={kind === "cash"}
          least={0}
          onAmount={(amount) => form.setValues({ amounts: { ...amounts, [kind]: amount } })}
          data-autofocus={i === 0 || undefined}
        />
      ))}
      <MoneyInput
        label={say("till.left")}
        description={say("till.recount.left.hint")}
        onAmount={form.set("left")}
      />
      <TextField label={say("admin.credit.reason")} required {...form.bind("reason")} />
      <FormFoot label={say("till.recount")} />
    </Form>
  );
}
