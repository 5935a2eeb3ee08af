// Online top-up in the portal: amount buttons that lead to the provider's page, and the latest payments.
import { Anchor, Button, Card, Group, SegmentedControl, SimpleGrid, Stack, Text, Title } from "@mantine/core";
import { useState } from "react";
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
import { PaymentReturnNotice, returnPollMs } from "./payment-return-notice.tsx";
import { TransferForm } from "./transfer-form.tsx";

const maxPayments = 5;

/**
 * Says whether the browser has just returned from a payment provider. It also removes the marker of that
 * return from the URL, so that a reload is not taken for another return.
 */
function consumeReturnMarker(): boolean {
  const search = new URLSearchParams(location.search);
  const paid = search.get("paid");
  if (paid === null) return false;
  history.replaceState(null, "", location.pathname);
  return paid === "back";
}

export function AddCreditSection() {
  const { say } = useWords();
  const [hasReturned] = useState(consumeReturnMarker);
  const { data } = useApi("GET /api/v1/me/payments", {
    refetchInterval: ({ state }) => hasReturned && state.data?.payments[0]?.state !== "paid" && returnPollMs,
  });
  if (!data) return null;
  const { ways, payments, coins, transfers } = data;
  const [last] = payments;
  return (
    <>
      {hasReturned && last && <PaymentReturnNotice payment={last} />}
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
    { onSuccess: ({ page }) => location.assign(page), refetch: false },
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
            <Anchor href={page} size="sm">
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
