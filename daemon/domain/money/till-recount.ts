// Works out what corrects a count of a till that was typed wrongly. Lines never change, so the correction is booked
// as further lines, which name the line that they amend.
import type { TillName } from "../ids.ts";
import type { TillRow } from "./ledger.ts";
import { type Money, money } from "./money.ts";
import { type Amounts, addAmounts, noAmounts, subtractAmounts } from "./till.ts";

/** How the ids of the rows begin that correct the count in this line. */
export const recountActPrefix = (till: TillName, count: number): string => `recount.${till}.${count}.`;

/** A count as it stands in the ledger, with its corrections so far. */
export interface BookedCount {
  /** The line that its corrections amend: that of its difference, or else its own. */
  readonly line: number;
  readonly counted: Amounts;
  /** The cash that stayed in the drawer. */
  readonly left: Money;
}

/** What a correction adds to a count. */
export interface Recount extends BookedCount {
  /** The line of the next difference or count, by which the change of `left` was already booked. */
  readonly foundAt?: number;
}

const sumForms = (rows: readonly TillRow[]): Amounts =>
  rows.reduce((sum, { till }) => addAmounts(sum, till.forms ?? {}), noAmounts);

/** `rows` are the till's from the count's first on, oldest first. `held` is what the count left in the drawer. */
export function readCount(count: TillRow, rows: readonly TillRow[], held: number): BookedCount {
  const act = count.id.slice(0, count.id.lastIndexOf("/") + 1);
  const own = rows.filter(({ id }) => id.startsWith(act));
  const { line } = (own.findLast(({ till }) => till.act === "difference") ?? count).till;
  const prefix = recountActPrefix(count.till.name, count.till.line);
  const corrections = rows.filter(({ id, till }) => id.startsWith(prefix) && till.corrects === line);
  const left = money(held + sumForms(corrections).cash);
  const deposits = [
    ...own.filter(({ till }) => till.act === "deposited"),
    ...corrections.filter(({ till }) => till.act !== "difference"),
  ];
  return { line, left, counted: subtractAmounts({ ...noAmounts, cash: left }, sumForms(deposits)) };
}

/** Without a word about the cash that stayed, it is all of it if that was so before, and otherwise the same float. */
export const usualLeftOf = (booked: BookedCount, counted: Amounts): Money =>
  booked.left === booked.counted.cash ? counted.cash : money(Math.min(booked.left, counted.cash));

/**
 * If the count left more or less in the drawer than was booked, that went into the difference of whoever counted next,
 * which is amended too. An opening without a difference may not have been counted. `later` are the till's rows after
 * the count, oldest first.
 */
export function planRecount(
  booked: BookedCount,
  right: Pick<BookedCount, "counted" | "left">,
  later: readonly TillRow[],
): Recount {
  const left = money(right.left - booked.left);
  const found = later.find(
    ({ till }) => till.act === "counted" || (till.act === "difference" && !till.corrects),
  );
  const counted = subtractAmounts(right.counted, booked.counted);
  return { line: booked.line, counted, left, ...(found && { foundAt: found.till.line }) };
}
