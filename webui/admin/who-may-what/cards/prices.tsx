// The form that sets a group's share of the prices.
import { NumberInput } from "@mantine/core";
import { callApi } from "#shared/api.ts";
import { NativeSelectField } from "#shared/forms/choices.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { useWords } from "#shared/languages/words.tsx";
import { foldForSearch } from "#words/index.ts";
import { priceTitle } from "#words/money/price-names.ts";
import { type CardProps, useOverview } from "./overview.ts";
import { useAsOpened, WordForm } from "./sentence.tsx";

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
        aria-required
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
