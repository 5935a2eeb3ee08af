// Redeems a voucher that a user brings to the desk.
import { Button, Stack, TextInput } from "@mantine/core";
import { useForm } from "@mantine/form";
import type { TillPersonView } from "../../../daemon/features/tills/routes.ts";
import { useApiAction } from "../../shared/actions.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";

interface Props {
  readonly person: TillPersonView;
  readonly done: (sentence: string) => void;
}

export function VoucherCodeForm({ person, done }: Props) {
  const { say, money } = useWords();
  const form = useForm({ initialValues: { code: "" } });
  const { code } = form.values;
  const { mutate, error, isPending } = useApiAction(
    "POST /api/v1/users/{login}/vouchers",
    (typed: string) => ({ params: { login: person.login }, body: { code: typed } }),
    ({ amount, balance }) =>
      done(
        say("voucher.redeemed-for", { name: person.name, amount: money(amount), balance: money(balance) }),
      ),
  );
  return (
    <form onSubmit={form.onSubmit(() => mutate(code))}>
      <Stack gap="sm">
        <TextInput
          size="lg"
          label={say("voucher.code")}
          placeholder="ABCD-EFGH-JKLM"
          {...form.getInputProps("code")}
          autoComplete="off"
          maxLength={64}
          autoFocus
        />
        <ProblemNotice error={error} />
        <Button type="submit" size="lg" loading={isPending} disabled={code.trim().length < 4}>
          {say("voucher.use")}
        </Button>
      </Stack>
    </form>
  );
}
