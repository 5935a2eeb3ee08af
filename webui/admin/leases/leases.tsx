// The list of leases, which compares the true cost of a page with its price at each device.
import { Stack } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useLocation } from "wouter";
import type { LeaseView } from "#features/leases/routes.ts";
import { describeOverbilled } from "#features/leases/words/lease-sentences.ts";
import { AddButton } from "#shared/buttons.tsx";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { StatusBadge } from "#shared/layout/states.tsx";
import { type Column, DataTable } from "#shared/tables/table.tsx";
import { formatIsoDay } from "#words/format.ts";
import { Aside, useAside } from "../parts/frame/drawer.tsx";
import { PageHead } from "../parts/frame/page-head.tsx";
import { Allowed } from "../parts/permissions.tsx";
import { StageBadge } from "./lease-figures.tsx";
import { NewLeaseForm } from "./lease-form.tsx";
import { leaseUrl } from "./lease-url.ts";
import { leasesQuery } from "./queries.ts";

export function LeasesPage() {
  const { say } = useWords();
  const { data, error } = useQuery(leasesQuery({}));
  const aside = useAside();
  const [, navigate] = useLocation();
  return (
    <>
      <PageHead hint={say("lease.hint")}>
        <Allowed to="local.change">
          <Allowed to="printers.change">
            <AddButton onClick={aside.add}>{say("lease.add")}</AddButton>
          </Allowed>
        </Allowed>
      </PageHead>
      <DataTable
        columns={buildColumns}
        rows={data?.leases}
        error={error}
        keyOf={({ printer }) => printer}
        empty="lease.none"
      />
      <Aside title={say("lease.add")} opened={aside.adding} close={aside.close}>
        <NewLeaseForm leases={data?.leases ?? []} done={(printer) => navigate(leaseUrl(printer))} />
      </Aside>
    </>
  );
}

const roundToCents = (amount: number | undefined): number | undefined =>
  amount && Math.round(amount / 100) * 100;

function buildColumns({ say, language, currency }: Words): Column<LeaseView>[] {
  const amount = (
    key: `${"cost" | "charge"}.${"black" | "color" | "total"}`,
    pick: (lease: LeaseView) => number | undefined,
  ): Column<LeaseView> => ({
    key,
    head: say(`lease.${key}`),
    amount: pick,
    sort: (lease) => pick(lease) ?? -1,
  });
  return [
    {
      key: "device",
      head: say("lease.device"),
      text: ({ title }) => title,
      link: ({ printer }) => leaseUrl(printer),
    },
    { key: "lessor", head: say("lease.lessor"), text: ({ terms }) => terms.lessor, seldom: true },
    {
      key: "stage",
      head: say("lease.stage"),
      text: ({ stage, overbilled }) =>
        [say(`lease.stage.${stage}`), describeOverbilled(language, currency, overbilled)]
          .filter(Boolean)
          .join(" · "),
      isUsual: ({ stage, overbilled }) => stage === "running" && !overbilled,
      show: (lease) => (
        <Stack gap={2} align="flex-start">
          <StageBadge lease={lease} />
          {lease.overbilled && (
            <StatusBadge tone="needs">{describeOverbilled(language, currency, lease.overbilled)}</StatusBadge>
          )}
        </Stack>
      ),
    },
    {
      key: "ends",
      head: say("lease.ends"),
      text: ({ ends }) => formatIsoDay(language, ends),
      sort: ({ ends }) => ends,
      spare: true,
    },
    ...(["black", "color"] as const).flatMap((kind) => [
      amount(`cost.${kind}`, ({ kinds, cost }) => (kinds.includes(kind) ? cost?.perPage?.[kind] : undefined)),
      amount(`charge.${kind}`, ({ kinds, prices }) => (kinds.includes(kind) ? prices?.[kind] : undefined)),
    ]),
    amount("cost.total", ({ cost }) => roundToCents(cost?.total)),
    amount("charge.total", ({ cost }) => roundToCents(cost?.charged)),
  ];
}
