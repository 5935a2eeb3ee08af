// The `price` commands: set, list and import price profiles.
import {
  amount,
  type Context,
  command,
  dryRunOption,
  flattenLines,
  type Lines,
  noun,
  parseAmount,
  text,
  upload,
  usageError,
} from "#cli/declare.ts";
import { splitList } from "#cli/input.ts";
import { formatSkippedInput } from "#cli/list-files.ts";
import { defined } from "#domain/defined.ts";
import { forEachAmount, priceAmounts } from "#domain/jobs/charges/price.ts";
import { listConsequences } from "#words/consequences.ts";
import { formatPercent, readPercent } from "#words/format.ts";
import { localeOf } from "#words/languages.ts";
import {
  formatLargeFormat,
  formatSizeFactors,
  formatSizePrices,
  formatTariff,
} from "#words/money/size-prices.ts";
import type { PriceView } from "../routes/prices.ts";
import { collectPairs, parseOptionPrices, parsePairs } from "./print-options.ts";

export const priceCommands = noun("price", [
  command("set <profile>", {
    options: {
      mono: amount("cli.option.mono"),
      color: amount("cli.option.color"),
      a3: text("cli.option.a3").parse(parseFactor),
      a5: text("cli.option.a5").parse(parseFactor),
      sizes: text("cli.option.sizes").parse(parseSizeFactors),
      tariff: text("cli.option.tariff").parse(parseTariff),
      "large-format": text("cli.option.large-format").parse(parseLargeFormat),
      duplex: text("cli.option.duplex").parse(parseFactor),
      ...forEachAmount((name) => amount(`cli.option.${name}`)),
      finishes: text("cli.option.finishes").parse((typed) => parseOptionPrices(typed, "fold=0.01")),
      "paper-types": text("cli.option.paper-types").parse((typed) =>
        parseOptionPrices(typed, "cardstock=0.10"),
      ),
      copier: text("cli.option.copier-prices").parse(parseCopierPrices),
      groups: text("cli.option.price-groups").parse(parseGroupFactors),
      vat: text("cli.option.vat").parse(parsePercent),
      from: text("cli.option.from"),
    },
    route: "PUT /api/v1/prices/{price}",
    rehearsable: true,
    input: ({ a3, a5, sizes = [], largeFormat, ...prices }) => ({
      ...prices,
      ...largeFormat,
      sizes: collectPairs([...sizes, ...Object.entries(defined({ a3, a5 }))]),
    }),
    show(context, { next, ...now }, { profile }) {
      const { say, money } = context;
      const terms = describePriceTerms(context, now);
      return [
        say("cli.price-set", { name: profile, mono: money(now.mono), color: money(now.color) }),
        terms,
        next && [
          say("cli.price-set.next", { day: next.day, mono: money(next.mono), color: money(next.color) }),
          describePriceTerms(context, next).filter((term) => !terms.includes(term)),
        ],
      ];
    },
  }),
  command("list", {
    route: "GET /api/v1/prices",
    show: (context, { prices }) =>
      context.list(prices, "cli.no-prices", [
        ["thing.price", "name"],
        ["cli.head.mono", { money: "mono" }, "right"],
        ["cli.head.color", { money: "color" }, "right"],
        ["cli.head.sizes", (price) => formatSizePrices(context, price)],
        ["admin.account.groups", ({ groups }) => formatFactors(context, groups)],
      ]),
  }),
  command("remove <name>", {
    options: { successor: text("cli.option.price.successor") },
    route: "DELETE /api/v1/prices/{price}",
    rehearsable: true,
    done: "cli.removed",
  }),
  command("import <file>", {
    options: {
      file: upload("cli.option.list"),
      columns: text("cli.option.columns"),
      "dry-run": dryRunOption.default(false),
    },
    async run(context, { document, dryRun, ...query }) {
      const { client, say, table } = context;
      const value = await client.call("POST /api/v1/prices/preview", { document, query });
      for (const { name, a3, ...prices } of dryRun ? [] : value.prices)
        await client.call("PUT /api/v1/prices/{price}", {
          params: { price: name },
          body: { ...prices, sizes: { ...prices.sizes, ...defined({ a3 }) } },
        });
      const [, ...rows] = table(value.prices, [
        ["", "name"],
        ["", { money: "mono" }, "right"],
        ["", { money: "color" }, "right"],
        ["", (price) => formatSizePrices(context, { a3: 1000, ...price })],
      ]);
      const lines = [
        rows.length === 0 ? say("import.prices.none") : rows,
        dryRun && rows.length > 0 && listConsequences(context.language, value.consequences),
        formatSkippedInput(say, value),
        !dryRun && rows.length > 0 && say("import.prices.done", { n: rows.length }),
      ];
      return { value, lines };
    },
  }),
]);

/**
 * Describes the terms of a price profile beyond its page prices (sizes, duplex, VAT and so on), one sentence
 * each.
 */
