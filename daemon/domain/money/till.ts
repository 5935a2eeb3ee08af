// Tills at the cash desk. Each till belongs to one box, so its transactions (lines) and receipts are numbered
// without gaps even while that box is cut off. Totals are never reset.
import type { Signed } from "../access/actor.ts";
import type { LocalRecord } from "../access/role-permissions.ts";
import type { AccountId, BoxId, RowId, TerminalName, TillName, UserId } from "../ids.ts";
import { sumBy } from "../sum.ts";
import { type Money, money, zero } from "./money.ts";
import type { Vat } from "./vat.ts";

/** Forms of payment at a till. `card` means slips from a separate card terminal. */
export const payForms = ["cash", "cheque", "card"] as const;
export type PayForm = (typeof payForms)[number];
export type Amounts = Readonly<Record<PayForm, Money>>;

export const noAmounts: Amounts = { cash: zero, cheque: zero, card: zero };
/** Sum of cash, cheques and card slips. */
export const sumAmounts = (amounts: Amounts): Money => money(sumBy(payForms, (form) => amounts[form]));
/** Says whether the amounts of cash, cheques and card slips are all 0. */
export const areAmountsZero = (amounts: Amounts): boolean => payForms.every((form) => amounts[form] === 0);
/** Adds two sets of amounts, separately for cash, cheques and card slips. */
export const addAmounts = (amounts: Amounts, change: Partial<Amounts>): Amounts =>
  combineAmounts(amounts, change, 1);
/** Subtracts the second set of amounts from the first, separately for cash, cheques and card slips. */
export const subtractAmounts = (amounts: Amounts, change: Partial<Amounts>): Amounts =>
  combineAmounts(amounts, change, -1);

function combineAmounts(amounts: Amounts, change: Partial<Amounts>, sign: 1 | -1): Amounts {
  const form = (name: PayForm): Money => money(amounts[name] + sign * (change[name] ?? 0));
  return { cash: form("cash"), cheque: form("cheque"), card: form("card") };
}

/** A till as an administrator sets it up. */
export interface Till extends LocalRecord {
  readonly name: TillName;
  readonly title?: string;
  readonly box: BoxId;
  /** Maximum cash in the drawer; the cashier is told to deposit any excess. No limit if 0 or absent. */
  readonly mostHeld?: Money;
  /**
   * Daily limit on the payments that the till's box may accept on its own authority. Beyond it, a voting box
   * must authorise each payment.
   */
  readonly mostADay: Money;
  /** Credit may be paid out in cash. */
  readonly paysOut?: boolean;
  /** IANA time zone whose midnight ends the till's days. It follows the place's. */
  readonly zone: string;
  /** Set for a till fed by coin acceptors. It opens with the first coin and is counted when it is emptied. */
  readonly automatic?: true;
  readonly version?: number;
}

/** Money in a coin-operated till whose payer is not known. The cashier who counts the till settles it. */
export interface UnclaimedCash {
  readonly at: number;
  /** The amount; absent if the device could not report it. */
  readonly amount?: Money;
  /**
   * The number of coins whose payer is unknown. If absent, it is possible that no coins were inserted at all.
   * If `amount` is set and this field is not, the money is from an interrupted card payment or vending sale.
   */
  readonly coins?: number;
}

/** Maximum unclaimed entries kept. Any further ones show up together when the till is counted. */
export const maxUnclaimedEntries = 100;

/** A till's running totals, which only ever increase. */
export interface TillTotals {
  readonly receipts: number;
  readonly taken: Money;
  /** Total of reversed payments and pay-outs. */
  readonly back: Money;
}

export const closingSpans = ["day", "month", "year"] as const;
export type ClosingSpan = (typeof closingSpans)[number];

/** A till's totals for a day, month or year that is not closed yet. */
export interface TillPeriod extends TillTotals {
  /** First day of the period. */
  readonly start: string;
  /** Number of the till's first transaction line in this period. */
  readonly first: number;
  /** Payments minus reversals and pay-outs, by form of payment. */
  readonly forms: Amounts;
}

/** One cashier's session, from opening the till to counting it. */
export interface TillSession extends Signed {
  readonly at: number;
  readonly first: number;
  readonly float: Money;
  readonly totals: TillTotals;
  /** Deposits that included cheques or card slips, newest first. */
  readonly deposits?: readonly TillDeposit[];
}

interface TillDeposit {
  readonly line: number;
  readonly amounts: Amounts;
  /** What was left in the cash drawer after this deposit. */
  readonly left: Amounts;
}

/** The cash drawer that a till left behind when it was moved to another box. */
export interface FormerDrawer {
  readonly box: BoxId;
  readonly held: Amounts;
  readonly open?: TillSession;
  /**
   * This drawer was left behind when the till moved to another box. `settled` is the part of its contents
   * (`held`) that has already been accounted for in the till's current drawer.
   */
  readonly settled: Amounts;
  /**
   * What a cashier has counted in the till's current drawer since the till moved to another box. `cash`: only
   * the cash was counted, as the opening float. `all`: everything was counted.
   */
  readonly recounted?: "cash" | "all";
}

/**
 * A series of receipt numbers that is no longer in use. Receipts from it may still arrive from the journal of
 * a box that was cut off.
 */
export interface EndedSeries {
  /** The prefix of the receipt numbers in this series, such as `desk-B`. */
  readonly prefix: string;
  readonly last: number;
}

