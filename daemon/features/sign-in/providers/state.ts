// State of a sign-in at a provider: a short text that travels with the browser. Every box of the site can check it, so nothing is stored before
// the user has proven who they are.
import type { ProviderName } from "../../../domain/ids.ts";
import { signInMs } from "../../../domain/identity-provider.ts";
import type { Secrets } from "../../../runtime/secrets.ts";

/** Page that asked. A trial signs no user in. */
export type SignInPurpose = "portal" | "admin" | "trial";

export interface SignInState {
  /** Hash of the token that the browser keeps. */
  readonly id: string;
  readonly purpose: SignInPurpose;
  /** ms since 1970. */
  readonly at: number;
}

const marks: Readonly<Record<SignInPurpose, string>> = { portal: "p", admin: "a", trial: "t" };
/** 128 bits. The whole text stays below the 80 characters that SAML allows. */
const macLength = 22;

type StateSecrets = Pick<Secrets, "mac">;

const sign = (secrets: StateSecrets, provider: ProviderName, text: string): string =>
  secrets.mac(`sign-in ${provider} ${text}`).slice(0, macLength);

/** Writes the state as a text that is signed for one provider; its time is kept in whole seconds. */
export function writeState(
  secrets: StateSecrets,
  provider: ProviderName,
  { id, purpose, at }: SignInState,
): string {
  const text = `${marks[purpose]}${id}.${Math.floor(at / 1000).toString(36)}`;
  return `${text}.${sign(secrets, provider, text)}`;
}

/** undefined: forged, of another provider, or too old. */
export function readState(
  secrets: StateSecrets,
  provider: ProviderName,
  text: string,
  now: number,
): SignInState | undefined {
  const [, signed = "", mark, id = "", time = "", mac] =
    /^(([apt])([\w-]{20,64})\.([\da-z]{1,9}))\.([\w-]+)$/.exec(text) ?? [];
  if (mac === undefined || sign(secrets, provider, signed) !== mac) return undefined;
  const at = Number.parseInt(time, 36) * 1000;
  const purpose = (Object.keys(marks) as SignInPurpose[]).find((each) => marks[each] === mark);
  return purpose === undefined || Math.abs(now - at) >= signInMs ? undefined : { id, purpose, at };
}
