// The choice of who pays at a terminal: what a session knows of it, and the keys that lead to it. Pure.
import type { JobId } from "#domain/ids.ts";
import type { Purse, PurseStanding } from "#domain/limits/purse.ts";

/** The purses of a user for whom a budget or the establishment can pay. */
export interface Payers {
  readonly choices: readonly PurseStanding[];
  /** Whether the user may charge more budgets than `choices` has. The portal searches them all. */
  readonly hasMore?: boolean;
  /** The purse that pays for copies now; absent if the terminal opens no copier. */
  readonly copies?: Purse;
}

/** The state that asks who pays for these jobs or, if there are none, for the session's copies. */
export interface PayerQuestion {
  readonly name: "payer";
  readonly jobs: readonly JobId[];
  /** Counted from 0. */
  readonly page: number;
  /** Set while the choice is being saved. */
  readonly waiting?: number;
}

/** Who pays for what a screen shows, and the keypad keys that lead to the choice, if there is one. */
export interface PayerView {
  readonly pays?: PurseStanding;
  readonly keys?: string;
}

/** Leads to the choice from a job, the basket, and a list that has fewer jobs than that. */
export const payerKey = "9";

/** Where `payerKey` opens a job's print options, this key leads on from there. */
export const payerKeyInOptions = "5";

/** Where `payerKey` opens a job's print options or its payers, this key leads on to its activities. */
export const activityKey = "6";

/** As many as fit on the smallest screen. */
export const payersOnPage = 4;
