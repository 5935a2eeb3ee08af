// The cash desk. A till belongs to one box, which alone takes money there: so its lines and receipts are numbered without gaps, also while
// that box is cut off. Totals never restart.
import { dateAt, firstDay } from "./calendar.ts";
import { defined } from "./defined.ts";
import type { AccountId, BoxId, RowId, TillName, UserId } from "./ids.ts";
import { type Money, money, zero } from "./money.ts";
import type { Vat } from "./vat.ts";

/** Money of a till by its form. `card`: slips of a card terminal beside it. */
export const payForms = ["cash", "cheque", "card"] as const;
export type PayForm = (typeof payForms)[number];
export type Amounts = Readonly<Record<PayForm, Money>>;

export const noAmounts: Amounts = { cash: zero, cheque: zero, card: zero };
/** Sum of cash, cheques and card slips. */
export const sumOf = (amounts: Amounts): Money =>
  money(payForms.reduce((sum, form) => sum + amounts[form], 0));
/** Says whether every form is 0. */
export const isNothing = (amounts: Amounts): boolean => payForms.every((form) => amounts[form] === 0);
/** `sign` -1 takes the second away from the first. */
export const added = (one: Amounts, other: Partial<Amounts>, sign: 1 | -1 = 1): Amounts => {
  const form = (name: PayForm): Money => money(one[name] + sign * (other[name] ?? 0));
  return { cash: form("cash"), cheque: form("cheque"), card: form("card") };
};

/** A till as an administrator sets it up. */
export interface Till {
  readonly name: TillName;
  readonly title?: string;
  readonly box: BoxId;
  /** Cash that it may hold; the cashier is told to pay in what is beyond. 0 or absent: any amount. */
  readonly mostHeld?: Money;
  /** Payments that its box may take in a day without a voter's word for each. */
  readonly mostADay: Money;
  /** Credit may be paid out in cash. */
  readonly paysOut?: boolean;
  /** Place whose midnight ends its days, by its IANA name. */
  readonly zone: string;
  /** Coin acceptors of its box fill it: it opens with the first coin, and is counted when it is emptied. */
  readonly automatic?: true;
  readonly version?: number;
}

/** Money in an automatic till whose owner is not known. The cashier who counts the till settles it. */
export interface UnclaimedCash {
  readonly at: number;
  /** Absent: the device cannot say how much. */
  readonly amount?: Money;
  /** Number of coins. Absent: perhaps none; with an amount, a card payment or vending sale that was cut off. */
  readonly coins?: number;
}

/** More than that are counted together when the till is emptied. */
export const mostUnclaimed = 100;

/** Sums that only grow. */
export interface TillTotals {
  readonly receipts: number;
  readonly taken: Money;
  /** Taken back, or paid out. */
  readonly back: Money;
}

export const closingSpans = ["day", "month", "year"] as const;
export type ClosingSpan = (typeof closingSpans)[number];

/** A day, month or year that is not over. */
export interface TillPeriod extends TillTotals {
  /** First day. */
  readonly start: string;
  /** Its first line. */
  readonly first: number;
  /** Payments less what went back. */
  readonly forms: Amounts;
}

/** Work of one cashier, from opening to counting. */
export interface TillSession {
  /** Login of the cashier. */
  readonly by: string;
  readonly at: number;
  readonly first: number;
  readonly float: Money;
  readonly totals: TillTotals;
  /** Deposits with cheques or slips, the last first. */
  readonly deposits?: readonly TillDeposit[];
}

interface TillDeposit {
  readonly line: number;
  readonly amounts: Amounts;
  /** Content of the drawer afterwards. */
  readonly left: Amounts;
}

/** The drawer as the box knows it that the till has left. */
export interface FormerDrawer {
  readonly box: BoxId;
  readonly held: Amounts;
  readonly open?: TillSession;
  /** The part of `held` that the present drawer has accounted for. */
  readonly settled: Amounts;
  /** A cashier has counted the present drawer since the move: its cash for a float, or all of it. */
  readonly recounted?: "cash" | "all";
}

