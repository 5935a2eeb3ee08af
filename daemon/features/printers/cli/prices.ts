// Commands `price`.
import { readFile } from "node:fs/promises";
import type { PriceView } from "../routes/prices.ts";
import { defined } from "../../../domain/defined.ts";
import { type Language, say } from "../../../words/index.ts";
import { formatPercent } from "../../../words/format.ts";
import { locales } from "../../../words/say.ts";
import { type Cli, type Context, type Output, type RunCommand, Usage } from "../../../cli/context.ts";
import { listed } from "../../../cli/input.ts";
import { amountOf } from "../../../cli/amounts.ts";
import { formatOptionPrices, parseOptionPrices } from "./print-options.ts";
import { table } from "../../../cli/table.ts";

export const priceCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command("price", say(language, "cli.help.price"), (price) => priceVerbs(price, run, language));

const priceVerbs = (price: Cli, run: RunCommand, language: Language): Cli =>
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
            ...(a3 === undefined ? {} : { a3: timesOf(context, a3) }),
            ...(a5 === undefined ? {} : { a5: timesOf(context, a5) }),
          };
          const value = await context.client.call("PUT /api/v1/prices/{price}", {
            params: { price: profile },
            body: {
              ...(mono === undefined ? {} : { mono: amountOf(context, mono) }),
              ...(color === undefined ? {} : { color: amountOf(context, color) }),
              ...(duplex === undefined ? {} : { duplex: timesOf(context, duplex) }),
              ...(sheet === undefined ? {} : { sheet: amountOf(context, sheet) }),
              ...(finishing === undefined ? {} : { finishing: amountOf(context, finishing) }),
              ...optionPricesOf(context, args),
              ...(copier === undefined ? {} : { copier: copierPricesOf(context, copier) }),
              ...(groups === undefined ? {} : { groups: sharesOf(context, groups) }),
              ...(vat === undefined ? {} : { vat: permilleOf(context, vat) }),
              ...defined({ from }),
              sizes,
            },
          });
          const { next } = value;
          const terms = termsOf(context, value);
          return {
            value,
            lines: [
              say(context.language, "cli.price-set", {
                name: profile,
                mono: context.money(value.mono),
                color: context.money(value.color),
              }),
              ...terms,
              ...(next ? [say(context.language, "cli.price-set.next", comingIn(context, next))] : []),
              ...(next ? termsOf(context, next).filter((term) => !terms.includes(term)) : []),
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
        const rows = prices.map((one) => [
          one.name,
          context.money(one.mono),
          context.money(one.color),
          sizesShown(context, one),
          timesShown(context, one.groups),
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
              : table(head, rows, ["left", "right", "right"]),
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

const optionPricesOf = (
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
    throw new Usage(say(language, "cli.usage.file", { file }));
  });
  const read = await client.call("POST /api/v1/prices/preview", { document, query });
  for (const { name, a3, ...prices } of dryRun ? [] : read.prices)
    await client.call("PUT /api/v1/prices/{price}", {
      params: { price: name },
      body: { ...prices, sizes: a3 === undefined ? {} : { a3 } },
    });
  const rows = read.prices.map(({ name, mono, color, a3 = 1000 }) => [
    name,
    context.money(mono),
    context.money(color),
    `A3 × ${timesIn(context, a3)}`,
  ]);
  return {
    value: read,
    lines: [
      ...(rows.length === 0
        ? [say(language, "import.prices.none")]
        : table(["", "", "", ""], rows, ["left", "right", "right"]).slice(1)),
      ...read.refused.map(({ row, why }) => `${say(language, "import.row", { row })} · ${why}`),
      ...(dryRun || rows.length === 0 ? [] : [say(language, "import.prices.done", { n: rows.length })]),
    ],
  };
}

const comingIn = (context: Context, { day, mono, color }: NonNullable<PriceView["next"]>) => ({
  day,
  mono: context.money(mono),
  color: context.money(color),
});

/** Further terms of a price, a sentence each. */
function termsOf(context: Context, prices: Omit<PriceView, "name" | "version" | "next">): string[] {
  const { language } = context;
  const { duplex, sheet, finishing, copier, vat } = prices;
  const atCopiers = Object.entries(copier).map(([name, price = 0]) => `${name} ${context.money(price)}`);
  const finishes = formatOptionPrices(context, prices.finishes);
  const paperTypes = formatOptionPrices(context, prices.paperTypes);
  const sizes = sizesShown(context, prices);
  const groups = timesShown(context, prices.groups);
  return [
    ...(sizes === "" ? [] : [say(language, "cli.price-set.sizes", { times: sizes })]),
    ...(duplex === 1000 ? [] : [say(language, "cli.price-set.duplex", { times: timesIn(context, duplex) })]),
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

const sizesShown = (context: Context, { sizes }: Pick<PriceView, "sizes">): string =>
  timesShown(
    context,
    Object.fromEntries(Object.entries(sizes).map(([size, permille]) => [sizeNames[size] ?? size, permille])),
  );

const timesShown = (context: Context, shares: Readonly<Record<string, number>>): string =>
  Object.entries(shares)
    .map(([name, permille]) => `${name} × ${timesIn(context, permille)}`)
    .join(", ");

const timesIn = ({ language }: Context, permille: number): string =>
  (permille / 1000).toLocaleString(locales[language]);

/** Sizes as people write them, and as the options that set them are described. */
const sizeNames: Readonly<Record<string, string>> = { a3: "A3", a4: "A4", a5: "A5", letter: "Letter" };

/** "staff=0.5, visitor=2"; 0: they pay nothing. */
function sharesOf(context: Context, text: string): Record<string, number> {
  const shares = listed(text).map((share): [string, number] => {
    const [name = "", times = "", ...more] = share.split("=").map((part) => part.trim());
    if (name === "" || more.length > 0)
      throw new Usage(say(context.language, "cli.usage.shares", { text: share }));
    return [name, times === "0" ? 0 : timesOf(context, times)];
  });
  return Object.fromEntries(shares);
}

/** "mono=0.04, scan=0.01"; empty: as prints. */
function copierPricesOf(context: Context, text: string): PriceView["copier"] {
  return Object.fromEntries(
    listed(text).map((each) => {
      const [, name = "", price = ""] = /^(mono|color|scan|fax)\s*=\s*(.+)$/.exec(each.trim()) ?? [];
      if (name === "") throw new Usage(say(context.language, "cli.usage.field", { text: each }));
      return [name, amountOf(context, price)];
    }),
  );
}

/** "20" or "5.5" per cent, in permille. */
function permilleOf({ language }: Context, text: string): number {
  const [, whole = "1000", tenth = "0"] = /^(\d{1,3})(?:[.,](\d))?\s*%?$/.exec(text.trim()) ?? [];
  const permille = Number(whole) * 10 + Number(tenth);
  if (permille > 1000) throw new Usage(say(language, "cli.usage.percent", { text }));
  return permille;
}

/** "2" or "1.5" times a price, in permille; an × or x is forgiven. */
function timesOf({ language }: Context, text: string): number {
  const plain = /^[×x]?\s*(\d{1,3}(?:[.,]\d{1,3})?)\s*[×x]?$/.exec(text.trim())?.[1];
  const permille = Math.round(Number(plain?.replace(",", ".") ?? 0) * 1000);
  if (permille <= 0) throw new Usage(say(language, "cli.usage.times", { text }));
  return permille;
}
