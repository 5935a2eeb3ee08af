// The states, inputs and effects of a terminal's state machine, and its time limits. Pure.

import type { FaultCode } from "#domain/fault-code.ts";
import type { JobId, PrinterName, QueueName, TerminalName, UserId } from "#domain/ids.ts";
import type { Ticket } from "#domain/jobs/document.ts";
import type { OptionName } from "#domain/jobs/options/option-choices.ts";
import type { Purse } from "#domain/limits/purse.ts";
import type { Money } from "#domain/money/money.ts";
import type { ActivityChoice } from "#domain/people/organisational-unit.ts";
import type { CopierSessionTotals } from "#domain/printers/copier.ts";
import type { GivenChange } from "#domain/printers/copy-offer.ts";
import type { Refusal } from "#domain/refusal.ts";
import type { Progress } from "#printing/printers/drivers/driver-interface.ts";
import type { SettlementAnswer } from "#state/decide/jobs/settle.ts";
import type { ActivityOwner, ActivitySearch } from "./activity-search.ts";
import type { ConfirmedJob, StoppedJob } from "./confirmed-job.ts";
import type { CopyAnswer, CopyQuestion, UnconfirmedCopies } from "./copy-question.ts";
import type {
  CardTaker,
  ListedJob,
  OtherPrinter,
  Person,
  PricedOffer,
  PriceQuery,
  UserSession,
} from "./job-selection.ts";
import type { PayerQuestion } from "./payer-choice.ts";
import type { Touch } from "./touch.ts";
import type { TypedVouchers, WalkUpEffect, WalkUpInput, WalkUpState } from "./walk-up/walk-up-states.ts";

/**
 * A keypad key: a digit, or one of the two other keys that every keypad has ("enter" and "back"), however
 * they are labelled.
 */
export type TerminalKey = "0" | "1" | "2" | "3" | "4" | "5" | "6" | "7" | "8" | "9" | "enter" | "back";

/** A refusal by the business rules, or a technical fault. */
export type Problem = Refusal | { readonly fault: FaultCode };

/** The outcome of one job in a print run. `kept` means that the job was not tried and is still held. */
export type RunJobOutcome = { readonly order: ConfirmedJob } & (
  | { readonly settled: SettlementAnswer }
  | { readonly problem: Problem }
  | { readonly kept: true; readonly isAfterJam?: true }
);

/** One user's jobs, released one after another. A run continues after its user signs out. */
export interface PrintRun {
  readonly person: Person;
  readonly left: readonly ConfirmedJob[];
  readonly current?: CurrentRelease;
  readonly ended: readonly RunJobOutcome[];
  /** Set if a card tap started this print run, without any key press. */
  readonly byCard?: true;
  /** The printer at which the user wants to finish this run, which has stopped. */
  readonly finishAt?: PrinterName;
  /** The latest choice for each kind of question. With `isForAll`, further jobs get it without being asked about. */
  readonly choices?: Readonly<Record<string, { readonly choice: ActivityChoice; readonly isForAll?: true }>>;
}

/** A job that is taken out of its run while the screen asks about it. */
export interface AskedJob {
  readonly run: PrintRun;
  readonly order: ConfirmedJob;
  /** Where it returns to in the run's `left`. */
  readonly place: number;
  /** Why the job waits if nobody answers. */
  readonly refusal: Refusal;
}

export interface CurrentRelease {
  readonly order: ConfirmedJob;
  /** The id of the request that released this job, which its progress reports and its result carry. */
  readonly id: number;
  readonly progress?: Progress;
  /** Set once the printer has been asked to stop. */
  readonly stopping?: true;
  /** Set if the print is being stopped without its owner having asked, for example after a timeout. */
  readonly isUnasked?: boolean;
  /** During a jam: the request for the prices of the rest at other printers, and its answer. */
  readonly rest?: { readonly id: number; readonly offers: readonly PricedOffer[] };
}

