// Parses a price list from another product or a spreadsheet: one price profile per row, with columns
// recognised by their headers. Pure.

import type { DeepReadonly } from "#domain/deep-readonly.ts";
import { defined } from "#domain/defined.ts";
import {
  costOfRate,
  inks,
  largeFormatMeasures,
  listTariffKeys,
  maxSizeFactor,
  type PricedSize,
  pricedSizes,
  ratesOf,
  type SizeFactors,
  type SizePrices,
  type Tariff,
  type TariffKey,
  toTariffKey,
} from "#domain/jobs/charges/size-price.ts";
import { finishAtOnce } from "#domain/long-work.ts";
import { type Money, money } from "#domain/money/money.ts";
import {
  findFieldOf,
  isTotalLabel,
  normalizeAmountHeader,
  normalizeHeader,
  parseAmountCell,
} from "#runtime/sheets/cells.ts";
import type { SheetRow } from "#runtime/sheets/sheet.ts";
import {
  buildImportTable,
  type CellProblem,
  cellsOfField,
  type FieldRules,
  findHeaderRow,
  type ImportTable,
  parseTableRows,
  type RefusedCell,
} from "#runtime/sheets/table.ts";
import { defaultPriceName } from "#words/money/price-names.ts";
import { type ListedPriceView, priceFields } from "./routes/prices.ts";
export type PriceField = (typeof priceFields)[number];

/** The columns of two-sided prices, by the column of the one-sided price. */
const duplexFields = {
  mono: "monoDuplex",
  color: "colorDuplex",
  a3: "a3Duplex",
  a3Color: "a3ColorDuplex",
} as const;
type OneSidedField = Exclude<PriceField, (typeof duplexFields)[keyof typeof duplexFields]>;

const duplexFieldOf = (field: OneSidedField | undefined): PriceField | undefined =>
  Object.entries(duplexFields).find(([oneSided]) => oneSided === field)?.[1];

const saysTwoSided = /rectoverso|duplex|bothsides|(two|2|double)sided|rv/;
const saysOneSided = /recto(seul)?|simplex|(one|1|single)sided/;

const headersByField = {
  name: "nom tarif profil imprimante copieur listedeprix name profile price pricelist tariff printer printername",
  sheet: "feuille papier sheet paper persheet parfeuille costpersheet pricepersheet prixparfeuille",
  vat: "tva vat tauxdetva vatrate vatin tvaen",
};
/** The header of a page's price has a size, an ink, both or neither, in any order, and words that add nothing. */
const sizeWord = /a[0-4]|m2|met(?:re|er)/;
const colorWord = /colou?r|couleur/;
const otherWords =
  /^(?:noir|etblanc|blanc|nb|black|andwhite|white|bw|monochrome|mono|gr[ae]yscale|prix|price|cout|cost|(?:par|per)(?:page|side|face)|par|per|au)*$/;

function findPriceField(name: string): OneSidedField | undefined {
  const named = findFieldOf(headersByField, name);
  if (named || name === "" || !otherWords.test(name.replace(sizeWord, "").replace(colorWord, "")))
    return named;
  const size = sizeWord.exec(name)?.[0] ?? "a4";
  if (size === "a4") return colorWord.test(name) ? "color" : "mono";
  const field = size === "m2" ? "area" : size.startsWith("met") ? "length" : size;
  return `${field}${colorWord.test(name) ? "Color" : ""}` as OneSidedField;
}

export interface ListedPrice extends DeepReadonly<ListedPriceView> {
  readonly row: number;
  /** The prices that the factors do not give exactly. */
  readonly tariff?: Tariff;
}

/** The reasons for skipping a row. Each has a translated message. */
export type PriceProblem =
  CellProblem | "no-price" | "no-mono" | "out-of-range" | "bad-vat" | "unclear-duplex" | "two-measures";

export interface PriceList {
  readonly table: ImportTable<PriceField>;
  readonly prices: readonly ListedPrice[];
  readonly refused: readonly RefusedCell<PriceProblem>[];
}

/** What a list is read against. */
export interface PriceContext {
  /** Today's prices of the profile with this name. */
  readonly storedOf: (name: string) => Pick<SizePrices, "mono" | "color"> | undefined;
  /** Writes a text of any script in ASCII. */
  readonly transliterate: (text: string) => string;
}

const noContext: PriceContext = { storedOf: () => undefined, transliterate: (text) => text };

