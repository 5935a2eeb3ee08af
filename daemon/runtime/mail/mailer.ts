// Mail on its way: kept on disk until the mail server has it, tried again, and listed where it could not be delivered.
import { mkdir, readdir, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import type { Config } from "../../../config/index.ts";
import type { Clock } from "../clock.ts";
import { replaceFile } from "../files.ts";
import type { Log } from "../log.ts";
import { type Random, uuidv7 } from "../random.ts";
import { every, type ScheduledTask } from "../schedule.ts";
import type { Sealing } from "../sealing.ts";
import { MailServers, type ServerNumber } from "./servers.ts";
import type { Mail, MailFailure } from "./smtp.ts";
import { minuteMs } from "../../domain/time-units.ts";

interface MailerParts {
  /** Folder of its own, below the data. */
  readonly directory: string;
  /** Settings, read at each use. */
  readonly config: Pick<Config, "mail">;
  /** Mails name documents and people, and wait for days. */
  readonly secrets: Sealing;
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
}

/** A mail that is not delivered yet. */
export interface PendingMail {
  readonly id: string;
  readonly mail: Mail;
  /** ms since 1970. */
  readonly at: number;
  readonly tries: number;
  readonly nextAt: number;
  /** The last try. */
  readonly failure?: MailFailure;
  /** Given up at this time. */
  readonly failedAt?: number;
}

/** Pauses between tries: two days in all, the time in which a mail server that broke on a Friday is mended. */
const pausesMs = [1, 5, 15, 60, 240, 480, 960, 1200].map((minutes) => minutes * minuteMs);
const lookEveryMs = 30_000;
const listedMs = 7 * 24 * 60 * minuteMs;
/** Mails on disk: a loop that sends without end stops here. */
const mostMails = 5_000;

export class Mailer {
  readonly #parts: MailerParts;
  readonly #mails = new Map<string, PendingMail>();
  readonly #task: ScheduledTask;
  readonly #ready: Promise<void>;
  readonly #servers: MailServers;

  constructor(parts: MailerParts) {
    this.#parts = parts;
    this.#servers = new MailServers(parts.config, parts.clock);
    this.#ready = this.#read();
    this.#task = every(lookEveryMs, "send mail", () => this.#sendDue(), parts);
    void this.#ready.then(() => this.#task.runNow());
  }

  /** Says whether the settings name a mail server and a sender. */
  get isSetUp(): boolean {
    return this.#servers.list().length > 0;
  }

  /** Mail servers of the settings, with the last failure of each. */
  servers(): ReturnType<MailServers["list"]> {
    return this.#servers.list();
  }

  /** Resolves once the mail is on disk. false: too many wait already. `id`: the same for a mail that is perhaps sent a second time. */
  async send(mail: Mail, id?: string): Promise<boolean> {
    await this.#ready;
    if (this.#mails.size >= mostMails) return false;
    const { clock, random } = this.#parts;
    const at = clock.now();
    await this.#keep({ id: id ?? uuidv7(at, random), mail, at, tries: 0, nextAt: at });
    void this.#task.runNow();
    return true;
  }

  /** Delivers now, without the queue: for the buttons that try the settings. `only`: through this server. */
  attempt(mail: Mail, only?: ServerNumber): Promise<MailFailure | undefined> {
    const { clock, random } = this.#parts;
    return this.#servers.deliver(mail, uuidv7(clock.now(), random), only);
  }

  /** Oldest first; those that were given up stay for a week. */
  pending(): readonly PendingMail[] {
    return [...this.#mails.values()];
  }

  /** Tries everything again that is not delivered. */
  async retry(): Promise<void> {
    await this.#ready;
    for (const { failedAt: _, ...mail } of this.pending())
      await this.#keep({ ...mail, tries: 0, nextAt: this.#parts.clock.now() });
    void this.#task.runNow();
  }

  async close(): Promise<void> {
    await this.#ready;
    await this.#task.stop();
  }

  async #sendDue(): Promise<void> {
    await this.#ready;
    // Mails that arrive during this loop are due, too.
    for (let due = this.#due(); due; due = this.#due()) await this.#try(due);
  }

  #due(): PendingMail | undefined {
    const now = this.#parts.clock.now();
    for (const { id, failedAt } of this.pending())
      if (failedAt !== undefined && Math.abs(now - failedAt) >= listedMs) void this.#forget(id);
    return this.pending().find(({ nextAt, failedAt }) => failedAt === undefined && nextAt <= now);
  }

  async #try(pending: PendingMail): Promise<void> {
    const { clock, log } = this.#parts;
    const failure = await this.#servers.deliver(pending.mail, pending.id);
    if (!failure) return this.#forget(pending.id);
    const pause = pausesMs[pending.tries];
    const isOver = failure.isFinal || pause === undefined;
    const now = clock.now();
    log.warn("a mail was not delivered", { mail: pending.id, problem: failure.problem, isOver });
    await this.#keep({
      ...pending,
      failure,
      tries: pending.tries + 1,
      nextAt: now + (pause ?? 0),
      ...(isOver ? { failedAt: now } : {}),
    });
  }

  async #keep(mail: PendingMail): Promise<void> {
    await mkdir(this.#parts.directory, { recursive: true, mode: 0o700 });
    await replaceFile(this.#file(mail.id), this.#parts.secrets.seal(JSON.stringify(mail)));
    this.#mails.set(mail.id, mail);
  }

  async #forget(id: string): Promise<void> {
    this.#mails.delete(id);
    await rm(this.#file(id), { force: true });
  }

  #file = (id: string): string => join(this.#parts.directory, `${id}.json`);

  /** A file that a crash or a disk spoilt is left aside. */
  async #read(): Promise<void> {
    const { directory, secrets, log } = this.#parts;
    try {
      // A box that never sent one has no folder for them.
      for (const name of (await readdir(directory).catch(() => []))
        .filter((each) => each.endsWith(".json"))
        .toSorted()) {
        const text = await readFile(join(directory, name), "utf8");
        try {
          // Earlier versions wrote them in clear.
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
