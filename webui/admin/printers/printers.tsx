// Page of printers: model, place, price, queues.
import { Anchor, Button, Text } from "@mantine/core";
import { IconPlus } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useMemo } from "react";
import { Link } from "wouter";
import type { PrinterView } from "../../../daemon/features/printers/routes/printers.ts";
import type { QueueView } from "../../../daemon/features/printers/routes/queues.ts";
import type { PriceView } from "../../../daemon/features/printers/routes/prices.ts";
import type { TerminalView } from "../../../daemon/features/terminals/routes/terminals.ts";
import { reasonSentence } from "../../../daemon/words/reasons.ts";
import { State, toneOfPrinter } from "../../shared/states.tsx";
import { type Column, DataTable } from "../../shared/table.tsx";
import { useWords, type Words } from "../../shared/words.tsx";
import { Failed } from "../parts/failed.tsx";
import { Aside, type AsideControls, useBeside } from "../parts/aside.tsx";
import { printersAsked, statusAsked, terminalsAsked } from "../parts/queries.ts";
import { pricesAsked, queuesAsked } from "./queries.ts";
import { NewPrinters } from "./new-printers.tsx";
import { PageHead } from "../parts/page-head.tsx";
import { PrinterForm } from "./printer-form.tsx";
import { Lowest, lowestOf, suppliesText } from "./supplies.tsx";
import { Allowed } from "../parts/permissions.tsx";
import { PrinterTabs } from "./printer-tabs.tsx";
import { terminalKinds, useWordOfPrinter } from "./printer-words.ts";

export function Printers() {
  const words = useWords();
  const { say } = words;
  const wordOf = useWordOfPrinter();
  const { data: printers, error, refetch } = useQuery(printersAsked);
  const { data: prices } = useQuery(pricesAsked);
  const { data: queues } = useQuery(queuesAsked);
  const { data: terminals } = useQuery(terminalsAsked);
  const computer = useQuery(statusAsked).data?.name ?? "";
  const beside = useBeside();
  const { addressOf } = beside;
  const columns = useMemo(
    () => columnsIn({ words, wordOf, prices, queues, terminals, computer, addressOf }),
    [words, wordOf, prices, queues, terminals, computer, addressOf],
  );
  const chosen = printers?.find(({ name }) => name === beside.open);
  if (error && !printers) return <Failed error={error} again={() => void refetch()} />;
  const add = (
    <Allowed to="printers.change">
      <Button leftSection={<IconPlus size={18} aria-hidden />} onClick={beside.add}>
        {say("admin.printers.add")}
      </Button>
    </Allowed>
  );
  return (
    <>
      <PageHead title={say("admin.page.printers")}>{add}</PageHead>
      <Allowed to="printers.change">
        <NewPrinters />
      </Allowed>
      <DataTable
        name={say("admin.page.printers")}
        columns={columns}
        rows={printers}
        keyOf={({ name }) => name}
        isUrgent={({ state }) => toneOfPrinter(state) === "needs"}
        empty={{ title: say("admin.printers.none"), hint: say("admin.printers.none.hint") }}
      />
      <Aside title={say("admin.printers.add")} opened={beside.adding} close={beside.close}>
        <PrinterForm done={beside.show} />
      </Aside>
      <Aside
        title={chosen?.title ?? chosen?.name ?? ""}
        opened={chosen !== undefined}
        close={beside.close}
        size={640}
      >
        {chosen && <PrinterTabs key={chosen.name} printer={chosen} gone={beside.close} />}
      </Aside>
    </>
  );
}

interface PrinterWords {
  readonly words: Words;
  readonly wordOf: (state: string, uri: string) => string;
  readonly prices: readonly PriceView[] | undefined;
  readonly queues: readonly QueueView[] | undefined;
  readonly terminals: readonly TerminalView[] | undefined;
  /** Name of the box that the printer is beside. */
  readonly computer: string;
  readonly addressOf: AsideControls["addressOf"];
}

