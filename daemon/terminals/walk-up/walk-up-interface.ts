// What a terminal and its box need from each other for photocopies without an account.
import type { UserId } from "#domain/ids.ts";
import type { Money } from "#domain/money/money.ts";
import type { User } from "#domain/people/user.ts";
import type { CoinValues, CopyOffer, VisitEnding } from "#domain/printers/copy-offer.ts";
import type { Refusal } from "#domain/refusal.ts";

export interface LeavingVisitor {
  readonly user: UserId;
  /** What they paid at the terminal and have not got back. */
  readonly paid: Money;
  /**
   * Takes or reverts their open bank card payment. It is called once their copies are charged, and resolves to
   * the part of `paid` that goes back to the card.
   */
  readonly endCardPayment: () => Promise<Money>;
  /** Returns how much of their credit is not needed for prints that have yet to begin. */
  readonly findSpareCredit: () => number;
}

export interface WalkUpService {
  /** Undefined where nobody can photocopy without an account now. */
  readonly offer: CopyOffer | undefined;
  /** Whether there would be an offer if the box were not cut off. */
  readonly isSuspended: boolean;
  /** Undefined unless a coin slot works. */
  readonly coins: CoinValues | undefined;
  readonly takesPhones: boolean;
  /** Returns what a typed code is worth as change, or undefined if it is no voucher's. */
  valueVoucher(code: string): Money | Refusal | undefined;
  /** Adds the vouchers with these codes to somebody's credit, and resolves to their sum. */
  redeem(user: UserId, vouchers: readonly string[]): Promise<Money | Refusal>;
  /** Returns what a visitor has paid at this terminal, and has neither spent nor got back. */
  sumUnreturned(user: User): Money;
  /** Begins the terminal's visit, or finds it again. `isEnding` says that its change was interrupted. */
  begin(
    vouchers: readonly string[],
  ): Promise<{ readonly user: User; readonly paid: Money; readonly isEnding: boolean } | Refusal>;
  /** Closes the idle slot for somebody who signs in. Returns false if a visitor's coin came first. */
  yieldToSignIn(): boolean;
  /** Charges a person's counted pages, so that their credit is exact. Never rejects. */
  bookCopies(user: UserId): Promise<void>;
  /** Gives change to a visitor whose slot and copier were just closed. Never rejects. */
  settle(visitor: LeavingVisitor): Promise<VisitEnding>;
}

export interface WalkUpTerminal {
  /** Returns who is signed in. */
  user(): UserId | undefined;
  /** Says whether somebody is typing a code or a PIN, or waiting for its check. */
  isSigningIn(): boolean;
  offerChanged(): void;
  /** Shows the credit that a visitor has paid in at this terminal, unless somebody is signed in. */
  resume(): void;
  /** Signs in a visitor who paid on their phone, if the terminal is free. */
  admit(user: User): void;
  giveBack(): void;
}
