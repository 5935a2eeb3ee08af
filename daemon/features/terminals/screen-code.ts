// The short code that links one screen, once. Only the box that drew it knows it, and a restart forgets it.
import { type AttemptParts, SignInAttempts } from "#access/sign-in-rate-limit.ts";
import type { Core } from "#core.ts";
import { normalizeCode } from "#domain/access/recovery-code.ts";
import { countOf } from "#domain/access/sign-in-lockout.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { isSameSecret } from "#runtime/crypto/same-secret.ts";
import { addressGroupOf } from "#runtime/network/address-group.ts";
import { drawReadableCode } from "#runtime/random.ts";

/** Eight of 25 characters give 37 bits, against at most a hundred attempts while a code lasts. */
const codeLength = 8;
const lifetimeMs = 10 * 60_000;

/** Adds the screen in the name of the operator who asked for the code, and returns the screen's token. */
type AddScreen = () => Promise<string | Refusal>;

export class ScreenCode {
  readonly #parts: AttemptParts & Pick<Core, "random">;
  readonly #attempts: SignInAttempts;
  #offer: { readonly code: string; readonly until: number; readonly add: AddScreen } | undefined;

  constructor(parts: AttemptParts & Pick<Core, "random">) {
    this.#parts = parts;
    this.#attempts = new SignInAttempts(parts);
  }

  /** Keeps a code that still lasts, since somebody may be typing it. The latest `add` holds. */
  offer(add: AddScreen): { readonly code: string; readonly lastsMs: number } {
    const now = this.#parts.clock.monotonic();
    const { code, until } = this.#findOffer() ?? {
      code: drawReadableCode(this.#parts.random, codeLength),
      until: now + lifetimeMs,
    };
    this.#offer = { code, until, add };
    return { code: code.toLowerCase().replace(/^.{4}/, "$&-"), lastsMs: Math.ceil(until - now) };
  }

  /**
   * Tells a code from a screen's token, which is much longer. Without an offer there is nothing to guess, so no
   * stranger's tries count towards the lock that vouchers share.
   */
  couldBe(text: string): boolean {
    return this.#findOffer() !== undefined && normalizeCode(text).length <= codeLength;
  }

  /** Exchanges the code for a new screen's token. Wrong codes count like wrong set-up codes. */
  async redeem(typed: string, address: string): Promise<string | Refusal> {
    const counts = [countOf("setup-code", addressGroupOf(address)), countOf("web-codes", this.#parts.box)];
    const taken = await this.#attempts.attempt(counts, { way: "web", proof: "link", address }, () => {
      const offer = this.#findOffer();
      if (!offer || !isSameSecret(offer.code, normalizeCode(typed))) return undefined;
      this.#offer = undefined;
      return offer;
    });
    return isRefusal(taken) ? taken : taken.add();
  }

  #findOffer() {
    return this.#offer && this.#parts.clock.monotonic() < this.#offer.until ? this.#offer : undefined;
  }
}
