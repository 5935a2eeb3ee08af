// What a terminal needs from its box. `daemon/box.ts` provides it; tests use an in-memory fake.

import type { JobId, PrinterName, QueueName, TerminalName, UserId } from "#domain/ids.ts";
import type { Ticket } from "#domain/jobs/document.ts";
import type { Purse } from "#domain/limits/purse.ts";
import type { LongWork } from "#domain/long-work.ts";
import type { Actor } from "#domain/money/ledger.ts";
import type { Money } from "#domain/money/money.ts";
import type { User } from "#domain/people/user.ts";
import type { CopierSessionTotals } from "#domain/printers/copier.ts";
import type { CopyPrices, GivenChange } from "#domain/printers/copy-offer.ts";
import type { Terminal } from "#domain/printers/printing.ts";
import type { Refusal } from "#domain/refusal.ts";
import type { Message } from "#domain/reports/user-notification.ts";
import type { ReleaseRequest, RunningRelease } from "#printing/jobs/release.ts";
import type { KeptDocument } from "#printing/jobs/reprints.ts";
import type { CreditView } from "#state/queries/money/credit.ts";
import type { Answer } from "#state/queries.ts";
import type { ActivityOwner } from "./activity-search.ts";
import type { Confirmation, JobAnswer } from "./confirmed-job.ts";
import type { CopyAnswer, UnconfirmedCopies } from "./copy-question.ts";
import type {
  CardTaker,
  ListedJob,
  OtherPrinter,
  PriceAnswer,
  PriceQuery,
  PrinterOutlook,
} from "./job-selection.ts";
import type { Payers } from "./payer-choice.ts";
import type { WalkUpService, WalkUpTerminal } from "./walk-up/walk-up-interface.ts";

export type TerminalRelease = Pick<RunningRelease, "done" | "follow" | "begin" | "leave" | "stop">;

/** A terminal's coin slot, while one user is signed in. */
export interface CoinSlot {
  readonly givesBack: boolean;
  /**
   * Pays `amount` back to the user in coins. What cannot be paid in coins stays as credit. For a visitor it
   * becomes a voucher instead.
   */
  giveBack(amount: Money): Promise<GivenChange>;
  /** A paused slot rejects coins. */
  pause(isPaused: boolean): void;
  end(): void;
}

/** The copier beside a terminal, during one session. */
export interface OpenCopier {
  /** Charges further copies to this activity. */
  copyFor(activity: string): void;
  /** Lets this purse pay for further copies. */
  payBy(purse: Purse): void;
  /** Makes the copies in question this session's, if there are still as many. */
  confirm(pages: number): void;
  /** `isTimedOut` says that the terminal ended the session by itself, so its person may still stand there. */
  end(isTimedOut?: boolean): void;
}

/**
 * The box's service for terminals. Async methods may reject with a Fault; synchronous ones read this box's
 * copy of the state and may throw one.
 */
