// A passkey (WebAuthn credential) as the box stores it, and the rules for its use.
import { minuteMs } from "../time-units.ts";

export interface Passkey {
  /** The credential's id, in base64url. */
  readonly id: string;
  /** What its owner calls it, such as "Phone". */
  readonly name: string;
  /** The host name that it was made for (the RP id). Browsers offer it under no other. */
  readonly host: string;
  /** A COSE key, in base64url. */
  readonly publicKey: string;
  /** The last signature counter. Always 0 for passkeys that are synchronised between devices. */
  readonly counter: number;
  readonly addedAt: number;
  readonly usedAt?: number;
}

/** A verified signature of a passkey. `challenge` is the random part of the challenge that it signed. */
export interface PasskeyUse extends Pick<Passkey, "id" | "counter"> {
  readonly challenge: string;
}

export const maxPasskeysPerUser = 10;
/** How long a challenge can be answered. */
export const challengeValidMs = 5 * minuteMs;
/** How long an answered challenge is remembered. The clock of the box that made it may be ahead. */
export const challengeRememberedMs = 3 * challengeValidMs;

/** Says whether a signature counter is acceptable. One that does not rise betrays a copied passkey. */
export const isCounterFresh = (last: number, counter: number): boolean =>
  counter > last || (counter === 0 && last === 0);
