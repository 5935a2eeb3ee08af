// Printers page: lists each printer with its model, location, price and queues.
import { Group, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useMemo, useState } from "react";
import { Redirect, useLocation, useSearchParams } from "wouter";
import type { PriceView } from "#features/printers/routes/prices.ts";
import type { PrinterView } from "#features/printers/routes/printers.ts";
import type { QueueView } from "#features/printers/routes/queues.ts";
import type { TerminalView } from "#features/terminals/routes/terminals.ts";
import { AddButton } from "#shared/buttons.tsx";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { Hint, StatusBadge } from "#shared/layout/states.tsx";
import { type Column, DataTable } from "#shared/tables/table.tsx";
import { collatorOf } from "#shared/tables/table-view.ts";
import { priceTitle } from "#words/money/price-names.ts";
import { Aside, useAside } from "../parts/frame/drawer.tsx";
import { PageHead } from "../parts/frame/page-head.tsx";
import { Allowed, usePermissions } from "../parts/permissions.tsx";
import { printersQuery, statusQuery, terminalsQuery } from "../parts/queries.ts";
import { printerUrl } from "../parts/urls.ts";
import { PrinterForm } from "./printer/printer-form.tsx";
import { describePrinter, describeStopReasons, PrinterState } from "./printer/printer-state.tsx";
import { listTerminalDevices } from "./printer/printer-words.ts";
import { findLowestSupply, formatSupplies, LowestSupply } from "./printer/supplies.tsx";
import { pricesQuery, queuesQuery } from "./queries.ts";
import { TickedPrinterActions } from "./ticked-printers.tsx";

export function PrintersPage() {
  const words = useWords();
  const { say } = words;
  const { data: printers, error } = useQuery(printersQuery);
  const { data: prices } = useQuery(pricesQuery);
  const { data: queues } = useQuery(queuesQuery);
  const { data: terminals } = useQuery(terminalsQuery);
  const computer = useQuery(statusQuery).data?.name ?? "";
  const aside = useAside();
  const [search] = useSearchParams();
  const [, navigate] = useLocation();
  const columns = useMemo(
    () => buildColumns({ words, prices, queues, terminals, computer }),
    [words, prices, queues, terminals, computer],
  );
  const rows = useMemo(() => {
    const { compare } = collatorOf(words.language);
    return printers?.toSorted((a, b) => compare(a.title ?? a.name, b.title ?? b.name));
  }, [printers, words.language]);
  const mayChange = usePermissions()("printers.change");
  const [selected, select] = useState<ReadonlySet<string>>(new Set());
  const ticked = rows?.flatMap(({ name }) => (selected.has(name) ? name : [])) ?? [];
  const selection = {
    selected,
    select,
    label: ({ name }: { readonly name: string }) => say("printers.choose", { name: words.printerName(name) }),
    actions: <TickedPrinterActions printers={ticked} done={() => select(new Set())} />,
  };
  if (aside.open !== undefined) {
    const tab = search.get("tab");
    return (
      <Redirect to={`${printerUrl(aside.open)}${tab ? `?${new URLSearchParams({ tab })}` : ""}`} replace />
    );
  }
  return (
    <>
      <PageHead>
        <Allowed to="printers.change">
          <AddButton onClick={aside.add}>{say("admin.printers.add")}</AddButton>
        </Allowed>
      </PageHead>
      <DataTable
        columns={columns}
        rows={rows}
        error={error}
        keyOf={({ name }) => name}
        isUrgent={({ alerts = [] }) => alerts.some(({ cause }) => cause !== "supply")}
        empty="admin.printers.none"
        {...(mayChange && { selection })}
      />
      <Aside title={say("admin.printers.add")} opened={aside.adding} close={aside.close}>
        <PrinterForm done={(name) => navigate(printerUrl(name))} />
      </Aside>
    </>
  );
}

interface ColumnContext {
  readonly words: Words;
  readonly prices: readonly PriceView[] | undefined;
  readonly queues: readonly QueueView[] | undefined;
  readonly terminals: readonly TerminalView[] | undefined;
  /** Name of the box that the printer is attached to. */
  readonly computer: string;
}

