// Opens, ends and presents the sessions of browsers.

import type { Core } from "#core.ts";
import { actorOfUser } from "#domain/access/actor.ts";
import { opens, rolesOf, withRolesOpenedBy } from "#domain/access/credential-trust.ts";
import { permissionsOf } from "#domain/access/role-permissions.ts";
import {
  type BrowserSession,
  isMailedLink,
  isOwnDevice,
  isSessionExpired,
  isSessionLapsed,
  mustChoosePassword,
  passwordMarkOf,
} from "#domain/access/session-lifetime.ts";
import { isPhoneAgent } from "#domain/access/shared-device.ts";
import { defined } from "#domain/defined.ts";
import type { Actor } from "#domain/money/ledger.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { type Browser, deriveCsrfToken, needsSecondFactor } from "#http/cookies-and-csrf.ts";
import { printerTitles } from "#http/printer-titles.ts";
import type { SecurityProof } from "#runtime/logs/security-events.ts";
import { rememberSignedInBrowser, signInPageOrigin } from "./known-browsers.ts";
import { askForSecondFactor, readSignInAnswer } from "./passkeys/sign-in-step.ts";
import type { SignInProof, SignInRequest } from "./remote-sign-in.ts";
import type { Assertion } from "./routes/passkey-shapes.ts";
import type { SessionView } from "./routes/session.ts";
import type { SessionService } from "./service.ts";
import { spendSlipLink } from "./slip-secrets.ts";

/**
 * Limit on a user's open sessions: enough for a phone, a laptop and a year of forgotten library computers.
 * Beyond it, the oldest is signed out.
 */
const maxSessionsPerUser = 20;

/**
 * The credentials of a sign-in: a password or an identity provider's response, and the answer of the second
 * factor.
 */
interface SignInCredentials extends Pick<SignInProof, "password" | "link" | "token" | "proof" | "code"> {
  /** Identifies the stored record of the provider's response. */
  readonly signIn?: string;
  readonly passkey?: Assertion;
  /** What the person says of the device, if they were asked. */
  readonly ownDevice?: boolean;
}

/**
 * Opens a browser session for a user. `proof` holds the user's credentials. It is absent only for the first
 * administrator, who was just created and has already proved that they own the box.
 */
export async function openSession(
  context: Core & SessionService,
  user: User,
  browser: Browser,
  proof?: SignInCredentials,
): Promise<SessionView | Refusal> {
  const token = context.secrets.newToken();
  const by = actorOfUser("user", user);
  const { signIn, passkey: assertion, ownDevice, ...credentials } = proof ?? {};
  const session = describeNewSession(context, user, browser, { token, ownDevice });
  const id = session.hash;
  const passkey = assertion && readSignInAnswer(context, browser, assertion);
  if (isRefusal(passkey)) return passkey;
  const shownByBrowser = defined({ known: browser.shown("known"), passkey });
  const voterResult =
    proof &&
    (await context.voterSignIn.signIn({ login: user.login, ...credentials, ...shownByBrowser, session }));
  // A second-factor code is valid only once, so check it here only if no voting box has already handled this
  // sign-in.
  const verdict =
    voterResult ??
    (await context.secondFactors.check(user, passkey ?? proof?.code, signInPageOrigin(browser)));
  if (isRefusal(verdict))
    return verdict.refused === "second-factor-needed" ? askForSecondFactor(context, user, browser) : verdict;
  const unspent =
    proof?.link === undefined || voterResult ? undefined : await spendSlipLink(context, user, proof.link);
  if (unspent) return unspent;
  const mayBeOutdated =
    credentials.password !== undefined &&
    context.cutOff.since() !== undefined &&
    context.accounting.query({ name: "every-box-updated" });
  const passwordMark = mayBeOutdated ? passwordMarkOf(user) : undefined;
  // If a voting box opened the session, mark the session as seen with a command from this box. Once that
  // command completes, this box's copy of the state contains the session, in time for the browser's next
  // request.
  const outcome = await context.accounting.execute(
    voterResult
      ? { name: "see-session", by, hash: id }
      : { name: "open-session", by, user: user.id, ...session, ...defined({ signIn, passwordMark }) },
  );
  if (isRefusal(outcome)) return outcome;
  rememberSignedInBrowser(context.secrets, user, browser, token, isOwnDevice(session));
  context.recordSecurityEvent({
    kind: "sign-in",
    way: "web",
    proof: passkey && context.secondFactors.isOn(user.id) ? "passkey" : nameProof(proof),
    user,
    address: browser.address,
  });
  return buildSessionView(context, signIn === undefined ? withRolesOpenedBy(user, "password") : user, id);
}

