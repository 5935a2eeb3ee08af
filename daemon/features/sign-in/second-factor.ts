// Second factor of users: a code of their app, or one of the recovery codes, after the password. Each counts once, also at a box that is cut
// off.
import type { Accounting } from "../../accounting.ts";
import type { BoxId, UserId } from "../../domain/ids.ts";
import type { SecondFactor } from "../../domain/identity-provider.ts";
import type { Actor } from "../../domain/ledger.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import { triesPerAccount, triesPerBox, type User } from "../../domain/user.ts";
import type { Clock } from "../../runtime/clock.ts";
import type { Random } from "../../runtime/random.ts";
import type { Secrets } from "../../runtime/secrets.ts";
import { appAddress, fromBase32, periodOf, toBase32 } from "./totp.ts";
import { SignInAttempts } from "../../sign-in-attempts.ts";

interface Parts {
  readonly accounting: Pick<Accounting, "execute" | "query">;
  readonly secrets: Pick<Secrets, "mac" | "seal" | "unseal">;
  readonly clock: Clock;
  readonly random: Random;
  readonly box: BoxId;
}

/** RFC 4226 asks for 160 bits. */
const secretBytes = 20;
const recoveryCodes = 8;
/** More codes than people with a role use at one box in a day. */
const mostUsed = 1_000;
/** 60 bits, in three groups of four letters. */
const recoveryLetters = 12;

/** Form in which a recovery code is compared, however it was typed. */
const plainRecovery = (typed: string): string => typed.toLowerCase().replaceAll(/[^a-z2-7]/g, "");

/**
 * Gives a person without their roles where a second factor protects these: where they have one, or where the settings ask for it. Printing programs
 * send a password alone.
 */
export const byPasswordAlone = (
  user: User,
  { isOn, isAsked }: { readonly isOn: boolean; readonly isAsked: boolean },
): User => (isOn || isAsked ? { ...user, roles: [] } : user);

/** Sets up and checks the second factors of users, with a limit on wrong tries. */
export class SecondFactors {
  readonly #parts: Parts;
  readonly #tries: SignInAttempts;
  /** Periods and recovery codes used here lately: what an observer spent while it was cut off is not booked. */
  readonly #usedHere = new Set<string>();

  constructor(parts: Parts) {
    this.#parts = parts;
    this.#tries = new SignInAttempts(parts.accounting, parts.clock, { kind: "box", name: parts.box });
  }

  isOn(user: UserId): boolean {
    return this.#parts.accounting.query({ name: "second-factor", user }) !== undefined;
  }

  /** undefined: the code is right, or none is needed. */
  async check({ id }: Pick<User, "id">, code: string | undefined): Promise<Refusal | undefined> {
    const factor = this.#parts.accounting.query({ name: "second-factor", user: id });
    if (!factor) return undefined;
    if (code === undefined || code.trim() === "") return refuse("second-factor-needed");
    const account = { subject: `factor.${id}`, limit: triesPerAccount };
    const all = { subject: `factors.${this.#parts.box}`, limit: triesPerBox };
    const found = await this.#tries.attempt([account, all], async () =>
      (await this.#spend(factor, code)) ? true : undefined,
    );
    if (isRefusal(found)) return found.refused === "sign-in-failed" ? refuse("code-wrong") : found;
    await this.#tries.forgive(account.subject);
    return undefined;
  }

  /** Secret for a new app; nothing is stored before a code has shown that the app has it. */
  draw({ login }: Pick<User, "login">, box: string): { readonly secret: string; readonly address: string } {
    const secret = toBase32(this.#parts.random.bytes(secretBytes));
    return { secret, address: appAddress(secret, login, box) };
  }

  /** Switches the factor on. Answers recovery codes, which are shown this once. */
  async set(
    user: User,
    by: Actor,
    { secret, code }: { readonly secret: string; readonly code: string },
  ): Promise<readonly string[] | Refusal> {
    const { accounting, clock, random, secrets } = this.#parts;
    const bytes = fromBase32(secret);
    const period =
      bytes?.length === secretBytes ? periodOf(bytes, code.replaceAll(/\s/g, ""), clock.now()) : undefined;
    if (period === undefined) return refuse("code-wrong");
    const codes = Array.from({ length: recoveryCodes }, () =>
      toBase32(random.bytes(secretBytes)).slice(0, recoveryLetters).toLowerCase(),
    );
    const recovery = codes.map((each) => secrets.mac(`recovery ${user.id} ${each}`));
    const set = await accounting.execute({
      name: "set-second-factor",
      by,
      user: user.id,
      secret: secrets.seal(secret),
      recovery,
      period,
    });
    return isRefusal(set) ? set : codes.map((each) => each.replaceAll(/(.{4})(?=.)/g, "$1-"));
  }

  async #spend(
    { user, secret: sealed, period: last = 0, recovery }: SecondFactor,
    typed: string,
  ): Promise<boolean> {
    const { accounting, clock, secrets, box } = this.#parts;
    const secret = fromBase32(secrets.unseal(sealed) ?? "");
    const period = secret && periodOf(secret, typed.replaceAll(/\s/g, ""), clock.now());
    const hash = secrets.mac(`recovery ${user} ${plainRecovery(typed)}`);
    const isRecovery = period === undefined && recovery.includes(hash);
    const key = `${user} ${isRecovery ? hash : period}`;
    if (this.#usedHere.has(key) || (!isRecovery && (period === undefined || period <= last))) return false;
    const by = { kind: "box", name: box } as const;
    const spent = await accounting.execute({
      name: "spend-second-factor",
      by,
      user,
      ...(isRecovery ? { recovery: hash } : period === undefined ? {} : { period }),
    });
    if (isRefusal(spent) && spent.refused !== "box-cut-off" && spent.refused !== "box-observes") return false;
    this.#usedHere.add(key);
    const [oldest] = this.#usedHere;
    if (this.#usedHere.size > mostUsed && oldest !== undefined) this.#usedHere.delete(oldest);
    return true;
  }
}
