// Lets a signed-in user prove their identity again, before a sensitive action.

import { providerSignInTimeoutMs } from "#domain/access/identity-provider.ts";
import type { BrowserSession } from "#domain/access/session-lifetime.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import type { Browser } from "#http/cookies-and-csrf.ts";
import type { SignInContext } from "./service.ts";

const factorCodePattern = /^[\d ]{6,7}$/;

/**
 * Checks a code of the user's second factor, or else their password, and records the re-authentication for the
 * session.
 */
export async function reauthenticate(
  context: SignInContext,
  { me, session, address }: { readonly me: User; readonly session: BrowserSession; readonly address: string },
  secret: string,
): Promise<Refusal | undefined> {
  const isCode = context.secondFactors.hasApp(me.id) && factorCodePattern.test(secret.trim());
  const outcome = isCode
    ? await context.secondFactors.check(me, secret, { at: "session", address })
    : await context.signIn.byPassword(me.login, secret, { at: "session", address });
  if (isRefusal(outcome)) return outcome;
  context.proofs.prove(session);
  const proof = isCode ? "second-factor" : "password";
  context.recordSecurityEvent({ kind: "fresh-proof", way: "web", proof, user: me, address });
  return undefined;
}

/**
 * Records the re-authentication of a user who has just signed in at a sign-in service again. A user with a
 * second factor gives its code or a passkey instead, since the service alone would not sign them in either.
 */
export async function reauthenticateAtService(
  context: SignInContext,
  {
    me,
    session,
    browser,
  }: { readonly me: User; readonly session: BrowserSession; readonly browser: Browser },
  proof: string,
): Promise<Refusal | undefined> {
  if (context.secondFactors.isOn(me.id)) return refuse("second-factor-needed");
  const token = browser.shown("sign-in");
  const entry = token === undefined ? refuse("sign-in-over") : await context.providers.entryOf(token, proof);
  if (isRefusal(entry)) return entry;
  browser.forget("sign-in");
  const at = context.accounting.query({ name: "sign-in", id: entry.signIn })?.at ?? 0;
  if (context.clock.now() - at >= providerSignInTimeoutMs) return refuse("sign-in-over");
  if (entry.user.id !== me.id) return refuse("account-authorization-failed");
  context.proofs.prove(session);
  return undefined;
}
