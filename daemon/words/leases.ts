// Describes a lease's terms and costs, for the console and the command line.
import type { Period } from "../domain/calendar.ts";
import type { LeasePrices, LeaseTerms } from "../domain/printers/lease.ts";
import { formatClickPrice, formatIsoDay } from "./clicks.ts";
import { formatCents } from "./costs.ts";
import { formatCount, formatPercent } from "./format.ts";
import { type Language, say } from "./say.ts";

/** The API gives amounts as plain numbers. */
type Plain<Fields> = { readonly [Name in keyof Fields]: Fields[Name] extends number ? number : Fields[Name] };

interface Terms extends Plain<Omit<LeaseTerms, "earlierPrices">> {
  readonly earlierPrices?: readonly Plain<LeasePrices & { until: string }>[];
}

interface InvoiceHead extends Period {
  readonly number?: string;
  readonly black?: object;
  readonly color?: object;
}

interface Cost extends Period {
  readonly basis: "counters" | "total" | "jobs";
  readonly hasBreak: boolean;
  readonly total: number;
  readonly charged?: number;
}

export const describeDays = (language: Language, { from, to }: Period): string =>
  say(language, "lease.days", { from: formatIsoDay(language, from), to: formatIsoDay(language, to) });

/** Lists the terms that are set, each with its label. */
export function listTerms(
  language: Language,
  currency: string,
  terms: Terms,
  noticeBy: string,
): [name: string, value: string][] {
  const formatIncluded = (n: number) =>
    n > 0 && `${formatCount(language, n)} ${say(language, `lease.per.${terms.includedPeriod}`)}`;
  const formatPrice = (price: number) => price > 0 && formatClickPrice(language, price, currency);
  const formatRent = ({ rent, rentPeriod }: Plain<LeasePrices>) =>
    `${formatCents(language, rent, currency)} ${say(language, `lease.per.${rentPeriod}`)}`;
  const earlier = (terms.earlierPrices ?? []).map((prices): [string, string] => [
    say(language, "lease.earlier.named", { day: formatIsoDay(language, prices.until) }),
    say(language, "lease.earlier.prices", {
      rent: formatRent(prices),
      black: formatPrice(prices.blackPerThousand) || "–",
      color: formatPrice(prices.colorPerThousand) || "–",
    }),
  ]);
  const facts = [
    ["lessor", terms.lessor],
    ["reference", terms.reference],
    ["machine", terms.machine],
    ["starts", formatIsoDay(language, terms.starts)],
    ["ends", formatIsoDay(language, terms.ends)],
    ["notice-by", terms.noticeMonths > 0 && formatIsoDay(language, noticeBy)],
    ["rent", formatRent(terms)],
    ["included.black", formatIncluded(terms.blackIncluded)],
    ["included.color", formatIncluded(terms.colorIncluded)],
    ["price.black", formatPrice(terms.blackPerThousand)],
    ["price.color", formatPrice(terms.colorPerThousand)],
    ["a3", say(language, `lease.a3.${terms.a3}`)],
    ["ream", terms.ream > 0 && formatCents(language, terms.ream, currency)],
    ["vat", terms.vat > 0 && formatPercent(language, terms.vat)],
  ] as const;
  return facts
    .flatMap<[string, string]>(([name, value]) => (value ? [[say(language, `lease.${name}`), value]] : []))
    .concat(earlier.toReversed());
}

/** Compares the cost with the charges, and says what the figures rest on. */
export function describeCost(language: Language, currency: string, cost: Cost | undefined): string[] {
  if (!cost) return [say(language, "lease.cost.unknown")];
  const facts = { days: describeDays(language, cost), cost: formatCents(language, cost.total, currency) };
  return [
    cost.charged === undefined
      ? say(language, "lease.cost.sum", facts)
      : say(language, "lease.cost.against", {
          ...facts,
          charged: formatCents(language, cost.charged, currency),
        }),
    ...(cost.basis === "counters" ? [] : [say(language, `lease.basis.${cost.basis}`)]),
    ...(cost.hasBreak ? [say(language, "lease.basis.break")] : []),
  ];
}

/** Says what the clicks beyond the included ones will have cost by `lastDay`. */
export function describeForecast(
  language: Language,
  currency: string,
  extra: number,
  lastDay: string,
): string {
  const day = formatIsoDay(language, lastDay);
  return extra > 0
    ? say(language, "lease.forecast.extra", { day, amount: formatCents(language, extra, currency) })
    : say(language, "lease.forecast.within", { day });
}

/** Sums up a lease's overbilled invoices for the list of leases. Empty if it has none. */
export function describeOverbilled(
  language: Language,
  currency: string,
  overbilled:
    | { readonly verdict: "over" | "above"; readonly count: number; readonly amount: number }
    | undefined,
): string {
  if (!overbilled) return "";
  const { verdict, count, amount } = overbilled;
  const invoices = say(language, `lease.overbilled.${verdict}`, { n: count });
  return amount > 0
    ? say(language, "lease.overbilled.amount", { invoices, amount: formatCents(language, amount, currency) })
    : invoices;
}

/** Warns if `invoice` takes the place of a kept one with another number. A form's empty counter is `{}`. */
export function describeReplaced(
  language: Language,
  kept: readonly InvoiceHead[],
  invoice: InvoiceHead,
): string[] {
  const hasClicks = ({ black, color }: InvoiceHead): boolean =>
    Object.keys({ ...black, ...color }).length > 0;
  const number = kept.find(
    (each) => each.from === invoice.from && each.to === invoice.to && hasClicks(each) === hasClicks(invoice),
  )?.number;
  return number && number !== invoice.number ? [say(language, "lease.invoice.replaces", { number })] : [];
}
