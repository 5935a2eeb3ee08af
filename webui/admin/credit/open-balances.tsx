// The pages on which the accountant settles open balances: what people owe, and what is owed to those who left.
import { Button, Divider, Group, Stack, Text } from "@mantine/core";
import { useState } from "react";
import type { DebtorView } from "#features/credit/routes/debts.ts";
import { useApiAction } from "#shared/actions.ts";
import { useAddressParams } from "#shared/address.ts";
import type { Body } from "#shared/api.ts";
import { SwitchField } from "#shared/forms/choices.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { type Bound, Form, SubmitButton, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ErrorAlert, ProblemNotice, SuccessAlert } from "#shared/layout/states.tsx";
import { maxItemsOf, maxLengthOf } from "#shared/limits.ts";
import { useApi } from "#shared/queries.ts";
import { type Column, DataTable, type TableProps } from "#shared/tables/table.tsx";
import { PageHead } from "../parts/frame/page-head.tsx";
import { Section } from "../parts/frame/section.tsx";
import { AtMainBox } from "../parts/main-box.tsx";
import { Allowed } from "../parts/permissions.tsx";
import { LeaverCashSection } from "../tills/pay-out.tsx";

const maxSettled = maxItemsOf("POST /api/v1/debts/settlements", "people");

export function DebtsPage() {
  const { say, money } = useWords();
  const [includesAll, setIncludesAll] = useState(true);
  const { data, error } = useApi("GET /api/v1/debts", { query: { all: includesAll } });
  const [selected, setSelected] = useState<ReadonlySet<string>>(new Set());
  const selectedDebtors = (data?.people ?? []).filter(({ id }) => selected.has(id)).slice(0, maxSettled);
  return (
    <>
      <PageHead hint={say("debts.hint")} />
      <Stack>
        <Group justify="space-between">
          <SwitchField label={say("debts.all")} value={includesAll} change={setIncludesAll} />
          {data && data.count > 0 && (
            <Text className="figures">
              {say("debts.total", { n: data.count, amount: money(data.total) })}
            </Text>
          )}
        </Group>
        <SettlementForm chosen={selectedDebtors} done={() => setSelected(new Set())} />
        <PeopleTable
          rows={data?.people}
          error={error}
          value={selected}
          change={setSelected}
          empty="debts.none"
          standingOf={({ standing, limited }) =>
            `${say(`debts.standing.${standing}`)}${limited ? "" : ` · ${say("portal.unlimited")}`}`
          }
        />
      </Stack>
    </>
  );
}

function SettlementForm({
  chosen,
  done,
}: {
  readonly chosen: readonly DebtorView[];
  readonly done: () => void;
}) {
  const { say, money } = useWords();
  const form = useFields({ reason: "" });
  const { reason } = form.values;
  const [result, setResult] = useState<string>();
  const { mutate, data, error, isPending } = useApiAction(
    "POST /api/v1/debts/settlements",
    (body: Body<"POST /api/v1/debts/settlements">) => ({ body }),
    ({ settled, amount }, { how }) => {
      setResult(settled > 0 ? say(`debts.${how}.done`, { amount: money(amount) }) : undefined);
      form.setValues({ reason: "" });
      done();
    },
  );
  const people = chosen.map(({ id, amount }) => ({ id, amount }));
  const amount = money(people.reduce((sum, person) => sum + person.amount, 0));
  const disabled = isPending || reason.trim() === "";
  return (
    <>
      {people.length > 0 && <AtMainBox act="approval" />}
      {people.length > 0 && (
        <Group align="flex-end">
          <TextField
            flex="1 1 220px"
            label={say("debts.reason")}
            {...form.bind("reason")}
            maxLength={maxLengthOf("POST /api/v1/debts/settlements", "reason")}
          />
          <Button
            className="figures"
            disabled={disabled}
            onClick={() => mutate({ people, how: "paid", reason })}
          >
            {say("debts.paid.act", { amount })}
          </Button>
          <Button
            className="figures"
            variant="default"
            disabled={disabled}
            onClick={() => mutate({ people, how: "written-off", reason })}
          >
            {say("debts.written-off.act", { amount })}
          </Button>
        </Group>
      )}
      <ProblemNotice error={error} />
      {result !== undefined && <SuccessAlert>{result}</SuccessAlert>}
      {data?.failed.map((each) => (
        <ErrorAlert key={each.name}>{say("payouts.failed", each)}</ErrorAlert>
      ))}
    </>
  );
}