function describePriceTerms(
  context: Context,
  prices: Omit<PriceView, "name" | "version" | "next">,
): string[] {
  const { say, money, language } = context;
  const { duplex, vat } = prices;
  const listPrices = (kind: "finishes" | "paper-types" | "copier", byName: object = {}): Lines => {
    const named = Object.entries(byName).map(([name, price]) => `${name} ${money(price)}`);
    return named.length > 0 && say(`cli.price-set.${kind}`, { prices: named.join(", ") });
  };
  const sizes = formatSizeFactors(language, prices.sizes);
  const groups = formatFactors(context, prices.groups);
  return flattenLines([
    sizes !== "" && say("cli.price-set.sizes", { times: sizes }),
    prices.tariff && say("cli.price-set.tariff", { prices: formatTariff(context, prices.tariff) }),
    prices.largeFormat &&
      say("cli.price-set.large-format", { prices: formatLargeFormat(context, prices.largeFormat) }),
    duplex !== 1000 && say("cli.price-set.duplex", { times: formatFactor(context, duplex) }),
    priceAmounts.map(
      (name) => prices[name] !== 0 && say(`cli.price-set.${name}`, { amount: money(prices[name]) }),
    ),
    listPrices("finishes", prices.finishes),
    listPrices("paper-types", prices.paperTypes),
    listPrices("copier", prices.copier),
    groups !== "" && say("cli.price-set.groups", { times: groups }),
    vat !== 0 && say("cli.price-set.vat", { percent: formatPercent(language, vat) }),
  ]);
}

const formatFactors = (context: Context, shares: Readonly<Record<string, number>>): string =>
  Object.entries(shares)
    .map(([name, permille]) => `${name} × ${formatFactor(context, permille)}`)
    .join(", ");

const formatFactor = ({ language }: Context, permille: number): string =>
  (permille / 1000).toLocaleString(localeOf(language));

/**
 * Parses price factors by group, such as "staff=0.5, visitor=2", into permille. A group with 0 pays nothing.
 */
function parseGroupFactors(text: string): Record<string, number> {
  const shares = splitList(text).map((share): [string, number] => {
    const [name = "", times = "", ...extra] = share.split("=").map((part) => part.trim());
    if (name === "" || extra.length > 0) throw usageError("cli.usage.shares", { text: share });
    return [name, times === "0" ? 0 : parseFactor(times)];
  });
  return collectPairs(shares);
}

/**
 * Parses copier prices such as "mono=0.04, scan=0.01". With an empty text, copies cost the same as prints.
 */
function parseCopierPrices(text: string): PriceView["copier"] {
  return collectPairs(
    splitList(text).map((each) => {
      const [, name = "", price = ""] = /^(mono|color|scan|fax)\s*=\s*(.+)$/.exec(each.trim()) ?? [];
      if (name === "") throw usageError("cli.usage.field", { text: each });
      return [name, parseAmount(price)];
    }),
  );
}

/** Parses "a0=16, a1=none". The box checks the sizes' names. */
function parseSizeFactors(text: string): readonly (readonly [size: string, permille: number | null])[] {
  return parsePairs(text, "a0=16").map(([size, times]) => [
    size.toLowerCase(),
    times === "none" ? null : parseFactor(times),
  ]);
}

/** Parses "a3.color=0.70, a3.mono=none". The box checks the names. */
function parseTariff(text: string): Record<string, number | null> {
  return collectPairs(
    parsePairs(text, "a3.color=0.70").map(([key, price]) => [
      key.toLowerCase(),
      price === "none" ? null : parseAmount(price),
    ]),
  );
}

/** Parses "by=area, mono=4, color=12", or "none". */
function parseLargeFormat(text: string): { largeFormat: NonNullable<PriceView["largeFormat"]> | null } {
  if (text === "none") return { largeFormat: null };
  const example = "by=area,mono=4,color=12";
  const { by, mono, color, ...unknown } = collectPairs(parsePairs(text, example));
  if ((by !== "area" && by !== "length") || !mono || !color || Object.keys(unknown).length > 0)
    throw usageError("cli.usage.pair", { text, example });
  return { largeFormat: { by, mono: parseAmount(mono), color: parseAmount(color) } };
}

/** Parses a percentage such as "20" or "5.5" into permille. */
function parsePercent(text: string): number {
  const permille = readPercent(text);
  if (permille === undefined) throw usageError("cli.usage.percent", { text });
  return permille;
}

/** Parses a price factor such as "2" or "1.5" into permille. A leading or trailing × or x is accepted. */
function parseFactor(text: string): number {
  const plain = /^[×x]?\s*(\d{1,3}(?:[.,]\d{1,3})?)\s*[×x]?$/.exec(text.trim())?.[1];
  const permille = Math.round(Number(plain?.replace(",", ".") ?? 0) * 1000);
  if (permille <= 0) throw usageError("cli.usage.times", { text });
  return permille;
}
