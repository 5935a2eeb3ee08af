// The sentences about prices: those of everybody, and a group's share of them.
import { NumberInput } from "@mantine/core";
import type { ReactNode } from "react";
import { priceTitle } from "../../../../daemon/words/price-names.ts";
import { foldForSearch } from "../../../../daemon/words/index.ts";
import { callApi } from "../../../shared/api.ts";
import { NativeSelectField } from "../../../shared/choices.tsx";
import { useFields } from "../../../shared/fields.ts";
import { MoneyInput } from "../../../shared/money-input.tsx";
import { useWords } from "../../../shared/words.tsx";
import { Setting } from "./effects.tsx";
import { type CardProps, type Price, useOverview } from "./overview.ts";
import { Sentence, useAsOpened, Word, WordForm } from "./sentence.tsx";

export function PriceSentences() {
  const { money, language } = useWords();
  const { prices } = useOverview();
  return prices.map((price) => {
    const word = (side: Side): ReactNode => (
      <Word about="price" of={price.name} label={money(price[side])}>
        <PriceWordForm price={price} side={side} />
      </Word>
    );
    const words = { name: priceTitle(language, price.name), mono: word("mono"), color: word("color") };
    return (
      <p key={price.name}>
        <Sentence text={prices.length > 1 ? "may.price.named" : "may.price"} words={words} />
      </p>
    );
  });
}

type Side = "mono" | "color";

function PriceWordForm({ price, side }: { readonly price: Price; readonly side: Side }) {
  const { say } = useWords();
  const { name, version } = useAsOpened(price);
  const form = useFields({ amount: price[side] as number | undefined });
  const { amount } = form.values;
  const save = (): Promise<unknown> =>
    callApi("PUT /api/v1/prices/{price}", { params: { price: name }, body: { [side]: amount, version } });
  return (
    <WordForm save={amount === undefined ? undefined : save}>
      <MoneyInput label={say(`may.price.${side}`)} first={price[side]} onAmount={form.set("amount")} />
    </WordForm>
  );
}

export function ShareSentences({ card }: CardProps) {
  const { language } = useWords();
  const { prices } = useOverview();
  const percent = new Intl.NumberFormat(language, { style: "percent", maximumFractionDigits: 1 });
  return card.shares.map(({ price, permille }) => {
    const share = (
      <Word about="price" of={card.title} label={percent.format(permille / 1000)}>
        <ShareWordForm card={card} price={price} />
      </Word>
    );
    return (
      <Setting key={price} card={card} about="price" price={price}>
        <Sentence text={prices.length > 1 ? "may.share.named" : "may.share"} words={{ share, name: price }} />
      </Setting>
    );
  });
}

/** Without `price`, the form asks for the price profile where there are several. */
export function ShareWordForm({ card, price }: CardProps & { readonly price?: string }) {
  const { say, language } = useWords();
  const prices = useAsOpened(useOverview().prices);
  const firstName = price ?? card.shares[0]?.price ?? prices[0]?.name ?? "";
  const findShare = (priceName: string) => card.shares.find((share) => share.price === priceName)?.permille;
  const form = useFields({
    name: firstName,
    percent: ((findShare(firstName) ?? 1000) / 10) as number | string,
  });
  const { name, percent } = form.values;
  const stored = findShare(name);
  const profile = prices.find((each) => each.name === name);
  const send = (permille?: number): Promise<unknown> => {
    const others = Object.entries(profile?.groups ?? {}).filter(
      ([group]) => foldForSearch(group) !== foldForSearch(card.name),
    );
    const groups = Object.fromEntries(permille === undefined ? others : [...others, [card.name, permille]]);
    return callApi("PUT /api/v1/prices/{price}", {
      params: { price: name },
      body: { groups, version: profile?.version ?? 0 },
    });
  };
  return (
    <WordForm
      save={profile && percent !== "" ? () => send(Math.round(Number(percent) * 10)) : undefined}
      remove={stored === undefined ? undefined : () => send()}
    >
      {price === undefined && prices.length > 1 && (
        <NativeSelectField
          label={say("may.price.profile")}
          {...form.bind("name")}
          data={prices.map((each) => ({ value: each.name, label: priceTitle(language, each.name) }))}
        />
      )}
      <NumberInput
        label={say("may.share.label")}
        {...form.getInputProps("percent")}
        allowNegative={false}
        max={10_000}
        decimalScale={1}
        decimalSeparator={language === "fr" ? "," : "."}
        hideControls
      />
    </WordForm>
  );
}
