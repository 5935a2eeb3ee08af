// Page of users' refund requests. Each is granted or refused with a reply that the user sees.

import { Button, Group, NumberInput, Stack } from "@mantine/core";
import { useMemo } from "react";
import type { RefundRequestView } from "#features/credit/routes/refund-requests.ts";
import { useApiAction } from "#shared/actions.ts";
import { SwitchField } from "#shared/forms/choices.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { Form, SubmitButton } from "#shared/forms/form.tsx";
import { mistakeOf } from "#shared/forms/mistakes.ts";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { PageLink } from "#shared/links.tsx";
import { useApi } from "#shared/queries.ts";
import { type Column, DataTable } from "#shared/tables/table.tsx";
import { colorRangeOf, priceOfPages } from "#words/money/refund-size.ts";
import { describeDecision, isGranted } from "#words/money/refunds.ts";
import { Facts } from "../parts/facts.tsx";
import { Aside, drawerUrl, useAside } from "../parts/frame/drawer.tsx";
import { PageHead } from "../parts/frame/page-head.tsx";
import { ReasonInput } from "../parts/inputs/reason-input.tsx";
import { Allowed, usePermissions } from "../parts/permissions.tsx";
import { endedJobUrl } from "../parts/urls.ts";

export function RefundRequestsPage() {
  const { say } = useWords();
  const { data, error } = useApi("GET /api/v1/refund-requests");
  const aside = useAside();
  const selected = data?.requests.find(({ reservation }) => reservation === aside.open);
  // Open requests come first.
  const rows = useMemo(
    () =>
      data?.requests.toSorted((a, b) => Number(a.decision !== undefined) - Number(b.decision !== undefined)),
    [data],
  );
  return (
    <>
      <PageHead hint={say("refunds.hint")} />
      <Stack>
        <Allowed to="settings.change">
          <TransfersSwitch />
        </Allowed>
        <DataTable
          columns={buildColumns}
          rows={rows}
          error={error}
          keyOf={({ reservation }) => reservation}
          empty="refunds.none"
        />
      </Stack>
      <Aside title={selected?.name ?? ""} close={aside.close}>
        {selected && <RequestDetails key={selected.reservation} request={selected} done={aside.close} />}
      </Aside>
    </>
  );
}

function TransfersSwitch() {
  const { say } = useWords();
  const { data } = useApi("GET /api/v1/transfers");
  const { mutate, error } = useApiAction("PUT /api/v1/transfers", (open: boolean) => ({ body: { open } }));
  return (
    <>
      <SwitchField
        label={say("transfers.open")}
        value={data?.open ?? false}
        disabled={!data}
        change={mutate}
      />
      <ProblemNotice error={error} />
    </>
  );
}

const buildColumns = ({ say, money, language }: Words): Column<RefundRequestView>[] => [
  { key: "name", head: say("payments.person"), link: ({ reservation }) => drawerUrl(reservation) },
  { key: "at", head: say("payments.at"), time: ({ at }) => at },
  { key: "title", head: say("refunds.document") },
  {
    key: "pages",
    head: say("pay.refund.pages"),
    text: ({ pages, printed }) => say("refunds.pages", { n: pages, printed }),
  },
  { key: "reason", head: say("refunds.reason") },
  {
    key: "state",
    head: say("payments.state"),
    text: (request) => describeDecision({ language, money }, request),
    tone: toneOf,
  },
  { key: "amount", head: say("payments.amount"), amount: knownAmountOf },
];

const toneOf = ({ decision }: RefundRequestView) =>
  !decision ? "needs" : isGranted(decision) ? "ready" : "unknown";

/** The amount to refund. It is unknown for a part of a print in colour and black, until staff say which pages. */
const knownAmountOf = ({ mixed, pages, printed, amount, decision }: RefundRequestView): number | undefined =>
  decision && isGranted(decision) ? decision.amount : mixed && pages < printed ? undefined : amount;

function RequestDetails({ request, done }: DecisionProps) {
  const words = useWords();
  const { say, money } = words;
  const { job, title, pages, printed, reason, decision } = request;
  const amount = knownAmountOf(request);
  const may = usePermissions();
  const shownTitle = title || say("portal.untitled");
  return (
    <Stack>
      <Facts
        facts={[
          [
            say("refunds.document"),
            may("jobs.see") ? (
              <PageLink key="job" href={endedJobUrl(job)}>
                {shownTitle}
              </PageLink>
            ) : (
              shownTitle
            ),
          ],
          [say("pay.refund.pages"), say("refunds.pages", { n: pages, printed })],
          [say("payments.amount"), amount === undefined ? undefined : money(amount)],
          [say("refunds.reason"), reason],
          [say("payments.state"), describeDecision(words, request)],
          [say("refunds.decide.reason"), decision?.reason],
        ]}
      />
      {!decision && <DecisionForm request={request} done={done} />}
    </Stack>
  );
}

interface DecisionProps {
  readonly request: RefundRequestView;
  readonly done: () => void;
}

function DecisionForm({ request, done }: DecisionProps) {
  const { say, money } = useWords();
  const { reservation, printed, charge } = request;
  const form = useFields({
    pages: request.pages as number | string,
    color: "" as number | string,
    reason: "",
  });
  const { color, reason } = form.values;
  const decide = useApiAction(
    "PUT /api/v1/refund-requests/{reservation}",
    (award: { pages: number; colorPages?: number } | { amount: 0 }) => ({
      params: { reservation },
      body: { ...award, reason },
    }),
    done,
  );
  const { mutate, error, isPending } = decide;
  const pages = Number(form.values.pages);
  const { min, max } = charge ? colorRangeOf(charge, pages) : { min: 0, max: 0 };
  const asksColor = min < max;
  const colorPages = asksColor ? Number(color) : max;
  const isPriced = pages > 0 && !(asksColor && (color === "" || colorPages < min || colorPages > max));
  const price = charge && isPriced ? priceOfPages({ charge }, charge, pages, colorPages) : 0;
  // A refusal needs no page counts.
  const refuse = (): void =>
    reason.trim() === "" ? form.setFieldError("reason", say("home.reason.missing")) : mutate({ amount: 0 });
  return (
    <Form
      action={decide}
      record={reservation}
      isReady={isPriced}
      onSubmit={() => mutate(charge ? { pages, colorPages } : { pages })}
    >
      <NumberInput
        label={say("refunds.decide.pages")}
        {...mistakeOf(pages < 1 && say("mistake.too-small", { n: 1 }))}
        {...form.getInputProps("pages")}
        min={1}
        max={printed}
        allowDecimal={false}
      />
      {asksColor && (
        <NumberInput
          label={say("admin.job.refund.color")}
          {...form.getInputProps("color")}
          required
          min={min}
          max={max}
          allowDecimal={false}
        />
      )}
      <ReasonInput {...form.bind("reason")} disabled={isPending} />
      <ProblemNotice error={error} />
      <Group>
        <SubmitButton className="figures">
          {price > 0
            ? say("refunds.give", { amount: money(price) })
            : say("admin.job.refund.pages", { n: pages })}
        </SubmitButton>
        <Button variant="default" disabled={isPending} onClick={refuse}>
          {say("refunds.refuse")}
        </Button>
      </Group>
    </Form>
  );
}
