// Cells of a list that hold numbers and answers, as people write them. Pure.
import type { Money } from "../../domain/money.ts";
import { readAmount } from "../../words/format.ts";

/** Amount, which may name its currency. undefined: none, or one that could mean two. */
export const listedAmount = (cell: string): Money | undefined => readAmount(cell.replace(/\s*([A-Z]{3}|€)$/, ""));

/** Says whether a cell is a PIN: 4 to 16 digits. */
export const isPin = (cell: string): boolean => /^\d{4,16}$/.test(cell);

/** Says whether a cell means no, in French or English; "unlimited" does, too. */
export const isNo = (cell: string): boolean => /^(non|no|n|0|false|faux|illimit.*|unlimited)$/i.test(cell);
