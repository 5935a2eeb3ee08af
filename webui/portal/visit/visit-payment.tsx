// Payment options for a visitor without an account: by card on a provider's page, or with a voucher.
import { Button, Stack, Text } from "@mantine/core";
import { useState } from "react";
import { useApiAction } from "#shared/actions.ts";
import type { Body } from "#shared/api.ts";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { findPaymentReturn, leaveForProvider } from "../credit/payment-return.ts";
import { PaymentNotice } from "../credit/payment-return-notice.tsx";
import { VoucherForm } from "../credit/voucher.tsx";

export function VisitPayment({ missing }: { readonly missing: number }) {
  const { say, money } = useWords();
  const [back] = useState(findPaymentReturn);
  const [hasVoucher, setVoucher] = useState(false);
  const { data } = useApi("GET /api/v1/me/payments");
  const pay = useApiAction(
    "POST /api/v1/me/payments",
    (body: Body<"POST /api/v1/me/payments">) => ({ body }),
    { onSuccess: ({ page, payment }) => leaveForProvider(page, { payment, isVisit: true }), refetch: false },
  );
  const ways = data?.ways ?? [];
  const minPayment = Math.max(missing, Math.min(...ways.map((way) => way.least)));
  return (
    <Stack gap="sm">
      <PaymentNotice back={back} />
      {ways.map(({ contract, title, least: providerMinimum, refunds }) => {
        const amount = Math.max(missing, providerMinimum);
        return (
          <Stack key={contract} gap={4}>
            <Button size="lg" loading={pay.isPending} onClick={() => pay.mutate({ contract, amount })}>
              {`${say("visit.pay", { amount: money(amount) })}${ways.length > 1 ? ` · ${title}` : ""}`}
            </Button>
            <Text size="sm">{say(refunds ? "visit.rest.card" : "visit.rest.voucher")}</Text>
          </Stack>
        );
      })}
      {ways.length > 0 && minPayment > missing && (
        <Text size="sm">{say("visit.pay.least", { amount: money(minPayment) })}</Text>
      )}
      <ProblemNotice error={pay.error} />
      <Button variant="default" size="lg" aria-expanded={hasVoucher} onClick={() => setVoucher(!hasVoucher)}>
        {say("visit.voucher")}
      </Button>
      {hasVoucher && <VoucherForm />}
    </Stack>
  );
}
