// Page of the debts of guests and of people who left: the accountant records a payment, or writes a debt off.
import { Alert, Button, Group, Stack, Switch, Text, TextInput } from "@mantine/core";
import { IconCircleCheck } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useMemo, useState } from "react";
import type { DebtorView } from "../../../daemon/features/credit/routes/debts.ts";
import { useMoneyAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { Needs, ProblemNotice } from "../../shared/states.tsx";
import { type Column, DataTable } from "../../shared/table.tsx";
import { useWords, type Words } from "../../shared/words.tsx";
import { Failed } from "../parts/failed.tsx";
import { PageHead } from "../parts/page-head.tsx";

/** People in one request, as the API allows. */
const maxSettled = 200;

export function Debts() {
  const words = useWords();
  const { say, money } = words;
  const [all, setAll] = useState(false);
  const { data, error, refetch } = useQuery({
    queryKey: ["debts", all],
    queryFn: () => ask("GET /api/v1/debts", { query: { all } }),
  });
  const [selected, select] = useState<ReadonlySet<string>>(new Set());
  const columns = useMemo(() => columnsIn(words), [words]);
  if (error && !data) return <Failed error={error} again={() => void refetch()} />;
  const chosen = (data?.people ?? []).filter(({ id }) => selected.has(id)).slice(0, maxSettled);
  return (
    <>
      <PageHead title={say("admin.page.debts")} hint={say("debts.hint")} />
      <Stack>
        <Group justify="space-between">
          <Switch
            label={say("debts.all")}
            checked={all}
            onChange={(event) => setAll(event.currentTarget.checked)}
          />
          {data && data.count > 0 && (
            <Text className="figures">
              {say("debts.total", { n: data.count, amount: money(data.total) })}
            </Text>
          )}
        </Group>
        <Settlement chosen={chosen} done={() => select(new Set())} />
        <DataTable
          name={say("admin.page.debts")}
          columns={columns}
          rows={data?.people}
          keyOf={({ id }) => id}
          selection={{
            selected,
            select,
            label: (id) => data?.people.find((debtor) => debtor.id === id)?.name ?? id,
          }}
          empty={{ title: say("debts.none"), hint: say("debts.none.hint") }}
        />
      </Stack>
    </>
  );
}

interface SettlementRequest {
  readonly people: { id: string; amount: number }[];
  readonly how: "paid" | "written-off";
  readonly reason: string;
}

function Settlement({ chosen, done }: { readonly chosen: readonly DebtorView[]; readonly done: () => void }) {
  const { say, money } = useWords();
  const [reason, setReason] = useState("");
  const [result, setResult] = useState<string>();
  const { mutate, data, error, isPending } = useMoneyAct(
    (body: SettlementRequest, key) => ask("POST /api/v1/debts/settlements", { body, key }),
    ({ settled, amount }, { how }) => {
      setResult(settled > 0 ? say(`debts.${how}.done`, { amount: money(amount) }) : undefined);
      setReason("");
      done();
    },
  );
  const people = chosen.map(({ id, amount }) => ({ id, amount }));
  const amount = money(people.reduce((sum, person) => sum + person.amount, 0));
  const disabled = isPending || reason.trim() === "";
  return (
    <>
      {people.length > 0 && (
        <Group align="flex-end">
          <TextInput
            flex="1 1 220px"
            label={say("debts.reason")}
            value={reason}
            onChange={(event) => setReason(event.currentTarget.value)}
            maxLength={200}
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
      {result !== undefined && (
        <Alert color="green" icon={<IconCircleCheck aria-hidden />} role="status">
          {result}
        </Alert>
      )}
      {data?.failed.map((each) => (
        <Needs key={each.name}>{say("payouts.failed", each)}</Needs>
      ))}
    </>
  );
}

const columnsIn = ({ say, money }: Words): Column<DebtorView>[] => [
  { key: "name", head: say("payments.person"), text: ({ name }) => name },
  { key: "login", head: say("sign-in.login"), text: ({ login }) => login },
  { key: "department", head: say("admin.account.department"), text: ({ department = "" }) => department },
  {
    key: "standing",
    head: say("debts.standing"),
    text: ({ standing, limited }) =>
      `${say(`debts.standing.${standing}`)}${limited ? "" : ` · ${say("portal.unlimited")}`}`,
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
