// Counts of the tills, and their days, months and years that were closed. The archive of a year verifies without Quoin.
import { Button, Select } from "@mantine/core";
import { IconDownload } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useMemo } from "react";
import { useSearchParams } from "wouter";
import type { TillLineView } from "../../../daemon/features/tills/routes.ts";
import { formatSpan } from "../../../daemon/words/format.ts";
import { ask } from "../../shared/api.ts";
import { type Column, DataTable } from "../../shared/table.tsx";
import { useWords, type Words } from "../../shared/words.tsx";
import { Failed } from "../parts/failed.tsx";
import { PageHead } from "../parts/page-head.tsx";
import { Allowed } from "../parts/permissions.tsx";
import { tillsAsked } from "./desk.tsx";

export function Closings() {
  const words = useWords();
  const { say } = words;
  const [search, setSearch] = useSearchParams();
  const { data: known } = useQuery(tillsAsked);
  const till = search.get("till") ?? known?.tills[0]?.name;
  const { data, error, refetch } = useQuery({
    queryKey: ["tills", till, "closings"],
    queryFn: () =>
      ask("GET /api/v1/tills/{till}/lines", {
        params: { till: till ?? "" },
        query: { closings: "true", limit: 1_000 },
      }),
    enabled: till !== undefined,
  });
  const columns = useMemo(() => columnsIn(words), [words]);
  if (error && !data) return <Failed error={error} again={() => void refetch()} />;
  const year = new Date().getFullYear();
  return (
    <>
      <PageHead title={say("admin.page.closings")} hint={say("till.closings.hint")}>
        <Allowed to="ledger.verify">
          <Button
            component="a"
            href={`/api/v1/ledger/archive?year=${year}`}
            variant="default"
            leftSection={<IconDownload size={18} aria-hidden />}
          >
            {say("till.archive", { year: String(year) })}
          </Button>
        </Allowed>
      </PageHead>
      <DataTable
        name={say("admin.page.closings")}
        columns={columns}
        rows={known && known.tills.length === 0 ? [] : data?.lines}
        keyOf={({ id }) => id}
        empty={{ title: say("till.closings.none"), hint: say("till.closings.none.hint") }}
        tools={
          (known?.tills.length ?? 0) > 1 && (
            <Select
              aria-label={say("till.choose")}
              data={(known?.tills ?? []).map(({ name, title }) => ({ value: name, label: title }))}
              value={till ?? null}
              allowDeselect={false}
              onChange={(name) => name && setSearch({ till: name })}
            />
          )
        }
      />
    </>
  );
}

const sums = ({ closing, counted }: TillLineView) => closing ?? counted ?? { receipts: 0, taken: 0, back: 0 };

const ever = ({ closing }: TillLineView): number => (closing ? closing.ever.taken - closing.ever.back : 0);

function columnsIn({ say, money, count, moment, language }: Words): Column<TillLineView>[] {
  const amount = (key: string, head: string, of: (line: TillLineView) => number): Column<TillLineView> => ({
    key,
    head,
    figures: true,
    text: (line) => money(of(line)),
    sort: of,
    cell: (line) => of(line) / 10_000,
  });
  return [
    {
      key: "what",
      head: say("till.closing"),
      text: ({ closing, at }) =>
        closing
          ? `${say(`till.span.${closing.span}`)} · ${formatSpan(language, closing.span, Date.parse(closing.start), "UTC")}`
          : `${say("till.act.counted")} · ${moment(at)}`,
      sort: ({ line }) => line,
    },
    { key: "by", head: say("till.cashier"), text: ({ closing, by }) => (closing ? "" : by) },
    {
      key: "receipts",
      head: say("till.receipts.count"),
      figures: true,
      text: (line) => count(sums(line).receipts),
      sort: (line) => sums(line).receipts,
    },
    amount("taken", say("till.taken"), (line) => sums(line).taken),
    amount("back", say("till.back"), (line) => sums(line).back),
    {
      key: "ever",
      head: say("till.ever"),
      figures: true,
      sort: ever,
      text: (line) => (line.closing ? money(ever(line)) : ""),
      cell: (line) => (line.closing ? ever(line) / 10_000 : ""),
    },
  ];
}
