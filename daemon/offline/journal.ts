// The journal of a box that is cut off: a chain of facts, each durable before it is answered. An end torn by a power cut is cut off when
// the journal is opened; damage anywhere else, and a history that the cluster does not know, put it into quarantine.
import { Fault } from "../runtime/faults.ts";
import type { Log } from "../runtime/log.ts";
import type { GrowingFile } from "./journal-files.ts";
import { chained, type Entry, type ChainPosition, writeGroup } from "./journal-lines.ts";
import {
  type JournalDisk,
  openFiles,
  type OpenedJournal,
  type Part,
  partName,
  readPart,
} from "./journal-open.ts";
import {
  checkpointName,
  checkpointText,
  type Quarantine,
  quarantineName,
  witnessName,
} from "./journal-records.ts";
import { errorMessage } from "../domain/error-message.ts";

/** Sum of all entries; kept when they are deleted. */
export interface Sum<Fact> {
  add(entry: Entry<Fact>): void;
  save(): unknown;
}

export interface JournalOptions<Fact, S extends Sum<Fact>> extends JournalDisk {
  /** A sum of nothing, or as it was saved. */
  readonly sum: (saved?: unknown) => S;
  readonly log: Log;
  /** Called once when the disk failed under a write: nothing more is promised before the process starts again. */
  readonly failed?: (error: Error) => void;
}

/** A file is as long as this at least before the next begins: what is forgotten is forgotten by the file. */
const partBytes = 1 << 20;

/** An open journal: appends facts durably, and keeps their running sum. */
export class Journal<Fact, S extends Sum<Fact>> {
  readonly #options: JournalOptions<Fact, S>;
  #sum: S;
  #last: ChainPosition;
  /** Before the oldest entry that is still kept. */
  #base: ChainPosition;
  /** Sum of the entries up to the base. */
  #saved: unknown;
  #parts: Part[];
  /** Hash of each entry from the one at the base on. */
  #hashes: string[];
  #file: GrowingFile | undefined;
  #quarantine: Quarantine | undefined;
  #broken: Fault | undefined;
  #writing: Promise<unknown> = Promise.resolve();

  private constructor(options: JournalOptions<Fact, S>, opened: OpenedJournal<S>) {
    this.#options = options;
    this.#sum = opened.sum;
    this.#base = opened.base;
    this.#saved = opened.saved;
    this.#parts = [...opened.parts];
    this.#hashes = [...opened.hashes];
    this.#last = opened.last;
    this.#quarantine = opened.quarantine;
  }

  /** Throws Fault where the disk cannot be read. */
  static async open<Fact, S extends Sum<Fact>>(options: JournalOptions<Fact, S>): Promise<Journal<Fact, S>> {
    return new Journal<Fact, S>(options, await openFiles<Fact, S>(options));
  }

  /** Sum of every durable entry. */
  get sum(): S {
    return this.#sum;
  }

  get last(): ChainPosition {
    return this.#last;
  }

  get quarantine(): Quarantine | undefined {
    return this.#quarantine;
  }

  /**
   * Durable, all or none, when it resolves. Throws Fault disk-full where nothing was written, store-unavailable where that is unknown
   * before the next start.
   */
  append(told: readonly Pick<Entry<Fact>, "epoch" | "at" | "fact">[]): Promise<readonly Entry<Fact>[]> {
    return this.#exclusive(async () => {
      if (this.#quarantine)
        throw new Fault("data-damaged", "the journal is in quarantine", { retry: "never" });
      if (this.#broken) throw this.#broken;
      const entries = chained(this.#last, told);
      await this.#write(writeGroup(entries, this.#options.texts), this.#last.sequence + entries.length);
      for (const entry of entries) this.#took(entry);
      return entries;
    });
  }

  #took(entry: Entry<Fact>): void {
    this.#sum.add(entry);
    this.#last = { sequence: entry.sequence, hash: entry.hash };
    this.#hashes.push(entry.hash);
  }

