// Page of the suspense account. The administrator books each row to its payer, or writes it off.
import { Button, Group, Stack, Text } from "@mantine/core";
import { useState } from "react";
import type { SuspendedRowView } from "#features/credit/routes/suspense.ts";
import { useApiAction } from "#shared/actions.ts";
import type { Body } from "#shared/api.ts";
import { useWords } from "#shared/languages/words.tsx";
import { EmptyState } from "#shared/layout/empty.tsx";
import { Hint, LoadError, ProblemNotice } from "#shared/layout/states.tsx";
import { PageLink } from "#shared/links.tsx";
import { useApi } from "#shared/queries.ts";
import { PageHead } from "../parts/frame/page-head.tsx";
import { Section } from "../parts/frame/section.tsx";
import { ReasonForm } from "../parts/inputs/reason-form.tsx";
import { accountUrl } from "../parts/urls.ts";

const clearingRoute = "POST /api/v1/ledger/suspense/clearings";

export function SuspensePage() {
  const { say, money } = useWords();
  const { data, error } = useApi("GET /api/v1/ledger/suspense", { query: {} });
  if (error && !data) return <LoadError error={error} />;
  return (
    <>
      <PageHead hint={say("suspense.hint")} />
      {data?.count === 0 && <EmptyState title={say("suspense.none")}>{say("suspense.none.hint")}</EmptyState>}
      {data && data.count > 0 && (
        <Section title={say("suspense.total", { n: data.count, amount: money(data.total) })}>
          {data.rows.map((entry) => (
            <SuspendedRow key={entry.row} entry={entry} />
          ))}
          {data.count > data.rows.length && (
            <Hint>{say("held.more", { n: data.count - data.rows.length })}</Hint>
          )}
        </Section>
      )}
    </>
  );
}

function useClearing(row: string, how: Body<typeof clearingRoute>["how"]) {
  const { say } = useWords();
  return useApiAction(clearingRoute, (reason: string) => ({ body: { row, how, reason } }), {
    toast: () => say("suspense.cleared"),
  });
}

function SuspendedRow({ entry }: { readonly entry: SuspendedRowView }) {
  const { say, money, date } = useWords();
  const [isWritingOff, setWritingOff] = useState(false);
  const { row, reason, person, payer, box, at, receipt } = entry;
  const amount = money(entry.amount);
  const isPayment = entry.amount > 0;
  const name = person?.name ?? say("held.unknown");
  const book = useClearing(row, "payer");
  const writeOff = useClearing(row, "written-off");
  const receipts = receipt === undefined ? [] : [say("held.receipt", { receipt })];
  return (
    <Stack gap="xs" role="group" aria-label={`${amount} · ${name}`}>
      <Group justify="space-between" gap="xs">
        <div>
          <Text fw={550}>
            <span className="figures">{amount}</span>
            {" · "}
            {person ? (
              <PageLink href={accountUrl(person.userId ?? person.login)} underline="always" inherit>
                {name}
              </PageLink>
            ) : (
              name
            )}
          </Text>
          <Text>{say(`suspense.why.${reason}`)}</Text>
          <Hint>{[say("held.taken", { box, at: date(at) }), ...receipts].join(" · ")}</Hint>
        </div>
        {!isWritingOff && (
          <Group gap="xs">
            {payer && (
              <Button
                variant="default"
                loading={book.isPending}
                onClick={() => book.mutate(say(isPayment ? "held.reason" : "suspense.charge.reason"))}
              >
                {isPayment ? say("held.book") : say("suspense.charge", { name: payer })}
              </Button>
            )}
            <Button variant="default" onClick={() => setWritingOff(true)}>
              {say("suspense.write-off")}
            </Button>
          </Group>
        )}
      </Group>
      <ProblemNotice error={book.error} />
      {isWritingOff && (
        <ReasonForm
          record={entry.row}
          label={say("suspense.reason")}
          description={say("suspense.write-off.what")}
          submit={say("suspense.write-off")}
          action={writeOff}
        >
          <Button variant="default" onClick={() => setWritingOff(false)}>
            {say("page.cancel")}
          </Button>
        </ReasonForm>
      )}
    </Stack>
  );
}