/** Parses a price list. `chosen` is the operator's choice of field for each column, in order. */
export function parsePriceList(
  rows: readonly SheetRow[],
  currency: string,
  chosen?: readonly (PriceField | undefined)[],
  context = noContext,
): PriceList {
  const fieldOf = (head: string): PriceField | undefined => {
    const name = normalizeAmountHeader(head, currency).replace(/ttc$/, "");
    return saysTwoSided.test(name)
      ? duplexFieldOf(findPriceField(name.replace(saysTwoSided, "")))
      : findPriceField(name.replace(saysOneSided, ""));
  };
  const isAmount = (cell: string): boolean => parseAmountCell(cell, currency) !== undefined;
  const known = findHeaderRow(rows, fieldOf, isAmount);
  // If no header is recognised, the first row still counts as the header unless it contains an amount.
  const headAt = known >= 0 ? known : rows[0]?.cells.some(isAmount) ? -1 : 0;
  const fields = chosen ?? rows[headAt]?.cells.map(fieldOf) ?? [];
  // Flag an unmapped colour column, because without it colour would silently cost the same as black.
  const isSuspect = (head: string, cells: readonly string[]): boolean =>
    !fields.includes("color") && colorWord.test(normalizeHeader(head)) && cells.some(isAmount);
  const table = buildImportTable(rows, { rules, headAt, fields, isChosen: chosen !== undefined, isSuspect });
  const { items: prices, refused } = finishAtOnce(
    parseTableRows(
      table,
      (row) => parsePriceRow(table, row, currency, context),
      ({ name }: ListedPrice) => name,
    ),
  );
  return { table, prices, refused };
}

const amountFields = priceFields.filter((field) => field !== "name" && field !== "vat");
const rules: FieldRules<PriceField> = { identifying: { name: "name" }, amounts: [...amountFields, "vat"] };

function parsePriceRow(
  table: ImportTable<PriceField>,
  each: SheetRow,
  currency: string,
  context: PriceContext,
): ListedPrice | RefusedCell<PriceProblem> {
  const { row } = each;
  const cell = (field: PriceField): string => cellsOfField(table, each, field)[0] ?? "";
  const amount = (field: PriceField): Money | undefined => parseAmountCell(cell(field), currency);
  const name = chooseProfileName(cell("name"), context);
  if (name === "") return { row, why: "unnamed", what: "" };
  if (isTotalLabel(name)) return { row, why: "total", what: "" };
  const unread = amountFields.find((field) => cell(field) !== "" && (amount(field) ?? -1) < 0);
  const mono = amount("mono");
  if (unread !== undefined) return { row, why: "no-price", what: cell(unread) };
  if (mono === undefined) return { row, why: "no-mono", what: "" };
  const color = amount("color") ?? findKeptColor(table, context.storedOf(name)) ?? mono;
  const sides = readSidePrices(amount, mono, color);
  if (typeof sides === "string")
    return sides === "unclear-duplex"
      ? { row, why: sides, what: cell("name") }
      : { row, why: "no-price", what: cell(sides) };
  const { a3, ...sizes } = sides.sizes;
  const [largeFormat, otherMeasure] = largeFormatMeasures.flatMap((by) => {
    const black = amount(by) ?? amount(`${by}Color`);
    return black === undefined ? [] : [{ by, mono: black, color: amount(`${by}Color`) ?? black }];
  });
  if (otherMeasure) return { row, why: "two-measures", what: cell("name") };
  const vat = cell("vat") === "" ? undefined : parseVatPermille(cell("vat"), currency);
  if (vat === undefined && cell("vat") !== "") return { row, why: "bad-vat", what: cell("vat") };
  return {
    row,
    name,
    mono,
    color,
    ...defined({
      a3,
      sizes: Object.keys(sizes).length > 0 ? sizes : undefined,
      tariff: Object.keys(sides.tariff).length > 0 ? sides.tariff : undefined,
      largeFormat,
      sheet: amount("sheet"),
      vat,
    }),
  };
}

/** A list without a column for colour leaves a profile the colour price that it has apart from black. */
const findKeptColor = (
  { columns }: ImportTable<PriceField>,
  stored: ReturnType<PriceContext["storedOf"]>,
): Money | undefined =>
  stored && stored.color !== stored.mono && !columns.some(({ field }) => field === "color")
    ? stored.color
    : undefined;

/** The columns of one-sided prices in black and in colour. */
const fieldsBySize = [
  ["a4", { mono: "mono", color: "color" }],
  ...(["a3", "a2", "a1", "a0"] as const).map(
    (size) => [size, { mono: size, color: `${size}Color` }] as const,
  ),
] as const;

/**
 * Turns a row's prices into factors, and keeps in the tariff those that the factors would change. Returns the
 * column of a size that would be free beside a paid A4, since lists write 0 for what is not offered.
 */
