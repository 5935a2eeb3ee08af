// What a terminal offers to somebody who photocopies without an account, and what they get on leaving.
import { type Money, money } from "../money/money.ts";

/** The most coins one hopper is asked for at a time. */
export const maxCoinsPerHopper = 50;

/** The values that a coin slot takes and its hoppers give, the smallest first. */
export interface CoinValues {
  readonly taken: readonly Money[];
  readonly given: readonly Money[];
}

/** The price of a copied side. A coin-box interface reports no sizes, and colour only on a second line. */
export interface CopyTariff {
  readonly mono: Money;
  readonly color?: Money;
  /** How many pages the copier counts for an A3 side, if a trial has shown it. */
  readonly pagesPerA3?: number;
  /** Pages that the deposit covers, for the sheets that follow the lock. */
  readonly runsOn: number;
}

export type CopyPrices = Pick<CopyTariff, "mono" | "color">;

export interface CopyOffer extends CopyTariff {
  readonly coins?: CoinValues;
  readonly cards?: true;
  /** The address of the page on which a phone pays. */
  readonly phone?: string;
}

export interface VisitReceipt {
  /** The ledger's number of the visit's last row. */
  readonly number: number;
  readonly pages: number;
  readonly total: Money;
  /** What came back in coins. */
  readonly returned: Money;
  /** The part of `total` that was not paid. */
  readonly owed?: Money;
  readonly voucher?: { readonly code: string; readonly amount: Money };
}

export interface VisitEnding {
  /** Absent if no money moved. `link` is the address at which a phone keeps the receipt. */
  readonly receipt?: VisitReceipt & { readonly link: string };
  /** The credit that stays with a visitor who has a page on their phone. */
  readonly kept?: Money;
  /** Set if a fault prevented the change. A visitor without a page gets the visit's `code`, for the desk. */
  readonly unsettled?: { readonly code?: string };
}

/** A bank card pays its amount whole, so it buys one of these numbers of pages. */
const pagesByCard = [1, 5, 20];

export const listCardAmounts = ({ mono, runsOn }: CopyTariff): readonly Money[] =>
  pagesByCard.map((pages) => money((pages + runsOn) * mono));

/** Change that was given without a receipt: what was `returned` in coins, and a voucher's `code` and `amount`. */
export interface GivenChange {
  readonly returned?: Money;
  readonly code?: string;
  readonly amount?: Money;
}
