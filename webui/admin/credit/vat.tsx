// VAT of a year, month by month: the sums of its receipts.
import { Box, Select } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useMemo, useState } from "react";
import { useSearchParams } from "wouter";
import type { VatMonthView } from "../../../daemon/features/credit/routes/receipts.ts";
import { formatPercent } from "../../../daemon/words/format.ts";
import { ask } from "../../shared/api.ts";
import { type Column, DataTable } from "../../shared/table.tsx";
import { useWords, type Words } from "../../shared/words.tsx";
import { Failed } from "../parts/failed.tsx";
import { VatRule } from "./vat-rule.tsx";
import { PageHead } from "../parts/page-head.tsx";
import { Allowed } from "../parts/permissions.tsx";

/** Years offered: as long as ledgers are kept. */
const years = 10;

export function Vat() {
  const words = useWords();
  const { say } = words;
  const [search, setSearch] = useSearchParams();
  const [now] = useState(() => new Date().getFullYear());
  const year = Number(search.get("year") ?? now);
  const { data, error, refetch } = useQuery({
    queryKey: ["ledger", "vat", year],
    queryFn: () => ask("GET /api/v1/ledger/vat", { query: { year } }),
  });
  const columns = useMemo(() => columnsIn(words), [words]);
  if (error && !data) return <Failed error={error} again={() => void refetch()} />;
  return (
    <>
      <PageHead title={say("admin.page.vat")} hint={say("admin.vat.hint")} />
      <DataTable
        name={`${say("admin.page.vat")} ${year}`}
        columns={columns}
        rows={data?.months}
        keyOf={({ month, permille }) => `${month} ${permille}`}
        empty={{ title: say("admin.vat.none"), hint: say("admin.vat.none.hint") }}
        tools={
          <Select
            w={110}
            aria-label={say("admin.vat.year")}
            value={String(year)}
            allowDeselect={false}
            data={Array.from({ length: years }, (_, i) => String(now - i))}
            onChange={(chosen) => setSearch({ year: String(chosen) })}
          />
        }
      />
      <Allowed to="settings.change">
        <Box mt="md">
          <VatRule />
        </Box>
      </Allowed>
    </>
  );
}

function columnsIn({ say, money, count, language }: Words): Column<VatMonthView>[] {
  const amount = (key: string, head: string, of: (month: VatMonthView) => number): Column<VatMonthView> => ({
    key,
    head,
    text: (month) => money(of(month)),
    sort: of,
    cell: (month) => of(month) / 10_000,
    figures: true,
  });
  return [
    { key: "month", head: say("admin.vat.month"), text: ({ month }) => month },
    {
      key: "rate",
      head: say("admin.vat.rate"),
      text: ({ permille }) => `${formatPercent(language, permille)} %`,
      sort: ({ permille }) => permille,
      figures: true,
    },
    {
      key: "receipts",
      head: say("admin.vat.receipts"),
      text: ({ receipts }) => count(receipts),
      sort: ({ receipts }) => receipts,
      cell: ({ receipts }) => receipts,
      figures: true,
    },
    amount("net", say("portal.receipt.net"), ({ net }) => net),
    amount("vat", say("admin.vat.amount"), ({ amount }) => amount),
    amount("total", say("portal.receipt.total"), ({ net, amount }) => net + amount),
  ];
}
