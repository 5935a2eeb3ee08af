// Page that lists former users' remaining credit. The accountant records each repayment with its reference.
import { Group, Stack } from "@mantine/core";
import { useState } from "react";
import type { LeaverView } from "../../../daemon/features/credit/routes/pay-outs.ts";
import { useApiAction } from "../../shared/actions.ts";
import { useFields } from "../../shared/fields.ts";
import { Form, SubmitButton, TextField } from "../../shared/form.tsx";
import { useApi } from "../../shared/queries.ts";
import { ErrorAlert, LoadError, ProblemNotice, SuccessAlert } from "../../shared/states.tsx";
import { type Column, DataTable } from "../../shared/table.tsx";
import { useWords, type Words } from "../../shared/words.tsx";
import { PageHead } from "../parts/page-head.tsx";

export function PayOutsPage() {
  const { say, money } = useWords();
  const { data, error } = useApi("GET /api/v1/pay-outs");
  const [selected, setSelected] = useState<ReadonlySet<string>>(new Set());
  const form = useFields({ reference: "" });
  const { reference } = form.values;
  const selectedPeople = (data?.people ?? []).filter(({ id }) => selected.has(id));
  const total = selectedPeople.reduce((sum, { amount }) => sum + amount, 0);
  const pay = useApiAction(
    "POST /api/v1/pay-outs",
    (people: { id: string; amount: number }[]) => ({ body: { people, reference } }),
    () => {
      setSelected(new Set());
      form.setValues({ reference: "" });
    },
  );
  if (error && !data) return <LoadError error={error} />;
  return (
    <>
      <PageHead title={say("admin.page.pay-outs")} hint={say("payouts.hint")} />
      <Stack>
        {selectedPeople.length > 0 && (
          <Form
            action={pay}
            isReady={reference.trim() !== ""}
            onSubmit={() => pay.mutate(selectedPeople.map(({ id, amount }) => ({ id, amount })))}
          >
            <Group align="flex-end">
              <TextField flex="1 1 220px" label={say("payouts.reference")} {...form.bind("reference")} />
              <SubmitButton className="figures">{say("payouts.act", { amount: money(total) })}</SubmitButton>
            </Group>
          </Form>
        )}
        <ProblemNotice error={pay.error} />
        {pay.data && pay.data.paid > 0 && (
          <SuccessAlert>
            {say("payouts.done", { n: pay.data.paid, amount: money(pay.data.amount) })}
          </SuccessAlert>
        )}
        {pay.data?.failed.map((each) => (
          <ErrorAlert key={each.name}>{say("payouts.failed", each)}</ErrorAlert>
        ))}
        <DataTable
          name={say("admin.page.pay-outs")}
          columns={buildColumns}
          rows={data?.people}
          keyOf={({ id }) => id}
          selection={{
            selected,
            select: setSelected,
            label: (id) => data?.people.find((leaver) => leaver.id === id)?.name ?? id,
          }}
          empty={{ title: say("payouts.none"), hint: say("payouts.none.hint") }}
        />
      </Stack>
    </>
  );
}

const buildColumns = ({ say }: Words): Column<LeaverView>[] => [
  { key: "name", head: say("payments.person") },
  { key: "login", head: say("sign-in.login") },
  { key: "department", head: say("admin.account.department") },
  { key: "amount", head: say("payments.amount"), amount: ({ amount }) => amount },
];
