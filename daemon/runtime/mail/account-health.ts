// Remembers how the last use of a mail account went. A result holds only while the account's settings stay.
import { minuteMs } from "#domain/time-units.ts";
import type { Clock } from "../clock.ts";
import type { MailAccount } from "./mail-accounts.ts";
import { type MailFailure, mayPass } from "./mail-failure.ts";

export interface AccountState {
  /** Why the last use failed. */
  readonly failure?: MailFailure;
  /** True if the failure needs an administrator: it cannot pass by itself, or has lasted. */
  readonly isLasting: boolean;
  /** The time since the last use; absent if there was none. */
  readonly idleMs?: number;
}

const lastingMs = 5 * minuteMs;
/** Some servers limit the mails of an hour. */
const lastingBusyMs = 75 * minuteMs;

interface LastUse {
  readonly settings: string;
  readonly failure: MailFailure | undefined;
  /** When the account was last used, and when the present run of failures began, in monotonic time. */
  readonly at: number;
  readonly since: number;
}

export class AccountHealth {
  readonly #clock: Pick<Clock, "monotonic">;
  #last: LastUse | undefined;

  constructor(clock: Pick<Clock, "monotonic">) {
    this.#clock = clock;
  }

  record(account: MailAccount, failure: MailFailure | undefined): void {
    const at = this.#clock.monotonic();
    const before = this.#lastUseOf(account);
    this.#last = {
      settings: JSON.stringify(account),
      failure,
      at,
      since: before?.failure ? before.since : at,
    };
  }

  stateOf(account: MailAccount): AccountState {
    const last = this.#lastUseOf(account);
    if (!last) return { isLasting: false };
    const { failure, at, since } = last;
    const idleMs = this.#clock.monotonic() - at;
    const toleratedMs = failure?.problem === "busy" ? lastingBusyMs : lastingMs;
    return failure
      ? { failure, idleMs, isLasting: !mayPass(failure) || at - since >= toleratedMs }
      : { idleMs, isLasting: false };
  }

  #lastUseOf(account: MailAccount): LastUse | undefined {
    return this.#last?.settings === JSON.stringify(account) ? this.#last : undefined;
  }
}
