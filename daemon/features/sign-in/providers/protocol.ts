// Interface of the sign-in protocols: the way to a provider's page, and the check of what comes back.
import type { IdentityProvider } from "../../../domain/identity-provider.ts";
import type { Refusal } from "../../../domain/refusal.ts";

/** Addresses of the box that a provider knows. */
export interface OwnAddresses {
  /** Page to which the provider sends people back. */
  readonly answer: string;
  /** Identity of the box, at which its description is found. */
  readonly entity: string;
  /** Address that ends sessions which the provider has ended. */
  readonly signOut: string;
}

/** One sign-in under way. */
export interface SignInRequest {
  readonly provider: IdentityProvider;
  readonly own: OwnAddresses;
  /** Text that comes back with the answer. */
  readonly state: string;
  /** Beginning, ms since 1970. */
  readonly at: number;
  /** Draws a secret for a purpose of this sign-in: every box draws the same. */
  readonly derive: (purpose: string) => string;
  /** Opened secret of the box at the provider. */
  readonly secret?: string;
}

/** Settings of a provider, outside a sign-in. */
export type ProviderRequest = Omit<SignInRequest, "state" | "at" | "derive">;

/** Request with which a browser comes back. */
export interface ProviderAnswer {
  /** Without its question mark. */
  readonly query: string;
  readonly form: Readonly<Record<string, string>>;
}

/** Attributes of a person, each with its values. */
export type PersonFacts = Readonly<Record<string, readonly string[]>>;

export interface ProvenPerson {
  /** Attribute that names a person where the settings name none. */
  readonly usual: string;
  readonly facts: PersonFacts;
  /** Name of the session at the provider, by which it is ended. */
  readonly ticket?: string;
}

/** Request by which a provider says that a user signed out there. */
export interface SignOutMessage extends ProviderAnswer {
  /** Body of a message between servers. */
  readonly document?: string;
  /** ms since 1970. */
  readonly at: number;
}

export interface EndedSessions {
  /** Names of the sessions at the provider, or of their person where it gave no other. */
  readonly tickets: readonly string[];
  /** Page to which the browser goes back, which brought the message. */
  readonly back?: string;
  /** Answer to a message between servers. */
  readonly document?: string;
}

export interface SignInProtocol {
  /** Address of the page where a person signs in. */
  begin(request: SignInRequest): Promise<string>;
  /** Throws where the provider does not answer, and `AnswerRefused` where the answer proves nothing. */
  check(request: SignInRequest, answer: ProviderAnswer): Promise<ProvenPerson | Refusal>;
  /** Page that ends the session at the provider, too. */
  signOut(request: ProviderRequest, back: string): Promise<string | undefined>;
  /** Sessions that the provider has ended. undefined: no such message. Throws where it did not send it. */
  ended(request: ProviderRequest, message: SignOutMessage): Promise<EndedSessions | undefined>;
}

/** Error for an answer of a provider that proves no identity. */
export class AnswerRefused extends Error {}

/** Without TLS only on this machine: a proxy, or a test. */
export function isSafeAddress(text: string): boolean {
  const url = URL.parse(text);
  const isHere = /^(localhost|127\.0\.0\.1|\[::1\])$/.test(url?.hostname ?? "");
  return (
    url !== null && url.username === "" && (url.protocol === "https:" || (url.protocol === "http:" && isHere))
  );
}

/** Says whether an address is HTTP without TLS. */
export const isPlainHttp = (address: string): boolean => address.startsWith("http:");
