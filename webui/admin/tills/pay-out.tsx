// Form that pays credit back in cash, at tills that allow pay-outs.
import { Button, Group, Stack, TextInput } from "@mantine/core";
import { useForm } from "@mantine/form";
import type { TillPersonView, TillView } from "../../../daemon/features/tills/routes.ts";
import { useApiAction } from "../../shared/actions.ts";
import { MoneyInput } from "../../shared/money-input.tsx";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";

interface Props {
  readonly till: TillView;
  readonly person: TillPersonView;
  readonly done: (sentence: string) => void;
}

export function PayOutForm({ till, person, done }: Props) {
  const { say, money } = useWords();
  const form = useForm({
    initialValues: { amount: Math.min(person.own, person.spendable) as number | undefined, reason: "" },
  });
  const { amount, reason } = form.values;
  const { mutate, error, isPending } = useApiAction(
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
    <form
      onSubmit={form.onSubmit(() => {
        if (ready) mutate(amount);
      })}
    >
      <Stack gap="sm">
        <Group gap="sm" align="end" wrap="nowrap">
          <MoneyInput
            w={150}
            label={say("admin.credit.amount")}
            first={Math.min(person.own, person.spendable)}
            onAmount={(value) => form.setValues({ amount: value })}
            autoFocus
          />
          <TextInput
            flex={1}
            label={say("admin.credit.reason")}
            {...form.getInputProps("reason")}
            maxLength={200}
          />
        </Group>
        <ProblemNotice error={error} />
        <Button type="submit" size="md" loading={isPending} disabled={!ready}>
          {say("till.pay-out.act", { amount: money(amount ?? 0) })}
        </Button>
      </Stack>
    </form>
  );
}
