// Online top-up in the portal: amount buttons that lead to the provider's page, and the latest payments.
import { Anchor, Button, Card, Group, SegmentedControl, SimpleGrid, Stack, Text, Title } from "@mantine/core";
import { useEffect, useState } from "react";
import { Link } from "wouter";
import type { MyPaymentView } from "#features/payments/routes/payments.ts";
import { useApiAction } from "#shared/actions.ts";
import type { Answer } from "#shared/api.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form, SubmitButton } from "#shared/forms/form.tsx";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { findPaymentReturn, forgetPaymentReturn, leaveForProvider } from "./payment-return.ts";
import { PaymentNotice } from "./payment-return-notice.tsx";
import { TransferForm } from "./transfer-form.tsx";

const maxPayments = 5;

export function AddCreditSection() {
  const { say } = useWords();
  const [back] = useState(findPaymentReturn);
  useEffect(() => {
    if (back) forgetPaymentReturn();
  }, [back]);
  const { data } = useApi("GET /api/v1/me/payments");
  if (!data) return null;
  const { ways, payments, coins, transfers } = data;
  return (
    <>
      <PaymentNotice
        back={back}
        next={
          <Button component={Link} href={back?.from ?? "/"}>
            {say("pay.to-documents")}
          </Button>
        }
      />
      {ways.length > 0 && (
        <Card shadow="sm" component="section" aria-label={say("pay.title")}>
          <Stack gap="sm">
            <Title order={2} size="h4">
              {say("pay.title")}
            </Title>
            <TopUpForm ways={ways} coins={coins} />
            <RecentPayments payments={payments.slice(0, maxPayments)} />
          </Stack>
        </Card>
      )}
      {transfers && <TransferForm />}
    </>
  );
}

/** The link that led here has left its page in the history's state. */
const goToPay = (page: string, payment: string): void =>
  leaveForProvider(page, { payment, from: history.state?.from });

type PaymentMethod = Answer<"GET /api/v1/me/payments">["ways"][number];

function TopUpForm({ ways, coins }: { readonly ways: readonly PaymentMethod[]; readonly coins: boolean }) {
  const { say, money } = useWords();
  const form = useFields({ contract: ways[0]?.contract, amount: undefined as number | undefined });
  const { contract: selectedContract, amount } = form.values;
  const [isOther, setOther] = useState(false);
  const method = ways.find(({ contract }) => contract === selectedContract) ?? ways[0];
  const pay = useApiAction(
    "POST /api/v1/me/payments",
    (topUpAmount: number) => ({ body: { contract: method?.contract ?? "", amount: topUpAmount } }),
    { onSuccess: ({ page, payment }) => goToPay(page, payment), refetch: false },
  );
  if (!method) return null;
  const isReady = amount !== undefined && amount >= method.least;
  return (
    <>
      {ways.length === 1 && <Text size="sm">{method.title}</Text>}
      {ways.length > 1 && (
        <SegmentedControl
          aria-label={say("pay.title")}
          value={method.contract}
          onChange={form.set("contract")}
          data={ways.map(({ contract, title }) => ({ value: contract, label: title }))}
        />
      )}
      <SimpleGrid cols={{ base: 2, sm: 4 }} spacing="xs">
        {method.amounts.map((each) => (
          <Button
            key={each}
            className="figures"
            variant="light"
            px={4}
            disabled={pay.isPending}
            onClick={() => pay.mutate(each)}
          >
            {say("pay.add", { amount: money(each) })}
          </Button>
        ))}
        {!isOther && (
          <Button variant="subtle" px={4} onClick={() => setOther(true)}>
            {say("pay.other")}
          </Button>
        )}
      </SimpleGrid>
      {isOther && (
        <Form action={pay} isReady={isReady} onSubmit={() => isReady && pay.mutate(amount)}>
          <Group align="flex-end">
            <MoneyInput
              flex={1}
              label={say("pay.other")}
              aria-required
              least={method.least}
              onAmount={form.set("amount")}
              autoFocus
            />
            <SubmitButton className="figures">
              {isReady ? say("pay.add", { amount: money(amount) }) : say("pay.title")}
            </SubmitButton>
          </Group>
        </Form>
      )}
      <Hint className="figures">
        {method.trial
          ? say("pay.trial")
          : say(coins ? "pay.less.coins" : "pay.less", { amount: money(method.least) })}
      </Hint>
      <ProblemNotice error={pay.error} />
    </>
  );
}

function RecentPayments({ payments }: { readonly payments: readonly MyPaymentView[] }) {
  const { say, money, when } = useWords();
  if (payments.length === 0) return null;
  return (
    <Stack gap={4} component="section" aria-label={say("pay.lately")}>
      {payments.map(({ id, at, amount, state, page, receipt }) => (
        <Group key={id} justify="space-between" wrap="nowrap" gap="xs">
          <Text size="sm" className="figures">
            {`${money(amount)} · ${say(`pay.state.${state}`)} · ${when(at)}`}
          </Text>
          {page !== undefined && (
            <Anchor component="button" size="sm" onClick={() => goToPay(page, id)}>
              {say("pay.go-on")}
            </Anchor>
          )}
          {receipt !== undefined && (
            <Anchor component={Link} href={`/my/receipt/${encodeURIComponent(receipt)}`} size="sm">
              {say("portal.receipt")}
            </Anchor>
          )}
        </Group>
      ))}
    </Stack>
  );
}
