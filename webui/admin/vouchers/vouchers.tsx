// Vouchers: batches, their sheets, and cards of another program.
import { Alert, Button, Group, NumberInput, Stack, TextInput } from "@mantine/core";
import { IconDownload, IconUpload } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useMemo, useState } from "react";
import type { VoucherBatchView } from "../../../daemon/features/vouchers/routes.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { defined } from "../../shared/defined.ts";
import { MoneyInput } from "../../shared/money-input.tsx";
import { ProblemNotice } from "../../shared/states.tsx";
import { type Column, DataTable } from "../../shared/table.tsx";
import { useWords, type Words } from "../../shared/words.tsx";
import { Aside, useBeside } from "../parts/aside.tsx";
import { EndInput } from "../parts/end-input.tsx";
import { Failed } from "../parts/failed.tsx";
import { PageHead } from "../parts/page-head.tsx";
import { ImportVouchers } from "./import-vouchers.tsx";

const sheetsOf = (id: string): string => `/api/v1/vouchers/${id}/sheets`;

export function Vouchers() {
  const words = useWords();
  const { say } = words;
  const beside = useBeside();
  const { data, error, refetch } = useQuery({
    queryKey: ["vouchers"],
    queryFn: () => ask("GET /api/v1/vouchers"),
  });
  const end = useAct((batch: string) => ask("DELETE /api/v1/vouchers/{batch}", { params: { batch } }));
  const [isImporting, setImporting] = useState(false);
  const columns = useMemo(() => columnsIn(words, (batch) => end.mutate(batch)), [words, end.mutate]);
  if (error && !data) return <Failed error={error} again={() => void refetch()} />;
  return (
    <>
      <PageHead title={say("admin.page.vouchers")} hint={say("voucher.hint")}>
        <Button
          variant="default"
          leftSection={<IconUpload size={18} aria-hidden />}
          onClick={() => setImporting(true)}
        >
          {say("voucher.bring")}
        </Button>
        <Button onClick={beside.add}>{say("voucher.add")}</Button>
      </PageHead>
      <ProblemNotice error={end.error} />
      <DataTable
        name={say("admin.page.vouchers")}
        columns={columns}
        rows={data?.batches}
        keyOf={({ id }) => id}
        empty={{ title: say("voucher.none"), hint: say("voucher.none.hint") }}
      />
      <Aside title={say("voucher.add")} opened={beside.adding} close={beside.close}>
        <BatchForm />
      </Aside>
      <Aside title={say("voucher.bring")} opened={isImporting} close={() => setImporting(false)} size={560}>
        <ImportVouchers />
      </Aside>
    </>
  );
}

function BatchForm() {
  const { say } = useWords();
  const [title, setTitle] = useState("");
  const [amount, setAmount] = useState<number>();
  const [count, setCount] = useState<number | string>(20);
  const [endsAt, setEnd] = useState<number>();
  const make = useAct(() =>
    ask("POST /api/v1/vouchers", {
      body: { title: title.trim(), amount: amount ?? 0, count: Number(count), ...defined({ endsAt }) },
    }),
  );
  if (make.data)
    return (
      <Stack>
        <Alert color="green" role="status">
          {say("voucher.made", { n: make.data.batch.count })}
        </Alert>
        <Button
          component="a"
          href={sheetsOf(make.data.batch.id)}
          leftSection={<IconDownload size={18} aria-hidden />}
        >
          {say("voucher.sheets")}
        </Button>
      </Stack>
    );
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        make.mutate();
      }}
    >
      <Stack>
        <TextInput
          label={say("voucher.purpose")}
          description={say("voucher.purpose.hint")}
          value={title}
          onChange={(event) => setTitle(event.currentTarget.value)}
          maxLength={200}
          data-autofocus
        />
        <MoneyInput label={say("voucher.value")} onAmount={setAmount} />
        <NumberInput
          label={say("voucher.count")}
          value={count}
          onChange={setCount}
          min={1}
          max={5_000}
          allowDecimal={false}
        />
        <EndInput label={say("voucher.until")} change={setEnd} />
        <ProblemNotice error={make.error} />
        <Group>
          <Button type="submit" loading={make.isPending} disabled={title.trim() === "" || (amount ?? 0) <= 0}>
            {say("voucher.add")}
          </Button>
        </Group>
      </Stack>
    </form>
  );
}

function columnsIn(
  { say, money, count, when }: Words,
  end: (batch: string) => void,
): Column<VoucherBatchView>[] {
  return [
    { key: "title", head: say("voucher.purpose"), text: ({ title }) => title },
    {
      key: "amount",
      head: say("voucher.value"),
      figures: true,
      text: ({ amount }) => (amount === undefined ? say("voucher.mixed") : money(amount)),
      sort: ({ amount = 0 }) => amount,
    },
    {
      key: "used",
      head: say("voucher.used"),
      figures: true,
      text: ({ used, count: all }) => `${count(used)} / ${count(all)}`,
      sort: ({ used }) => used,
    },
    {
      key: "open",
      head: say("voucher.open"),
      figures: true,
      text: ({ open }) => money(open),
      sort: ({ open }) => open,
    },
    {
      key: "until",
      head: say("voucher.until"),
      text: ({ endsAt, ended }) => (ended ? say("voucher.ended") : endsAt === undefined ? "" : when(endsAt)),
      sort: ({ endsAt = 0 }) => endsAt,
    },
    {
      key: "acts",
      head: say("voucher.acts"),
      act: true,
      text: () => "",
      show: ({ id, ended, imported }) => (
        <Group gap="xs" wrap="nowrap" justify="flex-end">
          {!imported && !ended && (
            <Button size="xs" variant="default" component="a" href={sheetsOf(id)}>
              {say("voucher.sheets")}
            </Button>
          )}
          {!ended && (
            <Button size="xs" variant="default" onClick={() => end(id)}>
              {say("voucher.end")}
            </Button>
          )}
        </Group>
      ),
    },
  ];
}
