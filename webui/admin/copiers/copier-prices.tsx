// Prices at copiers in the form of a price profile. Shown once a copier is set up, or has a price.
import { Fieldset, SimpleGrid, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { PriceView } from "../../../daemon/features/printers/routes/prices.ts";
import { defined } from "../../shared/defined.ts";
import { MoneyInput } from "../../shared/money-input.tsx";
import { useWords } from "../../shared/words.tsx";
import { copiersAsked } from "./queries.ts";

type Prices = PriceView["copier"];

const each = ["mono", "color", "scan", "fax"] as const;

export function CopierPrices({
  first,
  change,
}: {
  readonly first: Prices;
  readonly change: (prices: Prices) => void;
}) {
  const { say } = useWords();
  const { data } = useQuery(copiersAsked);
  const [prices, setPrices] = useState(first);
  if (Object.keys(first).length === 0 && !data?.copiers.length) return null;
  const put = (name: (typeof each)[number], amount: number | undefined): void => {
    const { [name]: _before, ...others } = prices;
    const next = amount === undefined ? others : { ...others, [name]: amount };
    setPrices(next);
    change(next);
  };
  return (
    <Fieldset legend={say("admin.price.copier")}>
      <Text size="sm" mb="xs">
        {say("admin.price.copier.hint")}
      </Text>
      <SimpleGrid cols={2}>
        {each.map((name) => {
          const before = first[name];
          return (
            <MoneyInput
              key={name}
              label={say(`admin.price.copier.${name}`)}
              {...defined({ first: before })}
              onAmount={(amount) => put(name, amount)}
            />
          );
        })}
      </SimpleGrid>
    </Fieldset>
  );
}
