// The mailbox of the settings, from which documents are fetched. It remembers whether it could be read.
import type { ImapFlow } from "imapflow";
import type { Clock } from "#runtime/clock.ts";
import type { Log } from "#runtime/logs/log.ts";
import { AccountHealth, type AccountState } from "../account-health.ts";
import { findMailbox, type MailAccount, type MailConfig, type MailTokens } from "../mail-accounts.ts";
import { MailError, type MailFailure } from "../mail-failure.ts";
import { withInbox } from "./imap-connection.ts";

interface MailboxParts {
  /** Settings, read at each use. */
  readonly config: MailConfig;
  /** True at a box that lacks the secret of the mailbox, because the main boxes read it. */
  readonly isReadElsewhere?: () => boolean;
  readonly tokens: MailTokens;
  readonly clock: Pick<Clock, "monotonic">;
  readonly log: Pick<Log, "warn">;
}

type MailboxState = AccountState & {
  readonly server: string;
  readonly user: string;
  readonly isReadElsewhere?: true;
};

export class WatchedMailbox {
  readonly #parts: MailboxParts;
  readonly #health: AccountHealth;
  /** Reads are numbered, so that a slow one does not hide the result of one that began later. */
  #lastBegun = 0;
  #lastRecorded = 0;

  constructor(parts: MailboxParts) {
    this.#parts = parts;
    this.#health = new AccountHealth(parts.clock);
  }

  /** Returns undefined if the settings name no mailbox. */
  state(): MailboxState | undefined {
    const account = findMailbox(this.#parts.config);
    if (!account) return undefined;
    const state = { server: account.server, user: account.user, ...this.#health.stateOf(account) };
    return this.#parts.isReadElsewhere?.() ? { ...state, isReadElsewhere: true } : state;
  }

  /** Runs `work` on the inbox. Returns its result, or why the mailbox could not be read. */
  async read<T>(
    work: (client: ImapFlow) => Promise<T>,
  ): Promise<{ readonly value: T } | { readonly failure: MailFailure }> {
    const { config, tokens } = this.#parts;
    const account = findMailbox(config);
    if (!account) return { failure: { problem: "not-set-up", told: "", isFinal: false } };
    if (this.#parts.isReadElsewhere?.())
      return { failure: { problem: "read-elsewhere", told: "", isFinal: false } };
    const number = ++this.#lastBegun;
    try {
      const value = await withInbox(account, tokens, work);
      this.#record(number, account, undefined);
      return { value };
    } catch (error) {
      if (!(error instanceof MailError)) throw error;
      this.#record(number, account, error.failure);
      return { failure: error.failure };
    }
  }

  #record(number: number, account: MailAccount, failure: MailFailure | undefined): void {
    if (number < this.#lastRecorded) return;
    this.#lastRecorded = number;
    if (failure && failure.problem !== this.#health.stateOf(account).failure?.problem)
      this.#parts.log.warn("the mailbox for documents cannot be read", { ...failure });
    this.#health.record(account, failure);
  }
}
