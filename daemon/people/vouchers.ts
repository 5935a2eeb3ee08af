// Codes of vouchers, and lists of cards from other programs.
import { createHash } from "node:crypto";
import { defined } from "../domain/defined.ts";
import { type Money, money } from "../domain/money.ts";
import { typedCode, voucherCode } from "../domain/voucher.ts";
import { readAmount } from "../words/format.ts";
import type { SheetRow } from "./import/sheet.ts";
import type { Secrets } from "./secrets.ts";

/** Codes are made from the site's secret: sheets can be printed again, and no box keeps a list of them. */
export const codesOf = ({ mac }: Pick<Secrets, "mac">, batch: string, count: number): string[] =>
  Array.from({ length: count }, (_, i) => codeFrom(mac(`voucher ${batch} ${i}`)));

/** Code of a voucher for the rest of a visit's money, by the command that gives it. */
export const restCode = ({ mac }: Pick<Secrets, "mac">, command: string): string => codeFrom(mac(`voucher of ${command}`));

const codeFrom = (mac: string): string => voucherCode(createHash("sha256").update(mac).digest());

/** Key of a card in the state: a copy of the state alone reveals no code. */
export const voucherIndex = ({ mac }: Pick<Secrets, "mac">, code: string): string => mac(`voucher code ${typedCode(code)}`);

interface ListedCard {
  readonly code: string;
  readonly amount: Money;
  /** `2026-12-31`. */
  readonly ends?: string;
}

export interface CardList {
  readonly cards: readonly ListedCard[];
  /** Rows that hold no card, by their number in the list. */
  readonly refused: readonly number[];
}

/** Digits of a card number in PaperCut's lists; shorter ones could be guessed. */
const leastDigits = 12;

/** Recognises number, value and end by their form, so that the order of the columns does not matter. `dayFirst`: 03/04 is in April. */
export function cardsOf(rows: readonly SheetRow[], dayFirst: boolean): CardList {
  const cards: ListedCard[] = [];
  const refused: number[] = [];
  for (const { row, cells } of rows) {
    const dates = cells.map((cell) => dateIn(cell, dayFirst));
    const code = cells.find((cell, i) => dates[i] === undefined && /\d/.test(cell) && typedCode(cell).length >= leastDigits);
    const amounts = cells.flatMap((cell, i) => (cell === code || dates[i] !== undefined ? [] : (readAmount(cell) ?? [])));
    const amount = amounts.find((each) => each > 0);
    const ends = dates.find((date) => date !== undefined);
    if (code === undefined || amount === undefined) refused.push(row);
    else cards.push({ code, amount: money(amount), ...defined({ ends }) });
  }
  return { cards, refused };
}

function dateIn(cell: string, dayFirst: boolean): string | undefined {
  const iso = /^(\d{4})-(\d\d)-(\d\d)/.exec(cell);
  if (iso) return iso[0];
  const [, first = "", second = "", year = ""] = /^(\d{1,2})[/.](\d{1,2})[/.](\d{4})/.exec(cell) ?? [];
  if (year === "") return undefined;
  const isDayFirst = Number(first) > 12 || (dayFirst && Number(second) <= 12);
  const [day, month] = isDayFirst ? [first, second] : [second, first];
  return `${year}-${month.padStart(2, "0")}-${day.padStart(2, "0")}`;
}
