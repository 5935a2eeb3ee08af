// The question whether copies that came out in a person's session are theirs. Types only.
import type { UserId } from "#domain/ids.ts";
import type { Purse, PurseStanding } from "#domain/limits/purse.ts";
import type { Money } from "#domain/money/money.ts";

/** A purse with what the copies would cost it. `canPay` is false for a budget that cannot pay for all of them. */
interface CopyPayer extends Pick<PurseStanding, "purse" | "title"> {
  readonly amount: Money;
  readonly canPay: boolean;
}

export interface UnconfirmedCopies {
  readonly user: UserId;
  /** That user's name. */
  readonly person: string;
  readonly pages: number;
  readonly payers: readonly CopyPayer[];
}

/** It lies over the session and outlasts it, so that copies never keep somebody signed in who came to print. */
export interface CopyQuestion extends UnconfirmedCopies {
  /** When it first appeared, or a payer was last chosen. */
  readonly since?: number;
  /** The payer that somebody has chosen. Only the user's card or code confirms that. */
  readonly chosen?: Purse;
}

/** What was answered to a question that ended without the user's card or code. */
export type CopyAnswer = "yes" | "no" | "none";

/** What the sign-in screen shows while it waits for that card or code. */
export interface AwaitedConfirmation extends Pick<UnconfirmedCopies, "person" | "pages"> {
  readonly payer: CopyPayer;
}
