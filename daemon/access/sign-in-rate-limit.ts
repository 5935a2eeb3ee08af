// Limits attempts at a secret, recording each failure before it is answered. Attempts in progress count as failed,
// so parallel guesses gain nothing over sequential ones.
import type { Accounting } from "#accounting.ts";
import {
  countOf,
  countOfStranger,
  type Lock,
  type LockKind,
  listAttempts,
  lockedUntil,
  parseLockSubject,
  type TryCount,
  withFailedAttempt,
} from "#domain/access/sign-in-lockout.ts";
import type { BoxId } from "#domain/ids.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import type { Clock } from "#runtime/clock.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";
import { Fault } from "#runtime/faults.ts";
import type { RecordSecurityEvent, SecurityEvent } from "#runtime/logs/security-events.ts";
import { addressGroupOf } from "#runtime/network/address-group.ts";

export interface AttemptParts {
  readonly accounting: Pick<Accounting, "execute" | "query">;
  readonly clock: Clock;
  readonly box: BoxId;
  readonly recordSecurityEvent: RecordSecurityEvent;
}

/** Describes an attempt for the log. `kind` is the event of a failed one, `wrong-try` unless given. */
export type TryDescription = Omit<SecurityEvent, "kind"> & Partial<Pick<SecurityEvent, "kind">>;

/** The most attempts that may wait for others to finish. More than this is an attack. */
const maxWaitingAttempts = 256;

/** Returns a keyed hash that tells attempts apart. It is too short to serve as anything else. */
export const markOf = (secrets: Pick<Secrets, "mac">, tried: string): string =>
  secrets.mac(`tried ${tried}`).slice(0, 6);

/** Returns the count of something that belongs to no user, without storing what it is. */
export const countOfUnknown = (secrets: Pick<Secrets, "mac" | "bucket">, tried: string): TryCount =>
  countOfStranger(secrets.bucket(tried), markOf(secrets, tried));

/** Lists the count of a client's address. An address that many computers share has none. */
export const listAddressCounts = (
  { accounting }: AttemptParts,
  kind: LockKind,
  address: string,
): TryCount[] =>
  accounting.query({ name: "client-network", address }).shared
    ? []
    : [countOf(kind, addressGroupOf(address))];

const progressKey = ({ subject, mark, marked }: TryCount): string =>
  marked === "apart" ? `${subject} ${mark}` : subject;

export class SignInAttempts {
  readonly #parts: AttemptParts;
  readonly #by: Actor;
  readonly #inProgress = new Map<string, number>();
  /**
   * Failed sign-ins that could not be written to the replicated store. They are counted in memory until a
   * restart. Otherwise guessing would be unlimited while the store is down.
   */
  readonly #uncounted = new Map<string, Lock>();
  #waiting: (() => void)[] = [];

  constructor(parts: AttemptParts) {
    this.#parts = parts;
    this.#by = { kind: "box", name: parts.box };
  }

  /**
   * Runs `check` unless one of the counts is locked. If `check` returns undefined, the failure is recorded
   * durably and "sign-in-failed" is returned.
   */
  async attempt<T>(
    counts: readonly TryCount[],
    description: TryDescription,
    check: () => Promise<T | undefined> | T | undefined,
  ): Promise<T | Refusal> {
    const refusal = await this.#enter(counts, description);
    if (refusal) return refusal;
    try {
      const found = await check();
      if (found !== undefined) return found;
      this.#parts.recordSecurityEvent({ kind: "wrong-try", ...description });
      await this.#count(counts, description);
      return refuse("sign-in-failed");
    } finally {
      this.#leave(counts);
    }
  }

  /** Counts a request that is limited although it tries no secret. Refuses it if a count is locked. */
  async admit(counts: readonly TryCount[], description: TryDescription): Promise<Refusal | undefined> {
    const refusal = await this.#enter(counts, description);
    if (refusal) return refusal;
    try {
      await this.#count(counts, description);
      return undefined;
    } finally {
      this.#leave(counts);
    }
  }

