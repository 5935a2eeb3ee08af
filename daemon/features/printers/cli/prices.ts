// The `price` commands: set, list and import price profiles.
import { readFile } from "node:fs/promises";
import { parseAmountArgument } from "../../../cli/amounts.ts";
import { type Cli, type Context, type Output, type RunCommand, UsageError } from "../../../cli/context.ts";
import { splitList } from "../../../cli/input.ts";
import { formatTable } from "../../../cli/text-columns.ts";
import { defined } from "../../../domain/defined.ts";
import { formatPercent, readPercent } from "../../../words/format.ts";
import { type Language, say } from "../../../words/index.ts";
import { locales } from "../../../words/say.ts";
import type { PriceView } from "../routes/prices.ts";
import { formatOptionPrices, parseOptionPrices } from "./print-options.ts";

export const priceCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command("price", say(language, "cli.help.price"), (price) => addPriceSubcommands(price, run, language));

const addPriceSubcommands = (price: Cli, run: RunCommand, language: Language): Cli =>
  price
    .command(
      "set <profile>",
      say(language, "cli.help.price.set"),
      (y) =>
        y
          .positional("profile", { type: "string", demandOption: true })
          .option("mono", { type: "string", requiresArg: true, describe: say(language, "cli.option.mono") })
          .option("color", { type: "string", requiresArg: true, describe: say(language, "cli.option.color") })
          .option("a3", { type: "string", requiresArg: true, describe: say(language, "cli.option.a3") })
          .option("a5", { type: "string", requiresArg: true, describe: say(language, "cli.option.a5") })
          .option("duplex", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.duplex"),
          })
          .option("sheet", { type: "string", requiresArg: true, describe: say(language, "cli.option.sheet") })
          .option("finishing", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.finishing"),
          })
          .option("finishes", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.finishes"),
          })
          .option("paper-types", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.paper-types"),
          })
          .option("copier", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.copier-prices"),
          })
          .option("groups", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.price-groups"),
          })
          .option("vat", { type: "string", requiresArg: true, describe: say(language, "cli.option.vat") })
          .option("from", { type: "string", requiresArg: true, describe: say(language, "cli.option.from") }),
      run(
        async (
          context,
          { profile, mono, color, a3, a5, duplex, sheet, finishing, copier, groups, vat, from, ...args },
        ) => {
          const sizes = {
            ...(a3 === undefined ? {} : { a3: parseFactor(context, a3) }),
            ...(a5 === undefined ? {} : { a5: parseFactor(context, a5) }),
          };
          const value = await context.client.call("PUT /api/v1/prices/{price}", {
            params: { price: profile },
            body: {
              ...(mono === undefined ? {} : { mono: parseAmountArgument(context, mono) }),
              ...(color === undefined ? {} : { color: parseAmountArgument(context, color) }),
              ...(duplex === undefined ? {} : { duplex: parseFactor(context, duplex) }),
              ...(sheet === undefined ? {} : { sheet: parseAmountArgument(context, sheet) }),
              ...(finishing === undefined ? {} : { finishing: parseAmountArgument(context, finishing) }),
              ...parseOptionPriceArguments(context, args),
              ...(copier === undefined ? {} : { copier: parseCopierPrices(context, copier) }),
              ...(groups === undefined ? {} : { groups: parseGroupFactors(context, groups) }),
              ...(vat === undefined ? {} : { vat: parsePercent(context, vat) }),
              ...defined({ from }),
              sizes,
            },
          });
          const { next } = value;
          const terms = describePriceTerms(context, value);
          return {
            value,
            lines: [
              say(context.language, "cli.price-set", {
                name: profile,
                mono: context.money(value.mono),
                color: context.money(value.color),
              }),
              ...terms,
              ...(next ? [say(context.language, "cli.price-set.next", formatNextPrices(context, next))] : []),
              ...(next ? describePriceTerms(context, next).filter((term) => !terms.includes(term)) : []),
            ],
          };
        },
      ),
    )
    .command(
      "list",
      say(language, "cli.help.price.list"),
      (y) => y,
      run(async (context) => {
        const { prices } = await context.client.call("GET /api/v1/prices", {});
        const rows = prices.map((profile) => [
          profile.name,
          context.money(profile.mono),
          context.money(profile.color),
          formatSizeFactors(context, profile),
          formatFactors(context, profile.groups),
        ]);
        const head = [
          say(context.language, "thing.price"),
          say(context.language, "cli.head.mono"),
          say(context.language, "cli.head.color"),
          say(context.language, "cli.head.sizes"),
          say(context.language, "admin.account.groups"),
        ];
        return {
          value: { prices },
          lines:
            prices.length === 0
              ? [say(context.language, "cli.no-prices")]
              : formatTable(head, rows, ["left", "right", "right"]),
        };
      }),
    )
    .command(
      "import <file>",
      say(language, "cli.help.price.import"),
      (y) =>
        y
          .positional("file", {
            type: "string",
            demandOption: true,
            describe: say(language, "cli.option.list"),
          })
          .option("columns", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.columns"),
          })
          .option("dry-run", {
            type: "boolean",
            default: false,
            describe: say(language, "cli.option.dry-run"),
          }),
      run((context, { file, columns, "dry-run": dryRun }) =>
        importPrices(context, file, { dryRun, ...defined({ columns }) }),
      ),
    )
    .demandCommand(1, say(language, "cli.usage.verb"));