  /** `sequence`: of the last entry in them. */
  async #write(bytes: Buffer, sequence: number): Promise<void> {
    const part = await this.#part();
    const file = this.#file as GrowingFile;
    try {
      await file.write(bytes);
      await file.sync();
    } catch (error) {
      await this.#takeBack(file, part, error);
    }
    part.length += bytes.length;
    // The witness may lag, as after a power cut; the entries are durable all the same.
    await this.#options.files.note(witnessName, JSON.stringify({ sequence })).catch(() => undefined);
  }

  /** The file that grows; a new one where the last is long enough. */
  async #part(): Promise<Part> {
    const last = this.#parts.at(-1);
    if (last && this.#file && last.length < partBytes) return last;
    const part = last && last.length < partBytes ? last : { first: this.#last.sequence + 1, length: 0 };
    try {
      await this.#file?.close();
      this.#file = await this.#options.files.grow(partName(part.first), part.length);
    } catch (error) {
      this.#file = undefined;
      throw isFull(error) ? diskFull(error) : this.#fail(error);
    }
    if (part !== last) this.#parts.push(part);
    return part;
  }

  /** A full disk leaves things as they were; after any other failure only the next start sees what is on the disk. */
  async #takeBack(file: GrowingFile, { length }: Part, error: unknown): Promise<never> {
    if (!isFull(error)) throw this.#fail(error);
    await file.cut(length).catch((worse: unknown) => Promise.reject(this.#fail(worse)));
    throw diskFull(error);
  }

  #fail(cause: unknown): Fault {
    const why = errorMessage(cause);
    this.#broken = new Fault("store-unavailable", `the disk failed under the journal: ${why}`, {
      retry: "later",
      cause,
    });
    this.#options.failed?.(this.#broken);
    return this.#broken;
  }

  /**
   * Compares the cluster's last entry with the journal. If it is another one, or beyond the journal, or already deleted, this disk is an
   * older copy: the journal goes into quarantine.
   */
  async heard({ sequence, hash }: ChainPosition): Promise<void> {
    if (this.#quarantine) return;
    if (sequence > this.#last.sequence) return this.#setQuarantine("shorter", sequence);
    if (sequence < this.#base.sequence) return this.#setQuarantine("forgotten", sequence);
    if (this.#hashes[sequence - this.#base.sequence] !== hash) return this.#setQuarantine("forked", sequence);
  }

  async #setQuarantine(why: Quarantine["why"], sequence: number): Promise<void> {
    const { files, log } = this.#options;
    this.#quarantine = { why, sequence, last: this.#last.sequence };
    log.error("the journal is in quarantine", { why, sequence, last: this.#last.sequence });
    await files.replace(quarantineName, JSON.stringify(this.#quarantine));
  }

  /** Entries after `after`, oldest first, as far as they are kept; read from the disk. */
  async *entries(after: number): AsyncGenerator<readonly Entry<Fact>[]> {
    for (const [i, { first }] of this.#parts.entries()) {
      const next = this.#parts[i + 1];
      if (next && next.first <= after + 1) continue;
      const read = await readPart<Fact>(this.#options, first, {
        sequence: first - 1,
        hash: this.#hashAt(first - 1),
      });
      const entries = read.entries.filter(
        ({ sequence }) => sequence > after && sequence <= this.#last.sequence,
      );
      if (entries.length > 0) yield entries;
    }
  }

  #hashAt(sequence: number): string {
    return this.#hashes[sequence - this.#base.sequence] ?? "";
  }

  /** Begins a new file, so that all entries of the last one can be forgotten. */
  rotate(): Promise<void> {
    return this.#exclusive(async () => {
      const last = this.#parts.at(-1);
      if (this.#quarantine || this.#broken || !last || last.length === 0) return;
      await this.#file?.close();
      this.#file = undefined;
      const first = this.#last.sequence + 1;
      this.#file = await this.#options.files.grow(partName(first), 0);
      this.#parts.push({ first, length: 0 });
    });
  }

  /** A backup holds what is booked up to this number: whole files of such entries are forgotten, never what they come to. */
  discardUpTo(upTo: number): Promise<void> {
    return this.#exclusive(async () => {
      const old = this.#parts.filter(
        (_, i) => (this.#parts[i + 1]?.first ?? Number.POSITIVE_INFINITY) <= upTo + 1,
      );
      const next = this.#parts[old.length];
      if (this.#quarantine || old.length === 0 || !next) return;
      const { files, sum: open } = this.#options;
      const before = open(this.#saved);
      for (const { first } of old) {
        const read = await readPart<Fact>(this.#options, first, {
          sequence: first - 1,
          hash: this.#hashAt(first - 1),
        });
        for (const entry of read.entries) before.add(entry);
      }
      const base = { sequence: next.first - 1, hash: this.#hashAt(next.first - 1) };
      this.#saved = before.save();
      await files.replace(checkpointName, checkpointText({ ...base, sum: this.#saved }));
      this.#hashes = this.#hashes.slice(base.sequence - this.#base.sequence);
      this.#base = base;
      this.#parts = this.#parts.slice(old.length);
      for (const { first } of old) await files.remove(partName(first));
    });
  }

  /**
   * A new life, behind what the cluster has of the old one, in whose place an operator sets it. The old files stay in a folder beside. `saved`:
   * the sum it begins with.
   */
  renew(from: ChainPosition, saved?: unknown): Promise<void> {
    return this.#exclusive(async () => {
      const { files, sum: open } = this.#options;
      const sum = (): S => open(saved);
      await this.#file?.close();
      this.#file = undefined;
      await files.setAside(`before-${from.sequence}-${this.#last.sequence}`);
      this.#saved = sum().save();
      await files.replace(checkpointName, checkpointText({ ...from, sum: this.#saved }));
      this.#sum = sum();
      this.#base = from;
      this.#last = from;
      this.#parts = [];
      this.#hashes = [from.hash];
      this.#quarantine = undefined;
      this.#broken = undefined;
    });
  }

  async close(): Promise<void> {
    await this.#exclusive(async () => {
      await this.#file?.close();
      this.#file = undefined;
    });
  }

  #exclusive<T>(act: () => Promise<T>): Promise<T> {
    const done = this.#writing.then(act);
    this.#writing = done.catch(() => undefined);
    return done;
  }
}

const isFull = (error: unknown): boolean =>
  ["ENOSPC", "EDQUOT"].includes((error as NodeJS.ErrnoException).code ?? "");

const diskFull = (cause: unknown): Fault =>
  new Fault("disk-full", "there is no room for the journal", { retry: "later", cause });
