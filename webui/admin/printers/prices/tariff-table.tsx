// The table in which a price profile gets a price for each size, colour and side. Its empty fields show what the
// factors give.
import { Button, Fieldset, Table } from "@mantine/core";
import { useState } from "react";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { defined } from "#words/defined.ts";
import { formatAmount } from "#words/format.ts";
import {
  findSidePrice,
  type Ink,
  inks,
  type PlainPrices,
  type PricedSize,
  pricedSizes,
  toTariffKey,
} from "#words/money/price-samples.ts";
import { tariffLabel } from "#words/money/size-prices.ts";

interface Props {
  readonly prices: PlainPrices;
  readonly change: (tariff: NonNullable<PlainPrices["tariff"]>) => void;
}

const firstSizes: readonly PricedSize[] = ["a4", "a3", "a5"];

export function TariffTable({ prices, change }: Props) {
  const { say, language } = useWords();
  const { sizes, tariff = {} } = prices;
  // A row stays while its last price is typed anew.
  const [firstKeys] = useState(Object.keys(tariff));
  const [isOpen, setOpen] = useState(firstKeys.length > 0);
  if (!isOpen)
    return (
      <Button variant="default" onClick={() => setOpen(true)}>
        {say("admin.price.tariff")}
      </Button>
    );
  const keys = [...firstKeys, ...Object.keys(tariff)];
  const hasRow = (size: PricedSize): boolean =>
    size in sizes || keys.some((key) => key.startsWith(`${size}.`));
  const renderField = (size: PricedSize, ink: Ink, isDuplex: boolean) => {
    const key = toTariffKey(size, ink, isDuplex);
    const { [key]: own, ...others } = tariff;
    const byFactors = findSidePrice({ ...prices, tariff: others }, size, ink, isDuplex);
    return (
      <Table.Td>
        <MoneyInput
          aria-label={tariffLabel(language, key, hasRow("letter"))}
          placeholder={byFactors === undefined ? "" : formatAmount(language, byFactors)}
          disabled={size === "a4" && !isDuplex}
          rightSection={null}
          first={own}
          isPrice
          onAmount={(amount) => change(defined({ ...tariff, [key]: amount }))}
        />
      </Table.Td>
    );
  };
  return (
    <Fieldset legend={say("admin.price.tariff")}>
      <Hint>{say("admin.price.tariff.hint")}</Hint>
      <Table layout="fixed" horizontalSpacing={4} verticalSpacing={4} withRowBorders={false}>
        <Table.Thead>
          <Table.Tr>
            <Table.Td />
            <Table.Th>{say("admin.price.tariff.one-sided")}</Table.Th>
            <Table.Th>{say("admin.price.duplex")}</Table.Th>
          </Table.Tr>
        </Table.Thead>
        <Table.Tbody>
          {[...new Set([...firstSizes, ...pricedSizes.filter(hasRow)])].flatMap((size) =>
            inks.map((ink) => (
              <Table.Tr key={size + ink}>
                <Table.Th scope="row">{tariffLabel(language, `${size}.${ink}`, hasRow("letter"))}</Table.Th>
                {renderField(size, ink, false)}
                {renderField(size, ink, true)}
              </Table.Tr>
            )),
          )}
        </Table.Tbody>
      </Table>
    </Fieldset>
  );
}