/** A series of receipts that has ended, though a journal may still bring some. */
interface EndedSeries {
  /** Its receipts without their number: `desk-B`. */
  readonly prefix: string;
  readonly last: number;
}

/** One of the last receipts: known here also while the ledger has no row of it yet. */
export interface TillReceipt {
  readonly row: RowId;
  readonly receipt: string;
  readonly line: number;
  readonly user: UserId;
  /** Below 0: money went back. */
  readonly amount: Money;
  readonly form: PayForm;
  readonly at: number;
  readonly by: string;
  /** Credit of the person afterwards. */
  readonly balance: Money;
  readonly vat?: Vat;
  readonly moreVat?: readonly Vat[];
  /** The payment was taken back. */
  readonly back?: true;
  /** Printed or mailed: the next one is a duplicate. */
  readonly handed?: true;
}

/** Receipts that a cashier looks back at. */
export const mostRecent = 40;

/** A till as it is now. Only its own box changes this. */
export interface TillState {
  readonly till: TillName;
  /** Absent: closed. */
  readonly open?: TillSession;
  readonly held: Amounts;
  /** Number of its last line, and of its last receipt. */
  readonly lines: number;
  readonly receipts: number;
  /** Life of the state, and how many there were: paper of a life that was lost keeps its own numbers. */
  readonly life: string;
  readonly series: number;
  /** Letters of this life in its receipts: two restores of one backup both begin the same series. */
  readonly tag?: string;
  /** Number of receipts when this series began. */
  readonly seriesAfter?: number;
  /** The last first. */
  readonly endedSeries?: readonly EndedSeries[];
  readonly former?: readonly FormerDrawer[];
  /** Place of a till that was removed. */
  readonly removedFrom?: Pick<Till, "box" | "zone">;
  readonly totals: TillTotals;
  readonly periods: Readonly<Partial<Record<ClosingSpan, TillPeriod>>>;
  /** The last first. */
  readonly recent: readonly TillReceipt[];
  /** Since the till was counted, oldest first. */
  readonly unclaimed?: readonly UnclaimedCash[];
}

export const tillActs = [
  "opened",
  "paid",
  "taken-back",
  "paid-out",
  "deposited",
  "difference",
  "counted",
  "closing",
  "unclaimed",
  "returned",
] as const;
export type TillAct = (typeof tillActs)[number];

/** Closing of a day, month or year: it covers lines by their number, not by their date. */
export interface TillClosing extends TillPeriod {
  readonly span: ClosingSpan;
  /** Its last line. */
  readonly last: number;
  /** Since the till was set up. */
  readonly ever: TillTotals;
}

/** Part of a ledger row that belongs to a till. */
export interface TillLine {
  readonly name: TillName;
  readonly line: number;
  readonly act: TillAct;
  readonly receipt?: string;
  /** Numbers just before this receipt that have no line: reserved for requests that were not carried out, or lost in a restore. */
  readonly skipped?: number;
  readonly forms?: Partial<Amounts>;
  /** Its day was closed before it was told. */
  readonly late?: true;
  readonly closing?: TillClosing;
  /** Work of the cashier who has counted. Their name is in the row alone, whose words can be deleted. */
  readonly session?: Omit<TillSession, "by" | "deposits">;
  readonly unclaimed?: UnclaimedCash;
}

export const noTotals: TillTotals = { receipts: 0, taken: zero, back: zero };

/** State of a till that was never used: no money, no lines, the first series of receipts. */
export const newTillState = (till: TillName, life: string): TillState => ({
  till,
  held: noAmounts,
  lines: 0,
  receipts: 0,
  life,
  series: 1,
  totals: noTotals,
  periods: {},
  recent: [],
});

