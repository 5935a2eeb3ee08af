// Sets the initial PINs from imported user lists. Hashing a PIN takes 200 ms, so the PINs wait in an
// encrypted form in a file and are set one by one in the background. Those that are refused are remembered for
// the diagnosis.

import { createHash } from "node:crypto";
import { appendFile, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { z } from "zod";
import type { Core } from "#core.ts";
import type { UserId } from "#domain/ids.ts";
import type { Actor } from "#domain/money/ledger.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { dayMs } from "#domain/time-units.ts";
import type { Clock } from "#runtime/clock.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";
import { isFault } from "#runtime/faults.ts";
import { replaceFile } from "#runtime/files.ts";
import { parseAppendedLine } from "#runtime/formats/appended-line.ts";
import { readDispensableFile, storedText } from "#runtime/formats/json-file.ts";
import { findPinRefusal, type MandateParts, sealPinMandate, usePinMandate } from "./pin-mandates.ts";
import { recallSender, rememberSender, type WaitingSender } from "./waiting-sender.ts";

interface ImportedPinsParts extends Pick<Core, "log" | "data">, MandateParts {
  readonly secrets: Pick<Secrets, "encrypt" | "decrypt" | "hashSecret">;
  readonly clock: Pick<Clock, "sleep" | "now">;
  readonly cutOff?: Pick<Core["cutOff"], "since">;
}

interface WaitingPin {
  readonly user: UserId;
  /** The PIN, encrypted. */
  readonly pin: string;
  /** The id of the import, so that undoing it also removes this PIN. */
  readonly from?: string;
  /** Whose list gave the PIN. It is set with their rights of that moment. Earlier releases did not store this. */
  readonly by?: WaitingSender;
  /** At an observer, a voter's leave to set it. */
  readonly mandate?: string;
  /** Tells the sender of a refusal. Without it, as after a restart, the diagnosis does. */
  readonly onRefusal?: (refusal: Refusal) => void;
}

type PinOrigin = Pick<WaitingPin, "from" | "onRefusal" | "mandate"> & { readonly by: Actor };

interface AssignedPin {
  readonly user: UserId;
  /** A fingerprint of the PIN's hash, which shows whether the user has changed the PIN since. */
  readonly mark: string;
}

/** Delay before retrying when the hasher is overloaded, so that sign-ins get priority, or no voter decides. */
const retryDelayMs = 1_000;
const refusalShownMs = 30 * dayMs;

const refusedPins = z.array(z.object({ user: storedText<UserId>(), at: z.number() }));

export class ImportedPins {
  readonly #parts: ImportedPinsParts;
  readonly #by: Actor;
  /** The latest queued PIN of each user. */
  readonly #waiting = new Map<UserId, WaitingPin>();
  #refused: z.infer<typeof refusedPins> = [];
  #work: Promise<void> | undefined;
  #written: Promise<unknown> = Promise.resolve();
  #isStopped = false;

  constructor(parts: ImportedPinsParts) {
    this.#parts = parts;
    this.#by = { kind: "box", name: parts.box };
    parts.voterActs?.serve(sealPinMandate, parts);
    parts.voterActs?.serve(usePinMandate, parts);
  }

  /** Resumes the queue saved before the last shutdown. Returns a function that stops it. */
  start(): () => Promise<void> {
    this.#write(async (file) => {
      const stored = (await readDispensableFile(this.#refusedFile, refusedPins, this.#parts.log)) ?? [];
      // A PIN may have been refused while the file was read.
      const isOlder = ({ user }: { user: UserId }) => !this.#refused.some((each) => each.user === user);
      this.#refused = [...stored.filter(isOlder), ...this.#refused];
      const lines = await readFile(file, "utf8").catch(() => "");
      for (const each of lines.split("\n").flatMap((line) => parseAppendedLine<WaitingPin>(line) ?? []))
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

  /** Lists the people whose PIN was refused in the last month, and who still have none. */
  listRefused(): readonly User[] {
    const { accounting, clock } = this.#parts;
    return this.#refused
      .filter(({ user, at }) => clock.now() - at < refusalShownMs && !this.#waiting.has(user))
      .flatMap(({ user }) => accounting.query({ name: "user", id: user }) ?? [])
      .filter(({ closed, pin }) => !closed && pin === undefined);
  }

  /** Queues a PIN for a user who has none, unless it is clear by now that it will be refused. */
  add(user: UserId, pin: string, origin: PinOrigin): Promise<Refusal | undefined> | Refusal | undefined {
    const { accounting, voterActs } = this.#parts;
    const { by } = origin;
    if (!voterActs?.isObserver) return findPinRefusal(accounting, user, by) ?? this.#queue(user, pin, origin);
    return voterActs
      .forward(sealPinMandate, { user, by })
      .then((sealed) => (isRefusal(sealed) ? sealed : this.#queue(user, pin, { ...origin, ...sealed })));
  }

  #queue(user: UserId, pin: string, origin: PinOrigin): undefined {
    const { accounting, secrets } = this.#parts;
    const waiting = { user, pin: secrets.encrypt(pin), ...origin, by: rememberSender(accounting, origin.by) };
    this.#waiting.delete(user);
    this.#waiting.set(user, waiting);
    this.#write((file) => appendFile(file, `${JSON.stringify(waiting)}\n`, { mode: 0o600 }));
    this.#begin();
    return undefined;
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
      .flatMap((line) => parseAppendedLine<AssignedPin>(line) ?? []);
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

  get #refusedFile(): string {
    return join(this.#parts.data, "list-pins-refused.json");
  }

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
  async #set(waiting: WaitingPin): Promise<boolean> {
    const { user: id, pin: sealed, from, by } = waiting;
    const { accounting, secrets, cutOff } = this.#parts;
    const isDue = (): boolean => {
      const user = accounting.query({ name: "user", id });
      if (user === undefined || user.closed || user.pin !== undefined) return false;
      // A PIN of unknown origin is never given to a member of staff.
      return by !== undefined || !user.roles?.length;
    };
    const pin = secrets.decrypt(sealed);
    if (pin === undefined || !isDue()) return true;
    if (cutOff?.since() !== undefined) return false;
    try {
      const hash = await secrets.hashSecret(pin);
      const isWanted = isDue() && this.#waiting.has(id);
      if (!isWanted) return true;
      if (from !== undefined)
        await appendFile(
          this.#assignedPinsFile(from),
          `${JSON.stringify({ user: id, mark: fingerprintOf({ pin: hash }) })}\n`,
        );
      const set = await this.#send(waiting, hash);
      if (!isRefusal(set)) return true;
      if (set.refused === "box-cut-off") return false;
      this.#report(waiting, set);
      return true;
    } catch (error) {
      if (isFault(error) && error.retry !== "never") return false;
      throw error;
    }
  }

  #send({ user, by, mandate }: WaitingPin, hash: string): Promise<object> {
    const { accounting, voterActs } = this.#parts;
    if (voterActs?.isObserver && mandate !== undefined)
      return voterActs.forward(usePinMandate, { mandate, hash });
    const sender = by ? recallSender(accounting, by) : this.#by;
    return accounting.execute({ name: "change-user", by: sender, user, change: { pin: hash } });
  }

  #report({ user, onRefusal }: WaitingPin, refusal: Refusal): void {
    const { log, clock } = this.#parts;
    log.warn("a PIN of a list was refused", { user, refused: refusal.refused });
    if (onRefusal) return onRefusal(refusal);
    const at = clock.now();
    const others = this.#refused.filter((each) => each.user !== user && at - each.at < refusalShownMs);
    this.#refused = [...others, { user, at }];
    this.#write(() => replaceFile(this.#refusedFile, JSON.stringify(this.#refused)));
  }
}

const fingerprintOf = ({ pin = "" }: Pick<User, "pin">): string =>
  createHash("sha256").update(pin).digest("base64url").slice(0, 22);
