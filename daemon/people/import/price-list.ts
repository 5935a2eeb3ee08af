// Reads a list of prices, as another product or a spreadsheet has them: one profile a row, its columns known by their heads. Pure.
import { defined } from "../../domain/defined.ts";
import { type Money, money } from "../../domain/money.ts";
import { listedAmount } from "./cells.ts";
import { plainHead } from "./columns.ts";
import type { SheetRow } from "./sheet.ts";

export const priceFields = ["name", "mono", "color", "a3", "a3Color", "sheet", "vat"] as const;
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
export type PriceProblem = "no-name" | "no-price" | "a3-differs" | "twice";

export interface PriceList {
  readonly columns: readonly { readonly head: string; readonly field?: PriceField; readonly example: string }[];
  readonly prices: readonly ListedPrice[];
  readonly refused: readonly { readonly row: number; readonly why: PriceProblem; readonly what: string }[];
}

const fieldOf = (head: string): PriceField | undefined => priceFields.find((field) => heads[field].split(" ").includes(plainHead(head)));

/** Rows that are searched for the heads: a title may be above them. */
const searchedRows = 10;

/** `said`: fields that a person chose for the columns, from the first. */
export function priceListOf(rows: readonly SheetRow[], said?: readonly (PriceField | undefined)[]): PriceList {
  const at = Math.max(
    rows.slice(0, searchedRows).findIndex(({ cells }) => cells.filter((cell) => fieldOf(cell)).length >= 2),
    0,
  );
  const head = rows[at]?.cells ?? [];
  const body = rows.slice(at + 1);
  const fields = head.map((cell, i) => (said ? said[i] : fieldOf(cell)));
  const prices = new Map<string, ListedPrice>();
  const refused: PriceList["refused"][number][] = [];
  for (const row of body) {
    const read = priceIn(fields, row);
    const before = "why" in read ? undefined : prices.get(read.name);
    if ("why" in read) refused.push({ row: row.row, ...read });
    else if (before) refused.push({ row: row.row, why: "twice", what: String(before.row) });
    else prices.set(read.name, read);
  }
  const columns = head.map((cell, i) => {
    const field = fields[i];
    return { head: cell, ...defined({ field }), example: body[0]?.cells[i] ?? "" };
  });
  return { columns, prices: [...prices.values()], refused };
}

function priceIn(
  fields: readonly (PriceField | undefined)[],
  { row, cells }: SheetRow,
): ListedPrice | { readonly why: PriceProblem; readonly what: string } {
  const cell = (field: PriceField): string => cells[fields.indexOf(field)] ?? "";
  const amount = (field: PriceField): Money | undefined => (cell(field) === "" ? undefined : listedAmount(cell(field)));
  const name = nameIn(cell("name"));
  if (name === "") return { why: "no-name", what: "" };
  const mono = amount("mono") ?? amount("color");
  if (mono === undefined || mono < 0) return { why: "no-price", what: cell("mono") };
  const color = amount("color") ?? mono;
  const [a3, a3Color] = [timesOf(amount("a3"), mono), timesOf(amount("a3Color"), color)];
  // One factor holds for both.
  if (a3 !== undefined && a3Color !== undefined && a3 !== a3Color) return { why: "a3-differs", what: cell("name") };
  const [sheet, vat, times] = [amount("sheet"), listedAmount(cell("vat").replace("%", "")), a3 ?? a3Color];
  return {
    ...{ row, name, mono, color },
    ...defined({ a3: times, sheet }),
    ...(vat === undefined ? {} : { vat: Math.round(vat / 1_000) }),
  };
}

const timesOf = (large: Money | undefined, small: Money): number | undefined =>
  large === undefined || small === money(0) ? undefined : Math.round((large * 1000) / small);

/** Name of a profile, which appears in addresses: Copieur du hall → copieur-du-hall. */
const nameIn = (typed: string): string =>
  typed
    .normalize("NFD")
    .replace(/\p{M}+/gu, "")
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, "-")
    .replace(/^-+|-+$/g, "")
    .slice(0, 64);
