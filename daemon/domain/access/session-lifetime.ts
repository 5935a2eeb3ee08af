// Browser sessions, and how long they last.
import type { BoxId, ProviderName, UserId } from "../ids.ts";
import { hasValidSlip, passwordChoiceMs } from "../people/slip.ts";
import type { User } from "../people/user.ts";
import { hourMs } from "../time-units.ts";
import { withRolesOpenedBy } from "./credential-trust.ts";
import type { IdentityProvider } from "./identity-provider.ts";
import { maySignInAt } from "./provider-trust.ts";

/** A browser in which a user signed in. */
export interface BrowserSession {
  /** Hash of the session token, so that reading the record does not allow using the session. */
  readonly id: string;
  readonly user: UserId;
  readonly createdAt: number;
  /** Time of the last request, updated at most once an hour. */
  readonly seenAt: number;
  readonly address: string;
  /** User-Agent of the browser. */
  readonly agent: string;
  /**
   * Set to a non-voting box if only that box verified the password. No other box then accepts the session.
   */
  readonly onlyAt?: BoxId;
  /** For a visit that an observer began. Only that observer may turn it into a sold card, or close it. */
  readonly begunAt?: BoxId;
  /** The identity provider at which the user signed in; `ticket` is the hash of its session id. */
  readonly provider?: ProviderName;
  readonly ticket?: string;
  /** As in the record of the provider's response (`ProvenSignIn`). */
  readonly account?: string;
  readonly signOutHint?: string;
  /**
   * How often the user had returned after leaving (`User.returns`) when the session began. A later return
   * invalidates the session.
   */
  readonly returns?: number;
  /** The session of a long visit is valid this long, idle or not, because a visitor cannot sign in again. */
  readonly lastsMs?: number;
}

/** A session expires after 12 idle hours, and after 30 days in any case. */
const sessionIdleTimeoutMs = 12 * hourMs;
const maxSessionAgeMs = 30 * 24 * hourMs;
export const sessionTouchIntervalMs = hourMs;

/**
 * Whether a browser session began after the user last left the organisation and came back. Earlier sessions
 * are invalid.
 */
export const isSessionOfCurrentStay = (session: BrowserSession, user: User): boolean =>
  session.returns === user.returns;

/**
 * Returns the user with the roles that their way of signing in opens, or undefined if the session's sign-in
 * service may no longer sign them in.
 */
export function userOfSession(
  session: BrowserSession,
  user: User,
  provider: IdentityProvider | undefined,
): User | undefined {
  if (session.provider === undefined) return withRolesOpenedBy(user, "password");
  return maySignInAt(provider, user) ? user : undefined;
}

/** Whether a browser has signed in with a slip or its link, and can do nothing but choose a password. */
export const mustChoosePassword = ({ provider }: Pick<BrowserSession, "provider">, { slip }: User): boolean =>
  slip !== undefined && provider === undefined;

/** Whether such a browser may still do so. */
export const mayChoosePassword = ({ createdAt }: BrowserSession, user: User, now: number): boolean =>
  hasValidSlip(user, now) && Math.abs(now - createdAt) < passwordChoiceMs;

/** Whether a session has expired. Setting the clock back does not extend it. */
export const isSessionExpired = ({ createdAt, seenAt, lastsMs }: BrowserSession, now: number): boolean =>
  lastsMs !== undefined
    ? Math.abs(now - createdAt) >= lastsMs
    : Math.abs(now - seenAt) >= sessionIdleTimeoutMs || Math.abs(now - createdAt) >= maxSessionAgeMs;
