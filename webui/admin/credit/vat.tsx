// VAT page: the totals of a year's receipts, month by month.
import { useSearchParams } from "wouter";
import type { VatMonthView } from "#features/credit/routes/receipts.ts";
import { SelectField } from "#shared/forms/select-field.tsx";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { useApi } from "#shared/queries.ts";
import { type Column, DataTable } from "#shared/tables/table.tsx";
import { formatPercent } from "#words/format.ts";
import { PageHead } from "../parts/frame/page-head.tsx";
import { useLedgerYears } from "../parts/ledger-years.ts";

export function VatPage() {
  const { say } = useWords();
  const [search, setSearch] = useSearchParams();
  const years = useLedgerYears();
  const year = Number(search.get("year") ?? years[0]);
  const { data, error } = useApi("GET /api/v1/ledger/vat", { query: { year } });
  return (
    <>
      <PageHead hint={say("admin.vat.hint")} />
      <DataTable
        name={`${say("admin.page.vat")} ${year}`}
        columns={buildColumns}
        rows={data?.months}
        error={error}
        keyOf={({ month, permille }) => `${month} ${permille}`}
        empty="admin.vat.none"
        tools={
          <SelectField
            w={110}
            aria-label={say("admin.vat.year")}
            value={String(year)}
            data={years}
            change={(chosen) => setSearch({ year: chosen })}
          />
        }
      />
    </>
  );
}

function buildColumns({ say, language }: Words): Column<VatMonthView>[] {
  return [
    { key: "month", head: say("admin.vat.month") },
    {
      key: "rate",
      head: say("admin.vat.rate"),
      text: ({ permille }) => `${formatPercent(language, permille)} %`,
      sort: ({ permille }) => permille,
      figures: true,
    },
    { key: "receipts", head: say("admin.vat.receipts"), quantity: ({ receipts }) => receipts },
    { key: "net", head: say("portal.receipt.net"), amount: ({ net }) => net },
    { key: "vat", head: say("admin.vat.amount"), amount: ({ amount }) => amount },
    { key: "total", head: say("portal.receipt.total"), amount: ({ net, amount }) => net + amount },
  ];
}
