// Price profile fields for sizes other than A3 to A5, and for large formats by area or by length.
import { CloseButton, Fieldset, Select, SimpleGrid, Stack } from "@mantine/core";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { defined } from "#words/defined.ts";
import { paperNames, sizeLabel } from "#words/money/size-prices.ts";
import { FactorInput } from "./factor-input.tsx";
import type { PriceFacts } from "./price-facts.ts";

const measures = ["none", "area", "length"] as const;

/** What is typed so far. A number is undefined until it is valid. */
export interface SizeDraft extends Record<"mono" | "color", number | undefined> {
  readonly factors: Readonly<Record<string, number | undefined>>;
  readonly by: (typeof measures)[number];
}

export function toSizeDraft(price: PriceFacts | undefined): SizeDraft {
  const { a3: _a3, a5: _a5, ...factors } = price?.sizes ?? {};
  return { factors, by: "none", mono: undefined, color: undefined, ...price?.largeFormat };
}

/** Converts the draft to prices. Returns undefined if a value is missing or invalid. */
export function toSizePrices({
  factors,
  by,
  mono,
  color,
}: SizeDraft): Pick<PriceFacts, "sizes" | "largeFormat"> | undefined {
  if (Object.values(factors).includes(undefined)) return undefined;
  const sizes = defined(factors);
  if (by === "none") return { sizes };
  return mono === undefined || color === undefined ? undefined : { sizes, largeFormat: { by, mono, color } };
}

const addableSizes = [...Object.keys(paperNames), "large", "other"].filter(
  (size) => !["a3", "a4", "a5"].includes(size),
);

export function SizePrices({
  draft,
  change,
}: {
  readonly draft: SizeDraft;
  readonly change: (draft: SizeDraft) => void;
}) {
  const { say, language, labelled, optionsOf } = useWords();
  const { factors, by } = draft;
  const setFactor = (size: string, permille: number | undefined): void =>
    change({ ...draft, factors: { ...factors, [size]: permille } });
  const remove = (size: string): void => {
    const { [size]: _, ...others } = factors;
    change({ ...draft, factors: others });
  };
  return (
    <Fieldset legend={say("admin.price.sizes")}>
      <Stack gap="xs">
        {Object.entries(factors).map(([size, permille]) => (
          <FactorInput
            key={size}
            label={sizeLabel(language, size)}
            description={say("admin.price.times.hint")}
            first={permille}
            change={(typed) => setFactor(size, typed)}
            rightSectionPointerEvents="all"
            rightSection={
              <CloseButton
                aria-label={say("admin.price.sizes.remove", { name: sizeLabel(language, size) })}
                onClick={() => remove(size)}
              />
            }
          />
        ))}
        <Select
          aria-label={say("admin.price.sizes.add")}
          placeholder={say("admin.price.sizes.add")}
          value={null}
          data={addableSizes
            .filter((size) => !(size in factors))
            .map((value) => ({ value, label: sizeLabel(language, value) }))}
          onChange={(size) => size !== null && setFactor(size, 1000)}
        />
        <Select
          {...labelled("admin.price.large")}
          value={by}
          data={optionsOf("admin.price.large", measures)}
          onChange={(chosen) => change({ ...draft, by: measures.find((each) => each === chosen) ?? by })}
        />
        {by !== "none" && (
          <SimpleGrid cols={2}>
            {(["mono", "color"] as const).map((ink) => (
              <MoneyInput
                key={ink}
                label={say(`admin.price.${by}.${ink}`)}
                first={draft[ink]}
                isPrice
                onAmount={(amount) => change({ ...draft, [ink]: amount })}
              />
            ))}
          </SimpleGrid>
        )}
      </Stack>
    </Fieldset>
  );
}
