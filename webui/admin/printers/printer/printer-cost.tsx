// Cost tab of a printer: its price profile, that profile's prices, and any scheduled change.
import { Stack, Text } from "@mantine/core";
import { Facts } from "#admin/parts/facts.tsx";
import type { PriceView } from "#features/printers/routes/prices.ts";
import type { PrinterView } from "#features/printers/routes/printers.ts";
import { useApiAction } from "#shared/actions.ts";
import { SelectField } from "#shared/forms/select-field.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { PageLink } from "#shared/links.tsx";
import { priceTitle } from "#words/money/price-names.ts";
import { formatTariff } from "#words/money/size-prices.ts";
import { formatFactor } from "../prices/price-factors.ts";
import { formatSizePrice } from "../prices/size-price-text.ts";
import { usePrices } from "../queries.ts";

export function PrinterCost({ printer }: { readonly printer: PrinterView }) {
  const { say, language, labelled } = useWords();
  const prices = usePrices();
  const { mutate, error, isPending } = useApiAction("PUT /api/v1/printers/{printer}", (price: string) => ({
    params: { printer: printer.name },
    body: { uri: printer.uri, price, version: printer.version, keepsDevice: true },
  }));
  const price = prices.find(({ name }) => name === printer.price);
  return (
    <Stack>
      <SelectField
        {...labelled("admin.printer.price")}
        value={printer.price}
        disabled={isPending}
        data={prices.map(({ name }) => ({ value: name, label: priceTitle(language, name) }))}
        change={(chosen) => chosen !== printer.price && mutate(chosen)}
      />
      <ProblemNotice error={error} />
      {price && <PriceSummary price={price} />}
      {!price?.shared && (
        <PageLink href={`/admin/prices?open=${encodeURIComponent(printer.price)}`}>
          {say("printer.price.open")}
        </PageLink>
      )}
    </Stack>
  );
}

function PriceSummary({ price }: { readonly price: PriceView }) {
  const words = useWords();
  const { say, money, language, calendarDay } = words;
  const { mono, color, tariff, duplex = 1000, sheet = 0, next } = price;
  const usesDuplexFactor = ["a4.mono", "a4.color", ...Object.keys(tariff ?? {})].some(
    (key) => !key.endsWith(".duplex") && !(`${key}.duplex` in (tariff ?? {})),
  );
  return (
    <>
      <Facts
        facts={[
          [say("admin.price.mono"), money(mono)],
          [say("admin.price.color"), money(color)],
          [say("admin.price.a3"), formatSizePrice(words, price, "a3")],
          ...(duplex === 1000 || !usesDuplexFactor
            ? []
            : [[say("admin.price.duplex"), `× ${formatFactor(language, duplex)}`] as const]),
          ...(tariff
            ? [[say("admin.price.tariff"), formatTariff({ language, money }, tariff)] as const]
            : []),
          ...(sheet === 0 ? [] : [[say("admin.price.sheet"), money(sheet)] as const]),
        ]}
      />
      {next && <Text size="sm">{say("admin.price.changes", { day: calendarDay(next.day) })}</Text>}
    </>
  );
}