function buildColumns({
  words,
  prices = [],
  queues = [],
  terminals = [],
  computer,
}: ColumnContext): Column<PrinterView>[] {
  const { say, money, language } = words;
  const costOf = ({ price }: PrinterView): PriceView | undefined => prices.find(({ name }) => name === price);
  const listFor =
    <Item extends QueueView | TerminalView>(
      items: readonly Item[],
      labelsOf: (item: Item) => string | string[],
    ) =>
    ({ name }: PrinterView): string =>
      [...new Set(items.filter(({ printers }) => printers.includes(name)).flatMap(labelsOf))].join(", ");
  const reasonsOf = ({ alerts: [alert] = [] }: PrinterView): string =>
    alert && alert.cause !== "supply" ? describeStopReasons(words, alert) : "";
  // The columns needed for a daily check come first, because a desktop screen shows only about half of the
  // table.
  return [
    {
      key: "name",
      head: say("admin.printer.name"),
      text: ({ name, title = name }) => title,
      link: ({ name }) => printerUrl(name),
    },
    {
      key: "state",
      head: say("admin.printer.state"),
      text: (printer) =>
        [describePrinter(words, printer).label, reasonsOf(printer)].filter(Boolean).join(", "),
      show: (printer) => (
        <Group gap="xs" wrap="nowrap">
          <PrinterState printer={printer} />
          <Hint>{reasonsOf(printer)}</Hint>
        </Group>
      ),
    },
    {
      key: "since",
      head: say("printer.since.head"),
      text: ({ alerts: [alert] = [] }) => (alert?.since === undefined ? "" : words.moment(alert.since)),
      sort: ({ alerts: [alert] = [] }) => alert?.since ?? Number.MAX_SAFE_INTEGER,
    },
    {
      key: "supplies",
      head: say("supplies.head"),
      text: (printer) => formatSupplies(words, printer),
      sort: (printer) => findLowestSupply(printer)?.level ?? 101,
      show: (printer) => <LowestSupply printer={printer} />,
    },
    { key: "model", head: say("admin.printer.model"), text: ({ makeModel = "" }) => makeModel },
    { key: "comment", head: say("admin.printer.comment") },
    {
      key: "cost",
      head: say("admin.printer.cost"),
      ifCharging: true,
      text: (printer) => {
        const cost = costOf(printer);
        return `${cost ? `${money(cost.mono)} / ${money(cost.color)}` : say("admin.printer.no-price")} ${printer.price}`;
      },
      sort: (printer) => costOf(printer)?.mono ?? -1,
      show: (printer) => {
        const cost = costOf(printer);
        return (
          <Group gap={6} wrap="nowrap">
            {cost ? (
              <Text className="figures" style={{ whiteSpace: "nowrap" }}>
                {`${money(cost.mono)} / ${money(cost.color)}`}
              </Text>
            ) : (
              <StatusBadge tone="needs">{say("admin.printer.no-price")}</StatusBadge>
            )}
            {printer.price !== "default" && <Hint>{priceTitle(language, printer.price)}</Hint>}
          </Group>
        );
      },
    },
    {
      key: "spool",
      seldom: true,
      head: say("admin.printer.spool"),
      text: listFor(queues, ({ mode }) => say(`mode.${mode}`)),
    },
    {
      key: "queues",
      head: say("admin.printer.queues"),
      text: listFor(queues, ({ name, title = name }) => title),
    },
    { key: "terminals", head: say("admin.printer.terminals"), text: listFor(terminals, ({ name }) => name) },
    {
      key: "terminal-kind",
      seldom: true,
      head: say("admin.printer.terminal-kind"),
      text: listFor(terminals, (terminal) => listTerminalDevices(words, terminal)),
    },
    { key: "computer", seldom: true, head: say("admin.printer.computer"), text: () => computer },
    { key: "uri", seldom: true, head: say("admin.printer.uri") },
  ];
}
