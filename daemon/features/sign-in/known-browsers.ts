// Recognises a browser in which a user has signed in before, by a cookie with a keyed hash for each of its last
// users. The cookie opens nothing. It only decides which count a failed attempt goes to.
import { timingSafeEqual } from "node:crypto";
import type { User } from "#domain/people/user.ts";
import type { Browser } from "#http/cookies-and-csrf.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";

/** Five tokens of 120 bits fit the longest cookie that the box reads. */
const maxUsersPerBrowser = 5;
const tokenLength = 20;

/** Where a password or a second factor was typed. */
export type TryOrigin =
  /** The sign-in page. `known` is the browser's cookie. */
  | { readonly at: "sign-in-page"; readonly address: string; readonly known?: string | undefined }
  /** A browser in which the user is signed in, or a print client. */
  | { readonly at: "session" | "ipp"; readonly address: string };

/** The origin of what a browser sends to sign in. */
export const signInPageOrigin = (browser: Pick<Browser, "address" | "shown">): TryOrigin => ({
  at: "sign-in-page",
  address: browser.address,
  known: browser.shown("known"),
});

/** A new password gives a new token, so that whoever knew the old one is a stranger again. */
const deriveToken = (secrets: Pick<Secrets, "mac">, { id, password = "", returns = 0 }: User): string =>
  secrets.mac(`known browser ${id} ${returns} ${password}`).slice(0, tokenLength);

const listTokens = (cookie = ""): string[] =>
  cookie.split(".").filter((token) => token.length === tokenLength && /^[\w-]+$/.test(token));

/** Says whether an attempt comes from a browser in which the user is or was signed in. */
export function isKnownBrowser(secrets: Pick<Secrets, "mac">, user: User, origin: TryOrigin): boolean {
  if (origin.at !== "sign-in-page") return origin.at === "session";
  const expected = Buffer.from(deriveToken(secrets, user));
  return listTokens(origin.known).some((token) => timingSafeEqual(Buffer.from(token), expected));
}

/** Says whether several people sign in with this browser. One person has two tokens once they replace a slip. */
export const isBrowserOfSeveral = (browser: Pick<Browser, "shown">): boolean =>
  listTokens(browser.shown("known")).length > 2;

/**
 * Sets the cookie of a session, and marks the browser as known to its user. The session's cookie always comes
 * first, because scripts take the first cookie of an answer. It outlasts the browser only on the person's own device.
 */
export function rememberSignedInBrowser(
  secrets: Pick<Secrets, "mac">,
  user: User,
  browser: Pick<Browser, "remember" | "shown">,
  sessionToken: string,
  isOwnDevice: boolean,
): void {
  const tokens = new Set([deriveToken(secrets, user), ...listTokens(browser.shown("known"))]);
  browser.remember("session", sessionToken, isOwnDevice);
  browser.remember("known", [...tokens].slice(0, maxUsersPerBrowser).join("."));
}
