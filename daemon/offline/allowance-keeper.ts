// Keeps allowances at this box: requests them when a limited user signs in or sends a job, and gives them back when they are unused or
// recalled.
import { left } from "../domain/account.ts";
import { type Allowance, grantOf, outstanding } from "../domain/allowance.ts";
import type { AccountId, BoxId, UserId } from "../domain/ids.ts";
import { type Money, money, zero } from "../domain/money.ts";
import { isQuotaAccount, quotaGrantOf } from "../domain/quota.ts";
import type { Clock } from "../runtime/clock.ts";
import type { Log } from "../runtime/log.ts";
import { type Key, keys, type RecordOf } from "../state/keys.ts";
import { activityOf } from "../state/activities.ts";
import { creditNow } from "../state/credit.ts";
import { limitsFor, quotaAccountAt, quotaAccountOf } from "../state/quotas.ts";
import type { View } from "../state/view.ts";
import { type Copy, epochIn, type Online, type ReadText } from "./copy.ts";
import type { LocalExecutor } from "./local-executor.ts";
import type { Overlay } from "./overlay.ts";
import type { LocalCredit } from "./local-credit.ts";

export interface PresenceParts {
  readonly box: BoxId;
  readonly copy: Copy;
  readonly online: Online;
  readonly overlay: Overlay;
  readonly localCredit: LocalCredit;
  readonly executor: LocalExecutor;
  readonly clock: Clock;
  readonly log: Log;
  readonly idleMs: number;
  /** A voter answers, and no journal entry waits to be booked. */
  readonly flows: () => boolean;
  /** Another box could spend what is here, so that it has to be set aside. */
  readonly needed: () => boolean;
  /** Price of a user's waiting jobs here. */
  readonly wanted: (user: UserId) => Money;
}

/** Interval for finding unused allowances. */
const lookEveryMs = 60_000;
/** Pause before an allowance that was given back is requested again, so that two boxes do not compete for it. */
const pauseMs = 60_000;

/** Requests and returns this box's allowances, one act at a time for each account. */
export class AllowanceKeeper {
  readonly #parts: PresenceParts;
  readonly #seen = new Map<AccountId, number>();
  readonly #gaveBack = new Map<AccountId, number>();
  /** Recalled, and not answered yet. */
  readonly #recalled = new Set<AccountId>();
  readonly #busy = new Set<AccountId>();
  readonly #missed = new Set<AccountId>();
  readonly #startedAt: number;
  #stopped = false;

  constructor(parts: PresenceParts) {
    this.#parts = parts;
    this.#startedAt = parts.clock.monotonic();
    this.#lookLater();
  }

  /** Asks for an allowance in the background: the user is here and may print. */
  here(user: UserId): void {
    const { clock, overlay, localCredit, executor, wanted } = this.#parts;
    const records = recordsIn(overlay.read);
    const account = creditNow(records, user, clock.now())?.account;
    if (account?.limited && this.#mayAsk(account.id)) {
      const wish = wanted(user);
      const free = money(Math.max(0, left(account)));
      const there = localCredit.available(account.id, executor.own);
      if (grantOf({ free, there, wanted: wish }) > 0)
        void this.#exclusive(account.id, () => this.#ask(account.id, wish));
    }
    const person = records.get(keys.user(user));
    const activity = person && (activityOf(records, person, person.lastActivity) ?? person.activities?.at(0));
    for (const { owner, ...limit } of person ? limitsFor(records, person, activity) : []) {
      const quota = quotaAccountOf(records, clock.now(), owner, limit);
      if (!this.#mayAsk(quota.id)) continue;
      const part = { free: Math.max(0, left(quota)), there: localCredit.available(quota.id, executor.own) };
      if (quotaGrantOf(quota, part) > 0) void this.#exclusive(quota.id, () => this.#ask(quota.id, zero));
    }
  }

  /** Its user is here. Says whether more of it may be asked for. */
  #mayAsk(id: AccountId): boolean {
    const { clock, flows, needed } = this.#parts;
    this.#seen.set(id, clock.monotonic());
    return (
      flows() &&
      needed() &&
      clock.monotonic() - (this.#gaveBack.get(id) ?? Number.NEGATIVE_INFINITY) >= pauseMs
    );
  }

  async #ask(account: AccountId, wanted: Money): Promise<void> {
    const { online, box } = this.#parts;
    await online({ name: "grant-allowance", by: { kind: "box", name: box }, box, account, wanted });
  }