/** Opens an automatic till by itself, as it is. */
export const openedByItself = (
  till: Pick<Till, "name" | "automatic">,
  state: TillState,
  at: number,
): TillState =>
  !till.automatic || state.open
    ? state
    : {
        ...state,
        open: { by: till.name, at, first: state.lines + 1, float: state.held.cash, totals: noTotals },
      };

/** Id of a till's account in the ledger. */
export const tillAccount = (till: TillName): AccountId => `till.${till}` as AccountId;

/** Calendar years: accounts of schools, too, end with December. */
export function periodStart(span: ClosingSpan, at: number, zone: string): string {
  const date = dateAt(at, zone);
  return span === "year" ? `${date.slice(0, 4)}-01-01` : firstDay(span, date);
}

/** `desk-12`; after a move `desk-B13`, since `desk-13` may be on paper already. */
export const receiptNumber = (state: Pick<TillState, "till" | "series" | "tag">, n: number): string =>
  `${seriesPrefix(state)}${n}`;

const seriesPrefix = ({ till, series, tag = "" }: Pick<TillState, "till" | "series" | "tag">): string =>
  `${till}-${series === 1 ? "" : seriesLetters(series)}${tag}`;

/** A receipt's name without the number at its end. */
export const receiptPrefix = (receipt: string): string => receipt.replace(/\d+$/, "");

/** Returns three letters from the random end of a life's id; undefined for an id without one. */
export function lifeTag(life: string): string | undefined {
  const random = /-([0-9a-f]{12})$/.exec(life)?.[1];
  if (random === undefined) return undefined;
  return [1, 26, 26 * 26]
    .map((place) => String.fromCharCode(65 + (Math.floor(Number.parseInt(random, 16) / place) % 26)))
    .join("");
}

const maxEndedSeries = 20;

const withEndedSeries = (state: TillState, ended: EndedSeries): TillState => ({
  ...state,
  endedSeries: [ended, ...(state.endedSeries ?? []).filter(({ prefix }) => prefix !== ended.prefix)].slice(
    0,
    maxEndedSeries,
  ),
});

/** Begins the next series of receipts. Numbers go on. */
export function withNextSeries(state: TillState): TillState {
  const prefix = seriesPrefix(state);
  const last = lastOfSeries(state, prefix);
  const ended = last === undefined ? state : withEndedSeries(state, { prefix, last });
  return { ...ended, series: state.series + 1, seriesAfter: state.receipts };
}

/** Returns the highest number of a series; undefined: it has no receipt yet, and may begin anywhere. */
function lastOfSeries(state: TillState, prefix: string): number | undefined {
  if (prefix !== seriesPrefix(state))
    return state.endedSeries?.find((ended) => ended.prefix === prefix)?.last;
  return state.receipts > (state.seriesAfter ?? 0) ? state.receipts : undefined;
}

/** Counts a receipt in its series, and says how many numbers it leaves out. */
function withReceipt(state: TillState, receipt: string): { state: TillState; skipped: number } {
  const prefix = receiptPrefix(receipt);
  const n = receiptCount(receipt);
  const last = lastOfSeries(state, prefix);
  const skipped = last === undefined ? 0 : Math.max(0, n - last - 1);
  if (prefix === seriesPrefix(state))
    return { state: { ...state, receipts: Math.max(state.receipts, n) }, skipped };
  return { state: withEndedSeries(state, { prefix, last: Math.max(last ?? 0, n) }), skipped };
}

const maxDeposits = 50;

/** Notes a deposit of cheques or slips in the cashier's session; the drawer of `state` is already without it. */
export function withDeposit(state: TillState, line: number, amounts: Amounts): TillState {
  const { open, held: left } = state;
  if (!open || amounts.cheque + amounts.card === 0) return state;
  return {
    ...state,
    open: { ...open, deposits: [{ line, amounts, left }, ...(open.deposits ?? [])].slice(0, maxDeposits) },
  };
}

/**
 * Says whether the money of a payment can be given back from the drawer. Any cash will do. A cheque or slip has left with a count, or
 * with a later deposit that was large enough, unless exactly its amount stayed behind.
 */
