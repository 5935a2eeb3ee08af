// How the figures of a lease and of its invoices are labelled, read, written and checked.

import { formatClickPrice, readClickPrice, readClicks } from "#features/leases/words/clicks.ts";
import type { Words } from "#shared/languages/words.tsx";
import { formatAmount, formatCount, formatPercent, readAmount, readPercent } from "#words/format.ts";

const count = { read: readClicks, format: formatCount };
const amount = { read: readAmount, format: formatAmount, isMoney: true };
const clickPrice = { read: readClickPrice, format: formatClickPrice, isMoney: true };
/** The terms that are numbers. An empty field is 0. */
export const figures = {
  noticeMonths: { label: "lease.notice", ...count, example: 3 },
  rent: { label: "lease.rent", ...amount, example: 4_500_000 },
  blackIncluded: { label: "lease.included.black", ...count, example: 150_000 },
  colorIncluded: { label: "lease.included.color", ...count, example: 9_000 },
  blackMinimum: { label: "lease.minimum.black", ...count, example: 30_000 },
  colorMinimum: { label: "lease.minimum.color", ...count, example: 2_000 },
  blackPerThousand: { label: "lease.price.black", ...clickPrice, example: 38_500 },
  colorPerThousand: { label: "lease.price.color", ...clickPrice, example: 385_000 },
  trueUpMonths: { label: "lease.true-up", ...count, example: 12 },
  readingDays: { label: "lease.reading-days", ...count, example: 5 },
  ream: { label: "lease.ream", ...amount, example: 42_000 },
  vat: { label: "lease.vat", read: readPercent, format: formatPercent, example: 200 },
} as const;

export const invoicePrices = {
  blackPerThousand: figures.blackPerThousand,
  colorPerThousand: figures.colorPerThousand,
  rent: figures.rent,
  refund: { label: "lease.invoice.refund", ...amount, example: 130_900 },
} as const;

/** Returns a function that builds a record with a value for each of the names. */
export const mapperOf =
  <Name extends string>(names: readonly Name[]) =>
  <Value>(convert: (name: Name) => Value) =>
    Object.fromEntries(names.map((name) => [name, convert(name)])) as Record<Name, Value>;

/** The rule of a field that is empty or holds such a figure. */
export const ruleOf =
  (
    { say, language }: Words,
    {
      read,
      format,
      example,
    }: Omit<(typeof figures)[keyof typeof figures], "label" | "example"> & { readonly example: number },
  ) =>
  (text: string) =>
    text.trim() === "" || read(text) !== undefined
      ? null
      : say("lease.wrong", { example: format(language, example) });
