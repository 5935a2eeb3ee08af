// The dependencies that the credit API handlers need in addition to `Core`.
import type { SignInAttempts } from "#access/sign-in-rate-limit.ts";
import type { Core } from "#core.ts";

export interface CreditService {
  /** Limits how many names a user can look up by their logins. */
  readonly receiverAttempts: Pick<SignInAttempts, "admit">;
}

export type CreditContext = Core & CreditService;
