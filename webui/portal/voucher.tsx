// Form that redeems a voucher for the signed-in user.
import { Alert, Button, TextInput } from "@mantine/core";
import { IconCircleCheck } from "@tabler/icons-react";
import { useState } from "react";
import { useIdempotentAction } from "../shared/actions.ts";
import { callApi } from "../shared/api.ts";
import { ProblemNotice } from "../shared/states.tsx";
import { useWords } from "../shared/words.tsx";

export function VoucherForm() {
  const { say, money } = useWords();
  const [code, setCode] = useState("");
  const { mutate, data, error, isPending } = useIdempotentAction(
    (typed: string, key) => callApi("POST /api/v1/me/vouchers", { body: { code: typed }, key }),
    () => setCode(""),
  );
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        mutate(code);
      }}
      style={{ display: "grid", gap: 12 }}
    >
      <TextInput
        size="md"
        label={say("voucher.code")}
        placeholder="ABCD-EFGH-JKLM"
        value={code}
        onChange={(event) => setCode(event.currentTarget.value)}
        autoComplete="off"
        autoCapitalize="characters"
        maxLength={64}
        autoFocus
      />
      <ProblemNotice error={error} />
      {data && (
        <Alert color="green" role="status" icon={<IconCircleCheck aria-hidden />}>
          {say("voucher.redeemed", { amount: money(data.amount), balance: money(data.balance) })}
        </Alert>
      )}
      <Button type="submit" size="md" loading={isPending} disabled={code.trim().length < 4}>
        {say("voucher.redeem")}
      </Button>
    </form>
  );
}
