// Takes a payment back. It first names the receipt, because the list moves as soon as one is reversed.
import { Stack, Text } from "@mantine/core";
import type { TillReceiptView, TillView } from "#features/tills/routes.ts";
import { useApiAction } from "#shared/actions.ts";
import { Problem } from "#shared/api.ts";
import { Form, FormFoot } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { defined } from "#words/defined.ts";
import { ReasonForm } from "../parts/inputs/reason-form.tsx";
import { nameWithLogin } from "./customer-name.ts";

interface Props {
  readonly till: TillView;
  readonly receipt: TillReceiptView;
  readonly done: () => void;
}

export function UndoPaymentForm({ till, receipt, done }: Props) {
  const { say, money } = useWords();
  const names = { receipt: receipt.receipt, name: nameWithLogin(receipt), amount: money(receipt.amount) };
  const undo = useApiAction(
    "POST /api/v1/tills/{till}/reversals",
    (reason: string | undefined) => ({
      params: { till: till.name },
      body: { payment: receipt.id, ...defined({ reason }) },
    }),
    { onSuccess: done, toast: () => say("till.undo.done", names) },
  );
  const isSpent = undo.error instanceof Problem && undo.error.code === "account-limit-reached";
  return (
    <Stack>
      <Text fw={600}>{say("till.undo.ask", names)}</Text>
      {receipt.undo ? (
        <Form action={undo} onSubmit={() => undo.mutate(undefined)}>
          <FormFoot label={say("till.undo")} />
        </Form>
      ) : (
        <ReasonForm
          record={receipt.id}
          label={say("admin.credit.reason")}
          description={say("till.undo.counted", names)}
          submit={say("till.undo")}
          action={undo}
        />
      )}
      {isSpent && <Hint>{say("till.undo.spent")}</Hint>}
    </Stack>
  );
}
