// Describes a lease's terms and costs, for the console and the command line.
import type { Period } from "../domain/calendar.ts";
import type { LeaseTerms } from "../domain/lease.ts";
import { formatClickPrice, formatIsoDay } from "./clicks.ts";
import { formatCents } from "./costs.ts";
import { formatCount, formatPercent } from "./format.ts";
import { type Language, say } from "./say.ts";

/** The terms as the API gives them, with plain numbers for amounts. */
type Terms = {
  readonly [Name in keyof LeaseTerms]: LeaseTerms[Name] extends number ? number : LeaseTerms[Name];
};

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
  const facts = [
    ["lessor", terms.lessor],
    ["reference", terms.reference],
    ["machine", terms.machine],
    ["starts", formatIsoDay(language, terms.starts)],
    ["ends", formatIsoDay(language, terms.ends)],
    ["notice-by", terms.noticeMonths > 0 && formatIsoDay(language, noticeBy)],
    [
      "rent",
      `${formatCents(language, terms.rent, currency)} ${say(language, `lease.per.${terms.rentPeriod}`)}`,
    ],
    ["included.black", formatIncluded(terms.blackIncluded)],
    ["included.color", formatIncluded(terms.colorIncluded)],
    ["price.black", formatPrice(terms.blackPerThousand)],
    ["price.color", formatPrice(terms.colorPerThousand)],
    ["a3", say(language, `lease.a3.${terms.a3}`)],
    ["ream", terms.ream > 0 && formatCents(language, terms.ream, currency)],
    ["vat", terms.vat > 0 && formatPercent(language, terms.vat)],
  ] as const;
  return facts.flatMap(([name, value]) => (value ? [[say(language, `lease.${name}`), value]] : []));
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
