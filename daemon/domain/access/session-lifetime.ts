// Browser sessions, and how long they last.
import type { BoxId, ProviderName, UserId } from "../ids.ts";
import type { Payment } from "../money/payment.ts";
import { hasValidSlip, passwordChoiceMs } from "../people/slip.ts";
import type { User } from "../people/user.ts";
import { mailedAddressPrefix } from "../people/visit.ts";
import { hourMs, minuteMs } from "../time-units.ts";
import { withRolesOpenedBy } from "./credential-trust.ts";
import type { IdentityProvider } from "./identity-provider.ts";
import { maySignInAt } from "./provider-trust.ts";
import { isPhoneAgent, sharedIdleTimeoutMs } from "./shared-device.ts";

/** A browser in which a user signed in. */
export interface BrowserSession {
  /** Hash of the session token, so that reading the record does not allow using the session. */
  readonly id: string;
  readonly user: UserId;
  readonly createdAt: number;
  /** Time of the last use. It lags by up to a minute, or an hour on the person's own device. */
  readonly seenAt: number;
  readonly address: string;
  /** User-Agent of the browser. */
  readonly agent: string;
  /** What the person said at sign-in. If they were not asked, only a phone counts as their own. */
  readonly ownDevice?: boolean;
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
  /** The session of a long visit lasts this long on the visitor's own device, because they cannot sign in again. */
  readonly lastsMs?: number;
}

/** On any device, a session lapses after 12 idle hours, and after 30 days in any case. */
const sessionIdleTimeoutMs = 12 * hourMs;
const maxSessionAgeMs = 30 * 24 * hourMs;

export const isOwnDevice = ({ ownDevice, agent }: Pick<BrowserSession, "ownDevice" | "agent">): boolean =>
  ownDevice ?? isPhoneAgent(agent);

/** Tells one password of a user from another. */
export const passwordMarkOf = ({ password = "" }: Pick<User, "password">): string => password.slice(-8);

/** Whether a use is worth storing, which costs a commit. */
export const isTouchDue = (session: BrowserSession, now: number): boolean =>
  Math.abs(now - session.seenAt) >= (isOwnDevice(session) ? hourMs : minuteMs);

/** Whether the record stands for the link that a visitor got by mail, and not for a browser. */
export const isMailedLink = ({ address }: BrowserSession): boolean => address.startsWith(mailedAddressPrefix);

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

/** Whether a session is over even for the small window, so that its record can go. */
export const isSessionLapsed = ({ createdAt, seenAt, lastsMs }: BrowserSession, now: number): boolean =>
  lastsMs !== undefined
    ? Math.abs(now - createdAt) >= lastsMs
    : Math.abs(now - seenAt) >= sessionIdleTimeoutMs || Math.abs(now - createdAt) >= maxSessionAgeMs;

/** Whether a session no longer signs its person in. Setting the clock back does not extend it. */
export const isSessionExpired = (session: BrowserSession, now: number): boolean =>
  isSessionLapsed(session, now) ||
  (!isOwnDevice(session) && !isMailedLink(session) && Math.abs(now - session.seenAt) >= sharedIdleTimeoutMs);

/** How long a visitor may take on a payment provider's page. */
const maxCheckoutMs = hourMs;
/** A payment began in a browser if that was the browser's last use, which is stored up to a minute late. */
const lastUseToleranceMs = 2 * minuteMs;

/**
 * Whether a visitor left this browser for a provider's page, and has just paid there. That counts as a use, since
 * they cannot sign in again. An open payment does not, because whoever abandons one leaves it to the next person.
 */
export const hasJustPaid = ({ seenAt }: BrowserSession, payments: readonly Payment[], now: number): boolean =>
  payments.some(
    ({ state, at, endedAt = 0 }) =>
      state === "paid" &&
      Math.abs(at - seenAt) <= lastUseToleranceMs &&
      endedAt - at <= maxCheckoutMs &&
      Math.abs(now - endedAt) < sharedIdleTimeoutMs,
  );