function readSidePrices(
  amount: (field: PriceField) => Money | undefined,
  mono: Money,
  color: Money,
): Required<Pick<SizePrices, "sizes" | "tariff">> | PriceField | "unclear-duplex" {
  const sizes: Partial<Record<PricedSize, number>> = {};
  const tariff: Partial<Record<TariffKey, Money>> = {};
  const prices = { mono, color, sizes, tariff };
  const twoSided: { key: TariffKey; price: Money; oneSided: number }[] = [];
  for (const [size, fields] of fieldsBySize) {
    const factors = inks.map((ink) => Math.round(((amount(fields[ink]) ?? 0) * 1000) / prices[ink]));
    const factor = factors.find((each) => each > 0 && each <= maxSizeFactor);
    if (size !== "a4" && factor) sizes[size] = factor;
    for (const ink of inks) {
      const rates = ratesOf(prices, ink, false);
      const byFactor = costOfRate(rates.of(size) ?? rates.a4) / 1e6;
      // Where colour costs the same as black in A4, it does so in a size that no factor fits.
      const oneSided = amount(fields[ink]) ?? (factor || color !== mono ? undefined : amount(fields.mono));
      if (oneSided === 0 && prices[ink] > 0) return fields[ink];
      if (oneSided !== undefined && oneSided !== byFactor) tariff[toTariffKey(size, ink, false)] = oneSided;
      const field = duplexFieldOf(fields[ink]);
      const price = field && amount(field);
      if (field && price === 0 && prices[ink] > 0) return field;
      if (price !== undefined)
        twoSided.push({ key: toTariffKey(size, ink, true), price, oneSided: oneSided ?? byFactor });
    }
  }
  // A side costs no more in a two-sided print, and a sheet no less. So a dearer price is that of a sheet.
  const isPerSheet = twoSided.some(({ price, oneSided }) => price > oneSided);
  if (isPerSheet && twoSided.some(({ price, oneSided }) => price < oneSided || price > 2 * oneSided))
    return "unclear-duplex";
  for (const { key, price } of twoSided) tariff[key] = isPerSheet ? money(Math.round(price / 2)) : price;
  return prices;
}

/** Adds the removal of the stored prices that would come before what the list says of a size. */
export function withStaleRemoved(
  { mono, color, a3, sizes, tariff }: Omit<ListedPrice, "row">,
  stored: SizePrices | undefined,
): { tariff?: Tariff<Money | null> } {
  const isA4Changed = mono !== stored?.mono || color !== stored.color;
  const factors: SizeFactors = { ...sizes, ...defined({ a3, a4: isA4Changed ? 1000 : undefined }) };
  const stale = pricedSizes
    .filter((size) => size in factors || listTariffKeys(size).some((key) => tariff?.[key] !== undefined))
    .flatMap(listTariffKeys)
    .filter((key) => stored?.tariff?.[key] !== undefined);
  return stale.length > 0
    ? { tariff: { ...Object.fromEntries(stale.map((key) => [key, null])), ...tariff } }
    : {};
}

/**
 * Parses a VAT rate, or returns undefined. A value of up to 0.3 without a percent sign is read as a fraction,
 * since spreadsheets store 20 % as 0.2.
 */
function parseVatPermille(cell: string, currency: string): number | undefined {
  const parsed = parseAmountCell(cell.replace("%", ""), currency);
  if (parsed === undefined) return undefined;
  const permille = parsed / (!cell.includes("%") && parsed <= 3_000 ? 10 : 1_000);
  return Number.isInteger(permille) && permille >= 0 && permille < 1_000 ? permille : undefined;
}

/** What lists and the console call the prices of every printer that has no others. */
const standardName = /^(?:(?:tarifs?|prix)-)?(?:standard|general|default|(?:par-)?defaut)(?:-prices?)?$/;

/** A title without Latin letters is transliterated, unless a profile is known by its digits alone. */
function chooseProfileName(typed: string, { storedOf, transliterate }: PriceContext): string {
  const name = toProfileName(typed);
  if (standardName.test(name) && !storedOf(name)) return defaultPriceName;
  return /[a-z]/.test(name) || (name !== "" && storedOf(name)) ? name : toProfileName(transliterate(typed));
}

/** Turns a title into a URL-safe profile name: Copieur du hall → copieur-du-hall. */
const toProfileName = (typed: string): string =>
  typed
    .normalize("NFD")
    .replace(/\p{M}+/gu, "")
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, "-")
    .replace(/^-+|-+$/g, "")
    .slice(0, 64);
