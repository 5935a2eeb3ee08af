// Describes a lease's terms, costs and running account, for the console and the command line.
import type { Period } from "#domain/calendar.ts";
import { formatCount, formatIsoDay, formatPercent } from "#words/format.ts";
import { formatCents } from "#words/money/costs.ts";
import { type Language, say } from "#words/say.ts";
import type { CounterTotal } from "../rules/click-verdicts.ts";
import type { LeasePrices, LeaseTerms } from "../rules/lease.ts";
import { formatClickPrice } from "./clicks.ts";

/** The API gives amounts as plain numbers. */
type Plain<Fields> = { readonly [Name in keyof Fields]: Fields[Name] extends number ? number : Fields[Name] };

interface Terms extends Plain<Omit<LeaseTerms, "earlierPrices">> {
  readonly earlierPrices?: readonly Plain<LeasePrices & { until: string }>[];
}

interface Account {
  readonly counters: readonly CounterTotal[];
  readonly rent: { readonly billed: number; readonly due: number };
  readonly missing: readonly Period[];
  readonly amount: number;
}

interface Overbilled {
  readonly verdict: "over" | "above";
  readonly count: number;
  readonly amount: number;
}

interface Cost extends Period {
  readonly basis: "counters" | "total" | "jobs";
  readonly hasBreak: boolean;
  readonly total: number;
  readonly charged?: number;
  readonly year?: { readonly total: number; readonly totalWithSummer?: number };
  readonly unread?: readonly string[];
}

export const describeDays = (language: Language, { from, to }: Period): string =>
  say(language, "lease.days", { from: formatIsoDay(language, from), to: formatIsoDay(language, to) });

/** Lists the terms that are set, each with its label. */
export function listTerms(
  language: Language,
  currency: string,
  { terms, noticeBy, machines }: { terms: Terms; noticeBy: string; machines?: readonly string[] },
): [name: string, value: string][] {
  const formatIncluded = (n = 0) =>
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
    ["machines", machines?.join(", ")],
    ["starts", formatIsoDay(language, terms.starts)],
    ["ends", formatIsoDay(language, terms.ends)],
    ["notice-by", terms.noticeMonths > 0 && formatIsoDay(language, noticeBy)],
    ["rent", formatRent(terms)],
    ["included.black", formatIncluded(terms.blackIncluded)],
    ["included.color", formatIncluded(terms.colorIncluded)],
    ["minimum.black", formatIncluded(terms.blackMinimum)],
    ["minimum.color", formatIncluded(terms.colorMinimum)],
    ["price.black", formatPrice(terms.blackPerThousand)],
    ["price.color", formatPrice(terms.colorPerThousand)],
    ["true-up", terms.trueUpMonths && formatCount(language, terms.trueUpMonths)],
    ["reading-days", terms.readingDays && formatCount(language, terms.readingDays)],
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
    ...(cost.year
      ? [say(language, "lease.cost.year.sum", { cost: formatCents(language, cost.year.total, currency) })]
      : []),
    ...(cost.year?.totalWithSummer
      ? [
          say(language, "lease.cost.year.summer", {
            cost: formatCents(language, cost.year.totalWithSummer, currency),
          }),
        ]
      : []),
    ...(cost.unread ? [say(language, "lease.basis.unread", { names: cost.unread.join(", ") })] : []),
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
  overbilled: Overbilled | undefined,
): string {
  if (!overbilled) return "";
  const { verdict, count, amount } = overbilled;
  const invoices = say(language, `lease.overbilled.${verdict}`, { n: count });
  return amount > 0
    ? say(language, "lease.overbilled.amount", { invoices, amount: formatCents(language, amount, currency) })
    : invoices;
}

/** Lays out the running account: a head, then a row for each sum, with a column for each counter and the rent. */
export function tabulateAccount(
  language: Language,
  currency: string,
  { counters, rent }: Account,
): string[][] {
  const count = (n: number): string => formatCount(language, n);
  const range = (low: number, high: number): string =>
    low === high ? count(low) : say(language, "lease.account.range", { low, high });
  const unlessUnread = (least: number, text: string): string =>
    least > 0 ? text : say(language, "lease.account.unknown");
  const row = (
    name: "billed" | "counted" | "unused" | "difference" | "provisional" | "excess",
    format: (counter: CounterTotal) => string,
    ofRent?: number,
  ): string[] => [
    say(language, `lease.account.${name}`),
    ...counters.map(format),
    ...(rent.billed === 0 ? [] : [ofRent === undefined ? "–" : formatCents(language, ofRent, currency)]),
  ];
  const rowIfAny = (name: "unused" | "provisional" | "excess"): string[][] =>
    counters.some((counter) => counter[name] !== 0) ? [row(name, (counter) => count(counter[name]))] : [];
  return [
    [
      say(language, "lease.account.all"),
      ...counters.map(({ kind }) => say(language, `lease.kind.${kind}`)),
      ...(rent.billed === 0 ? [] : [say(language, "lease.billed.rent")]),
    ],
    row("billed", ({ billed }) => count(billed), rent.billed),
    row(
      "counted",
      ({ least, most }) =>
        most === undefined
          ? unlessUnread(least, say(language, "lease.account.least", { least }))
          : range(least, most),
      rent.due || undefined,
    ),
    ...rowIfAny("unused"),
    row(
      "difference",
      ({ billed, unused, least, most }) =>
        most === undefined
          ? unlessUnread(least, say(language, "lease.account.most", { most: billed - unused - least }))
          : range(billed - unused - most, billed - unused - least),
      rent.due === 0 ? undefined : rent.billed - rent.due,
    ),
    ...rowIfAny("provisional"),
    ...rowIfAny("excess"),
  ];
}

/** Says what the lessor owes or has to explain, and then which invoices the account lacks. */
export const describeAccount = (
  language: Language,
  currency: string,
  { amount, missing }: Account,
  overbilled: Overbilled | undefined,
): string[] => [
  amount > 0
    ? say(language, "lease.account.claim", { amount: formatCents(language, amount, currency) })
    : describeOverbilled(language, currency, overbilled) || say(language, "lease.account.no-claim"),
  ...missing.map((days) => say(language, "lease.account.missing", { days: describeDays(language, days) })),
];
