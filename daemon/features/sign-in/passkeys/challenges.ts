// Makes and checks the challenges that passkeys sign. A challenge carries its own time and keyed hash, so a
// voting box can check one that an observer made, and asking for one stores nothing.

import { challengeRememberedMs, challengeValidMs } from "#domain/access/passkey.ts";
import type { UserId } from "#domain/ids.ts";
import type { Clock } from "#runtime/clock.ts";
import { isSameSecret } from "#runtime/crypto/same-secret.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";
import type { Random } from "#runtime/random.ts";

/** What a challenge is good for, and nothing else. */
export interface Ceremony {
  readonly purpose: "add" | "sign-in" | "proof";
  /** A trusted origin of the box. */
  readonly origin: string;
  /** Identifies the browser: its session, or the hash of a cookie while it signs in. */
  readonly browser: string;
}

export interface ChallengeParts {
  readonly clock: Pick<Clock, "now">;
  readonly random: Random;
  readonly secrets: Pick<Secrets, "mac">;
}

export class Challenges {
  readonly #parts: ChallengeParts;
  /** Ties challenges to this run of this box, unless they are for a sign-in, which another box may check. */
  readonly #run: string;
  /** The challenges answered here, oldest first. An observer cannot record them in the shared state. */
  readonly #answeredAt = new Map<string, number>();

  constructor(parts: ChallengeParts) {
    this.#parts = parts;
    this.#run = this.#drawNonce();
  }

  /** Returns a new challenge in base64url. */
  create(user: UserId, ceremony: Ceremony): string {
    return this.#sign(user, ceremony, this.#parts.clock.now(), this.#drawNonce());
  }

  /** Returns the random part of a challenge that was made for this ceremony and has not expired. */
  read(challenge: string, user: UserId, ceremony: Ceremony): string | undefined {
    const [time, nonce = ""] = Buffer.from(challenge, "base64url").toString().split(".");
    const isOurs = isSameSecret(this.#sign(user, ceremony, Number(time), nonce), challenge);
    return isOurs && Math.abs(this.#parts.clock.now() - Number(time)) < challengeValidMs ? nonce : undefined;
  }

  /** Uses up a challenge on this box. Returns false if it was used before. */
  spend(nonce: string): boolean {
    const now = this.#parts.clock.now();
    for (const [old, at] of this.#answeredAt) {
      if (now - at < challengeRememberedMs) break;
      this.#answeredAt.delete(old);
    }
    if (this.#answeredAt.has(nonce)) return false;
    this.#answeredAt.set(nonce, now);
    return true;
  }

  #drawNonce(): string {
    return Buffer.from(this.#parts.random.bytes(16)).toString("base64url");
  }

  #sign(user: UserId, { purpose, origin, browser }: Ceremony, at: number, nonce: string): string {
    const bound = [user, purpose, origin, browser, purpose === "sign-in" ? "" : this.#run, at, nonce];
    const mac = this.#parts.secrets.mac(`passkey challenge ${JSON.stringify(bound)}`);
    return Buffer.from(`${at}.${nonce}.${mac}`).toString("base64url");
  }
}
