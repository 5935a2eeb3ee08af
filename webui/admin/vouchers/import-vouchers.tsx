// Imports the vouchers of another program: checked column by column, with their sums, before any card counts.
import { Alert, Button, Group, Select, Stack, Table } from "@mantine/core";
import { useMutation } from "@tanstack/react-query";
import type { Contract } from "../../../daemon/contract.ts";
import type { ClientAnswer } from "../../../daemon/http/route.ts";
import type { VoucherFieldName, VoucherListPreview } from "../../../daemon/features/vouchers/routes.ts";
import { useState } from "react";
import { useAct } from "../../shared/act.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { BringList, sendList } from "../parts/bring-list.tsx";
import { ListColumns, RefusedRows } from "../parts/list-preview.tsx";

const fields = ["code", "amount", "ends", "used", "usedBy"] as const satisfies readonly VoucherFieldName[];
const dateOrders = ["list", "day-first", "month-first"] as const;

interface ListChoices {
  readonly file: Blob;
  readonly columns?: string;
  readonly dates: string;
}

type ImportedBatch = ClientAnswer<Contract["POST /api/v1/vouchers/file"]>;

const send = (to: string, { file, columns, dates }: ListChoices): Promise<unknown> =>
  sendList(to, file, {
    ...(columns === undefined ? {} : { columns }),
    ...(dates === "list" ? {} : { dates }),
  });

export function ImportVouchers() {
  const { say } = useWords();
  const [read, setRead] = useState<{ readonly choices: ListChoices; readonly preview: VoucherListPreview }>();
  const look = useMutation({
    mutationFn: async (choices: ListChoices) =>
      setRead({ choices, preview: (await send("/api/v1/vouchers/preview", choices)) as VoucherListPreview }),
  });
  const bring = useAct(
    async (choices: ListChoices) => (await send("/api/v1/vouchers/file", choices)) as ImportedBatch,
  );
  if (bring.data)
    return (
      <Alert color="green" role="status">
        {say("voucher.brought", { n: bring.data.batch.count })}
      </Alert>
    );
  if (!read)
    return (
      <Stack>
        <BringList bring={(file) => look.mutate({ file, dates: "list" })} />
        <ProblemNotice error={look.error} />
      </Stack>
    );
  const { choices, preview } = read;
  return (
    <Stack>
      <ListColumns
        columns={preview.columns}
        fields={fields}
        labelOf={(field) => say(`import.voucher.${field}`)}
        choose={(chosen) => look.mutate({ ...choices, columns: chosen.join(",") })}
      />
      {preview.columns.some(({ field }) => field === "ends") && (
        <Select
          label={say("import.voucher.dates")}
          value={choices.dates}
          data={dateOrders.map((value) => ({ value, label: say(`import.voucher.dates.${value}`) }))}
          onChange={(dates) => look.mutate({ ...choices, dates: dates ?? "list" })}
          allowDeselect={false}
        />
      )}
      {preview.count > 0 && <Sums preview={preview} />}
      <RefusedRows rows={preview.problems} count={preview.refusedInAll} />
      <ProblemNotice error={look.error ?? bring.error} />
      <Group>
        <Button
          disabled={preview.count === 0 || look.isPending}
          loading={bring.isPending}
          onClick={() => bring.mutate(choices)}
        >
          {say("voucher.bring.go", { n: preview.count })}
        </Button>
      </Group>
    </Stack>
  );
}

function Sums({ preview }: { readonly preview: VoucherListPreview }) {
  const { say, money, count, language } = useWords();
  const days = new Intl.DateTimeFormat(language === "fr" ? "fr-FR" : "en-GB", {
    dateStyle: "long",
    timeZone: "UTC",
  });
  return (
    <Table>
      <Table.Thead>
        <Table.Tr>
          <Table.Th>{say("import.voucher.ends")}</Table.Th>
          <Table.Th ta="right">{say("import.voucher.count")}</Table.Th>
          <Table.Th ta="right">{say("import.voucher.amount")}</Table.Th>
        </Table.Tr>
      </Table.Thead>
      <Table.Tbody>
        {preview.kinds.map(({ amount, ends, count: cards }) => (
          <Table.Tr key={`${amount} ${ends}`}>
            <Table.Td>
              {ends === undefined ? say("import.voucher.no-end") : days.format(Date.parse(ends))}
            </Table.Td>
            <Table.Td ta="right">{count(cards)}</Table.Td>
            <Table.Td ta="right">{money(amount)}</Table.Td>
          </Table.Tr>
        ))}
        <Table.Tr fw={600}>
          <Table.Td>{say("import.voucher.sum")}</Table.Td>
          <Table.Td ta="right">{count(preview.count)}</Table.Td>
          <Table.Td ta="right">{money(preview.total)}</Table.Td>
        </Table.Tr>
      </Table.Tbody>
    </Table>
  );
}
