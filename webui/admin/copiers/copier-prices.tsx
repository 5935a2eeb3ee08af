// Copier price fields of the price profile form. They appear once a copier exists or the profile has a copier
// price.
import { Fieldset, SimpleGrid, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import type { PriceView } from "#features/printers/routes/prices.ts";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { copiersQuery } from "./queries.ts";

type Prices = PriceView["copier"];

const priceKinds = ["mono", "color", "scan", "fax"] as const;

export function CopierPrices({
  prices,
  change,
}: {
  readonly prices: Prices;
  readonly change: (prices: Prices) => void;
}) {
  const { say } = useWords();
  const { data } = useQuery(copiersQuery);
  if (Object.keys(prices).length === 0 && !data?.copiers.length) return null;
  const setPrice = (name: (typeof priceKinds)[number], amount: number | undefined): void => {
    const { [name]: _before, ...others } = prices;
    change(amount === undefined ? others : { ...others, [name]: amount });
  };
  return (
    <Fieldset legend={say("admin.price.copier")}>
      <Text size="sm" mb="xs">
        {say("admin.price.copier.hint")}
      </Text>
      <SimpleGrid cols={2}>
        {priceKinds.map((name) => {
          const initial = prices[name];
          return (
            <MoneyInput
              key={name}
              label={say(`admin.price.copier.${name}`)}
              first={initial}
              isPrice
              onAmount={(amount) => setPrice(name, amount)}
            />
          );
        })}
      </SimpleGrid>
    </Fieldset>
  );
}
