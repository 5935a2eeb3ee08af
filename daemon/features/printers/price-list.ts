// Reads a list of prices, as another product or a spreadsheet has them: one profile a row, its columns known by their heads. Pure.
import { defined } from "../../domain/defined.ts";
import { type Money, money } from "../../domain/money.ts";
import { amountHead, isTotal, listedAmount, plainHead } from "../../runtime/sheets/cells.ts";
import type { SheetRow } from "../../runtime/sheets/sheet.ts";
import {
  type CellProblem,
  cellsFor,
  misplacedCell,
  type RefusedCell,
  searchedRows,
  type Table,
  tableOf,
} from "../../runtime/sheets/table.ts";
import { priceFields } from "./routes/prices.ts";
export type PriceField = (typeof priceFields)[number];

const heads: Readonly<Record<PriceField, string>> = {
  name: "nom tarif profil imprimante copieur name profile price printer printername",
  mono: "noiretblanc nb mono monochrome noir a4nb a4noiretblanc a4mono prixnb prixnoiretblanc blackandwhite bw grayscale greyscale a4blackandwhite costperpage coutparpage prixparpage prix cout cost",
  color: "couleur color colour a4couleur a4color a4colour prixcouleur colorcost colourcost",
  a3: "a3 a3nb a3noiretblanc a3mono a3blackandwhite",
  a3Color: "a3couleur a3color a3colour",
  sheet: "feuille papier sheet paper costpersheet prixparfeuille",
  vat: "tva vat tauxdetva vatrate",
};

export interface ListedPrice {
  readonly row: number;
  readonly name: string;
  readonly mono: Money;
  readonly color: Money;
  /** Factor of A3, in permille. Absent: the list has none. */
  readonly a3?: number;
  readonly sheet?: Money;
  /** Rate of VAT, in permille. */
  readonly vat?: number;
}

/** Reasons why a row is left out; each has its sentence. */
export type PriceProblem = CellProblem | "no-name" | "no-price" | "bad-vat" | "a3-differs" | "twice";

export interface PriceList {
  readonly table: Table<PriceField>;
  readonly prices: readonly ListedPrice[];
  readonly refused: readonly RefusedCell<PriceProblem>[];
}

/** `chosen`: fields that a person chose for the columns, from the first. */
export function priceListOf(
  rows: readonly SheetRow[],
  currency: string,
  chosen?: readonly (PriceField | undefined)[],
): PriceList {
  const fieldOf = (head: string): PriceField | undefined =>
    priceFields.find((field) =>
      heads[field].split(" ").includes(amountHead(head, currency).replace(/ttc$/, "")),
    );
  const isAmount = (cell: string): boolean => listedAmount(cell, currency) !== undefined;
  const known = rows
    .slice(0, searchedRows)
    .findIndex(({ cells }) => cells.filter(fieldOf).length >= 2 && !cells.some(isAmount));
  // Unknown heads are heads all the same; a first row with an amount is a price.
  const headAt = known >= 0 ? known : rows[0]?.cells.some(isAmount) ? -1 : 0;
  const fields = chosen ?? rows[headAt]?.cells.map(fieldOf) ?? [];
  // Without this column, colour would cost what black does.
  const isSuspect = (head: string, cells: readonly string[]): boolean =>
    !fields.includes("color") && /colou?r|couleur/.test(plainHead(head)) && cells.some(isAmount);
  const table = tableOf(rows, { headAt, fields, isChosen: chosen !== undefined, isSuspect });
  const prices = new Map<string, ListedPrice>();
  const refused: RefusedCell<PriceProblem>[] = [];
  for (const row of table.rows) {
    const read = misplacedCell(table, row, [...amountFields, "vat"]) ?? priceIn(table, row, currency);
    const before = "why" in read ? undefined : prices.get(read.name);
    if ("why" in read) refused.push(read);
    else if (before) refused.push({ row: row.row, why: "twice", what: String(before.row) });
    else prices.set(read.name, read);
  }
  return { table, prices: [...prices.values()], refused };
}

const amountFields = ["mono", "color", "a3", "a3Color", "sheet"] as const;

function priceIn(
  table: Table<PriceField>,
  each: SheetRow,
  currency: string,
): ListedPrice | RefusedCell<PriceProblem> {
  const { row } = each;
  const cell = (field: PriceField): string => cellsFor(table, each, field)[0] ?? "";
  const amount = (field: PriceField): Money | undefined => listedAmount(cell(field), currency);
  const name = nameIn(cell("name"));
  if (name === "") return { row, why: "no-name", what: "" };
  if (isTotal(name)) return { row, why: "total", what: "" };
  const unread = amountFields.find((field) => cell(field) !== "" && (amount(field) ?? -1) < 0);
  const mono = amount("mono");
  if (unread !== undefined || mono === undefined)
    return { row, why: "no-price", what: cell(unread ?? "mono") };
  const color = amount("color") ?? mono;
  const [a3, another] = new Set(
    [timesOf(amount("a3"), mono), timesOf(amount("a3Color"), color)].filter((times) => times !== undefined),
  );
  // One factor holds for both.
  if (another !== undefined || a3 === 0 || a3 === Number.POSITIVE_INFINITY)
    return { row, why: "a3-differs", what: cell("name") };
  const vat = cell("vat") === "" ? undefined : permilleOf(cell("vat"), currency);
  if (vat === undefined && cell("vat") !== "") return { row, why: "bad-vat", what: cell("vat") };
  return { row, name, mono, color, ...defined({ a3, sheet: amount("sheet"), vat }) };
}

/** undefined: A3 has no price of its own, or both are free. */
const timesOf = (large: Money | undefined, small: Money): number | undefined =>
  large === undefined || (large === money(0) && small === money(0))
    ? undefined
    : Math.round((large * 1000) / small);

/** A spreadsheet stores a cell that shows 20 % as 0.2; no rate of VAT is 0.3 % or less. undefined: no rate. */
function permilleOf(cell: string, currency: string): number | undefined {
  const read = listedAmount(cell.replace("%", ""), currency);
  if (read === undefined) return undefined;
  const permille = read / (!cell.includes("%") && read <= 3_000 ? 10 : 1_000);
  return Number.isInteger(permille) && permille >= 0 && permille < 1_000 ? permille : undefined;
}

/** Name of a profile, which appears in addresses: Copieur du hall → copieur-du-hall. */
const nameIn = (typed: string): string =>
  typed
    .normalize("NFD")
    .replace(/\p{M}+/gu, "")
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, "-")
    .replace(/^-+|-+$/g, "")
    .slice(0, 64);
