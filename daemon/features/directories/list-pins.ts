// First PINs out of lists. Hashing one takes a fifth of a second, so they wait sealed in a file and are set in the background, one by one.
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

interface ListPinsParts {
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
  /** Sealed. */
  readonly pin: string;
  /** Import that can be taken back, and the person with it. */
  readonly from?: string;
}

interface GivenPin {
  readonly user: UserId;
  /** Tells whether they still have it. */
  readonly mark: string;
}

/** Sign-ins come first where many wait for their hash. */
const againMs = 1_000;

export class ListPins {
  readonly #parts: ListPinsParts;
  readonly #by: Actor;
  /** The last PIN of each person. */
  readonly #waiting = new Map<UserId, WaitingPin>();
  #work: Promise<void> | undefined;
  #written: Promise<unknown> = Promise.resolve();
  #isStopped = false;

  constructor(parts: ListPinsParts) {
    this.#parts = parts;
    this.#by = { kind: "box", name: parts.box };
  }

  /** Goes on with what waited when the box stopped. The answer ends it. */
  start(): () => Promise<void> {
    this.#write(async (file) => {
      const lines = await readFile(file, "utf8").catch(() => "");
      for (const each of lines.split("\n").flatMap(lineOf<WaitingPin>))
        if (!this.#waiting.has(each.user)) this.#waiting.set(each.user, each);
      this.#begin();
    });
    return async () => {
      this.#isStopped = true;
      await this.#written;
      await this.#work;
    };
  }

  /** PINs that are not set yet. */
  get waiting(): number {
    return this.#waiting.size;
  }

  /** Gives a PIN to a user who has none. */
  add(user: UserId, pin: string, from?: string): void {
    const waiting = { user, pin: this.#parts.secrets.seal(pin), ...defined({ from }) };
    this.#waiting.delete(user);
    this.#waiting.set(user, waiting);
    this.#write((file) => appendFile(file, `${JSON.stringify(waiting)}\n`, { mode: 0o600 }));
    this.#begin();
  }

  /** Takes back the PINs that an import gave. Answers for each person whether it was still theirs. */
  async takeBack(from: string, by: Actor): Promise<ReadonlyMap<UserId, boolean>> {
    const { accounting } = this.#parts;
    const taken = new Map<UserId, boolean>();
    for (const { user, from: own } of this.#waiting.values())
      if (own === from) taken.set(user, this.#waiting.delete(user));
    this.#write((file) =>
      replaceFile(file, Array.from(this.#waiting.values(), (each) => `${JSON.stringify(each)}\n`).join("")),
    );
    await this.#written;
    const given = (await readFile(this.#givenFile(from), "utf8").catch(() => ""))
      .split("\n")
      .flatMap(lineOf<GivenPin>);
    for (const { user: id, mark } of given) {
      const user = accounting.query({ name: "user", id });
      if (user?.pin === undefined) continue;
      const isTheirs = markOf(user) === mark;
      taken.set(
        id,
        isTheirs &&
          !isRefusal(await accounting.execute({ name: "change-user", by, user: id, change: { pin: "" } })),
      );
    }
    await rm(this.#givenFile(from), { force: true });
    return taken;
  }

  /** Beside the record of the import, and deleted with it. */
  #givenFile = (from: string): string => join(this.#parts.data, "imports", `${from}.pins`);

  #write(act: (file: string) => Promise<unknown>): void {
    const file = join(this.#parts.data, "list-pins.jsonl");
    const failed = (error: unknown): void =>
      this.#parts.log.warn("PINs of a list are not kept over a restart", { error });
    this.#written = this.#written.then(() => act(file)).catch(failed);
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
    // The map may grow during the loop: its new end is reached, too.
    for (const next of this.#waiting.values()) {
      while (!this.#isStopped && !(await this.#set(next))) await this.#parts.clock.sleep(againMs);
      if (this.#isStopped) return;
      if (this.#waiting.get(next.user) === next) this.#waiting.delete(next.user);
    }
    this.#write(async (file) => void (this.#waiting.size === 0 && (await rm(file, { force: true }))));
  }

  /** Sets one PIN. false: later. A user who has a PIN by now keeps it. */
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
          this.#givenFile(from),
          `${JSON.stringify({ user: id, mark: markOf({ pin: hash }) })}\n`,
        );
      await accounting.execute({ name: "change-user", by: this.#by, user: id, change: { pin: hash } });
      return true;
    } catch (error) {
      if (isFault(error, "overloaded")) return false;
      throw error;
    }
  }
}

const markOf = ({ pin = "" }: Pick<User, "pin">): string =>
  createHash("sha256").update(pin).digest("base64url").slice(0, 22);

function lineOf<T>(line: string): readonly T[] {
  try {
    return [JSON.parse(line) as T];
  } catch {
    return []; // the last line, where the box was killed while it wrote
  }
}
