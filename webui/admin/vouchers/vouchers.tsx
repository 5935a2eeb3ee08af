// Vouchers page: creates batches, downloads their printable sheets, and imports vouchers from another
// program.
import { Button, Group, NumberInput, Stack } from "@mantine/core";
import { IconDownload, IconUpload } from "@tabler/icons-react";
import type { VoucherBatchView } from "#features/vouchers/routes.ts";
import { useApiAction } from "#shared/actions.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot, TextField } from "#shared/forms/form.tsx";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { ProblemNotice, SuccessAlert } from "#shared/layout/states.tsx";
import { maximumOf } from "#shared/limits.ts";
import { useApi } from "#shared/queries.ts";
import { type Column, DataTable } from "#shared/tables/table.tsx";
import { defined } from "#words/defined.ts";
import { CreditOriginInput, type NewCreditOrigin, newCreditOrigins } from "../parts/credit-origin.tsx";
import { Aside, AsideButton, useAside } from "../parts/frame/drawer.tsx";
import { PageHead } from "../parts/frame/page-head.tsx";
import { ExpiryInput } from "../parts/inputs/expiry-input.tsx";
import { AtMainBox } from "../parts/main-box.tsx";
import { VoucherImport } from "./import-vouchers.tsx";
import { SheetsLink } from "./sheets-link.tsx";

export function VouchersPage() {
  const words = useWords();
  const { say } = words;
  const aside = useAside();
  const { data, error } = useApi("GET /api/v1/vouchers");
  const cancelBatch = useApiAction("DELETE /api/v1/vouchers/{batch}", (batch: string) => ({
    params: { batch },
  }));

  return (
    <>
      <PageHead hint={say("voucher.hint")}>
        <AsideButton label={say("voucher.bring")} leftSection={<IconUpload aria-hidden />} width={560}>
          <VoucherImport />
        </AsideButton>
        <Button onClick={aside.add}>{say("voucher.add")}</Button>
      </PageHead>
      <ProblemNotice error={cancelBatch.error} />
      <DataTable
        columns={buildColumns(words, cancelBatch.mutate)}
        rows={data?.batches}
        error={error}
        keyOf={({ id }) => id}
        empty="voucher.none"
      />
      <Aside title={say("voucher.add")} opened={aside.adding} close={aside.close}>
        <BatchForm />
      </Aside>
    </>
  );
}

function MadeBatch({ batch }: { readonly batch: VoucherBatchView }) {
  const { say } = useWords();
  return (
    <Stack>
      <SuccessAlert>{say("voucher.made", { n: batch.count })}</SuccessAlert>
      <SheetsLink batch={batch.id} leftSection={<IconDownload aria-hidden />} />
    </Stack>
  );
}

function BatchForm() {
  const { say, labelled } = useWords();
  const form = useFields({
    title: "",
    amount: undefined as number | undefined,
    count: 20 as number | string,
    endsAt: undefined as number | undefined,
    creditAs: undefined as NewCreditOrigin | undefined,
  });
  const { title, amount, count, endsAt, creditAs } = form.values;
  const create = useApiAction("POST /api/v1/vouchers", {
    body: {
      title: title.trim(),
      amount: amount ?? 0,
      count: Number(count),
      ...defined({ endsAt, creditAs }),
    },
  });
  if (create.data) return <MadeBatch batch={create.data.batch} />;
  return (
    <Form action={create} isReady={title.trim() !== "" && (amount ?? 0) > 0 && creditAs !== undefined}>
      <AtMainBox act="approval" />
      <TextField {...labelled("voucher.purpose")} aria-required {...form.bind("title")} data-autofocus />
      <MoneyInput label={say("voucher.value")} aria-required least={1} onAmount={form.set("amount")} />
      <NumberInput
        label={say("voucher.count")}
        {...form.getInputProps("count")}
        min={1}
        max={maximumOf("POST /api/v1/vouchers", "count")}
        allowDecimal={false}
      />
      <ExpiryInput label={say("voucher.until")} change={form.set("endsAt")} />
      <CreditOriginInput
        label={say("voucher.origin")}
        texts="voucher.origin"
        origins={newCreditOrigins}
        {...form.bind("creditAs")}
      />
      <FormFoot label={say("voucher.add")} />
    </Form>
  );
}

function buildColumns(
  { say, money, count, when }: Words,
  cancelBatch: (batch: string) => void,
): Column<VoucherBatchView>[] {
  return [
    { key: "title", head: say("voucher.purpose") },
    {
      key: "origin",
      head: say("voucher.origin"),
      text: ({ creditAs }) => say(`voucher.origin.${creditAs}`),
    },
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
      text: ({ used, count: total }) => `${count(used)} / ${count(total)}`,
      sort: ({ used }) => used,
    },
    {
      key: "open",
      head: say("voucher.open"),
      amount: ({ open }) => open,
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
      show: ({ id, ended, imported, change }) => (
        <Group gap="xs" wrap="nowrap" justify="flex-end">
          {!imported && !ended && <SheetsLink batch={id} size="xs" variant="default" />}
          {!ended && !change && (
            <Button size="xs" variant="default" onClick={() => cancelBatch(id)}>
              {say("voucher.end")}
            </Button>
          )}
        </Group>
      ),
    },
  ];
}
