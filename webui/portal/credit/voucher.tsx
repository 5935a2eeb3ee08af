// Form that redeems a voucher for the signed-in user.
import { useApiAction } from "#shared/actions.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form, SubmitButton, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice, SuccessAlert } from "#shared/layout/states.tsx";
import { minLengthOf } from "#shared/limits.ts";

export function VoucherForm() {
  const { say, money } = useWords();
  const form = useFields({ code: "" });
  const redeem = useApiAction("POST /api/v1/me/vouchers", { body: form.values }, () => form.reset());
  const { data } = redeem;
  return (
    <Form
      action={redeem}
      isReady={form.values.code.trim().length >= minLengthOf("POST /api/v1/me/vouchers", "code")}
      gap="sm"
    >
      <TextField
        size="md"
        label={say("voucher.code")}
        placeholder="ABCD-EFGH-JKLM"
        autoCapitalize="characters"
        aria-required
        minLength={minLengthOf("POST /api/v1/me/vouchers", "code")}
        {...form.bind("code")}
      />
      <ProblemNotice error={redeem.error} />
      {data && (
        <SuccessAlert>
          {say("voucher.redeemed", { amount: money(data.amount), balance: money(data.balance) })}
        </SuccessAlert>
      )}
      <SubmitButton size="md">{say("voucher.redeem")}</SubmitButton>
    </Form>
  );
}
