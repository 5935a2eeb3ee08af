// Form that pays credit back in cash, at tills that allow pay-outs.
import { Group } from "@mantine/core";
import type { TillPersonView, TillView } from "#features/tills/routes.ts";
import { useApiAction } from "#shared/actions.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot, TextField } from "#shared/forms/form.tsx";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { useWords } from "#shared/languages/words.tsx";

interface Props {
  readonly till: TillView;
  readonly person: TillPersonView;
  readonly done: (sentence: string) => void;
}

export function PayOutForm({ till, person, done }: Props) {
  const { say, money } = useWords();
  const most = Math.min(person.own, person.usable?.amount ?? person.credit);
  const form = useFields({ amount: most as number | undefined, reason: "" });
  const { amount = 0, reason } = form.values;
  const payOut = useApiAction(
    "POST /api/v1/tills/{till}/payouts",
    (paid: number) => ({
      params: { till: till.name },
      body: { login: person.login, amount: paid, reason: reason.trim() },
    }),
    ({ receipt, balance }, paid) =>
      done(
        say("till.paid-out", { name: person.name, amount: money(paid), balance: money(balance), receipt }),
      ),
  );
  return (
    <Form
      action={payOut}
      isReady={amount > 0 && reason.trim() !== ""}
      onSubmit={() => payOut.mutate(amount)}
      gap="sm"
    >
      <Group gap="sm" align="end" wrap="nowrap">
        <MoneyInput
          w={150}
          label={say("admin.credit.amount")}
          first={most}
          onAmount={form.set("amount")}
          autoFocus
        />
        <TextField flex={1} label={say("admin.credit.reason")} {...form.bind("reason")} />
      </Group>
      <FormFoot label={say("till.pay-out.act", { amount: money(amount) })} size="md" row={false} />
    </Form>
  );
}
