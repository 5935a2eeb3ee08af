// Appends lines to a till, keeps its totals, and closes its days, months and years.
import { dateAt, firstDayOfSpan } from "../calendar.ts";
import { defined } from "../defined.ts";
import { money } from "./money.ts";
import { formatReceiptNumber, withReceipt } from "./receipt-numbers.ts";
import {
  type Amounts,
  addAmounts,
  type ClosingSpan,
  closingSpans,
  noAmounts,
  noTotals,
  sumAmounts,
  type Till,
  type TillAct,
  type TillClosing,
  type TillLine,
  type TillPeriod,
  type TillState,
  type TillTotals,
} from "./till.ts";

/**
 * Returns the first day of a till's period. Years are calendar years, because schools' accounts also end in
 * December.
 */
export function periodStart(span: ClosingSpan, at: number, zone: string): string {
  const date = dateAt(at, zone);
  return span === "year" ? `${date.slice(0, 4)}-01-01` : firstDayOfSpan(span, date);
}

/** A till takes the place's zone once that is not a day behind its own, so that no closed day opens again. */
export const chooseTillZone = (
  { zone }: Pick<Till, "zone">,
  placeZone: string | undefined,
  at: number,
): string => (placeZone !== undefined && dateAt(at, placeZone) >= dateAt(at, zone) ? placeZone : zone);

/** Adds one receipt to totals: a payment, or a reversal if `amount` is negative. */
export const addToTotals = <T extends TillTotals>(totals: T, amount: number, undispensed?: true): T => ({
  ...totals,
  receipts: totals.receipts + 1,
  ...(amount >= 0 && !undispensed
    ? { taken: money(totals.taken + amount) }
    : { back: money(totals.back - amount) }),
});

/** A movement of money at a till. Amounts are positive into the drawer and negative out of it. */
export interface TillMovement {
  readonly act: TillAct;
  readonly forms?: Partial<Amounts>;
  /**
   * The receipt for this movement. Pass true to issue the next receipt number, or pass the number that the
   * box already issued while it was cut off. Only payments and their reversals have receipts.
   */
  readonly receipt?: true | string;
  /** The last receipt number that the box has issued or reserved. */
  readonly after?: number;
  readonly undispensed?: true;
}

export interface TillStep {
  readonly state: TillState;
  readonly line: TillLine;
}

/**
 * Appends a transaction line to a till, and updates the totals of the cashier's session and of the day, month
 * and year.
 */
export function withLine(
  before: TillState,
  { zone }: Pick<Till, "zone">,
  at: number,
  movement: TillMovement,
): TillStep {
  const { act, forms, receipt, after = 0, undispensed } = movement;
  const line = before.lines + 1;
  const receiptName =
    receipt === true ? formatReceiptNumber(before, Math.max(before.receipts, after) + 1) : receipt;
  const { state: numbered, skipped } =
    receiptName === undefined ? { state: before, skipped: 0 } : withReceipt(before, receiptName);
  const amount = forms === undefined ? 0 : sumAmounts(addAmounts(noAmounts, forms));
  const count = <T extends TillTotals>(totals: T): T =>
    receipt === undefined ? totals : addToTotals(totals, amount, undispensed);
  const periods = Object.fromEntries(
    closingSpans.map((span): [ClosingSpan, TillPeriod] => {
      const period = before.periods[span] ?? {
        start: periodStart(span, at, zone),
        first: line,
        ...noTotals,
        forms: noAmounts,
      };
      return [
        span,
        {
          ...count(period),
          forms: receipt === undefined ? period.forms : addAmounts(period.forms, forms ?? {}),
        },
      ];
    }),
  );
  const isLate = periodStart("day", at, zone) < (before.periods.day?.start ?? "");
  const state: TillState = {
    ...numbered,
    ...(before.open ? { open: { ...before.open, totals: count(before.open.totals) } } : {}),
    held: addAmounts(before.held, forms ?? {}),
    lines: line,
    totals: count(before.totals),
    periods,
  };
  return {
    state,
    line: {
      name: before.till,
      line,
      act,
      ...defined({ receipt: receiptName, forms, undispensed }),
      ...(skipped > 0 ? { skipped } : {}),
      ...(isLate ? { late: true } : {}),
    },
  };
}

/** Says whether a day, a month or a year of a till has ended and is not closed yet. */
export const isPeriodOver = ({ periods }: TillState, { zone }: Pick<Till, "zone">, at: number): boolean =>
  closingSpans.some((span) => (periods[span]?.start ?? "9999") < periodStart(span, at, zone));

/**
 * Closes the till's day, month and year if they have ended. Each closing is written as a separate till line.
 */
export function withClosings(
  before: TillState,
  { zone }: Pick<Till, "zone">,
  at: number,
): { state: TillState; lines: readonly TillLine[] } {
  let state = before;
  const lines: TillLine[] = [];
  for (const span of closingSpans) {
    const period = before.periods[span];
    if (!period || period.start >= periodStart(span, at, zone)) continue;
    const closing: TillClosing = { span, ...period, last: state.lines, ever: state.totals };
    const { [span]: _over, ...periods } = state.periods;
    state = { ...state, lines: state.lines + 1, periods };
    lines.push({ name: state.till, line: state.lines, act: "closing", closing });
  }
  return { state, lines };
}
