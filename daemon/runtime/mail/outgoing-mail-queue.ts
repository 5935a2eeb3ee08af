// The outgoing mail queue. Mail is kept on disk until a mail server accepts it, retried on failure, and
// listed if it cannot be delivered.
import { mkdir, readdir, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { minuteMs } from "../../domain/time-units.ts";
import type { Clock } from "../clock.ts";
import { replaceFile } from "../files.ts";
import type { Log } from "../log.ts";
import { runEvery, type ScheduledTask } from "../periodic-tasks.ts";
import { type Random, uuidv7 } from "../random.ts";
import { createSerialQueue } from "../serial-queue.ts";
import type { Sealing } from "../text-encryption.ts";
import type { ServerNumber } from "./mail-accounts.ts";
import { isAboutConnection, type MailFailure } from "./mail-failure.ts";
import { MailServers, type ServerParts } from "./servers.ts";
import type { Mail } from "./smtp.ts";

interface MailerParts extends ServerParts {
  /** The queue's own folder inside the data directory. */
  readonly directory: string;
  /** Encrypts queued mail, which names documents and people and may stay on disk for days. */
  readonly secrets: Sealing;
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
}

/** A mail that is not delivered yet. */
export interface PendingMail {
  readonly id: string;
  readonly mail: Mail;
  /** When the mail was queued, in ms since 1970. */
  readonly at: number;
  readonly tries: number;
  readonly nextAt: number;
  /** Why the last attempt failed. */
  readonly failure?: MailFailure;
  /** True once the mail was tried ahead of its time, because a mail server worked again. */
  readonly isHastened?: boolean;
  /** When delivery was given up. */
  readonly failedAt?: number;
}

/** Retry delays. They total two days, so that mail survives a mail server outage over a weekend. */
const retryDelaysMs = [1, 5, 15, 60, 240, 480, 960, 1200].map((minutes) => minutes * minuteMs);
const pollIntervalMs = 30_000;
const keepFailedMs = 7 * 24 * 60 * minuteMs;
/** The queue's size limit, which stops a runaway sender from filling the disk. */
export const maxQueuedMails = 5_000;

export class Mailer {
  readonly #parts: MailerParts;
  readonly #mails = new Map<string, PendingMail>();
  readonly #task: ScheduledTask;
  readonly #ready: Promise<void>;
  readonly #servers: MailServers;
  readonly #inTurn = createSerialQueue();
  #turnedAway = { count: 0, lastAt: 0 };

  constructor(parts: MailerParts) {
    this.#parts = parts;
    this.#servers = new MailServers(parts);
    this.#ready = this.#read();
    this.#task = runEvery(pollIntervalMs, "send mail", () => this.#sendDue(), parts);
    void this.#ready.then(() => this.#task.runNow());
  }

  /** Says whether the settings name a mail server and a sender. */
  get isSetUp(): boolean {
    return this.#servers.list().length > 0;
  }

  /** Says whether the queue takes no more mail. What can wait elsewhere should wait there. */
  get isFull(): boolean {
    return this.#mails.size >= maxQueuedMails;
  }

  /** How many mails the full queue has turned away. The count ends a week after the last, or with a restart. */
  get turnedAway(): number {
    const { count, lastAt } = this.#turnedAway;
    return this.#parts.clock.now() - lastAt < keepFailedMs ? count : 0;
  }

  /** Mail servers of the settings, with the last failure of each. */
  servers(): ReturnType<MailServers["list"]> {
    return this.#servers.list();
  }

  /**
   * Queues a mail and resolves once it is on disk. Returns false if the queue is full. Pass the same `id` if
   * the same mail may be sent twice.
   */
  async send(mail: Mail, id?: string): Promise<boolean> {
    await this.#ready;
    const { clock, random } = this.#parts;
    const at = clock.now();
    if (this.isFull) {
      this.#turnedAway = { count: this.turnedAway + 1, lastAt: at };
      return false;
    }
    await this.#save({ id: id ?? uuidv7(at, random), mail, at, tries: 0, nextAt: at });
    void this.#task.runNow();
    return true;
  }

  /**
   * Sends a mail immediately, bypassing the queue, for the test buttons in the settings. `only` restricts it
   * to one server.
   */
  attempt(mail: Mail, only?: ServerNumber): Promise<MailFailure | undefined> {
    const { clock, random } = this.#parts;
    return this.#servers.deliver(mail, uuidv7(clock.now(), random), only);
  }

  /** Undelivered mail, oldest first. Mail that was given up on stays listed for a week. */
  pending(): readonly PendingMail[] {
    return [...this.#mails.values()];
  }

  /** Retries undelivered mail now: all of it, or what is not given up yet. */
  async retry(which: "all" | "waiting" = "all"): Promise<void> {
    await this.#ready;
    const nextAt = this.#parts.clock.now();
    for (const { id, failedAt } of this.pending())
      if (which === "all" || failedAt === undefined)
        await this.#change(id, ({ failedAt: _, isHastened: __, ...mail }) => ({ ...mail, tries: 0, nextAt }));
    void this.#task.runNow();
  }

  /** Replaces each undelivered mail by what `edit` returns; undefined deletes it. */
  async amend(edit: (pending: PendingMail) => Mail | undefined): Promise<void> {
    await this.#ready;
    for (const { id } of this.pending()) {
      await this.#change(id, (pending) => {
        const mail = edit(pending);
        return mail === pending.mail ? pending : mail && { ...pending, mail };
      });
      await setImmediate();
    }
  }

  async close(): Promise<void> {
    await this.#ready;
    await this.#task.stop();
  }

  async #sendDue(): Promise<void> {
    await this.#ready;
    await this.#servers.recheck();
    await this.#hastenWaiting();
    // Mail queued during this loop is sent too.
    for (let due = this.#nextDue(); due; due = this.#nextDue()) await this.#attemptDelivery(due);
  }

  /**
   * Makes the mails due that wait for a connection, if a server works again. This happens once for a mail, or
   * one that itself breaks the connection would use up its tries within minutes.
   */
  async #hastenWaiting(): Promise<void> {
    if (!this.servers().some(({ failure, idleMs }) => !failure && idleMs !== undefined)) return;
    const nextAt = this.#parts.clock.now();
    for (const { id, failure, failedAt, isHastened } of this.pending())
      if (failure && isAboutConnection(failure) && failedAt === undefined && !isHastened)
        await this.#change(id, (mail) => ({ ...mail, nextAt, isHastened: true }));
  }

  #nextDue(): PendingMail | undefined {
    const now = this.#parts.clock.now();
    for (const { id, failedAt } of this.pending())
      if (failedAt !== undefined && Math.abs(now - failedAt) >= keepFailedMs) void this.#remove(id);
    return this.pending().find(({ nextAt, failedAt }) => failedAt === undefined && nextAt <= now);
  }

  async #attemptDelivery(pending: PendingMail): Promise<void> {
    const { clock, log } = this.#parts;
    const failure = await this.#servers.deliver(pending.mail, pending.id);
    if (!failure) return this.#change(pending.id, () => undefined);
    const pause = retryDelaysMs[pending.tries];
    const isOver = failure.isFinal || pause === undefined;
    const now = clock.now();
    log.warn("a mail was not delivered", { mail: pending.id, problem: failure.problem, isOver });
    await this.#change(pending.id, (current) => ({
      ...current,
      failure,
      tries: pending.tries + 1,
      nextAt: now + (pause ?? 0),
      ...(isOver ? { failedAt: now } : {}),
    }));
  }

  /**
   * Changes or deletes a mail that is still queued. Changes run one at a time, so that a failed delivery cannot
   * write back what was erased meanwhile.
   */
  #change(id: string, change: (pending: PendingMail) => PendingMail | undefined): Promise<void> {
    return this.#inTurn(async () => {
      const before = this.#mails.get(id);
      const after = before && change(before);
      if (after !== before) await (after ? this.#save(after) : this.#remove(id));
    });
  }

  async #save(mail: PendingMail): Promise<void> {
    await mkdir(this.#parts.directory, { recursive: true, mode: 0o700 });
    await replaceFile(this.#file(mail.id), this.#parts.secrets.seal(JSON.stringify(mail)));
    this.#mails.set(mail.id, mail);
  }

  async #remove(id: string): Promise<void> {
    this.#mails.delete(id);
    await rm(this.#file(id), { force: true });
  }

  #file = (id: string): string => join(this.#parts.directory, `${id}.json`);

  /** Loads the queue from disk, skipping damaged files. */
  async #read(): Promise<void> {
    const { directory, secrets, log } = this.#parts;
    try {
      // The folder does not exist until the first mail is queued.
      for (const name of (await readdir(directory).catch(() => []))
        .filter((each) => each.endsWith(".json"))
        .toSorted()) {
        const text = await readFile(join(directory, name), "utf8");
        try {
          // Earlier versions stored mail unencrypted.
          const mail = JSON.parse(text.startsWith("{") ? text : (secrets.unseal(text) ?? "")) as PendingMail;
          this.#mails.set(mail.id, mail);
        } catch (error) {
          log.error("a mail cannot be read", { file: name, error });
        }
      }
    } catch (error) {
      log.error("the mails cannot be read", { error });
    }
  }
}
