// The dependencies that the handlers for users, cards and groups need in addition to `Core`.

import type { SignInAttempts } from "#access/sign-in-rate-limit.ts";
import type { Core } from "#core.ts";
import type { PrintersService } from "#features/printers/index.ts";
import type { SessionService, SignInService } from "#features/sign-in/index.ts";
import type { CardClaims } from "./card-conflicts.ts";
import type { CardReading } from "./card-enrolment-from-web.ts";
import type { MailedVisits } from "./mailed-visits.ts";
import type { Registration } from "./registration.ts";
import type { Visits } from "./visits.ts";

export interface PeopleService
  extends SessionService,
    Pick<SignInService, "signIn" | "addresses">,
    Pick<PrintersService, "printers"> {
  /** Lets a user add a card to their account by tapping it on a reader. */
  readonly cardReading: Pick<CardReading, "begin" | "of" | "end">;
  /** Recent attempts by users to add a card that already belongs to someone else. */
  readonly cardClaims: Pick<CardClaims, "recordOutcome" | "recent">;
  /** Limits the card numbers that users type. */
  readonly cardNumberAttempts: Pick<SignInAttempts, "admit" | "attempt">;
  /** Limits the requests of "Forgot your password?". */
  readonly resetAttempts: Pick<SignInAttempts, "admit">;
  readonly registration: Pick<Registration, "isOpen" | "domains" | "begin" | "finish">;
  /** Printing without an account. */
  readonly mailedVisits: MailedVisits;
  readonly visits: Pick<Visits, "isOpen" | "queue" | "begin" | "codeOf" | "hadCode">;
  /** The formats that the box accepts, as media types. */
  readonly documentFormats: readonly string[];
}

export type PeopleContext = Core & PeopleService;
