// The service that a terminal needs of the box. `daemon/box.ts` hands it over; tests use one in memory.
import type { Ticket } from "../domain/document.ts";
import type { JobId, PrinterName, QueueName, TerminalName, UserId } from "../domain/ids.ts";
import type { Actor } from "../domain/ledger.ts";
import type { Message } from "../domain/message.ts";
import type { Money } from "../domain/money.ts";
import type { Quote } from "../domain/price.ts";
import type { Terminal } from "../domain/printing.ts";
import type { Refusal } from "../domain/refusal.ts";
import type { User } from "../domain/user.ts";
import type { ReleaseRequest, RunningRelease } from "../printing/jobs/release.ts";
import type { Answer } from "../state/queries.ts";
import type { CreditView } from "../state/queries/credit.ts";
import type { ActivityOwner, JobAnswer } from "./states.ts";
import type { ListedJob, OtherPrinter, PrinterOutlook } from "./visit.ts";

/** Slot of a terminal while one user is signed in. */
export interface CoinSlot {
  readonly givesBack: boolean;
  /** The rest stays credit; of people without an account it becomes a voucher of this `amount`, by its code. */
  giveBack(amount: Money): Promise<{ readonly code?: string; readonly amount?: Money }>;
  end(): void;
}

/** Copier beside a terminal while one user is signed in. */
export interface OpenCopier {
  /** Copies from now on are for this activity. */
  copyFor(activity: string): void;
  end(): void;
}

/** Service for terminals. Promises may reject with a Fault; immediate answers come from this box's copy of the state and may throw one. */
export interface TerminalService {
  /** Signs in by card. Wrong tries of the user and of the place are counted before it answers. */
  signInByCard(number: string, place: TerminalName): Promise<User | Refusal>;
  signInByCode(code: string, place: TerminalName): Promise<User | Refusal>;
  /** Signs a user in by login and password or PIN, which is the whole proof. */
  signInByLogin(login: string, secret: string, place: TerminalName): Promise<User | Refusal>;
  checkPin(user: UserId, pin: string, place: TerminalName): Promise<User | Refusal>;
  /** Held jobs of the queues that print at one of the terminal's printers: the user's own, and those of others that they may release. */
  jobs(user: UserId, terminal: Terminal): readonly ListedJob[];
  /** Queues whose documents a card prints, for users who leave it to the queue. */
  automaticQueues(): readonly QueueName[];
  quote(job: JobId, printer: PrinterName, ticket: Ticket): Quote | Refusal;
  outlook(job: JobId, printer: PrinterName, ticket: Ticket): PrinterOutlook;
  /** Another printer of the job's queue than these that would print it now. */
  elsewhere(job: JobId, ticket: Ticket, here: readonly PrinterName[]): OtherPrinter | undefined;
  /**
   * Activities that a user may choose, nine from this place on: the one chosen last comes first. `field`: values of that extra
   * field instead.
   */
  activities(of: ActivityOwner, search: string, from: number, field?: string): Answer<"activities-of">;
  /** Messages for the user, oldest first. */
  messages(user: UserId): readonly Message[];
  confirmMessage(user: UserId, message: string, by: Actor): Promise<unknown>;
  userCredit(user: UserId): CreditView | undefined;
  /** Releases a job. `said`: an answer about the document, kept with it first. `at`: the terminal and its user. */
  release(
    request: ReleaseRequest & {
      readonly said?: JobAnswer;
      readonly at: { readonly terminal: TerminalName; readonly user: UserId };
    },
  ): Promise<Refusal | Pick<RunningRelease, "done" | "follow" | "leave" | "stop">>;
  /** Unlocks a job while the visit `lasts`; wrong tries are counted. */
  unlock(
    job: JobId,
    secret: string,
    by: Actor,
    lasts: () => boolean,
  ): Promise<{ readonly done: true } | Refusal>;
  /** Records a refusal that the terminal told by itself. Never rejects. */
  refused(request: Pick<ReleaseRequest, "job" | "printer" | "by">, refusal: Refusal): Promise<void>;
  deleteJob(job: JobId, by: Actor): Promise<unknown>;
  /** Lets coins in for this user until the visit ends. undefined: the terminal takes none. */
  takeCoins?(
    user: UserId,
    place: TerminalName,
    heard: { coin(amount: Money): void; backAsked(): void },
  ): CoinSlot | undefined;
  /** Opens the copier beside the terminal for this user until the visit ends. undefined: there is none. */
  openCopier?(
    user: UserId,
    place: TerminalName,
    copied: (pages: number, amount: Money) => void,
  ): OpenCopier | undefined;
  /** Says whether the copier there opens only once this user has chosen an activity. */
  asksCopies?(user: UserId, place: TerminalName): boolean;
  /** Cards can pay for a print there. */
  takesCards?(place: TerminalName): boolean;
  /** Lets a card pay this amount. Resolves once it is credited; the reader waits to hear how the print ended. */
  payByCard?(user: UserId, amount: Money, place: TerminalName): Promise<{ done(): Promise<void> } | Refusal>;
  cancelCard?(place: TerminalName): void;
  /** Price of a card that is sold there. undefined: none is, now. */
  cardPrice?(place: TerminalName): Money | undefined;
  /** Begins the visit into which a buyer's coins fall; `paid`: what is in it already. */
  beginSale?(place: TerminalName): Promise<{ readonly user: User; readonly paid: Money } | Refusal>;
  /** Gives a card out and makes the visit its account. */
  sellCard?(
    user: UserId,
    place: TerminalName,
  ): Promise<{ readonly login: string; readonly credit: Money } | Refusal>;
  /** Calls `changed` whenever cards are sold, or no longer. The answer ends it. */
  followSales?(changed: () => void): () => void;
  /** Calls `changed` whenever the person's jobs or credit, a price, or a printer, may be another. The answer ends it. */
  follow(user: UserId, changed: () => void): () => void;
}
