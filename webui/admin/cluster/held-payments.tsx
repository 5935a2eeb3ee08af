// The payments that a box took before a token brought it back. The administrator credits or dismisses each.
import { Anchor, Button, Group, Stack, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { Link } from "wouter";
import type { HeldPaymentView } from "../../../daemon/features/cluster/routes.ts";
import { useApiAction } from "../../shared/actions.ts";
import { useFields } from "../../shared/fields.ts";
import { Form, FormFoot, TextField } from "../../shared/form.tsx";
import { Hint, ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { Section } from "../parts/section.tsx";
import { accountUrl } from "../parts/urls.ts";
import { heldPaymentsQuery } from "./queries.ts";

export function HeldPayments() {
  const { say } = useWords();
  const { data } = useQuery(heldPaymentsQuery);
  if (!data || data.count === 0) return null;
  const { payments, count } = data;
  return (
    <Section title={say("held.title")} beside={String(count)}>
      <Text>{say("held.hint")}</Text>
      {payments.map((payment) => (
        <HeldPayment key={payment.id} payment={payment} />
      ))}
      {count > payments.length && <Text c="dimmed">{say("held.more", { n: count - payments.length })}</Text>}
    </Section>
  );
}

function HeldPayment({ payment }: { readonly payment: HeldPaymentView }) {
  const { say, money, date } = useWords();
  const [isDismissing, setDismissing] = useState(false);
  const { id, payer, box, at, receipt } = payment;
  const amount = money(payment.amount);
  const name = payer ? payer.name || payer.login : say("held.unknown");
  const book = useApiAction(
    "POST /api/v1/cluster/payments/{payment}/booking",
    (payment: string) => ({ params: { payment } }),
    { toast: () => say("held.booked", { amount, name }) },
  );
  const receipts = receipt === undefined ? [] : [say("held.receipt", { receipt })];
  return (
    <Stack gap="xs" role="group" aria-label={`${amount} · ${name}`} maw={720}>
      <Group justify="space-between" gap="xs">
        <div>
          <Text fw={550}>
            <span className="figures">{amount}</span>
            {" · "}
            {payer ? (
              <Anchor component={Link} href={accountUrl(payer.login)} underline="always" inherit>
                {name}
              </Anchor>
            ) : (
              name
            )}
          </Text>
          <Hint>{[say("held.taken", { box, at: date(at) }), ...receipts].join(" · ")}</Hint>
        </div>
        {!isDismissing && (
          <Group gap="xs">
            {payer && (
              <Button variant="default" loading={book.isPending} onClick={() => book.mutate(id)}>
                {say("held.book")}
              </Button>
            )}
            <Button variant="default" onClick={() => setDismissing(true)}>
              {say("held.dismiss")}
            </Button>
          </Group>
        )}
      </Group>
      <ProblemNotice error={book.error} />
      {isDismissing && <DismissalForm payment={payment} cancel={() => setDismissing(false)} />}
    </Stack>
  );
}

function DismissalForm({
  payment,
  cancel,
}: {
  readonly payment: HeldPaymentView;
  readonly cancel: () => void;
}) {
  const { say, money } = useWords();
  const form = useFields({ reason: "" });
  const reason = form.values.reason.trim();
  const dismiss = useApiAction(
    "POST /api/v1/cluster/payments/{payment}/dismissal",
    (body: { reason: string }) => ({ params: { payment: payment.id }, body }),
    { toast: () => say("held.dismissed", { amount: money(payment.amount) }) },
  );
  return (
    <Form action={dismiss} isReady={reason !== ""} onSubmit={() => dismiss.mutate({ reason })} gap="xs">
      <TextField
        label={say("boxes.remove.reason")}
        description={say("held.dismiss.what")}
        {...form.bind("reason")}
        autoFocus
      />
      <FormFoot label={say("held.dismiss")} row={{ gap: "xs" }}>
        <Button variant="default" onClick={cancel}>
          {say("page.cancel")}
        </Button>
      </FormFoot>
    </Form>
  );
}
