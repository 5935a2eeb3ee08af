// Imports vouchers from another program. The administrator checks the columns and totals in a preview before
// any voucher becomes valid.
import { Button, Group, Stack } from "@mantine/core";
import { useState } from "react";
import type { VoucherFieldName, VoucherListPreview } from "#features/vouchers/routes.ts";
import { useAction } from "#shared/actions.ts";
import { useFields } from "#shared/forms/fields.ts";
import { SelectField } from "#shared/forms/select-field.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice, SuccessAlert } from "#shared/layout/states.tsx";
import { localeOf } from "#words/languages.ts";
import { type CreditOrigin, CreditOriginInput, listedCreditOrigins } from "../parts/credit-origin.tsx";
import { FigureTable } from "../parts/lists/figure-table.tsx";
import { ApprovalNotice, ListColumns, RefusedRows, UnusedInput } from "../parts/lists/list-preview.tsx";
import { ListUpload, uploadList, useGivenList } from "../parts/lists/list-upload.tsx";
import { AtMainBox } from "../parts/main-box.tsx";

const fields = ["code", "amount", "ends", "used", "usedBy"] as const satisfies readonly VoucherFieldName[];
const dateOrders = ["list", "day-first", "month-first"] as const;

interface ListChoices {
  readonly file: Blob;
  readonly columns?: string;
  readonly dates: string;
  readonly creditAs?: CreditOrigin | undefined;
}

interface Upload {
  readonly choices: ListChoices;
  readonly preview: VoucherListPreview;
}

const toQuery = ({ columns, dates, creditAs }: ListChoices) => ({
  columns,
  creditAs,
  dates: dates === "list" ? undefined : dates,
});

export function VoucherImport({ given, onDone }: { readonly given?: Blob; readonly onDone?: () => void }) {
  const { say, optionsOf } = useWords();
  const [upload, setUpload] = useState<Upload>();
  const form = useFields({ creditAs: undefined as CreditOrigin | undefined });
  const { creditAs } = form.values;
  const read = useAction(
    async (choices: ListChoices) =>
      setUpload({
        choices,
        preview: await uploadList("POST /api/v1/vouchers/preview", choices.file, toQuery(choices)),
      }),
    { refetch: false },
  );
  const bringIn = useAction(
    (choices: ListChoices) => uploadList("POST /api/v1/vouchers/file", choices.file, toQuery(choices)),
    { onSuccess: () => onDone?.() },
  );
  useGivenList(given, (file) => read.mutate({ file, dates: "list" }));
  if (bringIn.data)
    return <SuccessAlert>{say("voucher.brought", { n: bringIn.data.batch.count })}</SuccessAlert>;
  if (!upload)
    return (
      <Stack>
        <AtMainBox act="approval" />
        {!given && <ListUpload bring={(file) => read.mutate({ file, dates: "list" })} />}
        <ProblemNotice error={read.error} />
      </Stack>
    );
  const { choices, preview } = upload;
  return (
    <Stack>
      <ListColumns
        columns={preview.columns}
        fields={fields}
        labelOf={(field) => say(`import.voucher.${field}`)}
        choose={(mapping) => read.mutate({ ...choices, columns: mapping.join(",") })}
      />
      {preview.columns.some(({ field }) => field === "ends") && (
        <SelectField
          label={say("import.voucher.dates")}
          data={optionsOf("import.voucher.dates", dateOrders)}
          value={choices.dates}
          change={(dates) => read.mutate({ ...choices, dates })}
        />
      )}
      {preview.count > 0 && <VoucherTotals preview={preview} />}
      <UnusedInput unused={preview.unused} />
      <RefusedRows rows={preview.problems} count={preview.refusedInAll} />
      <ApprovalNotice {...preview} />
      <CreditOriginInput
        label={say("voucher.origin")}
        texts="voucher.origin"
        origins={listedCreditOrigins}
        {...form.bind("creditAs")}
      />
      <ProblemNotice error={read.error ?? bringIn.error} />
      <Group>
        <Button
          disabled={preview.count === 0 || read.isPending || !creditAs}
          loading={bringIn.isPending}
          onClick={() => bringIn.mutate({ ...choices, creditAs })}
        >
          {say("voucher.bring.go", { n: preview.count })}
        </Button>
      </Group>
    </Stack>
  );
}

function VoucherTotals({ preview }: { readonly preview: VoucherListPreview }) {
  const { say, money, count, language } = useWords();
  const dateFormat = new Intl.DateTimeFormat(localeOf(language), {
    dateStyle: "long",
    timeZone: "UTC",
  });
  const head = [say("import.voucher.ends"), say("import.voucher.count"), say("import.voucher.amount")];
  const rows = preview.kinds.map(({ amount, ends, count: cards }) => [
    ends === undefined ? say("import.voucher.no-end") : dateFormat.format(Date.parse(ends)),
    count(cards),
    money(amount),
  ]);
  const total = [say("import.voucher.sum"), count(preview.count), money(preview.total)];
  return <FigureTable head={head} rows={[...rows, total.map((cell) => <b key={cell}>{cell}</b>)]} />;
}
