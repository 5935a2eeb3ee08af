// Page of the payments on the web: their state, the question to the provider, and the comparison with its statement.
import { Anchor, Button, Group, Stack, Text } from "@mantine/core";
import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { useMemo, useState } from "react";
import { Link } from "wouter";
import type { PaymentView } from "../../../daemon/features/payments/routes/payments.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { State, ProblemNotice } from "../../shared/states.tsx";
import { type Column, DataTable } from "../../shared/table.tsx";
import { useView } from "../../shared/table-view.ts";
import type { Tone } from "../../shared/theme.ts";
import { useWords, type Words } from "../../shared/words.tsx";
import { accountAt } from "../parts/addresses.ts";
import { Aside, type AsideControls, useBeside } from "../parts/aside.tsx";
import { Facts } from "../parts/facts.tsx";
import { Failed } from "../parts/failed.tsx";
import { PageHead } from "../parts/page-head.tsx";
import { Findings } from "./findings.tsx";
import { Reversal } from "./reversal.tsx";
import { Statement } from "./statement.tsx";

const pageSize = 1_000;
/** Ids of payments, ours and those of providers; names and amounts are shorter or have blanks. */
const referencePattern = /^[\w-]{16,255}$/;

export const tones: Readonly<Record<PaymentView["state"], Tone>> = {
  open: "waiting",
  pending: "waiting",
  paid: "ready",
  refused: "unknown",
  canceled: "unknown",
  expired: "unknown",
  doubt: "needs",
};

/** Page with the table of payments, and the open one beside it. */
export function Payments() {
  const words = useWords();
  const { say } = words;
  const [after, setAfter] = useState<string>();
  const { data, error, refetch } = useQuery({
    queryKey: ["payments", after],
    queryFn: () =>
      ask("GET /api/v1/payments", { query: { limit: pageSize, ...(after === undefined ? {} : { after }) } }),
    placeholderData: keepPreviousData,
  });
  const beside = useBeside();
  const searched = usePaymentNamed(useView().filter.trim());
  const opened = usePaymentNamed(beside.open ?? "");
  const rows = useMemo(() => (searched ? [searched] : data?.payments), [searched, data]);
  const { addressOf } = beside;
  const columns = useMemo(() => columnsIn(words, addressOf), [words, addressOf]);
  const chosen = rows?.find(({ id }) => id === beside.open) ?? opened;
  if (error && !data) return <Failed error={error} again={() => void refetch()} />;
  return (
    <Stack>
      <PageHead title={say("admin.page.payments")} hint={say("payments.hint")} />
      <Findings />
      <Statement />
      <DataTable
        name={say("admin.page.payments")}
        columns={columns}
        rows={rows}
        total={searched ? 1 : data?.total}
        keyOf={({ id }) => id}
        empty={{ title: say("payments.none"), hint: say("payments.none.hint") }}
      />
      <Group>
        {after !== undefined && (
          <Button variant="default" onClick={() => setAfter(undefined)}>
            {say("payments.newest")}
          </Button>
        )}
        {data?.next !== undefined && (
          <Button variant="default" onClick={() => setAfter(data.next)}>
            {say("payments.older")}
          </Button>
        )}
      </Group>
      <Aside
        title={chosen ? words.money(chosen.amount) : ""}
        opened={chosen !== undefined}
        close={beside.close}
      >
        {chosen && <OnePayment key={chosen.id} payment={chosen} />}
      </Aside>
    </Stack>
  );
}

/** Looks up a payment of any age where the text is shaped like an id. */
function usePaymentNamed(search: string): PaymentView | undefined {
  return useQuery({
    queryKey: ["payment", search],
    queryFn: () => ask("GET /api/v1/payments", { query: { search } }),
    enabled: referencePattern.test(search),
  }).data?.payments[0];
}

/** State of a payment, with its doubt in words. */
export function stateOf(
  { say, money }: Pick<Words, "say" | "money">,
  { state, doubt, reported, reversed, trial }: PaymentView,
): string {
  const doubts: readonly string[] = ["amount", "currency", "mode", "payment", "account"];
  return [
    say(`pay.state.${state}`),
    ...(trial ? [say("payments.trial")] : []),
    ...(doubt !== undefined && doubts.includes(doubt)
      ? [say(`payments.doubt.${doubt as "amount"}`, { amount: money(reported ?? 0) })]
      : []),
    ...(reversed ? [say("payments.reversed", { amount: money(reversed) })] : []),
  ].join(", ");
}

const columnsIn = (words: Words, addressOf: AsideControls["addressOf"]): Column<PaymentView>[] => {
  const { say, money, date, when } = words;
  return [
    {
      key: "at",
      head: say("payments.at"),
      text: ({ at }) => date(at),
      show: ({ id, at }) => (
        <Anchor component={Link} href={addressOf(id)} title={date(at)}>
          {when(at)}
        </Anchor>
      ),
      sort: ({ at }) => at,
    },
    {
      key: "person",
      head: say("payments.person"),
      text: ({ name, login }) => name || login || say("payments.payer-gone"),
    },
    {
      key: "state",
      head: say("payments.state"),
      text: (payment) => stateOf(words, payment),
      show: (payment) => <State tone={tones[payment.state]}>{stateOf(words, payment)}</State>,
    },
    { key: "provider", head: say("contracts.provider"), text: ({ provider }) => provider },
    {
      key: "id",
      head: say("payments.reference"),
      text: ({ id, reference = "" }) => `${id} ${reference}`,
      show: ({ id }) => id,
      cell: ({ id }) => id,
    },
    {
      key: "amount",
      head: say("payments.amount"),
      text: ({ amount }) => money(amount),
      sort: ({ amount }) => amount,
      cell: ({ amount }) => amount / 10_000,
      figures: true,
    },
  ];
};

function OnePayment({ payment }: { readonly payment: PaymentView }) {
  const words = useWords();
  const { say, date } = words;
  const { id, at, login, name, provider, reference, state, trial } = payment;
  const question = useAct(() => ask("POST /api/v1/payments/{payment}/question", { params: { payment: id } }));
  return (
    <Stack>
      <Facts
        facts={[
          [
            say("payments.person"),
            login === "" ? (
              say("payments.payer-gone")
            ) : (
              <Anchor key="person" component={Link} href={accountAt(login)}>
                {name}
              </Anchor>
            ),
          ],
          [say("payments.at"), date(at)],
          [say("payments.state"), stateOf(words, payment)],
          [say("contracts.provider"), provider],
          [say("payments.reference"), [id, reference].filter((part) => part !== undefined).join(" · ")],
        ]}
      />
      <Group>
        <Button variant="default" loading={question.isPending} onClick={() => question.mutate()}>
          {say("payments.ask")}
        </Button>
      </Group>
      {question.data && <Text role="status">{say("payments.asked")}</Text>}
      <ProblemNotice error={question.error} />
      {state === "paid" && !trial && <Reversal payment={payment} />}
    </Stack>
  );
}
