// Names the paper sizes that can have a price, and describes the prices of large formats.
import { formatCount } from "../format.ts";
import { type Language, say } from "../index.ts";

/** The sizes whose names are the same in every language, in the order in which they are offered. */
export const paperNames = {
  a0: "A0",
  a1: "A1",
  a2: "A2",
  a3: "A3",
  a4: "A4",
  a5: "A5",
  a6: "A6",
  "a3-plus": "A3+",
  sra3: "SRA3",
  b0: "B0",
  b1: "B1",
  b2: "B2",
  b3: "B3",
  b4: "B4",
  b5: "B5",
  "jis-b4": "JIS B4",
  "jis-b5": "JIS B5",
  letter: "Letter",
  legal: "Legal",
  ledger: "Tabloid",
  executive: "Executive",
  folio: "Folio",
  "ansi-c": "ANSI C",
  "ansi-d": "ANSI D",
  "ansi-e": "ANSI E",
  "arch-b": "Arch B",
  "arch-c": "Arch C",
  "arch-d": "Arch D",
  "arch-e": "Arch E",
} as const;

export const findPaperName = (size: string): string | undefined =>
  Object.entries(paperNames).find(([each]) => each === size)?.[1];

export const sizeLabel = (language: Language, size: string): string =>
  findPaperName(size) ?? say(language, size === "large" ? "price.size.large" : "price.size.other");

/** Lists factors, which are given in permille, as "A3 × 2, A0 × 16". */
export const formatSizeFactors = (language: Language, sizes: Readonly<Record<string, number>>): string =>
  Object.entries(sizes)
    .map(([size, permille]) => `${sizeLabel(language, size)} × ${formatCount(language, permille / 1000)}`)
    .join(", ");

interface PriceWords {
  readonly language: Language;
  readonly money: (amount: number) => string;
}

interface LargeFormatView {
  readonly by: "area" | "length";
  readonly mono: number;
  readonly color: number;
}

/** Describes prices by area or by length. Returns "" if there are none. */
export const formatLargeFormat = (
  { language, money }: PriceWords,
  prices: LargeFormatView | undefined,
): string =>
  prices
    ? say(language, `price.large.${prices.by}`, { mono: money(prices.mono), color: money(prices.color) })
    : "";

/** Names a kind of side, such as `a3.color.duplex`. The base is the usual paper, unless Letter has its own prices. */
export function tariffLabel(language: Language, key: string, hasLetter = false): string {
  const [size = "", ink, duplex] = key.split(".");
  const kind = ink === "color" ? "color" : "mono";
  return say(language, `price.kind.${kind}${duplex ? ".duplex" : ""}`, {
    size: size === "a4" && !hasLetter ? say(language, "price.size.usual") : sizeLabel(language, size),
  });
}

type TariffView = Readonly<Partial<Record<string, number | null>>>;

const namesLetter = (tariff: TariffView): boolean =>
  Object.keys(tariff).some((key) => key.startsWith("letter."));

/** Lists a tariff's prices, as "A3 colour €0.70". Returns "" if there are none. */
export const formatTariff = ({ language, money }: PriceWords, tariff: TariffView = {}): string =>
  Object.entries(tariff)
    .flatMap(([key, price]) =>
      typeof price === "number" ? `${tariffLabel(language, key, namesLetter(tariff))} ${money(price)}` : [],
    )
    .join(", ");

interface SizePricesView {
  readonly a3?: number;
  readonly sizes?: Readonly<Record<string, number>>;
  readonly tariff?: TariffView;
  readonly largeFormat?: LargeFormatView;
}

/** Describes the factors, the tariff and the prices of large formats, for a cell of a table. */
export const formatSizePrices = (
  words: PriceWords,
  { a3, sizes, tariff, largeFormat }: SizePricesView,
): string =>
  [
    formatSizeFactors(words.language, a3 === undefined ? { ...sizes } : { a3, ...sizes }),
    formatTariff(words, tariff),
    formatLargeFormat(words, largeFormat),
  ]
    .filter(Boolean)
    .join(", ");
