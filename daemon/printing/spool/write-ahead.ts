// The spool's write-ahead log: the newest small documents once more, one after the other in one file. One sync makes durable all that came
// together, and their own files reach the disk when it has time: a new file would cost a commit of the disk's journal each. After a power
// cut they are made again from here.
//
// half    one of two: while the files of one are brought to the disk, the other takes documents
// key     a half's first page; a new one empties it, for nothing in it can be read any more
// batch   from a page's start: u32 length, then the sealed list of its files and their slots (`daemon/printing/spool/format.ts`), then what
// follows the slots
//
// A batch from before the half was emptied does not open with its key: there the log ends.
import { createSecretKey, type KeyObject } from "node:crypto";
import { closeSync, constants, existsSync, fdatasyncSync, openSync, readSync } from "node:fs";
import { join } from "node:path";
import { crc32 } from "node:zlib";
import { assert } from "../../domain/bug.ts";
import type { JobId } from "../../domain/ids.ts";
import type { Clock } from "../../runtime/clock.ts";
import type { Random } from "../../runtime/random.ts";
import { type Descriptor, datasync, isMissing, jobFile, sync, withFile, writeAllSync } from "./disk.ts";
import { WholeSync } from "./whole-sync.ts";
import { nonceOf, sealed, slotBytes, slotPerson, unseal } from "./format.ts";

/** The file of a job, in pieces; the first one is its slot. */
export interface JobFile {
  readonly id: JobId;
  readonly pieces: readonly Buffer[];
}

interface LoggedDocument {
  readonly id: JobId;
  /** Base64. */
  readonly slot: string;
  /** Length of the data that follows, and its CRC-32. */
  readonly bytes: number;
  readonly sum: number;
}

interface LogHalf {
  /** Offset in the log's file. */
  readonly start: number;
  key: KeyObject;
  /** Offset of the next batch. */
  end: number;
  ids: JobId[];
  emptying: Promise<void> | undefined;
}

const fileName = "write-ahead";
const flags = constants.O_RDWR | constants.O_CREAT;
const keyBytes = 32;
const pageBytes = 4096;
/** Some 500 documents of one page. */
const halfBytes = 16 * 1024 * 1024;
const halfStarts = [0, halfBytes] as const;
/**
 * Emptied after a quiet time, so that new documents find room and a disk that is not busy; and after a longer one in any case: until then,
 * and while files are synced, the box's key can still open deleted documents here.
 */
const calmMs = 500;
const emptyAfterMs = 20_000;
/** More than these reach the disk by one sync of the whole file system. */
const fewFiles = 32;

/** The open log, which writes to its two halves in turn. */
export class WriteAheadLog {
  readonly #directory: string;
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #file: Descriptor;
  readonly #whole: WholeSync;
  #now: LogHalf;
  #next: LogHalf;
  #turning: Promise<void> | undefined;
  #stopTimer: (() => void) | undefined;
  /** Time of the last document, monotonic ms. */
  #latest = 0;
  /** Files did not reach the disk: nothing more is taken here. */
  #failure: { readonly error: unknown } | undefined;

