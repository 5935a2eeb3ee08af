// Sets the initial PINs from imported user lists. Hashing a PIN takes 200 ms, so the PINs wait in an
// encrypted form in a file and are set one by one in the background.
import { createHash } from "node:crypto";
import { appendFile, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import type { Accounting } from "../../accounting.ts";
import { defined } from "../../domain/defined.ts";
import type { UserId } from "../../domain/ids.ts";
import type { Actor } from "../../domain/ledger.ts";
import { isRefusal } from "../../domain/refusal.ts";
import type { User } from "../../domain/user.ts";
import type { Clock } from "../../runtime/clock.ts";
import { isFault } from "../../runtime/faults.ts";
import { replaceFile } from "../../runtime/files.ts";
import type { Log } from "../../runtime/log.ts";
import type { Secrets } from "../../runtime/secrets.ts";

interface ImportedPinsParts {
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly secrets: Pick<Secrets, "seal" | "unseal" | "hashSecret">;
  readonly clock: Pick<Clock, "sleep">;
  readonly log: Log;
  readonly box: string;
  /** The data directory. */
  readonly data: string;
}

interface WaitingPin {
  readonly user: UserId;
  /** The PIN, encrypted. */
  readonly pin: string;
  /** The id of the import, so that undoing it also removes this PIN. */
  readonly from?: string;
}

interface AssignedPin {
  readonly user: UserId;
  /** A fingerprint of the PIN's hash, which shows whether the user has changed the PIN since. */
  readonly mark: string;
}

/** Delay before retrying when the hasher is overloaded, so that sign-ins get priority. */
const retryDelayMs = 1_000;

export class ImportedPins {
  readonly #parts: ImportedPinsParts;
  readonly #by: Actor;
  /** The latest queued PIN of each user. */
  readonly #waiting = new Map<UserId, WaitingPin>();
  #work: Promise<void> | undefined;
  #written: Promise<unknown> = Promise.resolve();
  #isStopped = false;

  constructor(parts: ImportedPinsParts) {
    this.#parts = parts;
    this.#by = { kind: "box", name: parts.box };
  }

  /** Resumes the queue saved before the last shutdown. Returns a function that stops it. */
  start(): () => Promise<void> {
    this.#write(async (file) => {
      const lines = await readFile(file, "utf8").catch(() => "");
      for (const each of lines.split("\n").flatMap(parseLine<WaitingPin>))
        if (!this.#waiting.has(each.user)) this.#waiting.set(each.user, each);
      this.#begin();
    });
    return async () => {
      this.#isStopped = true;
      await this.#written;
      await this.#work;
    };
  }

  /** How many PINs are still queued. */
  get waiting(): number {
    return this.#waiting.size;
  }

  /** Queues a PIN for a user who has none. */
  add(user: UserId, pin: string, from?: string): void {
    const waiting = { user, pin: this.#parts.secrets.seal(pin), ...defined({ from }) };
    this.#waiting.delete(user);
    this.#waiting.set(user, waiting);
    this.#write((file) => appendFile(file, `${JSON.stringify(waiting)}\n`, { mode: 0o600 }));
    this.#begin();
  }

  /**
   * Removes the PINs that an import set. A PIN is kept if its user has changed it since. Returns, for each
   * user, whether the PIN was removed.
   */
  async takeBack(from: string, by: Actor): Promise<ReadonlyMap<UserId, boolean>> {
    const { accounting } = this.#parts;
    const taken = new Map<UserId, boolean>();
    for (const { user, from: own } of this.#waiting.values())
      if (own === from) taken.set(user, this.#waiting.delete(user));
    this.#write((file) =>
      replaceFile(file, Array.from(this.#waiting.values(), (each) => `${JSON.stringify(each)}\n`).join("")),
    );
    await this.#written;
    const assigned = (await readFile(this.#assignedPinsFile(from), "utf8").catch(() => ""))
      .split("\n")
      .flatMap(parseLine<AssignedPin>);
    for (const { user: id, mark } of assigned) {
      const user = accounting.query({ name: "user", id });
      if (user?.pin === undefined) continue;
      const isUnchanged = fingerprintOf(user) === mark;
      taken.set(
        id,
        isUnchanged &&
          !isRefusal(await accounting.execute({ name: "change-user", by, user: id, change: { pin: "" } })),
      );
    }
    await rm(this.#assignedPinsFile(from), { force: true });
    return taken;
  }

  /**
   * The path of the file that lists the PINs set by one import. The file is stored next to that import's undo
   * record, and the two are deleted together.
   */
  #assignedPinsFile = (from: string): string => join(this.#parts.data, "imports", `${from}.pins`);

  #write(action: (file: string) => Promise<unknown>): void {
    const file = join(this.#parts.data, "list-pins.jsonl");
    const failed = (error: unknown): void =>
      this.#parts.log.warn("PINs of a list are not kept over a restart", { error });
    this.#written = this.#written.then(() => action(file)).catch(failed);
  }

  #begin(): void {
    if (this.#isStopped || this.#work || this.#waiting.size === 0) return;
    this.#work = this.#setAll().then(
      () => {
        this.#work = undefined;
        this.#begin();
      },
      (error: unknown) => {
        this.#work = undefined;
        this.#parts.log.error("PINs of a list could not be set", { error });
      },
    );
  }

  async #setAll(): Promise<void> {
    // Entries added during the loop are visited too.
    for (const next of this.#waiting.values()) {
      while (!this.#isStopped && !(await this.#set(next))) await this.#parts.clock.sleep(retryDelayMs);
      if (this.#isStopped) return;
      if (this.#waiting.get(next.user) === next) this.#waiting.delete(next.user);
    }
    this.#write(async (file) => void (this.#waiting.size === 0 && (await rm(file, { force: true }))));
  }

  /** Sets one PIN, unless the user has one by now. Returns false if it must be retried later. */
  async #set({ user: id, pin: sealed, from }: WaitingPin): Promise<boolean> {
    const { accounting, secrets } = this.#parts;
    const isDue = (): boolean => {
      const user = accounting.query({ name: "user", id });
      return user !== undefined && !user.closed && user.pin === undefined;
    };
    const pin = secrets.unseal(sealed);
    if (pin === undefined || !isDue()) return true;
    try {
      const hash = await secrets.hashSecret(pin);
      const isWanted = isDue() && this.#waiting.has(id);
      if (!isWanted) return true;
      if (from !== undefined)
        await appendFile(
          this.#assignedPinsFile(from),
          `${JSON.stringify({ user: id, mark: fingerprintOf({ pin: hash }) })}\n`,
        );
      await accounting.execute({ name: "change-user", by: this.#by, user: id, change: { pin: hash } });
      return true;
    } catch (error) {
      if (isFault(error, "overloaded")) return false;
      throw error;
    }
  }
}

const fingerprintOf = ({ pin = "" }: Pick<User, "pin">): string =>
  createHash("sha256").update(pin).digest("base64url").slice(0, 22);

function parseLine<T>(line: string): readonly T[] {
  try {
    return [JSON.parse(line) as T];
  } catch {
    return []; // a last line truncated by a crash
  }
}
