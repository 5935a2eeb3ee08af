// Moves a payment that went to the wrong person to the right one.
import { Stack, Text } from "@mantine/core";
import { useState } from "react";
import type { TillPersonView, TillReceiptView, TillView } from "#features/tills/routes.ts";
import { useApiAction } from "#shared/actions.ts";
import { Form, FormFoot } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { defined } from "#words/defined.ts";
import { ReasonForm } from "../parts/inputs/reason-form.tsx";
import { nameWithLogin } from "./customer-name.ts";
import { PersonSearch } from "./payment.tsx";

interface Props {
  readonly till: TillView;
  readonly receipt: TillReceiptView;
  readonly done: () => void;
}

export function MovePaymentForm({ till, receipt, done }: Props) {
  const { say, money } = useWords();
  const [person, setPerson] = useState<TillPersonView>();
  const names = {
    amount: money(receipt.amount),
    from: nameWithLogin(receipt),
    to: person ? nameWithLogin(person) : "",
  };
  const move = useApiAction(
    "POST /api/v1/tills/{till}/reversals",
    (reason: string | undefined) => ({
      params: { till: till.name },
      body: { payment: receipt.id, ...defined({ to: person?.closedId ?? person?.login, reason }) },
    }),
    { onSuccess: done, toast: () => say("till.move.done", names) },
  );
  return (
    <Stack>
      <Hint>{say("till.move.hint", names)}</Hint>
      {person ? (
        <Text fw={600}>{say("till.move.ask", names)}</Text>
      ) : (
        <PersonSearch till={till} choose={setPerson} />
      )}
      {person &&
        (receipt.undo ? (
          <Form action={move} onSubmit={() => move.mutate(undefined)}>
            <FormFoot label={say("till.move.payment")} />
          </Form>
        ) : (
          <ReasonForm
            record={receipt.id}
            label={say("admin.credit.reason")}
            submit={say("till.move.payment")}
            action={move}
          />
        ))}
    </Stack>
  );
}
