// Page of the tills' cash counts, and of the closing of their accounts for each day, month and year. It also
// offers a year's archive for download, which can be verified without Quoin.
import { DownloadLink } from "../../shared/buttons.tsx";
import { useApi } from "../../shared/queries.ts";
import { LoadError } from "../../shared/states.tsx";
import { TillList, TillSelect } from "./tills.tsx";
import { Box } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useSearchParams } from "wouter";
import type { TillLineView } from "../../../daemon/features/tills/routes.ts";
import { formatSpan } from "../../../daemon/words/format.ts";
import { type Column, DataTable } from "../../shared/table.tsx";
import { useWords, type Words } from "../../shared/words.tsx";
import { PageHead } from "../parts/page-head.tsx";
import { Allowed } from "../parts/permissions.tsx";
import { tillsQuery } from "./desk.tsx";
import { nameActor } from "../../../daemon/words/actors.ts";

export function ClosingsPage() {
  const { say } = useWords();
  const [search] = useSearchParams();
  const { data: tillList } = useQuery(tillsQuery);
  const till = search.get("till") ?? tillList?.tills[0]?.name;
  const { data, error } = useApi("GET /api/v1/tills/{till}/lines", {
    params: { till: till ?? "" },
    query: { closings: "true", limit: 1_000 },
    enabled: till !== undefined,
  });
  if (error && !data) return <LoadError error={error} />;
  const year = new Date().getFullYear();
  return (
    <>
      <PageHead title={say("admin.page.closings")} hint={say("till.closings.hint")}>
        <Allowed to="ledger.verify">
          <DownloadLink href={`/api/v1/ledger/archive?year=${year}`}>
            {say("till.archive", { year: String(year) })}
          </DownloadLink>
        </Allowed>
      </PageHead>
      <DataTable
        name={say("admin.page.closings")}
        columns={buildColumns}
        rows={tillList && tillList.tills.length === 0 ? [] : data?.lines}
        keyOf={({ id }) => id}
        empty={{ title: say("till.closings.none"), hint: say("till.closings.none.hint") }}
        tools={<TillSelect tills={tillList?.tills ?? []} value={till} />}
      />
      {/* Cashiers must not see the expected amounts before they count. */}
      <Allowed to="money.see">
        {tillList && tillList.tills.length > 0 && (
          <Box mt="lg">
            <TillList tills={tillList.tills} />
          </Box>
        )}
      </Allowed>
    </>
  );
}

const totalsOf = ({ closing, counted }: TillLineView) =>
  closing ?? counted ?? { receipts: 0, taken: 0, back: 0 };

function buildColumns({ say, count, moment, language }: Words): Column<TillLineView>[] {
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
    {
      key: "by",
      head: say("till.cashier"),
      text: (line) => (line.closing ? "" : nameActor(language, line)),
      cell: ({ closing, by }) => (closing ? "" : by),
    },
    {
      key: "receipts",
      head: say("till.receipts.count"),
      figures: true,
      text: (line) => count(totalsOf(line).receipts),
      sort: (line) => totalsOf(line).receipts,
    },
    { key: "taken", head: say("till.taken"), amount: (line) => totalsOf(line).taken },
    { key: "back", head: say("till.back"), amount: (line) => totalsOf(line).back },
    { key: "difference", head: say("till.act.difference"), amount: (line) => line.difference ?? 0 },
    {
      key: "ever",
      head: say("till.ever"),
      amount: ({ closing }) => closing && closing.ever.taken - closing.ever.back,
    },
  ];
}
