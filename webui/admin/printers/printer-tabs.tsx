// Everything about one printer, in five tabs: general, cost, compatibility, rights and rules.
import { Tabs } from "@mantine/core";
import type { ReactNode } from "react";
import { useSearchParams } from "wouter";
import type { PrinterView } from "../../../daemon/features/printers/routes/printers.ts";
import { useWords } from "../../shared/words.tsx";
import { PrinterRules } from "../limits/printer-rules.tsx";
import { RightsTable } from "../limits/rights.tsx";
import { ReloadableForm } from "../parts/conflict.tsx";
import { Allowed, usePermissions } from "../parts/permissions.tsx";
import { OpenPorts } from "./open-ports.tsx";
import { PrinterActions } from "./printer-actions.tsx";
import { PrinterCost } from "./printer-cost.tsx";
import { PrinterForm } from "./printer-form.tsx";
import { PrinterGroups } from "./printer-groups.tsx";
import { PrinterQueues } from "./printer-queues.tsx";
import { UnexplainedPages } from "./unexplained.tsx";

const tabs = ["general", "cost", "compatibility", "rights", "rules"] as const;
type Tab = (typeof tabs)[number];

export function PrinterTabs({ printer, gone }: { readonly printer: PrinterView; readonly gone: () => void }) {
  const { say } = useWords();
  const may = usePermissions();
  const [search, setSearch] = useSearchParams();
  const currentTab = tabs.find((tab) => tab === search.get("tab")) ?? "general";
  const panels: Readonly<Record<Tab, ReactNode>> = {
    general: <GeneralTab printer={printer} gone={gone} />,
    cost: <PrinterCost key={printer.price} printer={printer} />,
    compatibility: <PrinterQueues printer={printer} />,
    rights: (
      <>
        <PrinterGroups printer={printer} />
        <RightsTable printer={printer.name} />
      </>
    ),
    rules: <PrinterRules printer={printer.name} />,
  };
  const permittedTabs = tabs.filter(
    (tab) => tab === "general" || may(tab === "compatibility" ? "printers.change" : "prices.change"),
  );
  const openTab = (tab: string | null): void =>
    setSearch(
      (previous) => {
        const params = new URLSearchParams(previous);
        if (tab === null || tab === "general") params.delete("tab");
        else params.set("tab", tab);
        return params;
      },
      { replace: true },
    );
  return (
    <Tabs value={currentTab} onChange={openTab} keepMounted={false}>
      <Tabs.List mb="md">
        {permittedTabs.map((tab) => (
          <Tabs.Tab key={tab} value={tab}>
            {say(`printer.tab.${tab}`)}
          </Tabs.Tab>
        ))}
      </Tabs.List>
      {permittedTabs.map((tab) => (
        <Tabs.Panel key={tab} value={tab}>
          {panels[tab]}
        </Tabs.Panel>
      ))}
    </Tabs>
  );
}

function GeneralTab({ printer, gone }: { readonly printer: PrinterView; readonly gone: () => void }) {
  return (
    <>
      <Allowed to="printers.change">
        <PrinterActions printer={printer} gone={gone} />
      </Allowed>
      <OpenPorts printer={printer.name} />
      <UnexplainedPages printer={printer.name} />
      <Allowed to="printers.change">
        <ReloadableForm key={printer.name}>
          {(reload) => <PrinterForm printer={printer} anew={reload} />}
        </ReloadableForm>
      </Allowed>
    </>
  );
}