  /** The copy shows it changed. */
  onAllowanceChanged(account: AccountId): void {
    if (!this.#parts.localCredit.record(account)?.recalled) return;
    this.#recalled.add(account);
    this.giveBack(account);
  }

  /** The journal grew: what was in a release that is over may be given back now. */
  onJournalWritten(): void {
    for (const account of this.#recalled) this.giveBack(account);
  }

  giveBack(account: AccountId): void {
    this.#gaveBack.set(account, this.#parts.clock.monotonic());
    void this.#exclusive(account, async () => {
      const { executor } = this.#parts;
      await executor.giveBack(account);
      // Said once: until that is booked the copy goes on showing the recall.
      if (executor.own.holdings.held(account) === 0) this.#recalled.delete(account);
    });
  }

  /**
   * Runs one act at a time for each account; a failed one is tried at the next occasion.
   * A recall that comes during an act is answered after it.
   */
  async #exclusive(account: AccountId, act: () => Promise<void>): Promise<void> {
    if (this.#busy.has(account)) return void this.#missed.add(account);
    this.#busy.add(account);
    try {
      await act();
    } catch (error) {
      this.#parts.log.info("an allowance is asked for or given back later", { error });
    } finally {
      this.#busy.delete(account);
    }
    if (this.#missed.delete(account) && this.#recalled.has(account)) this.giveBack(account);
  }

  #lookLater(): void {
    this.#parts.clock.after(lookEveryMs, () => {
      if (this.#stopped) return;
      this.returnUnneeded();
      this.#lookLater();
    });
  }

  /** Gives back allowances that are idle, recalled, of users who are unlimited by now, or of quotas that have shrunk below them. */
  returnUnneeded(): void {
    const { copy, box, localCredit, executor, clock, idleMs, flows, online } = this.#parts;
    if (!flows()) return;
    const { epoch } = epochIn(copy, box);
    for (const { value } of copy.scan(keys.allowance(box, "" as AccountId))) {
      const record = JSON.parse(value) as Allowance;
      const { account } = record;
      const since = this.#seen.get(account) ?? this.#startedAt;
      const isIdle = clock.monotonic() - since >= idleMs;
      if (record.epoch < epoch && outstanding(record) > 0) {
        void this.#exclusive(
          account,
          async () =>
            void (await online({ name: "recall-allowance", by: { kind: "box", name: box }, box, account })),
        );
      } else if (
        this.#recalled.has(account) ||
        (localCredit.available(account, executor.own) > 0 && (isIdle || this.#isNeedless(account)))
      )
        this.giveBack(account);
    }
  }

  #isNeedless(account: AccountId): boolean {
    const { copy, clock } = this.#parts;
    const records = recordsIn((key) => copy.get(key));
    const quota = isQuotaAccount(account) ? quotaAccountAt(records, clock.now(), account) : undefined;
    return quota ? left(quota) < 0 : !records.get(keys.account(account))?.limited;
  }

  stop(): void {
    this.#stopped = true;
  }
}

const recordsIn = (read: ReadText): Pick<View, "get"> => ({
  get<K extends Key>(key: K): RecordOf<K> | undefined {
    const found = read(key);
    return found && (JSON.parse(found.value) as RecordOf<K>);
  },
});

/** The credit that a user's waiting jobs need, where none is known: zero. */
export const noWaitingJobs = (): Money => zero;