export type State =
  // No user is signed in.
  | { readonly name: "idle" }
  /** A client has asked the terminals of its queue to identify themselves (IPP Identify-Printer). */
  | { readonly name: "identify"; readonly queue: QueueName; readonly until: number }
  | {
      readonly name: "code";
      readonly digits: string;
      readonly touchedAt: number;
      readonly vouchers?: TypedVouchers;
    }
  /** A sign-in is being checked. `whole`: the credentials are sufficient, so no PIN is asked for. */
  | {
      readonly name: "checking";
      readonly id: number;
      readonly since: number;
      readonly whole?: true;
      /** The number of the card that is being checked. */
      readonly card?: string;
      /** Set if the person wants to buy a card: its price. */
      readonly price?: Money;
      readonly vouchers?: TypedVouchers;
    }
  | {
      readonly name: "pin";
      readonly person: Person;
      readonly digits: string;
      readonly touchedAt: number;
      readonly problem?: Problem;
    }
  /** At a reader over its limit of failed attempts, any card is followed by this, whether it is known or not. */
  | {
      readonly name: "card-secret";
      readonly card: string;
      readonly digits: string;
      readonly touchedAt: number;
      readonly problem?: Problem;
    }
  | { readonly name: "checking-pin"; readonly person: Person; readonly id: number; readonly since: number }
  | { readonly name: "message"; readonly problem: Problem; readonly until: number }
  | SignedInState
  | { readonly name: "countdown"; readonly under: SignedInState; readonly until: number };

/** Returns the state that a countdown covers, or the state itself. */
export const withoutCountdown = (state: State): Exclude<State, { name: "countdown" }> =>
  state.name === "countdown" ? state.under : state;

export type SignedInState =
  | WalkUpState
  | {
      readonly name: "opening";
      readonly visit: UserSession;
      readonly since: number;
      readonly automatic: boolean;
    }
  /**
   * Shows the first of the user's remaining messages. `since` is the time when that message appeared. `of` is
   * the total number of messages.
   */
  | { readonly name: "told"; readonly visit: UserSession; readonly of: number; readonly since: number }
  /** Asks which activity the copies at the adjacent copier are for. */
  | {
      readonly name: "copy-activity";
      readonly visit: UserSession;
      readonly activities: ActivitySearch;
      readonly since: number;
    }
  /** `unchosen`: print was pressed with none of several documents selected. `forCopies`: the copier is shown. */
  | {
      readonly name: "list";
      readonly visit: UserSession;
      readonly unchosen?: true;
      readonly forCopies?: true;
    }
  /**
   * The screen of one job. On a display that is too small for all print options, `more` is set while the
   * options that did not fit are shown.
   */
  | { readonly name: "job"; readonly visit: UserSession; readonly job: JobId; readonly more?: boolean }
  | { readonly name: "copies"; readonly visit: UserSession; readonly job: JobId; readonly digits: string }
  /**
   * The user types the first page to print or, once `from` is set, the last one. For the rest of a stopped print
   * they type the copy, which is then `from`, and the page.
   */
  | {
      readonly name: "pages";
      readonly visit: UserSession;
      readonly job: JobId;
      readonly digits: string;
      readonly from?: number;
    }
  /** A page of the job's print options or, if `option` is set, of that option's values. */
  | {
      readonly name: "choices";
      readonly visit: UserSession;
      readonly job: JobId;
      readonly option?: OptionName;
      readonly page: number;
    }
  /** The user types the secret of a locked job. `waiting` is set while it is being checked. */
  | {
      readonly name: "secret";
      readonly visit: UserSession;
      readonly job: JobId;
      readonly digits: string;
      readonly waiting?: number;
      readonly since: number;
      readonly problem?: Problem;
    }
  | { readonly name: "basket"; readonly visit: UserSession; readonly stop?: StoppedJob }
  | (PayerQuestion & { readonly visit: UserSession })
  /** Coins are being paid back to the user while `waiting` is set. Afterwards what was given is shown. */
  | ({
      readonly name: "change";
      readonly visit: UserSession;
      readonly waiting?: number;
      /** Reason why a card was not sold. */
      readonly problem?: Problem;
      readonly since: number;
    } & GivenChange)
  /**
   * A visitor buys a card. `waiting` is set while the card is being dispensed. `sold` describes the new
   * account that the card signs in to.
   */
  | {
      readonly name: "card-sale";
      readonly visit: UserSession;
      readonly price: Money;
      readonly waiting?: number;
      readonly sold?: { readonly login: string; readonly credit: Money };
      readonly since: number;
    }
  /** Waits for a bank card to pay `amount`, the part of these jobs' price that the credit does not cover. */
  | {
      readonly name: "paying";
      readonly visit: UserSession;
      readonly orders: readonly ConfirmedJob[];
      readonly amount: Money;
      readonly id: number;
      readonly since: number;
    }
  | {
      readonly name: "deleting";
      readonly visit: UserSession;
      readonly jobs: readonly JobId[];
      readonly waiting: readonly number[];
      readonly since: number;
      readonly problem?: Problem;
    }
  | { readonly name: "notice"; readonly visit: UserSession; readonly problem: Problem }
  | { readonly name: "releasing"; readonly visit: UserSession; readonly run: PrintRun }
  | { readonly name: "stopped"; readonly visit: UserSession; readonly run: PrintRun; readonly since: number }
  | (AskedJob & {
      readonly name: "price-changed";
      readonly visit: UserSession;
      readonly total: Money;
      /** Present if the print rules' effect or the payer differs from what the user was shown. */
      readonly effect?: string;
      readonly cutOff?: true;
      readonly since: number;
    })
  /**
   * A question that must be answered before a run prints. If a print rule asks the question, `text` is the
   * rule's message, and the # key agrees to it. If a custom field is asked for, `text` is its title.
   */
  | (AskedJob & {
      readonly name: "question";
      readonly visit: UserSession;
      readonly text: string;
      readonly activities?: ActivitySearch;
      readonly doubt?: { readonly account: string; readonly why: "unknown" | "ambiguous" | "closed" };
      readonly since: number;
    })
  | {
      readonly name: "result";
      readonly visit: UserSession;
      readonly run: PrintRun;
      readonly since: number;
      readonly automatic: boolean;
    };