export interface TerminalService {
  /**
   * Signs in by card. An unknown card is counted against the terminal before it resolves. `offeredTo` is the
   * person whom the screen was asking to show their new card again.
   */
  signInByCard(number: string, terminalName: TerminalName, offeredTo?: CardTaker): Promise<User | Refusal>;
  /** Signs in by card and PIN or password, after the card alone was answered with "card-needs-secret". */
  signInByCardAndSecret(number: string, secret: string, terminalName: TerminalName): Promise<User | Refusal>;
  signInByCode(code: string, terminalName: TerminalName): Promise<User | Refusal>;
  /** Signs a user in by login and password or PIN; no further PIN is asked for. */
  signInByLogin(login: string, secret: string, terminalName: TerminalName): Promise<User | Refusal>;
  checkPin(user: UserId, pin: string, terminalName: TerminalName): Promise<User | Refusal>;
  /**
   * Lists the held jobs in queues that print at one of the terminal's printers: the user's own jobs, and
   * other people's jobs that the user may release.
   */
  jobs(user: UserId, terminal: Terminal): readonly ListedJob[];
  /**
   * Cancels the user's prints that are stuck at another printer, so that their rests can be listed here. Returns
   * undefined if they print nothing elsewhere. Never rejects.
   */
  collectRests?(user: UserId, terminal: Terminal): Promise<unknown> | undefined;
  /** Queues whose documents a card tap prints automatically, for users who have no setting of their own. */
  automaticQueues(): readonly QueueName[];
  /** Answers each query with a price or a refusal. A job that only lacks its owner's credit keeps its price. */
  quoteAll(queries: readonly PriceQuery[], terminalName?: TerminalName): LongWork<readonly PriceAnswer[]>;
  outlook(job: JobId, printer: PrinterName, ticket: Ticket): PrinterOutlook;
  /** Finds a printer of the job's queue, other than those in `here`, that could print it now. */
  elsewhere(job: JobId, ticket: Ticket, here: readonly PrinterName[]): OtherPrinter | undefined;
  /**
   * Lists nine of the activities that a user is allowed to choose, starting at offset `from`. The most
   * recently chosen comes first, unless `first` names another. If `field` names a custom field, lists that field's values instead.
   */
  activities(
    of: ActivityOwner,
    search: string,
    from: number,
    field?: string,
    first?: string,
  ): Answer<"activities-of">;
  /** Messages for the user, oldest first. */
  messages(user: UserId, terminalName: TerminalName): readonly Message[];
  confirmMessage(user: UserId, message: string, by: Actor): Promise<unknown>;
  userCredit(user: UserId): CreditView | undefined;
  /**
   * Releases a job. `jobAnswer` is the user's answer to a question about the document, such as its activity; it is
   * stored with the job before the release. `at` names the terminal and the user signed in there.
   */
  release(
    request: ReleaseRequest & {
      readonly jobAnswer?: JobAnswer;
      readonly at: { readonly terminal: TerminalName; readonly user: UserId };
    },
  ): Promise<Refusal | TerminalRelease>;
  /**
   * Unlocks a job, provided that `isSignedIn` says that the user is still signed in. Failed attempts are counted.
   */
  unlock(
    job: JobId,
    secret: string,
    by: Actor,
    isSignedIn: () => boolean,
  ): Promise<{ readonly done: true } | Refusal>;
  /** Leaves the owner a message about a confirmed job that did not print after they had left. */
  tellOwner(request: Pick<ReleaseRequest, "job" | "by">, refusal: Refusal): Promise<void>;
  /** Names the jobs whose owners have to be told, if the box loses power now and they do not print. */
  noteConfirmed?(terminalName: TerminalName, confirmations: readonly Confirmation[]): void;
  /** Records a refusal that the terminal itself showed, without attempting a release. Never rejects. */
  refused(
    request: Pick<ReleaseRequest, "job" | "printer" | "ticket" | "by">,
    refusal: Refusal,
  ): Promise<unknown>;
  /** Stores a job's options, if it still waits with the options `before`. */
  saveOptions(request: Pick<ReleaseRequest, "job" | "ticket" | "by">, before: Ticket): Promise<unknown>;
  deleteJob(job: JobId, by: Actor): Promise<unknown>;
  /** Lists the user's printed documents that can be printed again, newest first. */
  kept?(user: UserId, terminal: Terminal): readonly KeptDocument[];
  /** Makes one of them wait again. */
  reprint?(user: UserId, job: JobId): Promise<unknown>;
  /**
   * Accepts coins for this user until they are signed out. Returns undefined if the place charges nothing.
   */
  takeCoins?(
    user: UserId,
    terminalName: TerminalName,
    listener: { coin(amount: Money): void; backAsked(): void },
  ): CoinSlot | undefined;
  /** Says whether the terminal has a reader, but neither a screen nor a keypad. */
  isLoneReader?(terminalName: TerminalName): boolean;
  hasCopier?(terminalName: TerminalName): boolean;
  /** Says whether the adjacent copier is making copies that are charged to nobody. */
  isCopyingForNobody?(terminalName: TerminalName): boolean;
  /** Returns the copies about which the terminal should ask the last person who signed in. */
  unconfirmedCopies?(terminalName: TerminalName): UnconfirmedCopies | undefined;
  /** Leaves those copies to nobody. */
  leaveUnconfirmed?(terminalName: TerminalName, answer: CopyAnswer): void;
  /** Calls `changed` whenever the copies that are nobody's change. Returns a function that unsubscribes. */
  followCopiers?(changed: () => void): () => void;
  /** Says whether the user has to ask for the copier even if their list is empty. */
  keepsCopierShut?(user: UserId, terminal: Terminal): boolean;
  /** Starts the user's session at the adjacent copier, if there is one. With `scansOnly` it stays shut for copies. */
  openCopier?(
    user: UserId,
    terminalName: TerminalName,
    copied: (totals: CopierSessionTotals) => void,
    scansOnly: boolean,
  ): OpenCopier | undefined;
  /** Says whether the terminal's copier unlocks only after this user has chosen an activity. */
  asksCopies?(user: UserId, terminalName: TerminalName): boolean;
  copyPrices?(user: UserId, terminalName: TerminalName): CopyPrices | undefined;
  /** Lists who can pay for a user. Undefined if only their credit can. */
  payers?(user: UserId, terminalName: TerminalName): Payers | undefined;
  /** Sets who pays for these held jobs, and stops at the first refusal. */
  choosePayer?(jobs: readonly JobId[], purse: Purse, by: Actor): Promise<Refusal | undefined>;
  /** Connects a terminal to photocopies without an account, until `detach` is called. */
  attachWalkUp?(
    terminalName: TerminalName,
    terminal: WalkUpTerminal,
  ): { service: WalkUpService; detach(): void };
  /** Says whether the terminal takes bank card payments. */
  takesCards?(terminalName: TerminalName): boolean;
  /**
   * Takes a bank card payment, and resolves once the money is credited to the user. Call the result's `done`
   * after printing, because the card reader waits to be told how the sale ended.
   */
  payByCard?(
    user: UserId,
    amount: Money,
    terminalName: TerminalName,
  ): Promise<{ done(isSpent?: boolean): Promise<void>; isUnspent?(): boolean } | Refusal>;
  cancelCard?(terminalName: TerminalName): void;
  /** Returns the price of a card at this terminal, or undefined if none is on sale now. */
  cardPrice?(terminalName: TerminalName): Money | undefined;
  /** Starts the visitor account that a card buyer's coins are paid into; `paid` is what it already holds. */
  beginSale?(terminalName: TerminalName): Promise<{ readonly user: User; readonly paid: Money } | Refusal>;
  /** Dispenses a card and turns the visitor account into that card's account. */
  sellCard?(
    user: UserId,
    terminalName: TerminalName,
  ): Promise<{ readonly login: string; readonly credit: Money } | Refusal>;
  /** Calls `changed` whenever cards go on or off sale. Returns a function that unsubscribes. */
  followSales?(changed: () => void): () => void;
  /**
   * Calls `changed` whenever the user's jobs or credit, a price or a printer may have changed. Returns a
   * function that unsubscribes.
   */
  follow(user: UserId, changed: () => void): () => void;
}