export function isInDrawer(
  { held, open }: TillState,
  { line, form, amount }: Pick<TillReceipt, "line" | "form" | "amount">,
): boolean {
  if (held[form] < amount) return false;
  if (form === "cash") return true;
  const hasTaken = ({ amounts, left }: TillDeposit): boolean =>
    amounts[form] === amount || (amounts[form] > amount && left[form] !== amount);
  return (
    open !== undefined &&
    line >= open.first &&
    !open.deposits?.some((deposit) => deposit.line > line && hasTaken(deposit))
  );
}

/** 2 is B, 27 is AA. */
function seriesLetters(series: number): string {
  const rest = series - 1;
  return `${rest >= 26 ? seriesLetters(Math.floor(rest / 26)) : ""}${String.fromCharCode(65 + (rest % 26))}`;
}

/** Number at the end of a receipt's name. */
export const receiptCount = (receipt: string): number => Number(/\d+$/.exec(receipt)?.[0] ?? 0);

/** Adds a payment, or what went back of one, to sums. */
export const counted = <T extends TillTotals>(totals: T, amount: number): T => ({
  ...totals,
  receipts: totals.receipts + 1,
  ...(amount >= 0 ? { taken: money(totals.taken + amount) } : { back: money(totals.back - amount) }),
});

/** Cash beyond what the till may hold. */
export const beyondHeld = ({ mostHeld }: Till, { held }: TillState): Money =>
  money(mostHeld ? Math.max(0, held.cash - mostHeld) : 0);

/** Movement at a till. Amounts have the sign by which its content changes. */
export interface TillMovement {
  readonly act: TillAct;
  readonly forms?: Partial<Amounts>;
  /** Payments, and what goes back of them, have a receipt. A text: the one that was handed out while the box was cut off. */
  readonly receipt?: true | string;
  /** Number of the last receipt that the box gave or reserved. */
  readonly after?: number;
}

export interface TillStep {
  readonly state: TillState;
  readonly line: TillLine;
}

/** Adds a line, in the day, month and year of this time. */
export function withLine(
  before: TillState,
  { zone }: Pick<Till, "zone">,
  at: number,
  movement: TillMovement,
): TillStep {
  const { act, forms, receipt, after = 0 } = movement;
  const line = before.lines + 1;
  const given = receipt === true ? receiptNumber(before, Math.max(before.receipts, after) + 1) : receipt;
  const { state: numbered, skipped } =
    given === undefined ? { state: before, skipped: 0 } : withReceipt(before, given);
  const amount = forms === undefined ? 0 : sumOf(added(noAmounts, forms));
  const count = <T extends TillTotals>(totals: T): T =>
    receipt === undefined ? totals : counted(totals, amount);
  const periods = Object.fromEntries(
    closingSpans.map((span): [ClosingSpan, TillPeriod] => {
      const under = before.periods[span] ?? {
        start: periodStart(span, at, zone),
        first: line,
        ...noTotals,
        forms: noAmounts,
      };
      return [
        span,
        { ...count(under), forms: receipt === undefined ? under.forms : added(under.forms, forms ?? {}) },
      ];
    }),
  );
  const isLate = periodStart("day", at, zone) < (before.periods.day?.start ?? "");
  const state: TillState = {
    ...numbered,
    ...(before.open ? { open: { ...before.open, totals: count(before.open.totals) } } : {}),
    held: added(before.held, forms ?? {}),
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
      ...defined({ receipt: given, forms }),
      ...(skipped > 0 ? { skipped } : {}),
      ...(isLate ? { late: true } : {}),
    },
  };
}

/** Says whether a day, a month or a year of a till has ended and is not closed yet. */
export const isPeriodOver = ({ periods }: TillState, { zone }: Pick<Till, "zone">, at: number): boolean =>
  closingSpans.some((span) => (periods[span]?.start ?? "9999") < periodStart(span, at, zone));

/** Closes the days, months and years that are over: each by a line of its own. */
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
