// Handles the return from a single sign-on service: reads the result from the URL fragment and restores the
// page that the user came from.
import type { Key } from "#words/index.ts";

/** sessionStorage key for the URL to return to after signing in at a single sign-on service. */
const returnUrlKey = "quoin-wanted-page";

/** Maps each failure code of a sign-in to its message. */
const refusals: Readonly<Record<string, Key>> = {
  "sign-in-over": "refused.sign-in-over",
  "provider-off": "refused.provider-off",
  "provider-silent": "refused.provider-silent",
  "provider-refused": "refused.provider-refused",
  "provider-other-account": "refused.provider-other-account",
  "provider-outsider": "refused.provider-outsider",
  "sign-out-refused": "services.sign-out.refused",
  "provider-unapproved": "refused.provider-unapproved",
  "provider-untrusted": "refused.provider-untrusted",
  "public-name-needed": "refused.public-name-needed",
};

export interface SignInResult {
  /**
   * One-time token that proves that this browser completed the sign-in at the single sign-on service. It is
   * missing if the sign-in was refused.
   */
  readonly proof?: string;
  readonly refusal?: Key;
}

/**
 * Reads the sign-in result and removes it from the URL, so that a reload does not repeat it. Returns
 * undefined if there is none.
 */
export function consumeSignInResult(): SignInResult | undefined {
  const [, outcome, proof] = /^#sign-in=([\w-]+)(?:&proof=([\w-]+))?$/.exec(location.hash) ?? [];
  if (outcome === undefined) return undefined;
  history.replaceState(null, "", location.pathname + location.search);
  return proof === undefined ? { refusal: refusals[outcome] ?? "refused.provider-refused" } : { proof };
}

/** Remembers the current page, to return to it after signing in at a single sign-on service. */
export const saveReturnUrl = (): void =>
  sessionStorage.setItem(returnUrlKey, location.pathname + location.search);

/**
 * Goes back to the page that was open before the single sign-on, because the sign-on service sends everyone
 * to the start page.
 */
export function restoreReturnUrl(): void {
  const returnUrl = sessionStorage.getItem(returnUrlKey) ?? "";
  sessionStorage.removeItem(returnUrlKey);
  const isSameApp = returnUrl.startsWith("/admin") === location.pathname.startsWith("/admin");
  if (/^\/(?!\/)/.test(returnUrl) && isSameApp) history.replaceState(null, "", returnUrl);
}