/** Says whether a user is signed in in this state. */
export const isSignedIn = (state: State): state is SignedInState => "visit" in state;

export type StateName = State["name"];
export type StateNamed<N extends StateName> = Extract<State, { readonly name: N }>;

export type Input =
  | WalkUpInput
  | { readonly name: "card"; readonly number: string }
  /** A phone or card without a stable number was held to a reader. */
  | { readonly name: "unusable-card"; readonly problem: Problem }
  | { readonly name: "key"; readonly key: TerminalKey }
  | { readonly name: "touch"; readonly touch: Touch }
  /** A login and its password or PIN, typed on a screen with a keyboard. */
  | { readonly name: "login"; readonly login: string; readonly secret: string }
  /** The secret of a locked job or the password that follows a card, typed on a screen with a keyboard. */
  | { readonly name: "secret"; readonly secret: string }
  /** A search text for activities, typed on a screen with a keyboard. */
  | { readonly name: "search"; readonly text: string }
  /** The user pressed the "read" button for this message. */
  | { readonly name: "read"; readonly message: string }
  | { readonly name: "tick" }
  /**
   * Counts as user input for the inactivity timeout, so that a user who is waiting for a scan is not signed
   * out.
   */
  | { readonly name: "stay" }
  /** A coin was inserted and durably recorded. `returnable`: this terminal can return coins. */
  | { readonly name: "coin"; readonly amount: Money; readonly returnable: boolean }
  /** The adjacent copier is unlocked; `pages` were copied in this session, for `amount`. */
  | ({ readonly name: "copied" } & CopierSessionTotals)
  /** The copies about which the terminal should ask have changed. Without `copies` there are none. */
  | { readonly name: "unconfirmed-copies"; readonly copies?: UnconfirmedCopies }
  /** The user asks for this session's coins back, with the device's lever or on the screen. */
  | { readonly name: "give-back" }
  | { readonly name: "identify"; readonly queue: QueueName }
  /** Someone wants to buy one of the cards that this terminal sells. */
  | { readonly name: "buy-card"; readonly price: Money }
  /** A job or the credit of this user has changed. */
  | { readonly name: "changed"; readonly user: UserId }
  // This and the following inputs are the results of requests (effects) that the state machine made, each
  // with its request's id.
  | { readonly name: "known"; readonly id: number; readonly person: Person; readonly paid?: Money }
  /** The temporary account of someone who is buying a card, and what was already paid into it. */
  | { readonly name: "buyer"; readonly id: number; readonly person: Person; readonly paid: Money }
  | { readonly name: "sold"; readonly id: number; readonly login: string; readonly credit: Money }
  | { readonly name: "pin-right"; readonly id: number }
  | ({
      readonly name: "listed";
      readonly id: number;
      readonly jobs: readonly ListedJob[];
      readonly hasCopier?: true;
      readonly isLoneReader?: true;
      /** Set if an empty list does not open the copier. */
      readonly keepsCopierShut?: true;
    } & Pick<
      UserSession,
      "automatic" | "userCredit" | "cards" | "asksCopies" | "copyPrices" | "payers" | "kept" | "messages"
    >)
  | {
      readonly name: "priced";
      readonly id: number;
      readonly prices: readonly PricedOffer[];
      readonly elsewhere?: ReadonlyMap<JobId, OtherPrinter>;
    }
  | {
      readonly name: "activities";
      readonly id: number;
      readonly found: readonly ActivityChoice[];
      readonly total: number;
    }
  | { readonly name: "deleted"; readonly id: number }
  | { readonly name: "unlocked"; readonly id: number }
  | { readonly name: "confirmed"; readonly id: number }
  | ({ readonly name: "given-back"; readonly id: number } & GivenChange)
  /** The bank card payment was approved and credited. */
  | { readonly name: "paid"; readonly id: number }
  | { readonly name: "progress"; readonly id: number; readonly progress: Progress }
  /** A job that waited for its turn was stopped in the portal or by an operator. */
  | { readonly name: "stopped-elsewhere"; readonly job: JobId }
  /** `settled` is absent if the job was stopped from elsewhere before its turn. */
  | { readonly name: "ended"; readonly id: number; readonly settled?: SettlementAnswer }
  /** `job` names the one of a release's jobs that could not be reserved. The release has then printed nothing. */
  | { readonly name: "failed"; readonly id: number; readonly problem: Problem; readonly job?: JobId };

