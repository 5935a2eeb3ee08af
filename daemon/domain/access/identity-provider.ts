// External identity providers for single sign-on, and the records of their responses.
import type { ProviderName, UserId } from "../ids.ts";
import type { Passkey } from "./passkey.ts";

export const providerKinds = ["cas", "oidc", "saml"] as const;
export type ProviderKind = (typeof providerKinds)[number];

/** The user fields that can be compared with the name sent by an identity provider, to find the user. */
export const matchedFields = ["login", "email"] as const;

export interface IdentityProvider {
  readonly name: ProviderName;
  /** Label of the sign-in button. Defaults to `name`. */
  readonly title?: string;
  readonly kind: ProviderKind;
  /** CAS: its server. OpenID Connect: its issuer. SAML: the page where people sign in. */
  readonly address: string;
  /** OpenID Connect: the client id. */
  readonly client?: string;
  /** OpenID Connect: the client secret, encrypted, or its placeholder (`daemon/state/access/voter-secrets.ts`). */
  readonly secret?: string;
  /** SAML: the provider's entity id. If absent, any issuer that signs with the certificate is accepted. */
  readonly issuer?: string;
  /** SAML: certificates with which it signs, as PEM. */
  readonly certificate?: string;
  /** SAML: page where people sign out. */
  readonly signOut?: string;
  /** SAML: where the box answers the provider's request to sign out, if not at `signOut`. */
  readonly signOutAnswer?: string;
  /** SAML: the box signs its requests. A provider that has not been given the box's key may refuse them. */
  readonly signsRequests?: true;
  /** SAML: where the provider's metadata, or a federation's list that holds it, is read again and again. */
  readonly metadataAddress?: string;
  /** SAML: certificates with which that metadata must be signed, as PEM. */
  readonly metadataCertificate?: string;
  readonly metadataRead?: MetadataRead;
  /** The attribute that identifies the user. Defaults to the protocol's usual one. */
  readonly attribute?: string;
  readonly finds: (typeof matchedFields)[number];
  /** Domain to strip from logins, so that `amelie@school.example` becomes amelie. */
  readonly domain?: string;
  /** Whether people of other domains are refused (`provider-fence.ts`). They are unless it is `off`. */
  readonly fence?: "on" | "off";
  /** Domains whose people pass the fence too. These stay in their logins. */
  readonly otherDomains?: readonly string[];
  /** The attributes that give a user's groups and department at each sign-in. */
  readonly groupsAttribute?: string;
  readonly departmentAttribute?: string;
  /** Create a user at first sign-in if none exists. */
  readonly addsPeople?: true;
  /** Show this provider's button on the sign-in pages. */
  readonly offered?: true;
  /** Whether the provider may sign in people who have a role. Absent where nobody has said (`provider-trust.ts`). */
  readonly operators?: "trusted" | "refused";
  readonly version?: number;
}

/** What a SAML provider's metadata says about it. */
export type DescribedProvider = Required<Pick<IdentityProvider, "address" | "issuer" | "certificate">> &
  Pick<IdentityProvider, "signOut" | "signOutAnswer">;

export const metadataProblems = [
  "unreachable",
  "unreadable",
  "too-large",
  "unsigned",
  "signature",
  "algorithm",
  "expired",
  "needs-certificate",
  "needs-choice",
  "not-listed",
  "no-redirect",
  "no-key",
] as const;
export type MetadataProblem = (typeof metadataProblems)[number];

/** The last reading of a provider's metadata from its address. Times are in ms since 1970. */
export interface MetadataRead {
  /** When it was last read with success. */
  readonly at: number;
  /** When what was read then expires. */
  readonly validUntil?: number;
  /** The last attempt, if it failed. `told` is the server's or the network's own message. */
  readonly failed?: { readonly at: number; readonly problem: MetadataProblem; readonly told: string };
}

/** Whether a provider's keys come from metadata that has expired, and are therefore no longer believed. */
export const isMetadataExpired = ({ metadataRead }: IdentityProvider, now: number): boolean =>
  metadataRead?.validUntil !== undefined && metadataRead.validUntil <= now;

/** The key with which all boxes sign SAML requests and decrypt answers. */
export interface SamlKey {
  /** The private key as PEM, encrypted. */
  readonly key: string;
  readonly certificate: string;
}

/** How long a user has to complete a sign-in at a provider. */
export const providerSignInTimeoutMs = 15 * 60_000;
/**
 * How long an identity provider's sign-in response is remembered, so that it cannot be replayed. This is
 * twice the time for which it is valid, to allow for clock differences between boxes.
 */
export const signInReplayWindowMs = 2 * providerSignInTimeoutMs;

/**
 * A sign-in response from an identity provider, after a voting box of the cluster has verified it. This
 * record prevents the response from being replayed, and holds the result until the requesting browser
 * collects it.
 */
export interface ProvenSignIn {
  /** Hash of the token that the browser keeps. */
  readonly id: string;
  /**
   * Hash of a secret that is given only to the browser that delivered the identity provider's response. That
   * browser is not necessarily the one that started the sign-in.
   */
  readonly proof: string;
  readonly provider: ProviderName;
  readonly at: number;
  /** Name that the provider gave the person. */
  readonly named: string;
  /** The matching user; absent if no user has that name. */
  readonly user?: UserId;
  /** Hash of the provider's session id, by which the provider can end the session. */
  readonly ticket?: string;
  /** Hash of the provider's name for the account, by which it can end all sessions of that account. */
  readonly account?: string;
  /** What the provider needs to end its own session, encrypted. */
  readonly signOutHint?: string;
  /** When the person last proved themselves to the provider, by the box's clock. Absent if it does not say. */
  readonly authenticatedAt?: number;
  /** Only for a test sign-in: what has to be changed, encrypted. */
  readonly advice?: string;
  /**
   * Present only for a test sign-in, which signs nobody in: the attributes that the provider returned,
   * encrypted.
   */
  readonly trial?: string;
  readonly used?: true;
}

/** A user's second factor: TOTP codes from an authenticator app (RFC 6238), passkeys, or both. */
export interface SecondFactor {
  readonly user: UserId;
  /** The secret shared with the app, encrypted. Absent if the user has only passkeys. */
  readonly secret?: string;
  readonly passkeys?: readonly Passkey[];
  /** The challenges that the passkeys have signed lately, which are not accepted again. */
  readonly answered?: readonly { readonly challenge: string; readonly at: number }[];
  /** Hashes of the single-use recovery codes. */
  readonly recovery: readonly string[];
  readonly since: number;
  /** Time step of the last accepted code. Codes of this or an earlier step are rejected. */
  readonly period?: number;
}