const parseOptionPriceArguments = (
  context: Context,
  { finishes, "paper-types": paperTypes }: Readonly<Record<"finishes" | "paper-types", string | undefined>>,
): Partial<Pick<PriceView, "finishes" | "paperTypes">> => ({
  ...(finishes === undefined ? {} : { finishes: parseOptionPrices(context, finishes, "fold=0.01") }),
  ...(paperTypes === undefined
    ? {}
    : { paperTypes: parseOptionPrices(context, paperTypes, "cardstock=0.10") }),
});

interface PriceListOptions {
  readonly dryRun: boolean;
  readonly columns?: string;
}

async function importPrices(
  context: Context,
  file: string,
  { dryRun, ...query }: PriceListOptions,
): Promise<Output> {
  const { client, language } = context;
  const document = await readFile(file).catch(() => {
    throw new UsageError(say(language, "cli.usage.file", { file }));
  });
  const preview = await client.call("POST /api/v1/prices/preview", { document, query });
  for (const { name, a3, ...prices } of dryRun ? [] : preview.prices)
    await client.call("PUT /api/v1/prices/{price}", {
      params: { price: name },
      body: { ...prices, sizes: a3 === undefined ? {} : { a3 } },
    });
  const rows = preview.prices.map(({ name, mono, color, a3 = 1000 }) => [
    name,
    context.money(mono),
    context.money(color),
    `A3 × ${formatFactor(context, a3)}`,
  ]);
  return {
    value: preview,
    lines: [
      ...(rows.length === 0
        ? [say(language, "import.prices.none")]
        : formatTable(["", "", "", ""], rows, ["left", "right", "right"]).slice(1)),
      ...preview.refused.map(({ row, why }) => `${say(language, "import.row", { row })} · ${why}`),
      ...(dryRun || rows.length === 0 ? [] : [say(language, "import.prices.done", { n: rows.length })]),
    ],
  };
}

const formatNextPrices = (context: Context, { day, mono, color }: NonNullable<PriceView["next"]>) => ({
  day,
  mono: context.money(mono),
  color: context.money(color),
});

/**
 * Describes the terms of a price profile beyond its page prices (sizes, duplex, VAT and so on), one sentence
 * each.
 */
