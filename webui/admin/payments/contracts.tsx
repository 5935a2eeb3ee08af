// Page of the contracts with payment providers.
import { Text } from "@mantine/core";
import type { PaymentContractView, PaymentProviderView } from "#features/payments/routes/contracts.ts";
import { AddButton } from "#shared/buttons.tsx";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { StatusBadge } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { type Column, DataTable } from "#shared/tables/table.tsx";
import { ReloadableForm } from "../parts/conflict.tsx";
import { Aside, drawerUrl, useAside } from "../parts/frame/drawer.tsx";
import { PageHead } from "../parts/frame/page-head.tsx";
import { ContractForm } from "./contract-form.tsx";
import { TestPayment } from "./test-payment.tsx";

export function PaymentContractsPage() {
  const words = useWords();
  const { say } = words;
  const { data, error } = useApi("GET /api/v1/payment-contracts");
  const aside = useAside();
  const { contracts, providers = [] } = data ?? {};
  const selected = contracts?.find(({ name }) => name === aside.open);
  return (
    <>
      <PageHead hint={say("contracts.hint")}>
        <AddButton onClick={aside.add} disabled={!data}>
          {say("contracts.add")}
        </AddButton>
      </PageHead>
      <DataTable
        columns={buildColumns(words, providers)}
        rows={contracts}
        error={error}
        keyOf={({ name }) => name}
        empty="contracts.none"
      />
      <Aside
        title={say("contracts.add")}
        opened={aside.adding && providers.length > 0}
        close={aside.close}
        size={600}
      >
        <ContractForm providers={providers} done={aside.close} added={({ name }) => aside.show(name)} />
      </Aside>
      <Aside title={selected?.title ?? selected?.name ?? ""} close={aside.close} size={600}>
        {selected && (
          <ReloadableForm key={selected.name}>
            {selected.testPayment && (
              <TestPayment
                key={`${selected.testPayment.next} ${selected.testPayment.page}`}
                contract={selected.name}
                test={selected.testPayment}
              />
            )}
            <ContractForm contract={selected} providers={providers} done={aside.close} />
          </ReloadableForm>
        )}
      </Aside>
    </>
  );
}

function describeState({ offered, mode, problem, testPayment }: PaymentContractView) {
  if (testPayment?.next) return { text: "contracts.untested", tone: "needs" } as const;
  const tone = problem !== undefined ? "needs" : offered && mode === "live" ? "ready" : "unknown";
  return { text: offered ? (`contracts.mode.${mode}` as const) : "contracts.off", tone } as const;
}

const buildColumns = (
  { say, money }: Words,
  providers: readonly PaymentProviderView[],
): Column<PaymentContractView>[] => [
  {
    key: "name",
    head: say("admin.name"),
    text: ({ name, title = name }) => title,
    link: ({ name }) => drawerUrl(name),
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
    text: (contract) => say(describeState(contract).text),
    show: (contract) => (
      <>
        <StatusBadge tone={describeState(contract).tone}>{say(describeState(contract).text)}</StatusBadge>
        {contract.problem !== undefined && (
          <Text size="sm" lineClamp={2}>
            {contract.problem}
          </Text>
        )}
      </>
    ),
  },
];
