// Page of the refunds that people ask for: each is decided with an answer that they read.
import { Anchor, Button, Group, NumberInput, Stack, Switch, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useMemo, useState } from "react";
import { Link } from "wouter";
import type { RefundRequestView } from "../../../daemon/features/credit/routes/refund-requests.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { withProof } from "../../shared/proof.ts";
import { State, ProblemNotice } from "../../shared/states.tsx";
import { type Column, DataTable } from "../../shared/table.tsx";
import { useWords, type Words } from "../../shared/words.tsx";
import { endedJobAt } from "../parts/addresses.ts";
import { Aside, type AsideControls, useBeside } from "../parts/aside.tsx";
import { Facts } from "../parts/facts.tsx";
import { Failed } from "../parts/failed.tsx";
import { PageHead } from "../parts/page-head.tsx";
import { Allowed } from "../parts/permissions.tsx";
import { ReasonInput } from "../parts/reason-input.tsx";

export function RefundRequests() {
  const words = useWords();
  const { say } = words;
  const { data, error, refetch } = useQuery({
    queryKey: ["refund-requests"],
    queryFn: () => ask("GET /api/v1/refund-requests"),
  });
  const beside = useBeside();
  const { addressOf } = beside;
  const columns = useMemo(() => columnsIn(words, addressOf), [words, addressOf]);
  const chosen = data?.requests.find(({ reservation }) => reservation === beside.open);
  // Open requests come first.
  const rows = useMemo(
    () =>
      data?.requests.toSorted((a, b) => Number(a.decision !== undefined) - Number(b.decision !== undefined)),
    [data],
  );
  if (error && !data) return <Failed error={error} again={() => void refetch()} />;
  return (
    <>
      <PageHead title={say("admin.page.refunds")} hint={say("refunds.hint")} />
      <Stack>
        <Allowed to="settings.change">
          <Transfers />
        </Allowed>
        <DataTable
          name={say("admin.page.refunds")}
          columns={columns}
          rows={rows}
          keyOf={({ reservation }) => reservation}
          empty={{ title: say("refunds.none"), hint: say("refunds.none.hint") }}
        />
      </Stack>
      <Aside title={chosen?.name ?? ""} opened={chosen !== undefined} close={beside.close}>
        {chosen && <Decision key={chosen.reservation} request={chosen} done={beside.close} />}
      </Aside>
    </>
  );
}

function Transfers() {
  const { say } = useWords();
  const { data } = useQuery({ queryKey: ["transfers"], queryFn: () => ask("GET /api/v1/transfers") });
  const { mutate } = useAct((open: boolean) => ask("PUT /api/v1/transfers", { body: { open } }));
  return (
    <Switch
      label={say("transfers.open")}
      checked={data?.open ?? false}
      disabled={!data}
      onChange={(event) => mutate(event.currentTarget.checked)}
    />
  );
}

const columnsIn = (
  { say, money, date, when }: Words,
  addressOf: AsideControls["addressOf"],
): Column<RefundRequestView>[] => [
  {
    key: "name",
    head: say("payments.person"),
    text: ({ name }) => name,
    show: ({ reservation, name }) => (
      <Anchor component={Link} href={addressOf(reservation)} fw={550}>
        {name}
      </Anchor>
    ),
  },
  {
    key: "at",
    head: say("payments.at"),
    text: ({ at }) => date(at),
    show: ({ at }) => <Text title={date(at)}>{when(at)}</Text>,
    sort: ({ at }) => at,
  },
  { key: "title", head: say("refunds.document"), text: ({ title }) => title },
  {
    key: "pages",
    head: say("pay.refund.pages"),
    text: ({ pages, printed }) => say("refunds.pages", { n: pages, printed }),
  },
  { key: "reason", head: say("refunds.reason"), text: ({ reason }) => reason },
  {
    key: "state",
    head: say("payments.state"),
    text: ({ decision }) => stateOf({ say, money }, decision),
    show: ({ decision }) => (
      <State tone={!decision ? "needs" : decision.amount > 0 || decision.granted ? "ready" : "unknown"}>
        {stateOf({ say, money }, decision)}
      </State>
    ),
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

const stateOf = (
  { say, money }: Pick<Words, "say" | "money">,
  decision: RefundRequestView["decision"],
): string =>
  !decision
    ? say("refunds.waiting")
    : decision.amount > 0
      ? say("refunds.given", { amount: money(decision.amount) })
      : say(decision.granted ? "refunds.given-pages" : "refunds.refused", { n: decision.pages ?? 0 });

function Decision({ request, done }: { readonly request: RefundRequestView; readonly done: () => void }) {
  const words = useWords();
  const { say, money } = words;
  const { reservation, job, title, pages: asked, printed, amount: price, reason: why, decision } = request;
  const [pages, setPages] = useState<number | string>(asked);
  const [reason, setReason] = useState("");
  const { mutate, error, isPending } = useAct(
    (given: { pages: number } | { amount: 0 }) =>
      withProof(() =>
        ask("PUT /api/v1/refund-requests/{reservation}", {
          params: { reservation },
          body: { ...given, reason },
        }),
      ),
    done,
  );
  const chosen = typeof pages === "number" ? pages : 0;
  const isAnswered = reason.trim() !== "";
  return (
    <Stack>
      <Facts
        facts={[
          [
            say("refunds.document"),
            <Anchor key="job" component={Link} href={endedJobAt(job)}>
              {title || say("portal.untitled")}
            </Anchor>,
          ],
          [say("pay.refund.pages"), say("refunds.pages", { n: asked, printed })],
          [say("payments.amount"), money(price)],
          [say("refunds.reason"), why],
          [say("payments.state"), stateOf(words, decision)],
          [say("refunds.decide.reason"), decision?.reason],
        ]}
      />
      {!decision && (
        <>
          <NumberInput
            label={say("refunds.decide.pages")}
            value={pages}
            onChange={setPages}
            min={1}
            max={printed}
            allowDecimal={false}
          />
          <ReasonInput value={reason} change={setReason} disabled={isPending} />
          <ProblemNotice error={error} />
          <Group>
            <Button
              className="figures"
              loading={isPending}
              disabled={!isAnswered || chosen < 1}
              onClick={() => mutate({ pages: chosen })}
            >
              {price === 0
                ? say("admin.job.refund.pages", { n: chosen })
                : say("refunds.give", { amount: money(Math.round((price * chosen) / Math.max(1, asked))) })}
            </Button>
            <Button
              variant="default"
              disabled={!isAnswered || isPending}
              onClick={() => mutate({ amount: 0 })}
            >
              {say("refunds.refuse")}
            </Button>
          </Group>
        </>
      )}
    </Stack>
  );
}