export function PayOutsPage() {
  const { say, money } = useWords();
  const { data, error } = useApi("GET /api/v1/pay-outs");
  const { params } = useAddressParams();
  const [selected, setSelected] = useState<ReadonlySet<string>>(new Set(params.getAll("person")));
  const form = useFields({ reference: "" });
  const { reference } = form.values;
  const selectedPeople = (data?.people ?? []).filter(({ id }) => selected.has(id));
  const only = selectedPeople.length === 1 ? selectedPeople[0] : undefined;
  const total = selectedPeople.reduce((sum, { amount }) => sum + amount, 0);
  const pay = useApiAction(
    "POST /api/v1/pay-outs",
    (people: { id: string; amount: number }[]) => ({ body: { people, reference } }),
    () => {
      setSelected(new Set());
      form.setValues({ reference: "" });
    },
  );
  return (
    <>
      <PageHead hint={say("payouts.hint")} />
      <Stack>
        {selectedPeople.length > 0 && (
          <Section title={say("payouts.transfer")}>
            <Form
              action={pay}
              isReady={reference.trim() !== ""}
              onSubmit={() => pay.mutate(selectedPeople.map(({ id, amount }) => ({ id, amount })))}
            >
              <Group align="flex-end">
                <TextField
                  flex="1 1 220px"
                  label={say("payouts.reference")}
                  aria-required
                  {...form.bind("reference")}
                />
                <SubmitButton className="figures">
                  {say("payouts.act", { amount: money(total) })}
                </SubmitButton>
              </Group>
            </Form>
          </Section>
        )}
        {only && (
          <Allowed to="money.refund">
            <LeaverCashSection key={only.id} id={only.id} name={only.name} amount={only.amount} />
          </Allowed>
        )}
        {selectedPeople.length > 0 && <Divider />}
        <ProblemNotice error={pay.error} />
        {pay.data && pay.data.paid > 0 && (
          <SuccessAlert>
            {say("payouts.done", { n: pay.data.paid, amount: money(pay.data.amount) })}
          </SuccessAlert>
        )}
        {pay.data?.failed.map((each) => (
          <ErrorAlert key={each.name}>{say("payouts.failed", each)}</ErrorAlert>
        ))}
        <PeopleTable
          rows={data?.people}
          error={error}
          value={selected}
          change={setSelected}
          empty="payouts.none"
        />
      </Stack>
    </>
  );
}

type Person = Pick<DebtorView, "id" | "name" | "login" | "department" | "amount">;

interface PeopleTableProps<Row>
  extends Pick<TableProps<Row>, "rows" | "error" | "empty">,
    Bound<ReadonlySet<string>> {
  readonly standingOf?: (row: Row) => string;
}

/** People with an amount each. Its value is the ids of those who are ticked. */
function PeopleTable<Row extends Person>({ value, change, standingOf, ...table }: PeopleTableProps<Row>) {
  const { say } = useWords();
  const columns: Column<Row>[] = [
    { key: "name", head: say("payments.person"), text: ({ name }) => name },
    { key: "login", head: say("sign-in.login"), text: ({ login }) => login },
    { key: "department", head: say("admin.account.department"), text: (row) => row.department ?? "" },
    ...(standingOf ? [{ key: "standing", head: say("debts.standing"), text: standingOf }] : []),
    { key: "amount", head: say("payments.amount"), amount: ({ amount }) => amount },
  ];
  return (
    <DataTable
      {...table}
      columns={columns}
      keyOf={({ id }) => id}
      selection={{ selected: value, select: change, label: ({ name }) => name }}
    />
  );
}
