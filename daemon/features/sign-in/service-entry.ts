// Opens the session of a browser that has come back from a sign-in service.
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import type { Browser } from "#http/cookies-and-csrf.ts";
import { authenticationSlackMs } from "./providers/advice.ts";
import { recordRefusedAnswer } from "./providers/refused-answers.ts";
import type { Assertion } from "./routes/passkey-shapes.ts";
import type { SessionView } from "./routes/session.ts";
import type { SignInContext } from "./service.ts";
import { openSession } from "./sessions.ts";
import { findSignOut, rememberAuthentication, rememberSignOut } from "./signed-out-browsers.ts";

export async function enterFromService(
  context: SignInContext,
  browser: Browser,
  shown: {
    readonly proof: string;
    readonly code?: string;
    readonly passkey?: Assertion;
    readonly ownDevice?: boolean;
  },
): Promise<SessionView | Refusal> {
  const reject = (refusal: Refusal): Refusal => {
    recordRefusedAnswer(context, refusal, browser.address);
    return refusal;
  };
  const token = browser.shown("sign-in");
  if (token === undefined) return reject(refuse("sign-in-over"));
  const entry = await context.providers.entryOf(token, shown.proof);
  if (isRefusal(entry)) return reject(entry);
  const answer = context.accounting.query({ name: "sign-in", id: entry.signIn });
  if (!answer) return reject(refuse("sign-in-over"));
  // Some providers answer from their old session although they were asked to authenticate anew.
  const signedOutAt = findSignOut(context, browser, answer.provider) ?? 0;
  if ((answer.authenticatedAt ?? signedOutAt) + authenticationSlackMs < signedOutAt)
    return reject(refuse("provider-still-signed-in"));
  const session = await openSession(context, entry.user, browser, { token, signIn: entry.signIn, ...shown });
  if (isRefusal(session)) return session;
  browser.forget("sign-in");
  // On a shared device the person may just walk away, or close a browser that keeps the service's cookie.
  if (session.ownDevice) rememberAuthentication(context, browser, answer.provider);
  else rememberSignOut(context, browser);
  return session;
}