function describePriceTerms(
  context: Context,
  prices: Omit<PriceView, "name" | "version" | "next">,
): string[] {
  const { language } = context;
  const { duplex, sheet, finishing, copier, vat } = prices;
  const atCopiers = Object.entries(copier).map(([name, price = 0]) => `${name} ${context.money(price)}`);
  const finishes = formatOptionPrices(context, prices.finishes);
  const paperTypes = formatOptionPrices(context, prices.paperTypes);
  const sizes = formatSizeFactors(context, prices);
  const groups = formatFactors(context, prices.groups);
  return [
    ...(sizes === "" ? [] : [say(language, "cli.price-set.sizes", { times: sizes })]),
    ...(duplex === 1000
      ? []
      : [say(language, "cli.price-set.duplex", { times: formatFactor(context, duplex) })]),
    ...(sheet === 0 ? [] : [say(language, "cli.price-set.sheet", { sheet: context.money(sheet) })]),
    ...(finishing === 0
      ? []
      : [say(language, "cli.price-set.finishing", { finishing: context.money(finishing) })]),
    ...(finishes === "" ? [] : [say(language, "cli.price-set.finishes", { prices: finishes })]),
    ...(paperTypes === "" ? [] : [say(language, "cli.price-set.paper-types", { prices: paperTypes })]),
    ...(atCopiers.length === 0
      ? []
      : [say(language, "cli.price-set.copier", { prices: atCopiers.join(", ") })]),
    ...(groups === "" ? [] : [say(language, "cli.price-set.groups", { times: groups })]),
    ...(vat === 0 ? [] : [say(language, "cli.price-set.vat", { percent: formatPercent(language, vat) })]),
  ];
}

const formatSizeFactors = (context: Context, { sizes }: Pick<PriceView, "sizes">): string =>
  formatFactors(
    context,
    Object.fromEntries(Object.entries(sizes).map(([size, permille]) => [sizeNames[size] ?? size, permille])),
  );

const formatFactors = (context: Context, shares: Readonly<Record<string, number>>): string =>
  Object.entries(shares)
    .map(([name, permille]) => `${name} × ${formatFactor(context, permille)}`)
    .join(", ");

const formatFactor = ({ language }: Context, permille: number): string =>
  (permille / 1000).toLocaleString(locales[language]);

/** Display names of the paper sizes. */
const sizeNames: Readonly<Record<string, string>> = { a3: "A3", a4: "A4", a5: "A5", letter: "Letter" };

/**
 * Parses price factors by group, such as "staff=0.5, visitor=2", into permille. A group with 0 pays nothing.
 */
function parseGroupFactors(context: Context, text: string): Record<string, number> {
  const shares = splitList(text).map((share): [string, number] => {
    const [name = "", times = "", ...extra] = share.split("=").map((part) => part.trim());
    if (name === "" || extra.length > 0)
      throw new UsageError(say(context.language, "cli.usage.shares", { text: share }));
    return [name, times === "0" ? 0 : parseFactor(context, times)];
  });
  return Object.fromEntries(shares);
}

/**
 * Parses copier prices such as "mono=0.04, scan=0.01". With an empty text, copies cost the same as prints.
 */
function parseCopierPrices(context: Context, text: string): PriceView["copier"] {
  return Object.fromEntries(
    splitList(text).map((each) => {
      const [, name = "", price = ""] = /^(mono|color|scan|fax)\s*=\s*(.+)$/.exec(each.trim()) ?? [];
      if (name === "") throw new UsageError(say(context.language, "cli.usage.field", { text: each }));
      return [name, parseAmountArgument(context, price)];
    }),
  );
}

/** Parses a percentage such as "20" or "5.5" into permille. */
function parsePercent({ language }: Context, text: string): number {
  const permille = readPercent(text);
  if (permille === undefined) throw new UsageError(say(language, "cli.usage.percent", { text }));
  return permille;
}

/** Parses a price factor such as "2" or "1.5" into permille. A leading or trailing × or x is accepted. */
function parseFactor({ language }: Context, text: string): number {
  const plain = /^[×x]?\s*(\d{1,3}(?:[.,]\d{1,3})?)\s*[×x]?$/.exec(text.trim())?.[1];
  const permille = Math.round(Number(plain?.replace(",", ".") ?? 0) * 1000);
  if (permille <= 0) throw new UsageError(say(language, "cli.usage.times", { text }));
  return permille;
}