/** Signs a browser in to a visit by its mailed link. Each browser has a session of its own, which ends on its own. */
export async function openVisitSession(
  context: Core & SessionService,
  user: User,
  browser: Browser,
): Promise<SessionView | Refusal> {
  const token = context.secrets.newToken();
  const session = describeNewSession(context, user, browser, { token, ownDevice: undefined });
  const by = actorOfUser("user", user);
  const outcome = await context.accounting.execute({ name: "open-session", by, user: user.id, ...session });
  if (isRefusal(outcome)) return outcome;
  context.recordSecurityEvent({ kind: "sign-in", way: "web", user, address: browser.address });
  browser.remember("session", token, isOwnDevice(session));
  return buildSessionView(context, user, session.hash);
}

function describeNewSession(
  { accounting, secrets, clock }: Core,
  user: User,
  { address, agent }: Browser,
  { token, ownDevice }: { readonly token: string; readonly ownDevice: boolean | undefined },
): SignInRequest["session"] {
  const others = accounting.query({ name: "sessions", user: user.id }).filter((each) => !isMailedLink(each));
  const oldest = findSessionToEnd(others, clock.now())?.id;
  const device = describeDevice({ accounting }, agent, ownDevice);
  return { hash: secrets.tokenHash(token), address, ...device, ...defined({ oldest }) };
}

/**
 * Returns the device fields of a session. The previous release does not store `ownDevice`, so during an update a
 * borrowed phone's User-Agent is omitted, which makes it count as shared.
 */
export const describeDevice = (
  { accounting }: Pick<Core, "accounting">,
  agent: string,
  ownDevice: boolean | undefined,
): Pick<BrowserSession, "agent" | "ownDevice"> =>
  accounting.query({ name: "every-box-updated" })
    ? { agent, ...defined({ ownDevice }) }
    : { agent: ownDevice === false && isPhoneAgent(agent) ? "" : agent };

/** An expired session may still serve a small window, so it stays while there is room. */
const findSessionToEnd = (sessions: readonly BrowserSession[], now: number): BrowserSession | undefined =>
  sessions.length < maxSessionsPerUser
    ? sessions.find((session) => isSessionLapsed(session, now))
    : (sessions.find((session) => isSessionExpired(session, now)) ?? sessions[0]);

function nameProof(proof: SignInCredentials | undefined): SecurityProof {
  if (proof === undefined) return "setup-code";
  if (proof.link !== undefined) return "link";
  return proof.password === undefined ? "sign-in-service" : "password";
}

/** Ends all of a user's sessions except `except`, the session that made the request. */
export async function endSessions(core: Core, user: User, by: Actor, except?: string): Promise<void> {
  for (const { id } of core.accounting.query({ name: "sessions", user: user.id }))
    if (id !== except) await core.accounting.execute({ name: "end-session", by, hash: id });
}

/**
 * Builds the session data for the web page. If the user is required to have a second factor but has none, the
 * data lists no roles or permissions.
 */
export const buildSessionView = (
  context: Core & SessionService,
  user: User,
  session: string,
): SessionView => {
  const { login, name, language } = user;
  // Read the stored user again, because the user attached to the request has already been stripped of the
  // roles that require a second factor.
  const storedUser = context.accounting.query({ name: "user", id: user.id }) ?? user;
  const lacksSecondFactor = needsSecondFactor(context, storedUser);
  const storedSession = context.accounting.query({ name: "session", id: session });
  return {
    login,
    name,
    roles: lacksSecondFactor ? [] : [...(user.roles ?? [])],
    permissions: lacksSecondFactor ? [] : permissionsOf(user),
    ...defined({
      scope: user.scope && {
        sites: [...(user.scope.sites ?? [])],
        departments: [...(user.scope.departments ?? [])],
      },
    }),
    ...(lacksSecondFactor ? { needsSecondFactor: true } : {}),
    ...(context.secondFactors.isOn(user.id) ||
    context.accounting.query({ name: "heads-budget", user: user.id })
      ? { offersSecondFactor: true }
      : {}),
    ...(!user.roles?.length && !opens(storedUser.setWith?.password, rolesOf(storedUser))
      ? { needsNewPassword: true }
      : {}),
    ...(mustChoosePassword(storedSession ?? {}, storedUser) ? { mustChangePassword: true } : {}),
    ...(storedSession && isOwnDevice(storedSession) ? { ownDevice: true } : {}),
    ...(user.visit === undefined ? {} : { visit: true }),
    ...defined({ language }),
    csrf: deriveCsrfToken(context, session),
    currency: context.currency,
    zone: context.zone,
    printerTitles: printerTitles(context),
  };
};
