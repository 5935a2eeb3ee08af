// Page of price profiles. One change holds for every printer that follows the profile; what was printed keeps its price.
import { Anchor, Badge, Button, Group } from "@mantine/core";
import { IconPlus } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useMemo, useState } from "react";
import { Link } from "wouter";
import type { PrinterView } from "../../../daemon/features/printers/routes/printers.ts";
import type { PriceView } from "../../../daemon/features/printers/routes/prices.ts";
import { formatDay } from "../../../daemon/words/format.ts";
import { type Column, DataTable } from "../../shared/table.tsx";
import { useWords, type Words } from "../../shared/words.tsx";
import { Failed } from "../parts/failed.tsx";
import { Aside, type AsideControls, useBeside } from "../parts/aside.tsx";
import { printersAsked } from "../parts/queries.ts";
import { pricesAsked } from "./queries.ts";
import { Anew } from "../parts/conflict.tsx";
import { ImportPrices } from "./import-prices.tsx";
import { PageHead } from "../parts/page-head.tsx";
import { Allowed } from "../parts/permissions.tsx";
import { PriceForm } from "./price-form.tsx";
import { showTimes } from "./times.ts";

export function Prices() {
  const words = useWords();
  const { say } = words;
  const { data: prices, error, refetch } = useQuery(pricesAsked);
  const { data: printers } = useQuery(printersAsked);
  const beside = useBeside();
  // A form that is opened right afterwards has what this one saved.
  const close = (): void => void refetch().then(beside.close);
  const [isImporting, setImporting] = useState(false);
  const { addressOf } = beside;
  const columns = useMemo(() => columnsIn(words, printers ?? [], addressOf), [words, printers, addressOf]);
  const chosen = prices?.find(({ name }) => name === beside.open);
  if (error && !prices) return <Failed error={error} again={() => void refetch()} />;
  return (
    <>
      <PageHead title={say("admin.page.prices")} hint={say("admin.prices.hint")}>
        <Allowed to="prices.change">
          <Button variant="default" onClick={() => setImporting(true)}>
            {say("import.prices")}
          </Button>
        </Allowed>
        <Button leftSection={<IconPlus size={18} aria-hidden />} onClick={beside.add}>
          {say("admin.prices.add")}
        </Button>
      </PageHead>
      <DataTable
        name={say("admin.page.prices")}
        columns={columns}
        rows={prices}
        keyOf={({ name }) => name}
        empty={{ title: say("admin.prices.none"), hint: say("admin.prices.none.hint") }}
      />
      <Aside title={say("import.prices")} opened={isImporting} close={() => setImporting(false)} size={560}>
        <ImportPrices close={() => setImporting(false)} />
      </Aside>
      <Aside title={say("admin.prices.add")} opened={beside.adding} close={beside.close} size={720}>
        {prices && <PriceForm done={close} {...(prices.length === 0 ? { name: "default" } : {})} />}
      </Aside>
      <Aside title={chosen?.name ?? ""} opened={chosen !== undefined} close={beside.close} size={720}>
        {chosen && (
          <Anew key={chosen.name}>{(anew) => <PriceForm price={chosen} done={close} anew={anew} />}</Anew>
        )}
      </Aside>
    </>
  );
}

function columnsIn(
  { say, money, language, printerName }: Words,
  printers: readonly PrinterView[],
  addressOf: AsideControls["addressOf"],
): Column<PriceView>[] {
  const amount = (key: "mono" | "color", head: string): Column<PriceView> => ({
    key,
    head,
    text: (price) => money(price[key]),
    show: (price) => (
      <Anchor component={Link} href={`${addressOf(price.name)}&field=${key}`} c="inherit">
        {money(price[key])}
      </Anchor>
    ),
    sort: (price) => price[key],
    cell: (price) => price[key] / 10_000,
    figures: true,
  });
  const size = (key: "a3" | "a5", head: string): Column<PriceView> => ({
    key,
    head,
    text: ({ sizes }) => `× ${showTimes(language, sizes[key] ?? 1000)}`,
    sort: ({ sizes }) => sizes[key] ?? 1000,
    cell: ({ sizes }) => (sizes[key] ?? 1000) / 1000,
    figures: true,
  });
  return [
    {
      key: "name",
      head: say("admin.name"),
      text: ({ name }) => name,
      show: ({ name, next }) => (
        <Group gap="xs">
          <Anchor component={Link} href={addressOf(name)} fw={550}>
            {name}
          </Anchor>
          {next && (
            <Badge variant="light" color="yellow" c="var(--mantine-color-text)" tt="none" fw={550}>
              {say("admin.price.changes", { day: formatDay(language, Date.parse(next.day), "UTC") })}
            </Badge>
          )}
        </Group>
      ),
    },
    amount("mono", say("admin.price.mono")),
    amount("color", say("admin.price.color")),
    size("a3", say("admin.price.a3")),
    size("a5", say("admin.price.a5")),
    {
      key: "printers",
      head: say("admin.page.printers"),
      text: ({ name }) =>
        printers
          .filter(({ price }) => price === name)
          .map((printer) => printerName(printer.name))
          .join(", "),
    },
  ];
}
