// Lists online payments that no box could enter in the ledger, with a form in which an administrator resolves
// each.
import { Divider, Radio, Stack, Table, Text, Title } from "@mantine/core";
import { useState } from "react";
import type { PaymentFindingView } from "#features/payments/routes/payment-findings.ts";
import { useApiAction } from "#shared/actions.ts";
import { CheckboxField } from "#shared/forms/choices.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot, TextField } from "#shared/forms/form.tsx";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { ProblemNotice, StatusBadge } from "#shared/layout/states.tsx";
import { SteadyRows } from "#shared/layout/steady-rows.tsx";
import { PageLink } from "#shared/links.tsx";
import { useApi } from "#shared/queries.ts";
import classes from "#shared/tables/table.module.css";
import { Facts } from "../parts/facts.tsx";
import { Aside, useAside } from "../parts/frame/drawer.tsx";
import { ReasonInput } from "../parts/inputs/reason-input.tsx";
import { AtMainBox } from "../parts/main-box.tsx";
import { Allowed } from "../parts/permissions.tsx";

/** Only this many of the oldest unresolved payments are shown; newer ones appear as these are resolved. */
const maxShown = 20;

const formatFindingAmount = (
  { say, money }: Words,
  { amount, reversed, detail = "" }: PaymentFindingView,
): string =>
  amount === undefined
    ? detail
    : [money(amount), ...(reversed ? [say("payments.reversed", { amount: money(reversed) })] : [])].join(
        ", ",
      );

export function PaymentFindings() {
  const words = useWords();
  const { say, when, date } = words;
  const aside = useAside();
  const [outcome, setOutcome] = useState<string>();
  const { data, error } = useApi("GET /api/v1/payment-findings", { query: { limit: maxShown } });
  const selected = data?.findings.find(({ id }) => id === aside.open);
  const showOutcome = (text: string): void => {
    setOutcome(text);
    aside.close();
  };
  return (
    <>
      <ProblemNotice error={error} />
      {outcome && <Text role="status">{outcome}</Text>}
      {data && data.total > 0 && (
        <Stack gap="xs">
          <Title order={2} size="h4">{`${say("payments.findings")} (${data.total})`}</Title>
          <Table className={classes.frame} aria-label={say("payments.findings")}>
            <SteadyRows as="tbody">
              {data.findings.map((finding) => (
                <Table.Tr key={finding.id}>
                  <Table.Td>
                    <StatusBadge tone="needs">{say(`payments.finding.${finding.kind}`)}</StatusBadge>
                  </Table.Td>
                  <Table.Td title={date(finding.at)}>
                    {[when(finding.at), finding.userName ?? finding.login].filter(Boolean).join(" · ")}
                  </Table.Td>
                  <Table.Td ta="right" className="figures">
                    {formatFindingAmount(words, finding)}
                  </Table.Td>
                  <Table.Td ta="right">
                    <PageLink href={aside.addressOf(finding.id)}>{say("payments.findings.open")}</PageLink>
                  </Table.Td>
                </Table.Tr>
              ))}
            </SteadyRows>
          </Table>
        </Stack>
      )}
      <Aside title={selected ? say(`payments.finding.${selected.kind}`) : ""} close={aside.close}>
        {selected && <FindingDetails key={selected.id} finding={selected} onSettled={showOutcome} />}
      </Aside>
    </>
  );
}

interface FindingProps {
  readonly finding: PaymentFindingView;
  readonly onSettled: (outcome: string) => void;
}

function FindingDetails({ finding, onSettled }: FindingProps) {
  const words = useWords();
  const { say, date } = words;
  const { kind, at, contract, login, amount, payment, reference } = finding;
  const facts: [string, string][] = [
    [say("payments.at"), date(at)],
    [
      say(amount === undefined ? "payments.finding.detail" : "payments.amount"),
      formatFindingAmount(words, finding),
    ],
    [say("payments.state"), kind === "status" ? (finding.detail ?? "") : ""],
    [say("payments.person"), finding.userName ?? login ?? ""],
    [say("payments.finding.contract"), contract],
    [say("payments.reference"), [payment, reference].filter(Boolean).join(" · ")],
  ];
  return (
    <Stack>
      <Text>{say(`payments.finding.${kind}.hint`)}</Text>
      <Facts facts={facts} />
      <Allowed to="settings.change">
        <SettlementForm finding={finding} onSettled={onSettled} />
      </Allowed>
    </Stack>
  );
}

function SettlementForm({ finding, onSettled }: FindingProps) {
  const { say } = useWords();
  const form = useFields({
    isCredit: finding.creditable && finding.kind !== "status",
    unpaid: false,
    login: finding.login ?? "",
    amount: finding.amount,
    reason: "",
  });
  const { isCredit, login, amount, unpaid, reason } = form.values;
  // For a reinstated payment (one whose reversal was undone), the administrator cannot choose the amount to
  // credit. The amount is the difference between the box's total and the payment provider's total. The credit
  // can go only to the original payer.
  const isFixed = finding.kind === "reinstated";
  const credit = isCredit
    ? { login: login.trim(), ...(isFixed || amount === undefined ? {} : { amount }) }
    : unpaid
      ? { unpaid }
      : {};
  const name = (login.trim() === finding.login && finding.userName) || login;
  const request = { params: { finding: finding.id }, body: { reason, ...credit } };
  const settle = useApiAction("POST /api/v1/payment-findings/{finding}/settlement", request, () =>
    onSettled(isCredit ? say("payments.settle.credited", { login: name }) : say("payments.settle.dismissed")),
  );
  const isReady = reason.trim() !== "" && (!isCredit || (login.trim() !== "" && (amount ?? 0) > 0));
  return (
    <Form record={finding.id} action={settle} isReady={isReady} gap="xs">
      <Divider mb="xs" />
      <AtMainBox act="approval" />
      {finding.creditable && (
        <Radio.Group
          label={say("payments.settle.how")}
          value={String(isCredit)}
          onChange={(value) => form.setValues({ isCredit: value === "true" })}
        >
          <Radio mt="xs" value="true" label={say("payments.settle.credit")} />
          <Radio mt="xs" value="false" label={say("payments.settle.dismiss")} />
        </Radio.Group>
      )}
      <Stack gap="xs" display={isCredit && !isFixed ? "flex" : "none"}>
        <TextField label={say("payments.settle.login")} aria-required {...form.bind("login")} />
        <MoneyInput
          label={say("payments.amount")}
          first={finding.amount || undefined}
          required
          least={1}
          onAmount={form.set("amount")}
        />
      </Stack>
      {finding.learnable && !isCredit && (
        <CheckboxField label={say("payments.settle.unpaid")} {...form.bind("unpaid")} />
      )}
      <ReasonInput {...form.bind("reason")} disabled={settle.isPending} />
      <FormFoot
        label={say(isCredit ? "payments.settle.credit" : "payments.settle.dismiss")}
        w="fit-content"
        row={false}
      />
    </Form>
  );
}
