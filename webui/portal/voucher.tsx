// Form that redeems a voucher for the signed-in user.
import { Alert, Button, TextInput } from "@mantine/core";
import { useForm } from "@mantine/form";
import { IconCircleCheck } from "@tabler/icons-react";
import { useApiAction } from "../shared/actions.ts";
import { ProblemNotice } from "../shared/states.tsx";
import { useWords } from "../shared/words.tsx";

export function VoucherForm() {
  const { say, money } = useWords();
  const form = useForm({ initialValues: { code: "" } });
  const { mutate, data, error, isPending } = useApiAction(
    "POST /api/v1/me/vouchers",
    (typed: string) => ({ body: { code: typed } }),
    () => form.reset(),
  );
  return (
    <form onSubmit={form.onSubmit(({ code }) => mutate(code))} style={{ display: "grid", gap: 12 }}>
      <TextInput
        size="md"
        label={say("voucher.code")}
        placeholder="ABCD-EFGH-JKLM"
        autoComplete="off"
        autoCapitalize="characters"
        maxLength={64}
        {...form.getInputProps("code")}
      />
      <ProblemNotice error={error} />
      {data && (
        <Alert color="green" role="status" icon={<IconCircleCheck aria-hidden />}>
          {say("voucher.redeemed", { amount: money(data.amount), balance: money(data.balance) })}
        </Alert>
      )}
      <Button type="submit" size="md" loading={isPending} disabled={form.values.code.trim().length < 4}>
        {say("voucher.redeem")}
      </Button>
    </form>
  );
}
