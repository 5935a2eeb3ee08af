// Builds the options for a browser's WebAuthn calls, and verifies what it sends back. The library is loaded at
// the first verification, since most boxes never need it.

import { challengeValidMs, type Passkey, type PasskeyUse } from "#domain/access/passkey.ts";
import type { UserId } from "#domain/ids.ts";
import type { User } from "#domain/people/user.ts";
import type { Assertion, Attestation, CreationOptions, RequestOptions } from "../routes/passkey-shapes.ts";
import { type Ceremony, type ChallengeParts, Challenges } from "./challenges.ts";

/** A passkey's signature, with the ceremony that the box expects it to be for. */
export interface PasskeyAnswer extends Ceremony {
  readonly assertion: Assertion;
}

/** The COSE numbers of Ed25519, ES256 and RS256. */
const algorithms = [-8, -7, -257];
const type = "public-key" as const;

const hostOf = ({ origin }: Pick<Ceremony, "origin">): string => new URL(origin).hostname;

/** Lists the passkeys that a browser can use at an origin. */
export const listUsablePasskeys = (passkeys: readonly Passkey[], origin: string): Passkey[] =>
  passkeys.filter(({ host }) => host === hostOf({ origin }));

export class WebAuthn {
  readonly #secrets: ChallengeParts["secrets"];
  readonly #challenges: Challenges;
  /** The last counter seen here, by user and passkey. An observer cannot record it in the shared state. */
  readonly #counters = new Map<string, number>();

  constructor(parts: ChallengeParts) {
    this.#secrets = parts.secrets;
    this.#challenges = new Challenges(parts);
  }

  buildCreationOptions(user: User, passkeys: readonly Passkey[], ceremony: Ceremony): CreationOptions {
    const handle = Buffer.from(this.#secrets.mac(`passkey user ${user.id}`)).subarray(0, 32);
    return {
      challenge: this.#challenges.create(user.id, ceremony),
      rp: { id: hostOf(ceremony), name: "Quoin" },
      user: { id: handle.toString("base64url"), name: user.login, displayName: user.name },
      pubKeyCredParams: algorithms.map((alg) => ({ type, alg })),
      excludeCredentials: listUsablePasskeys(passkeys, ceremony.origin).map(({ id }) => ({ type, id })),
      authenticatorSelection: { residentKey: "preferred", userVerification: "preferred" },
      attestation: "none",
      timeout: challengeValidMs,
    };
  }

  /** Returns undefined if none of the passkeys was made for the ceremony's origin. */
  buildRequestOptions(
    user: UserId,
    passkeys: readonly Passkey[],
    ceremony: Ceremony,
  ): RequestOptions | undefined {
    const usable = listUsablePasskeys(passkeys, ceremony.origin);
    if (usable.length === 0) return undefined;
    return {
      challenge: this.#challenges.create(user, ceremony),
      rpId: hostOf(ceremony),
      allowCredentials: usable.map(({ id }) => ({ type, id })),
      userVerification: ceremony.purpose === "proof" ? "required" : "preferred",
      timeout: challengeValidMs,
    };
  }

  /** Returns the new passkey that a browser made, or undefined if anything about it is wrong. */
  async verifyAttestation(
    user: UserId,
    { id, ...response }: Attestation,
    ceremony: Ceremony,
  ): Promise<Pick<Passkey, "id" | "host" | "publicKey" | "counter"> | undefined> {
    const { verifyRegistrationResponse } = await import("@simplewebauthn/server");
    const { decodeAttestationObject } = await import("@simplewebauthn/server/helpers");
    const nonce = this.#readChallenge(user, response, ceremony);
    if (nonce === undefined) return undefined;
    const verified = await orUndefined(async () => {
      // No maker's certificate was asked for. The library would fetch the revocation lists that one names.
      const object = decodeAttestationObject(
        new Uint8Array(Buffer.from(response.attestationObject, "base64url")),
      );
      const isSelfSigned = object.get("fmt") === "packed" && object.get("attStmt").get("x5c") === undefined;
      if (object.get("fmt") !== "none" && !isSelfSigned) return undefined;
      return verifyRegistrationResponse({
        ...expectationsOf(ceremony),
        response: { id, rawId: id, type, response, clientExtensionResults: {} },
        supportedAlgorithmIDs: algorithms,
      });
    });
    const credential = verified?.registrationInfo?.credential;
    if (!verified?.verified || credential?.id !== id || !this.#challenges.spend(nonce)) return undefined;
    const publicKey = Buffer.from(credential.publicKey).toString("base64url");
    return { id, host: hostOf(ceremony), publicKey, counter: credential.counter };
  }

  /** Verifies a signature by one of the user's passkeys, and uses up its challenge on this box. */
  async verifyAssertion(
    user: UserId,
    passkeys: readonly Passkey[],
    { assertion: { id, ...response }, ...ceremony }: PasskeyAnswer,
  ): Promise<PasskeyUse | undefined> {
    const challenge = this.#readChallenge(user, response, ceremony);
    if (challenge === undefined) return undefined;
    const passkey = listUsablePasskeys(passkeys, ceremony.origin).find((each) => each.id === id);
    if (!passkey) return undefined;
    const { verifyAuthenticationResponse } = await import("@simplewebauthn/server");
    const key = `${user} ${id}`;
    const verified = await orUndefined(() =>
      verifyAuthenticationResponse({
        ...expectationsOf(ceremony),
        response: { id, rawId: id, type, response, clientExtensionResults: {} },
        credential: {
          id,
          publicKey: new Uint8Array(Buffer.from(passkey.publicKey, "base64url")),
          counter: Math.max(passkey.counter, this.#counters.get(key) ?? 0),
        },
      }),
    );
    if (!verified?.verified || !this.#challenges.spend(challenge)) return undefined;
    const counter = verified.authenticationInfo.newCounter;
    if (counter > 0) this.#counters.set(key, counter);
    return { id, counter, challenge };
  }

  /** Returns the random part of the signed challenge, unless it is invalid or was signed inside another site. */
  #readChallenge(
    user: UserId,
    { clientDataJSON }: { readonly clientDataJSON: string },
    ceremony: Ceremony,
  ): string | undefined {
    try {
      const { challenge, crossOrigin } = JSON.parse(Buffer.from(clientDataJSON, "base64url").toString());
      return typeof challenge !== "string" || crossOrigin
        ? undefined
        : this.#challenges.read(challenge, user, ceremony);
    } catch {
      return undefined;
    }
  }
}

/** What the library checks. The challenge has been checked before it is called. */
const expectationsOf = (ceremony: Ceremony) => ({
  expectedChallenge: (): boolean => true,
  expectedOrigin: ceremony.origin,
  expectedRPID: hostOf(ceremony),
  requireUserVerification: ceremony.purpose === "proof",
});

/** The library throws for every answer that it finds wrong. */
const orUndefined = <T>(verify: () => Promise<T>): Promise<T | undefined> => verify().catch(() => undefined);
