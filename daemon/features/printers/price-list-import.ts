// Parses a price list from another product or a spreadsheet: one price profile per row, with columns
// recognised by their headers. Pure.
import { defined } from "../../domain/defined.ts";
import {
  largeFormatMeasures,
  type LargeFormatPrices,
  maxSizeFactor,
  type PricedSize,
  type SizeFactors,
} from "../../domain/jobs/size-price.ts";
import { finishAtOnce } from "../../domain/long-work.ts";
import { type Money, money } from "../../domain/money/money.ts";
import {
  findFieldOf,
  isTotalLabel,
  normalizeAmountHeader,
  normalizeHeader,
  parseAmountCell,
} from "../../runtime/sheets/cells.ts";
import type { SheetRow } from "../../runtime/sheets/sheet.ts";
import {
  buildImportTable,
  type CellProblem,
  cellsOfField,
  type FieldRules,
  findHeaderRow,
  type ImportTable,
  parseTableRows,
  type RefusedCell,
} from "../../runtime/sheets/table.ts";
import { priceFields } from "./routes/prices.ts";
export type PriceField = (typeof priceFields)[number];

const headersByField: Readonly<Record<PriceField, string>> = {
  name: "nom tarif profil imprimante copieur name profile price printer printername",
  mono: "noiretblanc nb mono monochrome noir a4nb a4noiretblanc a4mono prixnb prixnoiretblanc blackandwhite bw grayscale greyscale a4blackandwhite costperpage coutparpage prixparpage prix cout cost",
  color: "couleur color colour a4couleur a4color a4colour prixcouleur colorcost colourcost",
  a3: "a3 a3nb a3noiretblanc a3mono a3blackandwhite",
  a3Color: "a3couleur a3color a3colour",
  a2: "a2 a2nb a2noiretblanc a2mono a2blackandwhite",
  a2Color: "a2couleur a2color a2colour",
  a1: "a1 a1nb a1noiretblanc a1mono a1blackandwhite",
  a1Color: "a1couleur a1color a1colour",
  a0: "a0 a0nb a0noiretblanc a0mono a0blackandwhite",
  a0Color: "a0couleur a0color a0colour",
  area: "m2 prixaum2 perm2 priceperm2 m2nb m2noiretblanc m2mono m2blackandwhite",
  areaColor: "m2couleur m2color m2colour",
  length: "metre prixaumetre permetre pricepermetre metrenb metrenoiretblanc metremono metreblackandwhite",
  lengthColor: "metrecouleur metrecolor metrecolour",
  sheet: "feuille papier sheet paper costpersheet prixparfeuille",
  vat: "tva vat tauxdetva vatrate",
};

export interface ListedPrice {
  readonly row: number;
  readonly name: string;
  readonly mono: Money;
  readonly color: Money;
  /** The A3 price as a multiple of A4, in permille. Absent if the list has no A3 price. */
  readonly a3?: number;
  /** The factors of larger sizes. */
  readonly sizes?: SizeFactors;
  readonly largeFormat?: LargeFormatPrices;
  readonly sheet?: Money;
  /** Rate of VAT, in permille. */
  readonly vat?: number;
}

/** The reasons for skipping a row. Each has a translated message. */
export type PriceProblem =
  | CellProblem
  | "no-price"
  | "bad-vat"
  | "a3-differs"
  | "size-differs"
  | "two-measures";

export interface PriceList {
  readonly table: ImportTable<PriceField>;
  readonly prices: readonly ListedPrice[];
  readonly refused: readonly RefusedCell<PriceProblem>[];
}

/** Parses a price list. `chosen` is the operator's choice of field for each column, in order. */
export function parsePriceList(
  rows: readonly SheetRow[],
  currency: string,
  chosen?: readonly (PriceField | undefined)[],
): PriceList {
  const fieldOf = (head: string): PriceField | undefined =>
    findFieldOf(headersByField, normalizeAmountHeader(head, currency).replace(/ttc$/, ""));
  const isAmount = (cell: string): boolean => parseAmountCell(cell, currency) !== undefined;
  const known = findHeaderRow(rows, fieldOf, isAmount);
  // If no header is recognised, the first row still counts as the header unless it contains an amount.
  const headAt = known >= 0 ? known : rows[0]?.cells.some(isAmount) ? -1 : 0;
  const fields = chosen ?? rows[headAt]?.cells.map(fieldOf) ?? [];
  // Flag an unmapped colour column, because without it colour would silently cost the same as black.
  const isSuspect = (head: string, cells: readonly string[]): boolean =>
    !fields.includes("color") && /colou?r|couleur/.test(normalizeHeader(head)) && cells.some(isAmount);
  const table = buildImportTable(rows, { rules, headAt, fields, isChosen: chosen !== undefined, isSuspect });
  const { items: prices, refused } = finishAtOnce(
    parseTableRows(
      table,
      (row) => parsePriceRow(table, row, currency),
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
): ListedPrice | RefusedCell<PriceProblem> {
  const { row } = each;
  const cell = (field: PriceField): string => cellsOfField(table, each, field)[0] ?? "";
  const amount = (field: PriceField): Money | undefined => parseAmountCell(cell(field), currency);
  const name = toProfileName(cell("name"));
  if (name === "") return { row, why: "unnamed", what: "" };
  if (isTotalLabel(name)) return { row, why: "total", what: "" };
  const unread = amountFields.find((field) => cell(field) !== "" && (amount(field) ?? -1) < 0);
  const mono = amount("mono");
  if (unread !== undefined || mono === undefined)
    return { row, why: "no-price", what: cell(unread ?? "mono") };
  const color = amount("color") ?? mono;
  const factors: Partial<Record<PricedSize, number>> = {};
  for (const size of ["a3", "a2", "a1", "a0"] as const) {
    const [factor, another] = new Set(
      [sizeFactorOf(amount(size), mono), sizeFactorOf(amount(`${size}Color`), color)].filter(
        (times) => times !== undefined,
      ),
    );
    if (factor === undefined) continue;
    // A price profile has only one factor for each size, so refuse a row in which black and colour would need
    // different factors.
    if (another !== undefined || factor === 0 || factor > maxSizeFactor)
      return size === "a3"
        ? { row, why: "a3-differs", what: cell("name") }
        : { row, why: "size-differs", what: size.toUpperCase() };
    factors[size] = factor;
  }
  const { a3, ...sizes } = factors;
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
      largeFormat,
      sheet: amount("sheet"),
      vat,
    }),
  };
}

/**
 * The ratio of a size's price to the A4 price, in permille. Undefined if there is no such price or both prices
 * are zero.
 */
const sizeFactorOf = (large: Money | undefined, small: Money): number | undefined =>
  large === undefined || (large === money(0) && small === money(0))
    ? undefined
    : Math.round((large * 1000) / small);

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

/** Turns a title into a URL-safe profile name: Copieur du hall → copieur-du-hall. */
const toProfileName = (typed: string): string =>
  typed
    .normalize("NFD")
    .replace(/\p{M}+/gu, "")
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, "-")
    .replace(/^-+|-+$/g, "")
    .slice(0, 64);
