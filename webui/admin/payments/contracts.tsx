// Page of the contracts with payment providers.
import { Anchor, Button, Text } from "@mantine/core";
import { IconPlus } from "@tabler/icons-react";
import { queryOptions, useQuery } from "@tanstack/react-query";
import { useMemo } from "react";
import { Link } from "wouter";
import type {
  PaymentContractView,
  PaymentProviderView,
} from "../../../daemon/features/payments/routes/contracts.ts";
import { ask } from "../../shared/api.ts";
import { State } from "../../shared/states.tsx";
import { type Column, DataTable } from "../../shared/table.tsx";
import { useWords, type Words } from "../../shared/words.tsx";
import { Aside, type AsideControls, useBeside } from "../parts/aside.tsx";
import { Anew } from "../parts/conflict.tsx";
import { Failed } from "../parts/failed.tsx";
import { PageHead } from "../parts/page-head.tsx";
import { ContractForm } from "./contract-form.tsx";

const contractsAsked = queryOptions({
  queryKey: ["payment-contracts"],
  queryFn: () => ask("GET /api/v1/payment-contracts"),
});

export function PaymentContracts() {
  const words = useWords();
  const { say } = words;
  const { data, error, refetch } = useQuery(contractsAsked);
  const beside = useBeside();
  const { addressOf } = beside;
  const { contracts, providers = [] } = data ?? {};
  const columns = useMemo(() => columnsIn(words, providers, addressOf), [words, providers, addressOf]);
  const chosen = contracts?.find(({ name }) => name === beside.open);
  if (error && !data) return <Failed error={error} again={() => void refetch()} />;
  return (
    <>
      <PageHead title={say("admin.page.payment-contracts")} hint={say("contracts.hint")}>
        <Button leftSection={<IconPlus size={18} aria-hidden />} onClick={beside.add} disabled={!data}>
          {say("contracts.add")}
        </Button>
      </PageHead>
      <DataTable
        name={say("admin.page.payment-contracts")}
        columns={columns}
        rows={contracts}
        keyOf={({ name }) => name}
        empty={{ title: say("contracts.none"), hint: say("contracts.none.hint") }}
      />
      <Aside
        title={say("contracts.add")}
        opened={beside.adding && providers.length > 0}
        close={beside.close}
        size={600}
      >
        <ContractForm providers={providers} done={beside.close} added={({ name }) => beside.show(name)} />
      </Aside>
      <Aside
        title={chosen?.title ?? chosen?.name ?? ""}
        opened={chosen !== undefined}
        close={beside.close}
        size={600}
      >
        {chosen && (
          <Anew key={chosen.name}>
            {(anew) => (
              <ContractForm contract={chosen} providers={providers} done={beside.close} anew={anew} />
            )}
          </Anew>
        )}
      </Aside>
    </>
  );
}

const columnsIn = (
  { say, money }: Words,
  providers: readonly PaymentProviderView[],
  addressOf: AsideControls["addressOf"],
): Column<PaymentContractView>[] => [
  {
    key: "name",
    head: say("admin.name"),
    text: ({ name, title = name }) => title,
    show: ({ name, title = name }) => (
      <Anchor component={Link} href={addressOf(name)} fw={550}>
        {title}
      </Anchor>
    ),
  },
  {
    key: "provider",
    head: say("contracts.provider"),
    text: ({ provider }) => providers.find(({ name }) => name === provider)?.title ?? provider,
  },
  { key: "site", head: say("contracts.site"), text: ({ site }) => site ?? say("contracts.site.all") },
  { key: "amounts", head: say("contracts.amounts"), text: ({ amounts }) => amounts.map(money).join(" · ") },
  {
    key: "state",
    head: say("payments.state"),
    text: ({ offered, mode }) => say(offered ? `contracts.mode.${mode}` : "contracts.off"),
    show: ({ offered, mode, problem }) => (
      <>
        <State tone={problem !== undefined ? "needs" : offered && mode === "live" ? "ready" : "unknown"}>
          {say(offered ? `contracts.mode.${mode}` : "contracts.off")}
        </State>
        {problem !== undefined && (
          <Text size="sm" lineClamp={2}>
            {problem}
          </Text>
        )}
      </>
    ),
  },
];
