// Redeems a voucher that a user brings to the desk.
import type { TillPersonView } from "#features/tills/routes.ts";
import { useApiAction } from "#shared/actions.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { minLengthOf } from "#shared/limits.ts";

interface Props {
  readonly person: TillPersonView;
  readonly done: (sentence: string) => void;
}

export function VoucherCodeForm({ person, done }: Props) {
  const { say, money } = useWords();
  const form = useFields({ code: "" });
  const { code } = form.values;
  const redeem = useApiAction(
    "POST /api/v1/users/{login}/vouchers",
    { params: { login: person.login }, body: { code } },
    ({ amount, balance }) =>
      done(
        say("voucher.redeemed-for", { name: person.name, amount: money(amount), balance: money(balance) }),
      ),
  );
  return (
    <Form
      data-no-draft
      action={redeem}
      isReady={code.trim().length >= minLengthOf("POST /api/v1/users/{login}/vouchers", "code")}
      gap="sm"
    >
      <TextField
        size="lg"
        label={say("voucher.code")}
        placeholder="ABCD-EFGH-JKLM"
        aria-required
        minLength={minLengthOf("POST /api/v1/users/{login}/vouchers", "code")}
        {...form.bind("code")}
        autoFocus
      />
      <FormFoot label={say("voucher.use")} size="lg" row={false} />
    </Form>
  );
}
