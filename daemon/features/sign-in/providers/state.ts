// The signed state parameter that the browser carries through a sign-in at a provider. Any box can verify it,
// so nothing is stored until the user is authenticated.

import { providerSignInTimeoutMs } from "#domain/access/identity-provider.ts";
import type { ProviderName } from "#domain/ids.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";

/** Where the sign-in started. A "trial" is a test, and a "proof" re-authenticates an open session. */
export type SignInPurpose = "portal" | "admin" | "trial" | "proof";

export interface SignInState {
  /** Identifies this sign-in attempt: the hash of a token that the user's browser keeps. */
  readonly id: string;
  readonly purpose: SignInPurpose;
  /** When the sign-in began, in ms since 1970. */
  readonly at: number;
}

const purposeLetters: Readonly<Record<SignInPurpose, string>> = {
  portal: "p",
  admin: "a",
  trial: "t",
  proof: "f",
};
/** A 128-bit MAC keeps the whole state within SAML's limit of 80 characters. */
const macLength = 22;

type StateSecrets = Pick<Secrets, "mac">;

const sign = (secrets: StateSecrets, provider: ProviderName, text: string): string =>
  secrets.mac(`sign-in ${provider} ${text}`).slice(0, macLength);

/**
 * Encodes the sign-in state as a signed text that is valid for one identity provider only. The start time is
 * stored in whole seconds.
 */
export function encodeSignInState(
  secrets: StateSecrets,
  provider: ProviderName,
  { id, purpose, at }: SignInState,
): string {
  const text = `${purposeLetters[purpose]}${id}.${Math.floor(at / 1000).toString(36)}`;
  return `${text}.${sign(secrets, provider, text)}`;
}

/** Verifies and parses a state. Returns undefined if it is forged, expired or for another provider. */
export function decodeSignInState(
  secrets: StateSecrets,
  provider: ProviderName,
  text: string,
  now: number,
): SignInState | undefined {
  const [, signed = "", mark, id = "", time = "", mac] =
    /^(([aptf])([\w-]{20,64})\.([\da-z]{1,9}))\.([\w-]+)$/.exec(text) ?? [];
  if (mac === undefined || sign(secrets, provider, signed) !== mac) return undefined;
  const at = Number.parseInt(time, 36) * 1000;
  const purpose = (Object.keys(purposeLetters) as SignInPurpose[]).find(
    (each) => purposeLetters[each] === mark,
  );
  return purpose === undefined || Math.abs(now - at) >= providerSignInTimeoutMs
    ? undefined
    : { id, purpose, at };
}
