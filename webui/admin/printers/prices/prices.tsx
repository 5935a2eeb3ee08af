// Price profiles page. A change applies to every printer that uses the profile, but not to jobs already
// printed.
import { Badge, Group } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { ReloadableForm } from "#admin/parts/conflict.tsx";
import { Aside, AsideButton, drawerUrl, useAside } from "#admin/parts/frame/drawer.tsx";
import { PageHead } from "#admin/parts/frame/page-head.tsx";
import { Allowed, UnlessShared, usePermissions } from "#admin/parts/permissions.tsx";
import { usePrinters } from "#admin/parts/queries.ts";
import type { PriceView } from "#features/printers/routes/prices.ts";
import type { PrinterView } from "#features/printers/routes/printers.ts";
import { AddButton } from "#shared/buttons.tsx";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { LinkButton, PageLink } from "#shared/links.tsx";
import { type Column, DataTable } from "#shared/tables/table.tsx";
import { defaultPriceName, priceTitle } from "#words/money/price-names.ts";
import { pricesQuery } from "../queries.ts";
import { PriceImport } from "./import-prices.tsx";
import { PriceForm } from "./price-form.tsx";
import { formatSizePrice, hasOwnPrice } from "./size-price-text.ts";
import { VatRuleSection } from "./vat-rule.tsx";

export function PricesPage() {
  const words = useWords();
  const { say, language } = words;
  const { data: prices, error, refetch } = useQuery(pricesQuery);
  const printers = usePrinters();
  const maySetDefault = usePermissions()("prices.change");
  const aside = useAside();
  // Refetch before closing, so that a form opened right afterwards shows the saved values.
  const close = (): void => void refetch().then(aside.close);
  const selected = prices?.find(({ name }) => name === aside.open);
  return (
    <>
      <PageHead hint={say("admin.prices.hint")}>
        <AsideButton label={say("import.prices")} width={560}>
          {(done) => <PriceImport close={done} />}
        </AsideButton>
        <AddButton onClick={aside.add}>{say("admin.prices.add")}</AddButton>
      </PageHead>
      <DataTable
        columns={buildColumns(words, printers)}
        rows={prices}
        error={error}
        keyOf={({ name }) => name}
        empty="admin.prices.none"
      />
      <Allowed to="settings.change">
        <VatRuleSection />
      </Allowed>
      <Aside title={say("admin.prices.add")} opened={aside.adding} close={aside.close} size={720}>
        {prices && (
          <PriceForm
            done={close}
            {...(maySetDefault && prices.length === 0 ? { name: defaultPriceName } : {})}
          />
        )}
      </Aside>
      <Aside title={priceTitle(language, selected?.name ?? "")} close={aside.close} size={720}>
        {selected && (
          <UnlessShared thing={selected}>
            <ReloadableForm key={selected.name}>
              <PriceForm price={selected} done={close} />
            </ReloadableForm>
          </UnlessShared>
        )}
      </Aside>
    </>
  );
}

function buildColumns(words: Words, printers: readonly PrinterView[]): Column<PriceView>[] {
  const { say, money, language, printerName, calendarDay } = words;
  const amountColumn = (key: "mono" | "color", head: string): Column<PriceView> => ({
    key,
    head,
    amount: (price) => price[key],
    show: (price) => (
      <PageLink href={`${drawerUrl(price.name)}&field=${key}`} c="inherit">
        {money(price[key])}
      </PageLink>
    ),
  });
  const sizeColumn = (key: "a3" | "a5", head: string): Column<PriceView> => ({
    key,
    head,
    text: (price) => formatSizePrice(words, price, key),
    sort: ({ sizes }) => sizes[key] ?? 1000,
    cell: (price) =>
      hasOwnPrice(price, key) ? formatSizePrice(words, price, key) : (price.sizes[key] ?? 1000) / 1000,
    figures: true,
  });
  return [
    {
      key: "name",
      head: say("admin.name"),
      text: ({ name }) => priceTitle(language, name),
      show: ({ name, next }) => (
        <Group gap="xs">
          <PageLink href={drawerUrl(name)} fw={550}>
            {priceTitle(language, name)}
          </PageLink>
          {next && (
            <Badge variant="light" color="yellow" c="var(--mantine-color-text)" tt="none" fw={550}>
              {say("admin.price.changes", { day: calendarDay(next.day) })}
            </Badge>
          )}
        </Group>
      ),
    },
    amountColumn("mono", say("admin.price.mono")),
    amountColumn("color", say("admin.price.color")),
    sizeColumn("a3", say("admin.price.a3")),
    sizeColumn("a5", say("admin.price.a5")),
    {
      key: "printers",
      head: say("admin.page.printers"),
      text: ({ name }) =>
        printers
          .filter(({ price }) => price === name)
          .map((printer) => printerName(printer.name))
          .join(", "),
    },
    {
      key: "edit",
      act: true,
      head: say("page.edit"),
      show: ({ name, shared }) =>
        !shared && (
          <LinkButton href={drawerUrl(name)} size="xs">
            {say("page.edit")}
          </LinkButton>
        ),
    },
  ];
}