function columnsIn({
  words,
  wordOf,
  prices = [],
  queues = [],
  terminals = [],
  computer,
  addressOf,
}: PrinterWords): Column<PrinterView>[] {
  const { say, money, language } = words;
  const costOf = ({ price }: PrinterView): PriceView | undefined => prices.find(({ name }) => name === price);
  const namesOf = (all: readonly (QueueView | TerminalView)[], { name }: PrinterView): string =>
    all
      .filter(({ printers }) => printers.includes(name))
      .map((one) => ("title" in one ? one.title : undefined) ?? one.name)
      .join(", ");
  const reasonsOf = ({ reasons }: PrinterView): string =>
    reasons.flatMap((reason) => reasonSentence(language, reason) ?? []).join(", ");
  // Columns for the morning's questions come first: a desk shows no more than half of the table.
  return [
    {
      key: "name",
      head: say("admin.printer.name"),
      text: ({ name, title = name }) => title,
      show: ({ name, title = name }) => (
        <Anchor component={Link} href={addressOf(name)} fw={550} style={{ whiteSpace: "nowrap" }}>
          {title}
        </Anchor>
      ),
    },
    {
      key: "state",
      head: say("admin.printer.state"),
      text: (printer) =>
        [wordOf(printer.state, printer.uri), reasonsOf(printer)].filter((part) => part !== "").join(", "),
      show: (printer) => (
        <div>
          <State tone={toneOfPrinter(printer.state, printer.uri)}>{wordOf(printer.state, printer.uri)}</State>
          {printer.state === "stopped" && (
            <Text size="sm" c="dimmed">
              {reasonsOf(printer)}
            </Text>
          )}
        </div>
      ),
    },
    {
      key: "supplies",
      head: say("supplies.head"),
      text: (printer) => suppliesText(words, printer),
      sort: (printer) => lowestOf(printer)?.level ?? 101,
      show: (printer) => <Lowest printer={printer} />,
    },
    { key: "model", head: say("admin.printer.model"), text: ({ makeModel = "" }) => makeModel },
    { key: "comment", head: say("admin.printer.comment"), text: ({ comment = "" }) => comment },
    {
      key: "cost",
      head: say("admin.printer.cost"),
      text: (printer) => {
        const cost = costOf(printer);
        return `${cost ? `${money(cost.mono)} / ${money(cost.color)}` : say("admin.printer.no-price")} ${printer.price}`;
      },
      sort: (printer) => costOf(printer)?.mono ?? -1,
      show: (printer) => {
        const cost = costOf(printer);
        return (
          <div>
            {cost ? (
              <Text className="figures" style={{ whiteSpace: "nowrap" }}>
                {`${money(cost.mono)} / ${money(cost.color)}`}
              </Text>
            ) : (
              <State tone="needs">{say("admin.printer.no-price")}</State>
            )}
            <Text size="sm" c="dimmed">
              {printer.price}
            </Text>
          </div>
        );
      },
    },
    {
      key: "spool",
      seldom: true,
      head: say("admin.printer.spool"),
      text: ({ name }) =>
        [
          ...new Set(
            queues.filter(({ printers }) => printers.includes(name)).map(({ mode }) => say(`mode.${mode}`)),
          ),
        ].join(", "),
    },
    { key: "queues", head: say("admin.printer.queues"), text: (printer) => namesOf(queues, printer) },
    {
      key: "terminals",
      head: say("admin.printer.terminals"),
      text: (printer) => namesOf(terminals, printer),
    },
    {
      key: "terminal-kind",
      seldom: true,
      head: say("admin.printer.terminal-kind"),
      text: ({ name }) =>
        [
          ...new Set(
            terminals
              .filter(({ printers }) => printers.includes(name))
              .flatMap((one) => terminalKinds(words, one)),
          ),
        ].join(", "),
    },
    { key: "computer", seldom: true, head: say("admin.printer.computer"), text: () => computer },
    { key: "uri", seldom: true, head: say("admin.printer.uri"), text: ({ uri }) => uri },
  ];
}