  /** Returns the refusal for an attempt that finds one of the counts locked, and logs that attempt. */
  refuseIfLocked(counts: readonly TryCount[], description: TryDescription): Refusal | undefined {
    for (const count of counts) {
      const until = this.#lockedUntil(count, 0);
      if (until === undefined) continue;
      this.#recordLock("try-while-locked", count, description, until);
      return refuse("locked", { until });
    }
    return undefined;
  }

  /** Resets a user's count after a successful attempt. If the reset fails, the sign-in still succeeds. */
  async forgive({ subject }: TryCount): Promise<void> {
    this.#uncounted.delete(subject);
    if (this.#parts.accounting.query({ name: "lock", subject })) await this.#clear({ subject });
  }

  /** Takes back the stored attempts with the count's mark, which have turned out to be no guesses. */
  async takeBack({ subject, mark = "" }: TryCount): Promise<void> {
    const { accounting } = this.#parts;
    const isCounted = accounting.query({ name: "lock", subject })?.marks?.includes(mark);
    if (isCounted) await this.#clear({ subject, mark });
  }

  async #clear(attempts: { readonly subject: string; readonly mark?: string }): Promise<void> {
    try {
      await this.#parts.accounting.execute({ name: "forgive-tries", ...attempts, by: this.#by });
    } catch (error) {
      if (!(error instanceof Fault)) throw error;
    }
  }

  /** Waits while the attempts in progress, if they all failed, would lock one of the counts. */
  async #enter(counts: readonly TryCount[], description: TryDescription): Promise<Refusal | undefined> {
    const inProgress = (count: TryCount): number => this.#inProgress.get(progressKey(count)) ?? 0;
    for (;;) {
      const refusal = this.refuseIfLocked(counts, description);
      if (refusal) return refusal;
      if (counts.every((count) => this.#lockedUntil(count, inProgress(count)) === undefined)) break;
      if (this.#waiting.length >= maxWaitingAttempts)
        throw new Fault("overloaded", "too many sign-ins at once", { retry: "later" });
      await new Promise<void>((resolve) => this.#waiting.push(resolve));
    }
    for (const count of counts) this.#inProgress.set(progressKey(count), inProgress(count) + 1);
    return undefined;
  }

  #leave(counts: readonly TryCount[]): void {
    for (const key of counts.map(progressKey)) {
      const left = (this.#inProgress.get(key) ?? 0) - 1;
      if (left > 0) this.#inProgress.set(key, left);
      else this.#inProgress.delete(key);
    }
    for (const wake of this.#waiting.splice(0)) wake();
  }

  /** `more` is a number of attempts to treat as if they had just failed. */
  #lockedUntil(count: TryCount, more: number): number | undefined {
    const { accounting, clock } = this.#parts;
    const now = clock.now();
    const known = [
      ...listAttempts(accounting.query({ name: "lock", subject: count.subject }), count),
      ...listAttempts(this.#uncounted.get(count.subject), count),
    ].sort((a, b) => a - b);
    return lockedUntil({ tries: [...known, ...Array.from({ length: more }, () => now)] }, count.limit, now);
  }

  async #count(counts: readonly TryCount[], description: TryDescription): Promise<void> {
    let isStored = false;
    try {
      const command = { name: "count-wrong-try", subjects: counts, by: this.#by } as const;
      isStored = !isRefusal(await this.#parts.accounting.execute(command));
    } finally {
      for (const count of counts) {
        if (!isStored) this.#countLocally(count);
        const until = this.#lockedUntil(count, 0);
        if (until !== undefined) this.#recordLock("lock", count, description, until);
      }
    }
  }

  #countLocally(count: TryCount): void {
    const { subject, limit } = count;
    this.#uncounted.set(
      subject,
      withFailedAttempt(this.#uncounted.get(subject), limit, this.#parts.clock.now(), count),
    );
  }

  #recordLock(
    kind: "lock" | "try-while-locked",
    count: TryCount,
    description: TryDescription,
    until: number,
  ): void {
    const what = parseLockSubject(count.subject)?.kind ?? "nobody";
    this.#parts.recordSecurityEvent({ ...description, kind, what, until });
  }
}
