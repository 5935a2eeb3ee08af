// Form that pays credit back in cash, at tills that allow pay-outs.
import { Group } from "@mantine/core";
import type { TillPersonView, TillView } from "../../../daemon/features/tills/routes.ts";
import { useApiAction } from "../../shared/actions.ts";
import { useFields } from "../../shared/fields.ts";
import { Form, FormFoot, TextField } from "../../shared/form.tsx";
import { MoneyInput } from "../../shared/money-input.tsx";
import { useWords } from "../../shared/words.tsx";

interface Props {
  readonly till: TillView;
  readonly person: TillPersonView;
  readonly done: (sentence: string) => void;
}

export function PayOutForm({ till, person, done }: Props) {
  const { say, money } = useWords();
  const form = useFields({
    amount: Math.min(person.own, person.spendable) as number | undefined,
    reason: "",
  });
  const { amount, reason } = form.values;
  const payOut = useApiAction(
    "POST /api/v1/tills/{till}/payouts",
    (paidAmount: number) => ({
      params: { till: till.name },
      body: { login: person.login, amount: paidAmount, reason: reason.trim() },
    }),
    ({ receipt, balance }, paidAmount) =>
      done(
        say("till.paid-out", {
          name: person.name,
          amount: money(paidAmount),
          balance: money(balance),
          receipt,
        }),
      ),
  );
  const ready = amount !== undefined && amount > 0 && reason.trim() !== "";
  return (
    <Form action={payOut} isReady={ready} onSubmit={() => ready && payOut.mutate(amount)} gap="sm">
      <Group gap="sm" align="end" wrap="nowrap">
        <MoneyInput
          w={150}
          label={say("admin.credit.amount")}
          first={Math.min(person.own, person.spendable)}
          onAmount={form.set("amount")}
          autoFocus
        />
        <TextField flex={1} label={say("admin.credit.reason")} {...form.bind("reason")} />
      </Group>
      <FormFoot label={say("till.pay-out.act", { amount: money(amount ?? 0) })} size="md" row={false} />
    </Form>
  );
}
