// A change of a price profile, and what it does to the prices that are scheduled for later.
import { defined } from "#domain/defined.ts";
import type { PriceName } from "#domain/ids.ts";
import type { Money } from "#domain/money/money.ts";
import { neutralPrices, type Prices, type ScheduledPrices } from "./price.ts";
import { type LargeFormatPrices, type PricedSize, rebaseLargeFormat, type Tariff } from "./size-price.ts";

/**
 * A change to a price profile. Omitted fields stay; only a new profile needs both `mono` and `color`. `from`
 * schedules the change, and "never" cancels a scheduled one.
 */
export interface PriceChange extends Partial<Omit<Prices, "sizes" | "tariff" | "largeFormat">> {
  readonly name: PriceName;
  /** Null removes a size's factor. */
  readonly sizes?: Readonly<Partial<Record<PricedSize, number | null>>>;
  /** Null removes a price. */
  readonly tariff?: Tariff<Money | null>;
  /** Null removes the prices by area or length. */
  readonly largeFormat?: LargeFormatPrices | null;
  readonly from?: number | "never";
}

/**
 * Carries a change of the current prices (from `previous` to `current`) over to the prices scheduled for a
 * later date. A scheduled price that was the same as in `previous` takes its value from `current`. The other
 * scheduled prices are kept.
 */
export function rebaseScheduledPrices(
  previous: Prices,
  current: Prices,
  scheduled: ScheduledPrices,
): ScheduledPrices {
  const isUnchanged = ([field]: [string, unknown]): boolean =>
    spell(scheduled, field as keyof Prices) === spell(previous, field as keyof Prices);
  const { largeFormat: _, tariff: _tariff, ...others } = scheduled;
  return {
    ...others,
    ...Object.fromEntries(Object.entries({ ...neutralPrices, ...current }).filter(isUnchanged)),
    // Fields that hold several prices are carried over price by price.
    ...defined({
      largeFormat: rebaseLargeFormat(previous.largeFormat, current.largeFormat, scheduled.largeFormat),
    }),
    ...toTariffField(rebaseFactors(previous.tariff, current.tariff, scheduled.tariff)),
    sizes: rebaseFactors(previous.sizes, current.sizes, scheduled.sizes, { a3: 1000, a4: 1000, a5: 1000 }),
    groups: rebaseFactors(previous.groups, current.groups, scheduled.groups),
    finishes: rebaseFactors(previous.finishes, current.finishes, scheduled.finishes),
    paperTypes: rebaseFactors(previous.paperTypes, current.paperTypes, scheduled.paperTypes),
  };
}

const spell = (prices: Prices, field: keyof Prices): string =>
  JSON.stringify({ ...neutralPrices, ...prices }[field]);

/** Leaves out the prices that are null, and the field itself if none is left. */
export function toTariffField(tariff: Tariff<Money | null>): Pick<Prices, "tariff"> {
  const priced = Object.entries(tariff).filter(([, price]) => price !== null);
  return priced.length > 0 ? { tariff: Object.fromEntries(priced) } : {};
}

type Shares<N extends number> = Readonly<Record<string, N>>;

function rebaseFactors<N extends number>(
  previous: Shares<N> = {},
  current: Shares<N> = {},
  scheduled: Shares<N> = {},
  absent: Shares<number> = {},
): Shares<N> {
  const names = new Set([...Object.keys(current), ...Object.keys(scheduled)]);
  const shares = [...names].map(
    (name) =>
      [
        name,
        (scheduled[name] ?? absent[name]) === (previous[name] ?? absent[name])
          ? current[name]
          : scheduled[name],
      ] as const,
  );
  return Object.fromEntries(shares.flatMap(([name, share]) => (share === undefined ? [] : [[name, share]])));
}