export type InputName = Input["name"];
export type InputNamed<N extends InputName> = Extract<Input, { readonly name: N }>;

export type Effect =
  | WalkUpEffect
  | {
      readonly name: "sign-in-by-card";
      readonly id: number;
      readonly number: string;
      readonly offeredTo?: CardTaker;
    }
  | {
      readonly name: "sign-in-by-card-and-secret";
      readonly id: number;
      readonly number: string;
      readonly secret: string;
    }
  | {
      readonly name: "sign-in-by-code";
      readonly id: number;
      readonly code: string;
      readonly vouchers?: TypedVouchers;
    }
  | {
      readonly name: "sign-in-by-login";
      readonly id: number;
      readonly login: string;
      readonly secret: string;
    }
  | { readonly name: "begin-sale"; readonly id: number }
  | { readonly name: "sell-card"; readonly id: number; readonly user: UserId }
  | { readonly name: "check-pin"; readonly id: number; readonly user: UserId; readonly pin: string }
  | { readonly name: "list"; readonly id: number; readonly user: UserId }
  | { readonly name: "price"; readonly id: number; readonly asks: readonly PriceQuery[] }
  /** Fetches a page of the activities that a user may choose. */
  | {
      readonly name: "activities";
      readonly id: number;
      readonly of: ActivityOwner;
      readonly search: string;
      readonly from: number;
      /** If set, fetches the values of this custom field instead. */
      readonly field?: string;
      /** The activity to list first, in place of the one that was chosen last. */
      readonly first?: string;
    }
  /** Prints `order`, once it and the jobs that follow it in its run are all reserved. */
  | {
      readonly name: "release";
      readonly id: number;
      readonly order: ConfirmedJob;
      readonly following: readonly ConfirmedJob[];
      readonly person: Person;
    }
  /** Leaves the owner a message that a confirmed job still waits. */
  | { readonly name: "tell"; readonly job: JobId; readonly refusal: Refusal; readonly person: Person }
  /**
   * Records a refusal that the terminal found from the price and the credit, without attempting a release.
   */
  | {
      readonly name: "refused";
      readonly job: JobId;
      readonly printer: PrinterName;
      readonly ticket: Ticket;
      readonly refusal: Refusal;
      readonly person: Person;
    }
  /** Stores the options that were chosen for a job, if it still waits with the options `before`. */
  | {
      readonly name: "save-options";
      readonly job: JobId;
      readonly ticket: Ticket;
      readonly before: Ticket;
      readonly person: Person;
    }
  | { readonly name: "stop"; readonly release: number }
  /** The user has left the terminal while this job is printing. */
  | { readonly name: "leave"; readonly release: number }
  | { readonly name: "delete"; readonly id: number; readonly job: JobId; readonly person: Person }
  | { readonly name: "reprint"; readonly id: number; readonly job: JobId; readonly user: UserId }
  | {
      readonly name: "unlock";
      readonly id: number;
      readonly job: JobId;
      readonly secret: string;
      readonly person: Person;
    }
  | { readonly name: "confirm"; readonly id: number; readonly message: string; readonly person: Person }
  | { readonly name: "give-back"; readonly id: number; readonly amount: Money }
  | { readonly name: "pay-by-card"; readonly id: number; readonly user: UserId; readonly amount: Money }
  | { readonly name: "cancel-card" }
  /** Charges this session's copies to this activity. */
  | { readonly name: "copy-for"; readonly activity: string }
  | { readonly name: "pay-copies-by"; readonly purse: Purse }
  /** Makes the copies in question this session's, if there are still as many. */
  | { readonly name: "confirm-copies"; readonly pages: number }
  | { readonly name: "leave-unconfirmed"; readonly answer: CopyAnswer }
  | {
      readonly name: "choose-payer";
      readonly id: number;
      readonly jobs: readonly JobId[];
      readonly purse: Purse;
      readonly person: Person;
    }
  | { readonly name: "signed-in"; readonly user: UserId }
  | { readonly name: "signed-out"; readonly user: UserId }
  /** Sets the timer to tick at `at`, replacing any earlier one; without `at`, cancels it. */
  | { readonly name: "wake"; readonly at?: number };

