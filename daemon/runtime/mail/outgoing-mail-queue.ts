// The outgoing mail queue. Mail is kept on disk until a mail server accepts it, sent at that server's pace,
// and listed if it cannot be delivered.
import { mkdir, readdir, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { z } from "zod";
import type { UserId } from "#domain/ids.ts";
import { minuteMs } from "#domain/time-units.ts";
import type { Clock } from "../clock.ts";
import type { TextCipher } from "../crypto/text-encryption.ts";
import { yieldToEventLoop } from "../event-loop.ts";
import { replaceFile } from "../files.ts";
import { parseJsonFile, readJsonFile, storedObject } from "../formats/json-file.ts";
import type { Log } from "../logs/log.ts";
import { runEvery, type ScheduledTask } from "../periodic-tasks.ts";
import { type Random, uuidv7 } from "../random.ts";
import { createSerialQueue } from "../serial-queue.ts";
import type { ServerNumber } from "./mail-accounts.ts";
import type { MailFailure } from "./mail-failure.ts";
import {
  applyFailure,
  chooseProbe,
  findReasonToGiveUp,
  hasteOf,
  isExcused,
  isRefusedInDoubt,
  type PendingMail,
  type QueueOptions,
  rankOf,
  readdress,
} from "./pending-mail.ts";
import { MailServers, type ServerParts } from "./servers.ts";
import type { Mail } from "./smtp.ts";

interface MailerParts extends ServerParts {
  /** The queue's own folder inside the data directory. */
  readonly directory: string;
  /** Encrypts queued mail, which names documents and people and may stay on disk for days. */
  readonly secrets: TextCipher;
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
  /** Returns the address of a user who has not left. */
  readonly addressOf?: (user: UserId) => string | undefined;
}

/** How many mails wait, and for how long. Times are in ms since 1970. */
export interface QueueOutlook {
  readonly waiting: number;
  /** About when they will have left, but for those that were put off one by one. Absent if that is not known. */
  readonly doneAt?: number;
  /** Why no server takes mail, and when one is asked again. */
  readonly pause?: { readonly failure: MailFailure; readonly until: number };
}

/** A mail that seems to cause the server's refusals lets the others go first for this long. */
const standBackMs = 15 * minuteMs;
const pollIntervalMs = 30_000;
const keepFailedMs = 7 * 24 * 60 * minuteMs;
/** The queue's size limit, which stops a runaway sender from filling the disk. */
export const maxQueuedMails = 5_000;
const turnedAwayFile = "turned-away";
const turnedAwayCount = z.object({ count: z.number(), lastAt: z.number() });
const mailFile = storedObject<PendingMail>({ id: z.string(), mail: z.object(), nextAt: z.number() });

export class Mailer {
  readonly #parts: MailerParts;
  readonly #mails = new Map<string, PendingMail>();
  readonly #task: ScheduledTask;
  readonly #ready: Promise<void>;
  readonly #servers: MailServers;
  readonly #enqueue = createSerialQueue();
  #turnedAway = { count: 0, lastAt: 0 };
  #refusalsInRow = 0;
  /** The mails that were given up since a server last accepted one. */
  #givenUpInRow: string[] = [];
  #wasLastDelivered = false;
  #cancelWakeUp: (() => void) | undefined;
  #isClosed = false;

  constructor(parts: MailerParts) {
    this.#parts = parts;
    this.#servers = new MailServers(parts);
    this.#ready = this.#read();
    this.#task = runEvery(pollIntervalMs, "send mail", () => this.#sendUntilWait(), parts);
    void this.#ready.then(() => this.sendDue());
  }

  /** Says whether the settings name a mail server and a sender. */
  get isSetUp(): boolean {
    return this.#servers.list().length > 0;
  }

  /** Says whether the queue takes no more mail. What can wait elsewhere should wait there. */
  get isFull(): boolean {
    return this.#listWaiting().length >= maxQueuedMails;
  }

  /** How many mails the full queue has turned away. The count ends a week after the last. */
  get turnedAway(): number {
    const { count, lastAt } = this.#turnedAway;
    return this.#parts.clock.now() - lastAt < keepFailedMs ? count : 0;
  }

  /** Mail servers of the settings, with the last failure of each. */
  servers(): ReturnType<MailServers["list"]> {
    return this.#servers.list();
  }

  /** Queues a mail and resolves once it is on disk. Returns false if the queue is full. */
  async send(mail: Mail, { user, ...options }: QueueOptions = {}): Promise<boolean> {
    await this.#ready;
    const { clock, random, directory, addressOf } = this.#parts;
    const at = clock.now();
    if (this.isFull) {
      this.#turnedAway = { count: this.turnedAway + 1, lastAt: at };
      await this.#enqueue(() =>
        replaceFile(join(directory, turnedAwayFile), JSON.stringify(this.#turnedAway)),
      );
      return false;
    }
    const displaced =
      this.#mails.size >= maxQueuedMails && this.pending().find(({ failedAt }) => failedAt !== undefined);
    if (displaced) await this.#remove(displaced.id);
    // A mail to another address than the user's own, such as an answer to an alias, stays as it is.
    const isOwn = user !== undefined && addressOf?.(user)?.toLowerCase() === mail.to.toLowerCase();
    await this.#save({
      id: uuidv7(at, random),
      ...options,
      ...(isOwn && { user }),
      mail,
      at,
      tries: 0,
      nextAt: at,
    });
    void this.sendDue();
    return true;
  }

  /**
   * Sends an awaited mail that the caller stores and retries itself. It shares the queue's connection, and
   * may fail without an attempt while the queue is paused.
   */
  async sendUnstored(
    mail: Mail,
    { id, tries }: Pick<PendingMail, "id" | "tries">,
  ): Promise<MailFailure | undefined> {
    const failure = await this.#servers.deliver(mail, id, hasteOf({ priority: "awaited", tries }));
    if (failure) return this.#afterRefusal(failure);
    await this.#afterAcceptance(isRefusedInDoubt);
    void this.sendDue();
    return undefined;
  }

  /**
   * Sends the mail of a test button, with a new sign-in. If it is accepted, all waiting mail is tried. `only`
   * restricts it to one server.
   */
  async attempt(mail: Mail, only?: ServerNumber): Promise<MailFailure | undefined> {
    const { clock, random } = this.#parts;
    const failure = await this.#servers.deliverTrial(mail, uuidv7(clock.now(), random), only);
    if (failure) return this.#afterRefusal(failure);
    await this.#afterAcceptance(() => true);
    void this.sendDue();
    return undefined;
  }

  /** Sends what may leave now, and resolves when the rest has to wait. */
  sendDue(): Promise<void> {
    return this.#task.runNow();
  }

  outlook(): QueueOutlook {
    const now = this.#parts.clock.now();
    const waiting = this.#listWaiting();
    const failure = waiting.length > 0 ? this.#servers.refusal : undefined;
    const due = (failure ? waiting : this.#listDue()).length;
    const leftMs = due > 0 ? this.#servers.estimateMs(due) : undefined;
    const firstDueAt = Math.max(now, Math.min(...waiting.map(({ nextAt }) => nextAt)));
    return {
      waiting: waiting.length,
      ...(leftMs !== undefined && { doneAt: Math.ceil((firstDueAt + leftMs) / minuteMs) * minuteMs }),
      ...(failure && { pause: { failure, until: Math.max(firstDueAt, now + this.#servers.waitMs("none")) } }),
    };
  }

  /** Undelivered mail, oldest first. Mail that was given up on stays listed for a week. */
  pending(): readonly PendingMail[] {
    return [...this.#mails.values()];
  }

  /** Retries undelivered mail now: all of it, or what is not given up yet. */
  async retry(which: "all" | "waiting" = "all"): Promise<void> {
    await this.#ready;
    const nextAt = this.#parts.clock.now();
    for (const { id, failedAt, tries } of this.pending())
      if (failedAt === undefined ? tries > 0 : which === "all")
        await this.#change(id, ({ failedAt: _, excusedTries: __, ...mail }) => ({
          ...mail,
          tries: 0,
          nextAt,
        }));
    this.#servers.resume();
    void this.sendDue();
  }

  /** Brings undelivered mails in line with the addresses that their users have now. */
  async followAddresses(mails?: readonly PendingMail[]): Promise<void> {
    await this.#ready;
    const { addressOf, clock } = this.#parts;
    for (const { id, user } of mails ?? this.pending())
      if (user) await this.#change(id, (pending) => readdress(pending, addressOf?.(user), clock.now()));
  }

  /** Deletes the undelivered mails of a topic. */
  async withdraw(topic: string): Promise<void> {
    await this.#ready;
    for (const pending of this.pending())
      if (pending.topic === topic) await this.#change(pending.id, () => undefined);
  }

  /** Replaces each undelivered mail by what `edit` returns; undefined deletes it. */
  async amend(edit: (pending: PendingMail) => Mail | undefined): Promise<void> {
    await this.#ready;
    for (const { id } of this.pending()) {
      await this.#change(id, (pending) => {
        const mail = edit(pending);
        return mail === pending.mail ? pending : mail && { ...pending, mail };
      });
      await yieldToEventLoop();
    }
  }

  async close(): Promise<void> {
    await this.#ready;
    this.#isClosed = true;
    await Promise.all([this.#task.stop(), this.#servers.close()]);
    this.#cancelWakeUp?.();
  }

  async #sendUntilWait(): Promise<void> {
    await this.followAddresses();
    this.#cancelWakeUp?.();
    // Mail that is due shows by itself whether a server is repaired.
    if (this.#listDue().length === 0) await this.#servers.recheck();
    // Mail queued during this loop is sent too.
    while (!this.#isClosed) {
      await this.#dropOld();
      const next = this.#chooseNext();
      if (!next) return;
      const waitMs = this.#servers.waitMs(hasteOf(next));
      if (waitMs > 0) {
        this.#cancelWakeUp = this.#parts.clock.after(waitMs, () => void this.sendDue());
        return;
      }
      await this.followAddresses([next]);
      if (this.#mails.get(next.id) === next) await this.#attemptDelivery(next);
    }
  }

  #listWaiting(): PendingMail[] {
    return this.pending().filter(({ failedAt }) => failedAt === undefined);
  }

  /** A mail that was never put off is due even if the clock was set back. */
  #listDue(): PendingMail[] {
    const now = this.#parts.clock.now();
    return this.#listWaiting().filter(({ at, nextAt }) => nextAt <= Math.max(at, now));
  }

  #chooseNext(): PendingMail | undefined {
    const due = this.#listDue().sort(
      (a, b) =>
        Number(a.goesLast ?? false) - Number(b.goesLast ?? false) || rankOf(a) - rankOf(b) || a.at - b.at,
    );
    const { refusal } = this.#servers;
    if (!refusal) return due[0];
    const awaited = due.find((pending) => hasteOf(pending) === "cuts-pause");
    if (refusal.pausesQueue) return awaited ?? chooseProbe(this.#listWaiting(), due);
    // Every third attempt uses another mail, in case the head of the queue is itself what the server refuses.
    if (this.#refusalsInRow % 3 === 2) due.sort((a, b) => a.tries - b.tries);
    return awaited ?? due[0];
  }

  async #dropOld(): Promise<void> {
    const now = this.#parts.clock.now();
    const { refusal } = this.#servers;
    for (const pending of this.pending()) {
      const { id, failedAt, forgetAt } = pending;
      if (forgetAt !== undefined && now >= forgetAt) await this.#change(id, () => undefined);
      const failure = failedAt === undefined && findReasonToGiveUp(pending, refusal, now);
      if (failure) await this.#change(id, (current) => ({ ...current, failure, failedAt: now }));
      if (failedAt !== undefined && Math.abs(now - failedAt) >= keepFailedMs) await this.#remove(id);
    }
  }

  async #attemptDelivery(pending: PendingMail): Promise<void> {
    const { clock, log } = this.#parts;
    const { id, mail, excusedTries = 0 } = pending;
    const failure = await this.#servers.deliver(mail, id, hasteOf(pending));
    this.#refusalsInRow = failure && isExcused(failure) ? this.#refusalsInRow + 1 : 0;
    const followsDelivery = this.#wasLastDelivered;
    this.#wasLastDelivered = !failure;
    if (!failure) {
      await this.#change(id, () => undefined);
      return this.#afterAcceptance(isRefusedInDoubt);
    }
    if (failure.isFinal) this.#givenUpInRow.push(id);
    await this.#afterRefusal(failure);
    const isSuspect = isExcused(failure) && !failure.pausesQueue && excusedTries > 1 && followsDelivery;
    // A refusal of the former address says nothing about one that was entered during the attempt.
    if (this.#mails.get(id)?.mail.to !== mail.to) return;
    await this.#change(id, (current) => ({
      ...applyFailure(current, failure, clock.now()),
      ...(isSuspect && { nextAt: clock.now() + standBackMs, goesLast: failure.problem !== "busy" }),
    }));
    const isOver = this.#mails.get(id)?.failedAt !== undefined;
    log.warn("a mail was not delivered", { mail: id, problem: failure.problem, isOver });
  }

  /** If a server now refuses all mail, it may have refused the last addresses for the same reason. */
  async #afterRefusal(failure: MailFailure): Promise<MailFailure> {
    for (const id of failure.pausesQueue ? this.#givenUpInRow.splice(0) : [])
      await this.#change(id, ({ failedAt: _, ...given }) =>
        applyFailure(given, { ...failure, told: given.failure?.told ?? "" }, this.#parts.clock.now()),
      );
    return failure;
  }

  /** A server has accepted a mail, so the chosen ones need not wait for their next attempt. */
  async #afterAcceptance(isChosen: (pending: PendingMail) => boolean): Promise<void> {
    const now = this.#parts.clock.now();
    this.#givenUpInRow = [];
    for (const pending of this.#listWaiting())
      if (pending.nextAt > now && isChosen(pending))
        await this.#change(pending.id, (current) => ({ ...current, nextAt: now }));
  }

  /**
   * Changes or deletes a mail that is still queued. Changes run one at a time, so that a failed delivery cannot
   * write back what was erased meanwhile.
   */
  #change(id: string, change: (pending: PendingMail) => PendingMail | undefined): Promise<void> {
    return this.#enqueue(async () => {
      const before = this.#mails.get(id);
      const after = before && change(before);
      if (after !== before) await (after ? this.#save(after) : this.#remove(id));
    });
  }

  async #save(mail: PendingMail): Promise<void> {
    await mkdir(this.#parts.directory, { recursive: true, mode: 0o700 });
    await replaceFile(this.#file(mail.id), this.#parts.secrets.encrypt(JSON.stringify(mail)));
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
          const plain = text.startsWith("{") ? text : (secrets.decrypt(text) ?? "");
          const mail = parseJsonFile(name, plain, mailFile, "It is not sent");
          this.#mails.set(mail.id, mail);
        } catch (error) {
          log.error("a mail cannot be read", { file: name, error });
        }
      }
      const doubt = this.#listWaiting().find(({ failure }) => failure?.pausesQueue)?.failure;
      if (doubt) this.#servers.restoreDoubt(doubt);
      this.#turnedAway =
        (await readJsonFile(join(directory, turnedAwayFile), turnedAwayCount)) ?? this.#turnedAway;
    } catch (error) {
      log.error("the mails cannot be read", { error });
    }
  }
}
