// Compares two versions of a price profile, such as the current and the scheduled one.

import type { ConflictField } from "#admin/parts/conflict.tsx";
import type { PriceView } from "#features/printers/routes/prices.ts";
import type { Words } from "#shared/languages/words.tsx";
import { formatPercent } from "#words/format.ts";
import { forEachAmount } from "#words/money/price-samples.ts";
import { formatLargeFormat, formatSizeFactors, formatTariff } from "#words/money/size-prices.ts";
import { optionLabel, optionValueLabel } from "#words/printing/option-labels.ts";
import { formatFactor } from "./price-factors.ts";

export type PriceFacts = Omit<PriceView, "name" | "version" | "next">;

type Line = [label: string, text: string];

function listPriceLines({ say, money, language }: Words, prices: PriceFacts): Line[] {
  const { a3 = 1000, a5 = 1000, ...moreSizes } = prices.sizes;
  const join = (byName: Record<string, number>, describe: (name: string, value: number) => string): string =>
    Object.entries(byName)
      .map(([name, value]) => describe(name, value))
      .join(", ");
  const finishes = join(prices.finishes, (kind, price) => `${optionLabel(language, kind)} ${money(price)}`);
  const papers = join(
    prices.paperTypes,
    (type, price) => `${optionValueLabel(language, "paperType", type)} ${money(price)}`,
  );
  const groups = join(prices.groups, (name, permille) => `${name} × ${formatFactor(language, permille)}`);
  const lines: Record<Exclude<keyof PriceFacts, "shared">, Line[]> = {
    mono: [[say("admin.price.mono"), money(prices.mono)]],
    color: [[say("admin.price.color"), money(prices.color)]],
    sizes: [
      [say("admin.price.a3"), formatFactor(language, a3)],
      [say("admin.price.a5"), formatFactor(language, a5)],
      [say("admin.price.sizes"), formatSizeFactors(language, moreSizes)],
    ],
    tariff: [[say("admin.price.tariff"), formatTariff({ language, money }, prices.tariff)]],
    largeFormat: [[say("admin.price.large"), formatLargeFormat({ language, money }, prices.largeFormat)]],
    duplex: [[say("admin.price.duplex"), formatFactor(language, prices.duplex)]],
    ...forEachAmount((name): Line[] => [[say(`admin.price.${name}`), money(prices[name])]]),
    finishes: [[say("admin.price.finishes"), finishes]],
    paperTypes: [[say("admin.price.paper-types"), papers]],
    copier: (["mono", "color", "scan", "fax"] as const).map((each) => {
      const price = prices.copier[each];
      return [say(`admin.price.copier.${each}`), price === undefined ? "" : money(price)];
    }),
    groups: [[say("admin.price.groups"), groups]],
    vat: [[say("admin.price.vat"), `${formatPercent(language, prices.vat)} %`]],
  };
  return Object.values(lines).flat();
}

/**
 * Pairs each price of one price profile with the same price of another, including the prices that are equal.
 */
export function comparePrices(words: Words, mine: PriceFacts, theirs: PriceFacts): ConflictField[] {
  const theirLines = new Map(listPriceLines(words, theirs));
  return listPriceLines(words, mine).map(([label, text]) => ({
    label,
    mine: text,
    theirs: theirLines.get(label) ?? "",
  }));
}

/**
 * Returns only the prices that the administrator changed in the form. Other prices can already have a change
 * scheduled, which the form does not show. Sending those prices too would overwrite their scheduled values.
 */
export function findChangedPrices(current: PriceFacts, previous: PriceFacts): Partial<PriceUpdate> {
  const { sizes, tariff, ...others } = withRemovals(current, previous);
  const changedTariff = findChangedFields(tariff, previous.tariff ?? {});
  return {
    ...findChangedFields<Partial<PriceUpdate>>(others, previous),
    sizes: findChangedFields(sizes, previous.sizes),
    ...(Object.keys(changedTariff).length > 0 ? { tariff: changedTariff } : {}),
  };
}

type Removable<Prices> = { readonly [Key in keyof Prices]?: number | null };

interface PriceUpdate extends Omit<PriceFacts, "sizes" | "tariff" | "largeFormat"> {
  readonly sizes: Removable<PriceFacts["sizes"]>;
  readonly tariff: Removable<NonNullable<PriceFacts["tariff"]>>;
  readonly largeFormat?: NonNullable<PriceFacts["largeFormat"]> | null;
}

const toRemovals = (prices: object = {}) => Object.fromEntries(Object.keys(prices).map((key) => [key, null]));

/** Sets to null what only `previous` has, because the box keeps a price that a request leaves out. */
export const withRemovals = (
  current: PriceFacts,
  previous: Partial<Pick<PriceUpdate, "sizes" | "tariff" | "largeFormat">> = {},
): PriceUpdate => ({
  ...(previous.largeFormat ? { largeFormat: null } : {}),
  ...current,
  sizes: { ...toRemovals(previous.sizes), ...current.sizes },
  tariff: { ...toRemovals(previous.tariff), ...current.tariff },
});

const findChangedFields = <T extends object>(current: T, previous: T): Partial<T> =>
  Object.fromEntries(
    Object.entries(current).filter(
      ([part, value]) => JSON.stringify(value) !== JSON.stringify(previous[part as keyof T]),
    ),
  ) as Partial<T>;
