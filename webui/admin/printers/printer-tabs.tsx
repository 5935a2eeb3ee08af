// Everything about one printer, in five tabs: general, cost, compatibility, rights and rules.
import { Tabs } from "@mantine/core";
import type { ReactNode } from "react";
import { useSearchParams } from "wouter";
import type { PrinterView } from "../../../daemon/features/printers/routes/printers.ts";
import { useWords } from "../../shared/words.tsx";
import { Anew } from "../parts/conflict.tsx";
import { RightsTable } from "../limits/rights.tsx";
import { RulesAt } from "../limits/rules-at.tsx";
import { Allowed, usePermissions } from "../parts/permissions.tsx";
import { PrinterActs } from "./printer-acts.tsx";
import { PrinterCost } from "./printer-cost.tsx";
import { PrinterForm } from "./printer-form.tsx";
import { PrinterGroups } from "./printer-groups.tsx";
import { PrinterQueues } from "./printer-queues.tsx";
import { Unexplained } from "./unexplained.tsx";
import { OpenPorts } from "./open-ports.tsx";

const tabs = ["general", "cost", "compatibility", "rights", "rules"] as const;
type Tab = (typeof tabs)[number];

export function PrinterTabs({ printer, gone }: { readonly printer: PrinterView; readonly gone: () => void }) {
  const { say } = useWords();
  const may = usePermissions();
  const [search, setSearch] = useSearchParams();
  const here = tabs.find((tab) => tab === search.get("tab")) ?? "general";
  const panels: Readonly<Record<Tab, ReactNode>> = {
    general: <General printer={printer} gone={gone} />,
    cost: <PrinterCost key={printer.price} printer={printer} />,
    compatibility: <PrinterQueues printer={printer} />,
    rights: (
      <>
        <PrinterGroups printer={printer} />
        <RightsTable printer={printer.name} />
      </>
    ),
    rules: <RulesAt printer={printer.name} />,
  };
  const shown = tabs.filter(
    (tab) => tab === "general" || may(tab === "compatibility" ? "printers.change" : "prices.change"),
  );
  const open = (tab: string | null): void =>
    setSearch(
      (before) => {
        const after = new URLSearchParams(before);
        if (tab === null || tab === "general") after.delete("tab");
        else after.set("tab", tab);
        return after;
      },
      { replace: true },
    );
  return (
    <Tabs value={here} onChange={open} keepMounted={false}>
      <Tabs.List mb="md">
        {shown.map((tab) => (
          <Tabs.Tab key={tab} value={tab}>
            {say(`printer.tab.${tab}`)}
          </Tabs.Tab>
        ))}
      </Tabs.List>
      {shown.map((tab) => (
        <Tabs.Panel key={tab} value={tab}>
          {panels[tab]}
        </Tabs.Panel>
      ))}
    </Tabs>
  );
}

function General({ printer, gone }: { readonly printer: PrinterView; readonly gone: () => void }) {
  return (
    <>
      <Allowed to="printers.change">
        <PrinterActs printer={printer} gone={gone} />
      </Allowed>
      <OpenPorts printer={printer.name} />
      <Unexplained printer={printer.name} />
      <Allowed to="printers.change">
        <Anew key={printer.name}>{(anew) => <PrinterForm printer={printer} anew={anew} />}</Anew>
      </Allowed>
    </>
  );
}
