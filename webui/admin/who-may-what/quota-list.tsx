// Lists all quotas. Each leads to the page of its owner, where it is set.
import type { QuotaView } from "#features/who-may-what/routes/quotas.ts";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { useApi } from "#shared/queries.ts";
import { type Column, DataTable, RowLink } from "#shared/tables/table.tsx";
import { describeLimits } from "#words/printing/print-terms.ts";
import { PageHead } from "../parts/frame/page-head.tsx";
import { unitUrl } from "../parts/unit-kinds.ts";
import { accountUrl } from "../parts/urls.ts";

export function QuotasPage() {
  const { say } = useWords();
  const { data, error } = useApi("GET /api/v1/quotas");
  return (
    <>
      <PageHead hint={say("may.quotas.hint")} />
      <DataTable
        columns={buildColumns}
        rows={data?.quotas}
        error={error}
        keyOf={({ kind, name }) => `${kind} ${name}`}
        empty={{ title: say("quota.none"), hint: say("may.quotas.none") }}
      />
    </>
  );
}

function buildColumns(words: Words): Column<QuotaView>[] {
  const { say } = words;
  return [
    {
      key: "name",
      head: say("quota.head.who"),
      show: ({ kind, name }) => (
        <RowLink to={kind === "user" ? accountUrl(name) : unitUrl(kind, name)}>{name}</RowLink>
      ),
    },
    { key: "kind", head: say("may.quotas.kind"), text: ({ kind }) => say(`may.quotas.${kind}`) },
    {
      key: "limit",
      head: say("quota.head.limit"),
      text: (quota) => `${describeLimits(words, quota)} ${say(`may.quota.${quota.span}`)}`,
    },
    { key: "pays", head: say("quota.pays"), text: ({ beyond }) => say(`quota.pays.${beyond ?? "cap"}`) },
  ];
}