  private constructor(directory: string, clock: Clock, random: Random, file: Descriptor, whole: WholeSync) {
    this.#directory = directory;
    this.#clock = clock;
    this.#random = random;
    this.#file = file;
    this.#whole = whole;
    [this.#now, this.#next] = [this.#begin(halfStarts[0]), this.#begin(halfStarts[1])];
    fdatasyncSync(file);
  }

  /** Brings to the disk what an earlier one left. Of files that are gone, those that a power cut took are made again; others were destroyed.
   * Throws what the disk says. */
  static async open(
    directory: string,
    clock: Clock,
    random: Random,
    gone: "cut" | "destroyed" = "destroyed",
  ): Promise<WriteAheadLog> {
    const file = openSync(join(directory, fileName), flags, 0o600);
    const whole = new WholeSync(directory);
    try {
      const ids: JobId[] = [];
      for (const start of halfStarts) {
        for (const { id, bytes } of filesIn(file, start)) {
          writeAgain(jobFile(directory, id), bytes, gone === "cut" ? flags : constants.O_RDWR);
          ids.push(id);
        }
      }
      await bringToDisk(directory, ids, whole);
      return new WriteAheadLog(directory, clock, random, file, whole);
    } catch (error) {
      await whole.close();
      closeSync(file);
      throw error;
    }
  }

  /** Run before the files are counted. A directory without a log has nothing to bring back. */
  static async recover(directory: string, clock: Clock, random: Random): Promise<void> {
    if (existsSync(join(directory, fileName)))
      await (await WriteAheadLog.open(directory, clock, random, "cut")).close();
  }

  /**
   * Appends files to the log, durably. Their own files are written already, and need no sync.
   * Throws what the disk says, also of earlier ones: then this log is closed, and another one opened.
   */
  async add(files: readonly JobFile[]): Promise<void> {
    if (this.#failure) throw this.#failure.error;
    const list = files.map(listed);
    const most = list.reduce((sum, { bytes }) => sum + bytes + pageBytes, pageBytes);
    if (this.#now.end + most > this.#now.start + halfBytes) await this.#turn();
    const half = this.#now;
    const record = sealed(half.key, nonceOf("batch", half.end), Buffer.from(JSON.stringify(list)));
    const length = Buffer.alloc(4);
    length.writeUInt32BE(record.length);
    const written = writeAllSync(
      this.#file,
      [length, record, ...files.flatMap(({ pieces }) => pieces.slice(1))],
      half.end,
    );
    fdatasyncSync(this.#file);
    half.end = nextPage(half.end + written);
    half.ids.push(...files.map(({ id }) => id));
    this.#latest = this.#clock.monotonic();
    if (!this.#stopTimer) this.#awaitCalm(this.#latest);
  }

  #awaitCalm(since: number): void {
    this.#stopTimer = this.#clock.after(calmMs, () => {
      this.#stopTimer = undefined;
      const now = this.#clock.monotonic();
      if (now - this.#latest < calmMs && now - since < emptyAfterMs) this.#awaitCalm(since);
      else this.#turn().catch(() => {}); // the next writer hears of it
    });
  }

  /** Empty, or it throws. */
  async close(): Promise<void> {
    this.#stopTimer?.();
    await this.#turning?.catch(() => {});
    try {
      for (const half of [this.#next, this.#now]) await this.#empty(half);
    } finally {
      await this.#whole.close();
      closeSync(this.#file);
    }
  }

  #turn(): Promise<void> {
    this.#turning ??= this.#exchange().finally(() => {
      this.#turning = undefined;
    });
    return this.#turning;
  }

  async #exchange(): Promise<void> {
    await this.#empty(this.#next);
    [this.#now, this.#next] = [this.#next, this.#now];
    this.#empty(this.#next).catch(() => {}); // said by the next exchange
  }

  /** A sync that failed is never tried again: the kernel may have dropped what it could not write. What opens the log next has it still. */
  #empty(half: LogHalf): Promise<void> {
    if (half.ids.length === 0) return Promise.resolve();
    half.emptying ??= this.#beginAgain(half);
    return half.emptying;
  }

  async #beginAgain(half: LogHalf): Promise<void> {
    try {
      await bringToDisk(this.#directory, half.ids, this.#whole);
      const empty = this.#begin(half.start);
      fdatasyncSync(this.#file);
      Object.assign(half, empty);
    } catch (error) {
      this.#failure ??= { error };
      throw error;
    }
  }

  #begin(start: number): LogHalf {
    const key = this.#random.bytes(keyBytes);
    writeAllSync(this.#file, [Buffer.from(key)], start);
    return { start, key: createSecretKey(key), end: start + pageBytes, ids: [], emptying: undefined };
  }
}

const nextPage = (at: number): number => Math.ceil(at / pageBytes) * pageBytes;

function listed({ id, pieces: [slot, ...rest] }: JobFile): LoggedDocument {
  assert(slot?.length === slotBytes, "a file begins with its slot");
  const bytes = rest.reduce((sum, piece) => sum + piece.length, 0);
  return { id, slot: slot.toString("base64"), bytes, sum: rest.reduce((sum, piece) => crc32(piece, sum), 0) };
}

/** Files in the order in which they came to that half. A batch that was cut short, and never acknowledged, is the last. */
function* filesIn(log: Descriptor, start: number): Generator<{ id: JobId; bytes: Buffer }> {
  const key = read(log, start, keyBytes);
  if (key.length < keyBytes) return;
  for (let end = start + pageBytes; end < start + halfBytes; ) {
    const length = read(log, end, 4);
    const record =
      length.length === 4 ? read(log, end + 4, Math.min(length.readUInt32BE(), halfBytes)) : length;
    const list = unseal(createSecretKey(key), nonceOf("batch", end), record);
    if (list === undefined) return;
    end += 4 + record.length;
    for (const { id, slot, bytes, sum } of JSON.parse(list.toString()) as LoggedDocument[]) {
      const rest = read(log, end, bytes);
      if (rest.length < bytes || crc32(rest) !== sum) return;
      yield { id, bytes: Buffer.concat([Buffer.from(slot, "base64"), rest]) };
      end += bytes;
    }
    end = nextPage(end);
  }
}

/**
 * Writes a file again from the log, also one that is there: after a sync that failed, the disk may not have it.
 * A file with another key, or none any more, is left alone.
 */
function writeAgain(path: string, bytes: Buffer, how: number): void {
  let file: Descriptor;
  try {
    file = openSync(path, how, 0o600);
  } catch (error) {
    if (isMissing(error)) return;
    throw error;
  }
  try {
    const slot = read(file, 0, slotBytes);
    const hasSlot = slotPerson(slot) !== undefined;
    if (hasSlot && !slot.equals(bytes.subarray(0, slotBytes))) return;
    // Its key may be overwritten at this very moment.
    const from = hasSlot ? slotBytes : 0;
    writeAllSync(file, [bytes.subarray(from)], from);
  } finally {
    closeSync(file);
  }
}

/** Reads up to `length` bytes. */
function read(file: Descriptor, at: number, length: number): Buffer {
  const bytes = Buffer.alloc(length);
  return bytes.subarray(0, readSync(file, bytes, 0, length, at));
}

async function bringToDisk(directory: string, ids: readonly JobId[], whole: WholeSync): Promise<void> {
  if (ids.length > fewFiles) return whole.sync();
  for (const id of ids) {
    await withFile(jobFile(directory, id), "r+", datasync).catch((error) => {
      if (!isMissing(error)) throw error; // destroyed
    });
  }
  await withFile(directory, "r", sync);
}
