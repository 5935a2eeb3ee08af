// Works through the unread mails of a mailbox so that none holds up the others. New mails come first. A mail
// that has to wait is tried again after growing pauses, and a slow one goes on while the next ones are taken.
import type { ImapFlow } from "imapflow";
import { minuteMs } from "#domain/time-units.ts";
import { type Clock, waitAtMost } from "#runtime/clock.ts";
import { listUnread } from "./imap-connection.ts";
import { maxHeaderBytes } from "./mime-parts.ts";
import { type MailOutcome, maxMailBytes } from "./smtp-listener.ts";

export interface FetchedMail {
  /** True if the mail is too large to take. Only its start was fetched. */
  readonly isTooLarge: boolean;
  /** True if the mail has waited so long that it is better taken without proof of its sender. */
  readonly isOverdue: boolean;
}

export type FetchedMailHandler = (raw: Buffer, fetched: FetchedMail) => Promise<MailOutcome>;

type Mailbox = Pick<ImapFlow, "mailbox" | "usable" | "search" | "fetchOne" | "messageFlagsAdd">;

/** A mail that was tried and is still unread. Times are monotonic. */
interface TriedMail {
  readonly firstAt: number;
  nextAt: number;
  /** Set once the mail needs no other try, and only remains to be marked. */
  outcome?: Exclude<MailOutcome, "later">;
}

/** How long a mail is handled alone before the next one begins. Mails that are quicker keep their order. */
const headStartMs = 250;
const maxRunningMails = 50;
/** After this long a round begins no further mail, so that mails which arrived since are not starved. */
const roundMs = 20_000;
/** How long a round waits for slow mails. The next round marks those that take longer. */
const lastWaitMs = 12_000;
const longestPauseMs = 5 * minuteMs;
const overdueMs = 10 * minuteMs;

export class MailboxBacklog {
  readonly #clock: Clock;
  /** By the mail's key, which names its mailbox and its UID. */
  readonly #tried = new Map<string, TriedMail>();
  readonly #running = new Map<string, { readonly bytes: number; readonly ended: Promise<void> }>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Passes the unread mails of the open mailbox to `handle`, marks those that are finished, and returns how many
   * these are. A broken connection is thrown.
   */
  async readRound(client: Mailbox, account: string, handle: FetchedMailHandler): Promise<number> {
    const until = this.#clock.monotonic() + roundMs;
    const validity = client.mailbox ? client.mailbox.uidValidity : 0;
    const uids = await listUnread(client);
    const unread = new Map(uids.map((uid) => [`${account} ${validity} ${uid}`, String(uid)]));
    for (const key of this.#tried.keys()) if (!unread.has(key)) this.#tried.delete(key);
    let marked = 0;
    for (const [key, uid] of this.#listDue(unread)) {
      if (this.#clock.monotonic() > until) break;
      await this.#begin(client, key, uid, handle);
      marked += await this.#markFinished(client, unread);
    }
    await waitAtMost(
      this.#clock,
      lastWaitMs,
      Promise.all([...this.#running.values()].map(({ ended }) => ended)),
    );
    return marked + (await this.#markFinished(client, unread));
  }

  /** Lists the mails to try now: those never tried, then those whose pause ended first. */
  #listDue(unread: ReadonlyMap<string, string>): [key: string, uid: string][] {
    const now = this.#clock.monotonic();
    const dueAt = (key: string): number => this.#tried.get(key)?.nextAt ?? -1;
    const due = [...unread]
      .filter(([key]) => dueAt(key) <= now && !this.#running.has(key) && !this.#tried.get(key)?.outcome)
      .sort(([a], [b]) => dueAt(a) - dueAt(b));
    // In a flood of mail, take the newest ones early as well, because their senders may be at a printer.
    const fresh = due.filter(([key]) => !this.#tried.has(key)).length;
    const newest =
      fresh > maxRunningMails ? due.splice(fresh - maxRunningMails / 2, maxRunningMails / 2) : [];
    return [...newest, ...due];
  }

  async #begin(client: Mailbox, key: string, uid: string, handle: FetchedMailHandler): Promise<void> {
    const now = this.#clock.monotonic();
    const firstAt = this.#tried.get(key)?.firstAt ?? now;
    // Record the attempt first, so that a mail at which the connection breaks is not first in the next round.
    const tried: TriedMail = { firstAt, nextAt: now + Math.min(longestPauseMs, (now - firstAt) / 2) };
    this.#tried.set(key, tried);
    const fetched = await this.#fetch(client, uid).catch((error: unknown) => {
      if (!client.usable) throw error;
    });
    if (!fetched) return;
    const { raw, isTooLarge } = fetched;
    const ended = handle(raw, { isTooLarge, isOverdue: now - firstAt >= overdueMs })
      .catch(() => "later" as const)
      .then((outcome) => {
        if (outcome !== "later") tried.outcome = outcome;
        this.#running.delete(key);
      });
    this.#running.set(key, { bytes: raw.length, ended });
    await waitAtMost(this.#clock, headStartMs, ended);
  }

  /** Returns undefined if the server does not hand the mail out, or if there is no room for it now. */
  async #fetch(client: Mailbox, uid: string): Promise<{ raw: Buffer; isTooLarge: boolean } | undefined> {
    const { size = 0 } = (await client.fetchOne(uid, { size: true }, { uid: true })) || {};
    // A server may estimate the size, so ask for no more than one byte beyond the limit.
    const maxLength = size > maxMailBytes ? maxHeaderBytes : maxMailBytes + 1;
    if (!(await this.#waitForRoom(Math.min(size, maxLength)))) return undefined;
    const { source } = (await client.fetchOne(uid, { source: { start: 0, maxLength } }, { uid: true })) || {};
    return source && { raw: source, isTooLarge: Math.max(size, source.length) > maxMailBytes };
  }

  /** The mails that are handled at one time take no more memory than the largest mail does. */
  async #waitForRoom(bytes: number): Promise<boolean> {
    for (;;) {
      const running = [...this.#running.values()];
      const total = running.reduce((sum, mail) => sum + mail.bytes, bytes);
      if (running.length < maxRunningMails && total <= maxMailBytes) return true;
      if (!(await waitAtMost(this.#clock, lastWaitMs, Promise.race(running.map(({ ended }) => ended)))))
        return false;
    }
  }

  async #markFinished(client: Mailbox, unread: ReadonlyMap<string, string>): Promise<number> {
    let marked = 0;
    for (const [key, { outcome }] of this.#tried) {
      const uid = unread.get(key);
      if (!outcome || uid === undefined) continue;
      const flags = outcome === "done" ? ["\\Seen"] : ["\\Seen", "\\Flagged"];
      // A mail that cannot be marked stays recorded as finished, and is not fetched again.
      if (!(await client.messageFlagsAdd(uid, flags, { uid: true }))) break;
      this.#tried.delete(key);
      marked++;
    }
    return marked;
  }
}