/** A recent receipt, kept in the state so that it is available before its row reaches the ledger. */
export interface TillReceipt extends Signed {
  readonly row: RowId;
  readonly receipt: string;
  readonly line: number;
  readonly user: UserId;
  /** Negative for a reversal or pay-out. */
  readonly amount: Money;
  readonly form: PayForm;
  readonly at: number;
  /** The user's credit after this payment. */
  readonly balance: Money;
  readonly vat?: Vat;
  readonly moreVat?: readonly Vat[];
  /** Set if the payment was reversed. */
  readonly back?: true;
  /** Set once the receipt was printed or mailed; further copies are marked as duplicates. */
  readonly handed?: true;
}

/** Number of recent receipts kept for the cashier to look at. */
export const maxRecentReceipts = 40;

/** A till's current state. Only the till's own box changes it. */
export interface TillState {
  readonly till: TillName;
  /** The current cashier session; absent if the till is closed. */
  readonly open?: TillSession;
  readonly held: Amounts;
  /** Number of the till's last transaction line. `receipts` is the number of its last receipt. */
  readonly lines: number;
  readonly receipts: number;
  /**
   * The incarnation id of the stored state, which changes whenever a backup is restored. When it changes, the
   * till starts a new `series` of receipt numbers, because numbers issued after the backup was made might
   * already be on printed receipts.
   */
  readonly life: string;
  readonly series: number;
  /**
   * Letters added to receipt numbers. They are derived from the incarnation id, which is new after each
   * restore of a backup. Without them, two restores of the same backup would issue the same receipt numbers.
   */
  readonly tag?: string;
  /** How many receipts the till had issued when its current series of receipt numbers began. */
  readonly seriesAfter?: number;
  /** Earlier receipt series, newest first. */
  readonly endedSeries?: readonly EndedSeries[];
  readonly former?: readonly FormerDrawer[];
  /** The box and time zone of a till that was removed. */
  readonly removedFrom?: Pick<Till, "box" | "zone" | "within">;
  readonly totals: TillTotals;
  readonly periods: Readonly<Partial<Record<ClosingSpan, TillPeriod>>>;
  /** The most recent receipts, newest first. */
  readonly recent: readonly TillReceipt[];
  /** At an observer's machine: what its last payers have paid in and not got back, newest first. */
  readonly returnable?: readonly { readonly user: UserId; readonly amount: Money }[];
  /** Unclaimed cash since the till was last counted, oldest first. */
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

/**
 * The closing of a till's day, month or year. It covers a range of the till's numbered transaction lines, not
 * a range of dates.
 */
export interface TillClosing extends TillPeriod {
  readonly span: ClosingSpan;
  /** Number of the till's last transaction that this closing of a day, month or year covers. */
  readonly last: number;
  /** Totals since the till was set up. */
  readonly ever: TillTotals;
}

/** One transaction of a cash till, as recorded in a ledger row. */
export interface TillLine {
  readonly name: TillName;
  readonly line: number;
  readonly act: TillAct;
  readonly receipt?: string;
  /**
   * How many receipt numbers just before this one were never recorded, because they were reserved for failed
   * requests or lost in a restore.
   */
  readonly skipped?: number;
  readonly forms?: Partial<Amounts>;
  /** Set if this till transaction arrived after its day had been closed. */
  readonly late?: true;
  /** Set for change that was booked but did not come out. It lowers `back`, and is not `taken`. */
  readonly undispensed?: true;
  /** On the correction of a count: the line that it amends, and with which it is summed. From feature level 7. */
  readonly corrects?: number;
  readonly closing?: TillClosing;
  /**
   * The cashier session that ends with this cash count. The cashier's name is left out here and stored only
   * in the enclosing ledger row, from which it can be deleted.
   */
  readonly session?: Omit<TillSession, keyof Signed | "deposits">;
  readonly unclaimed?: UnclaimedCash;
}

export const noTotals: TillTotals = { receipts: 0, taken: zero, back: zero };

/** State of a till that was never used: no money, no lines, the first series of receipts. */
export const newTillState = (till: TillName, incarnation: string): TillState => ({
  till,
  held: noAmounts,
  lines: 0,
  receipts: 0,
  life: incarnation,
  series: 1,
  totals: noTotals,
  periods: {},
  recent: [],
});

/**
 * Opens a closed coin-operated till, with the cash that it holds as the opening float. Any other till's state
 * is returned unchanged.
 */
export const openIfAutomatic = (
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

const maxDeposits = 50;

/**
 * Records in the cashier's session that cheques or card slips were taken out of the drawer and deposited.
 * They must already be subtracted from `state.held`.
 */
export function withDeposit(state: TillState, line: number, amounts: Amounts): TillState {
  const { open, held: left } = state;
  if (!open || amounts.cheque + amounts.card === 0) return state;
  return {
    ...state,
    open: { ...open, deposits: [{ line, amounts, left }, ...(open.deposits ?? [])].slice(0, maxDeposits) },
  };
}

/**
 * Whether a payment can be handed back from the till's drawer. For a cash payment, the drawer only has to
 * hold enough cash. For a cheque or card payment, that very cheque or card slip must still be in the drawer.
 * The paper is assumed to be gone if the till has been counted since, or if a later deposit took exactly its
 * amount out of the drawer. It is also assumed to be gone after a larger deposit, unless that deposit left
 * exactly the payment's amount in the drawer.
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

/** Returns the cash above the till's limit. */
export const excessCashOf = ({ mostHeld }: Till, { held }: TillState): Money =>
  money(mostHeld ? Math.max(0, held.cash - mostHeld) : 0);

/** Till names are kept short because they are printed on receipts. */
const maxTillNameLength = 32;

export const terminalTillPrefix = "coins-";

/** The name of the till shared by a terminal's payment devices. */
export const tillOf = (terminal: TerminalName): TillName =>
  `${terminalTillPrefix}${terminal}`.slice(0, maxTillNameLength) as TillName;
