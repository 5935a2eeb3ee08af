// Adds credit in the portal: amounts as buttons, the way to the provider's page, and what was paid lately.
import { Alert, Anchor, Button, Card, Group, SegmentedControl, Stack, Text, Title } from "@mantine/core";
import { IconCircleCheck } from "@tabler/icons-react";
import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import { Link } from "wouter";
import type { MyPaymentView } from "../../daemon/features/payments/routes/payments.ts";
import { ask } from "../shared/api.ts";
import { MoneyInput } from "../shared/money-input.tsx";
import { ProblemNotice } from "../shared/states.tsx";
import { useWords } from "../shared/words.tsx";
import { GiveCredit } from "./give-credit.tsx";

const paymentsAsked = {
  queryKey: ["me", "payments"],
  queryFn: () => ask("GET /api/v1/me/payments"),
} as const;
/** The box hears of a payment within seconds. */
const lookEveryMs = 2_000;
const shownPayments = 5;

/** Says whether the browser has just come back from a provider, and takes that out of the address: a reload is not another return. */
function takeReturn(): boolean {
  const search = new URLSearchParams(location.search);
  const paid = search.get("paid");
  if (paid === null) return false;
  history.replaceState(null, "", location.pathname);
  return paid === "back";
}

export function AddCredit() {
  const { say } = useWords();
  const [isBack] = useState(takeReturn);
  const isAwaited = (payment: MyPaymentView | undefined): boolean =>
    isBack && (payment?.state === "open" || payment?.state === "pending");
  const { data } = useQuery({
    ...paymentsAsked,
    refetchInterval: ({ state }) => (isAwaited(state.data?.payments[0]) ? lookEveryMs : false),
  });
  if (!data) return null;
  const { ways, payments, coins, transfers } = data;
  const [last] = payments;
  return (
    <>
      {isBack && last && <Back payment={last} isAwaited={isAwaited(last)} />}
      {ways.length > 0 && (
        <Card bg="var(--quoin-card)" shadow="sm" p="md" component="section" aria-label={say("pay.title")}>
          <Stack gap="sm">
            <Title order={2} size="h4">
              {say("pay.title")}
            </Title>
            <Ways ways={ways} coins={coins} />
            <Lately payments={payments.slice(0, shownPayments)} />
          </Stack>
        </Card>
      )}
      {transfers && <GiveCredit />}
    </>
  );
}

/** Thanks for a payment. What it says of the credit comes from the box, not from the address. */
function Back({ payment, isAwaited }: { readonly payment: MyPaymentView; readonly isAwaited: boolean }) {
  const { say, money } = useWords();
  const client = useQueryClient();
  const isPaid = payment.state === "paid";
  useEffect(() => {
    void ask("POST /api/v1/me/payments/return").catch(() => undefined);
  }, []);
  useEffect(() => {
    if (isPaid) void client.invalidateQueries({ queryKey: ["me"], exact: true });
  }, [isPaid, client]);
  if (!isPaid && !isAwaited) return null;
  return (
    <Alert color="green" icon={<IconCircleCheck aria-hidden />} role="status">
      {isPaid ? say("pay.came", { amount: money(payment.amount) }) : say("pay.thanks")}
    </Alert>
  );
}

interface Way {
  readonly contract: string;
  readonly title: string;
  readonly least: number;
  readonly amounts: readonly number[];
  readonly trial: boolean;
}

function Ways({ ways, coins }: { readonly ways: readonly Way[]; readonly coins: boolean }) {
  const { say, money } = useWords();
  const [chosen, choose] = useState(ways[0]?.contract);
  const [isOther, setOther] = useState(false);
  const [amount, setAmount] = useState<number>();
  const way = ways.find(({ contract }) => contract === chosen) ?? ways[0];
  const pay = useMutation({
    mutationFn: (cents: number) =>
      ask("POST /api/v1/me/payments", { body: { contract: way?.contract ?? "", amount: cents } }),
    onSuccess: ({ page }) => location.assign(page),
  });
  if (!way) return null;
  const isReady = amount !== undefined && amount >= way.least;
  return (
    <>
      {ways.length > 1 && (
        <SegmentedControl
          aria-label={say("pay.title")}
          value={way.contract}
          onChange={choose}
          data={ways.map(({ contract, title }) => ({ value: contract, label: title }))}
        />
      )}
      <Group gap="xs">
        {way.amounts.map((each) => (
          <Button
            key={each}
            className="figures"
            variant="light"
            disabled={pay.isPending}
            onClick={() => pay.mutate(each)}
          >
            {say("pay.add", { amount: money(each) })}
          </Button>
        ))}
        {!isOther && (
          <Button variant="subtle" onClick={() => setOther(true)}>
            {say("pay.other")}
          </Button>
        )}
      </Group>
      {isOther && (
        <form
          onSubmit={(event) => {
            event.preventDefault();
            if (isReady) pay.mutate(amount);
          }}
        >
          <Group align="flex-end">
            <MoneyInput flex={1} label={say("pay.other")} onAmount={setAmount} autoFocus />
            <Button type="submit" className="figures" disabled={!isReady} loading={pay.isPending}>
              {isReady ? say("pay.add", { amount: money(amount) }) : say("pay.title")}
            </Button>
          </Group>
        </form>
      )}
      <Text size="sm" c="dimmed" className="figures">
        {way.trial
          ? say("pay.trial")
          : say(coins ? "pay.less.coins" : "pay.less", { amount: money(way.least) })}
      </Text>
      <ProblemNotice error={pay.error} />
    </>
  );
}

function Lately({ payments }: { readonly payments: readonly MyPaymentView[] }) {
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