export interface TerminalSession {
  readonly terminal: TerminalName;
  readonly printers: readonly PrinterName[];
  readonly state: State;
  /** Print runs that are still printing after their users left. */
  readonly background: readonly PrintRun[];
  /** The next effect's id. Ids only grow, so a late result for an earlier user matches nothing. */
  readonly next: number;
  /**
   * The last card read, and when; `lies` is set if it is lying on the reader. Needed because readers report
   * the same card repeatedly.
   */
  readonly card?: { readonly number: string; readonly at: number; readonly lies: boolean };
  /**
   * Set when a card is tapped during this person's session. If it is theirs, it confirms the print that `to`
   * summarises exactly as the screen showed it, or else asks for the copier.
   */
  readonly yes?: { readonly person: UserId; readonly to?: string };
  /**
   * Keypad keys pressed while the terminal was waiting for a look-up. They are replayed on the screen that
   * follows.
   */
  readonly ahead?: readonly TerminalKey[];
  readonly question?: CopyQuestion;
  readonly wakeAt?: number;
}

/** Inactivity before the sign-out countdown starts. */
export const inactivityMs = 30_000;
export const countdownMs = 10_000;
/** Multiplies the inactivity time and the countdown for users who asked for more time. */
const extraTimeFactor = 3;
/**
 * Returns how long, in ms, a user can be inactive before the sign-out countdown starts. It is longer once they
 * have asked for the copier, because people who copy a book press no keys on the terminal.
 */
export const inactivityMsFor = ({ person, copier }: UserSession): number =>
  (person.moreTime || copier === "asked" ? extraTimeFactor : 1) * inactivityMs;
/** Returns the length of the sign-out countdown in ms; longer for a user who asked for more time. */
export const countdownMsFor = ({ person }: UserSession): number =>
  (person.moreTime ? extraTimeFactor : 1) * countdownMs;
/** A partly typed code or PIN is discarded after this long. */
export const entryMs = 20_000;
/** The same where a password may be typed: a screen reports no key until the whole password is entered. */
export const passwordEntryMs = 60_000;
/**
 * Timeout for requests to the box, which normally answers within a second (800 ms if cut off). After it, the
 * user is shown an error.
 */
export const requestTimeoutMs = 10_000;
/** How long an error is shown: enough for a two-line display to page through the longest sentence once. */
export const messageMs = 20_000;
/** How long change or a receipt is shown if there is no code to write down. */
export const receiptMs = 20_000;
/** Timeout for a bank card payment; the card readers' own timeouts are shorter. */
export const cardPayMs = 6 * 60_000;
/** The same card within this time is a repeated read; a deliberate second tap takes longer. */
export const sameCardMs = 1_500;
/**
 * Confirmation is ignored for this long after a price or question appears, because the user cannot have read
 * it yet.
 */
export const readingMs = 700;
/**
 * A keypad key pressed sooner than this after a message appears is assumed to be meant for the job list. The
 * message then stays unread, and is shown again later.
 */
export const messageReadMs = 1_500;
/**
 * If a printer stays stopped this long, the user is signed out and the job is cancelled, because its pages
 * might be confidential. The delay before the user is offered a way to cancel is separate, and is set by the
 * code that sends jobs to printers.
 */
export const stopGiveUpMs = 5 * 60_000;
/** Longest code or PIN that can be typed. */
export const maxDigits = 16;
/**
 * Limit on print runs that continue after their users signed out. Each run is one person's jobs, so more than
 * this means that the printers are not keeping up.
 */
export const maxBackgroundRuns = 32;
/** Activities per page, one for each digit from 1 to 9. */
export const choicesOnPage = 9;
