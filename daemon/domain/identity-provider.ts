// Identity providers: services outside the box where people sign in, and what they answered about a person.
import type { ProviderName, UserId } from "./ids.ts";

export const providerKinds = ["cas", "oidc", "saml"] as const;
export type ProviderKind = (typeof providerKinds)[number];

/** Field by which a person is found here. */
export const matchedFields = ["login", "email"] as const;

export interface IdentityProvider {
  readonly name: ProviderName;
  /** Name on the button. Absent: `name`. */
  readonly title?: string;
  readonly kind: ProviderKind;
  /** CAS: its server. OpenID Connect: its issuer. SAML: the page where people sign in. */
  readonly address: string;
  /** OpenID Connect: id of the box there. */
  readonly client?: string;
  /** OpenID Connect: secret of the box there, sealed. */
  readonly secret?: string;
  /** SAML: id of the provider; absent: any that signs with the certificate. */
  readonly issuer?: string;
  /** SAML: certificates with which it signs, as PEM. */
  readonly certificate?: string;
  /** SAML: page where people sign out. */
  readonly signOut?: string;
  /** Attribute that names a person. Absent: the usual one of the protocol. */
  readonly attribute?: string;
  readonly finds: (typeof matchedFields)[number];
  /** Domain that is cut from a login: `amelie@school.example` is amelie. */
  readonly domain?: string;
  /** Makes an account for a person who has none. */
  readonly addsPeople?: true;
  /** Sign-in pages have its button. */
  readonly offered?: true;
  readonly version?: number;
}

/** Time in which people sign in at a provider. */
export const signInMs = 15 * 60_000;
/** Boxes' clocks may differ: an answer is remembered for longer than it could come again. */
export const rememberedMs = 2 * signInMs;

/**
 * A provider's answer about a person, checked by a voter. Its record is what makes the answer count once, and it waits here for the browser
 * that had asked.
 */
export interface ProvenSignIn {
  /** Hash of the token that the browser keeps. */
  readonly id: string;
  /** Hash of the proof that only the browser got which brought the answer: the link to a service may have been opened in another one. */
  readonly proof: string;
  readonly provider: ProviderName;
  readonly at: number;
  /** Name that the provider gave the person. */
  readonly named: string;
  /** Absent: no user here has that name. */
  readonly user?: UserId;
  /** Hash of the session's name there, by which the provider ends it. */
  readonly ticket?: string;
  /** Attributes that came back, sealed: of a trial only, which signs no user in. */
  readonly trial?: string;
  readonly used?: true;
}

/** Second factor of a user: codes of an app that change every 30 seconds (RFC 6238). */
export interface SecondFactor {
  readonly user: UserId;
  /** Shared with the app, sealed. */
  readonly secret: string;
  /** Hashes of codes that each replace the app once. */
  readonly recovery: readonly string[];
  readonly since: number;
  /** Period of the last code that was used: neither it nor an earlier one counts again. */
  readonly period?: number;
}
