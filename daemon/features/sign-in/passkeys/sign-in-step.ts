// A passkey as the second step of a sign-in. Its challenge goes only to a browser that has passed the first.
import type { Core } from "#core.ts";
import type { User } from "#domain/people/user.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import type { Browser } from "#http/cookies-and-csrf.ts";
import type { Assertion } from "../routes/passkey-shapes.ts";
import type { SessionService } from "../service.ts";
import { findTrustedOrigin } from "./trusted-origin.ts";
import type { PasskeyAnswer } from "./webauthn.ts";

/**
 * Returns the refusal that asks for the second factor. For a user with passkeys it says whether they also have
 * an `app`, and has either the `passkey` options as JSON or the `hosts` at which their passkeys work.
 */
export function askForSecondFactor(context: Core & SessionService, user: User, browser: Browser): Refusal {
  const { passkeys = [], secret } = context.accounting.query({ name: "second-factor", user: user.id }) ?? {};
  if (passkeys.length === 0) return refuse("second-factor-needed");
  const app = secret === undefined ? "no" : "yes";
  const origin = findTrustedOrigin(context, browser);
  const token = browser.shown("passkey") ?? context.secrets.newToken();
  const ceremony = { purpose: "sign-in", browser: context.secrets.tokenHash(token) } as const;
  const options =
    origin && context.secondFactors.webAuthn.buildRequestOptions(user.id, passkeys, { ...ceremony, origin });
  if (!options)
    return refuse("second-factor-needed", {
      app,
      hosts: [...new Set(passkeys.map(({ host }) => host))].join(", "),
    });
  browser.remember("passkey", token);
  return refuse("second-factor-needed", { app, passkey: JSON.stringify(options) });
}

/** Adds to a signature what the box knows of the browser that sent it. */
export function readSignInAnswer(
  context: Core & SessionService,
  browser: Browser,
  assertion: Assertion,
): PasskeyAnswer | Refusal {
  const origin = findTrustedOrigin(context, browser);
  if (origin === undefined) return refuse("passkeys-unavailable");
  return {
    purpose: "sign-in",
    origin,
    browser: context.secrets.tokenHash(browser.shown("passkey") ?? ""),
    assertion,
  };
}
