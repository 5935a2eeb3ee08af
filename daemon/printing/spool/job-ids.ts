// Allocates IPP job-ids from 1 to 2³¹−1, never the same twice, even across deletions and restarts. A file
// stores a high-water mark: a number above every id handed out. The mark is raised in advance by a block of
// ids at a time, so that no job waits for a disk sync. The file has two slots for the mark, which are written
// in turn, so a torn write can corrupt only the newer value.
import { constants } from "node:fs";
import { crc32 } from "node:zlib";
import { assert } from "#domain/bug.ts";
import { Fault } from "#runtime/faults.ts";
import { close, type Descriptor, datasync, diskFault, open, readUpTo, writeAll } from "./disk.ts";

/** How many job ids are reserved with one disk sync. After a crash, the unused ones are skipped. */
const blockSize = 1000;
/** The next block is reserved when this many numbers are left, because 300 jobs take longer than a sync. */
const refillThreshold = 300;
/** The largest job id that IPP allows (RFC 8011 §5.3.2). */
const maxJobNumber = 2 ** 31 - 1;
/**
 * Distance between the two copies (slots) of the high-water mark in the file. It is large enough that a torn
 * sector corrupts only one copy.
 */
const slotOffset = 4096;
const slotLength = 64;

export class JobNumbers {
  private readonly file: Descriptor;
  private next: number;
  /** The durable high-water mark: numbers below it may be allocated. */
  private durable: number;
  private slot: number;
  private raising: Promise<void> | undefined;

  private constructor(file: Descriptor, mark: number, slot: number) {
    this.file = file;
    this.next = mark;
    this.durable = mark;
    this.slot = slot;
  }

  static async open(path: string): Promise<JobNumbers> {
    const file = await open(path, constants.O_RDWR | constants.O_CREAT);
    const slots = await Promise.all(
      [0, 1].map(async (slot) => readMark(await readUpTo(file, slot * slotOffset, slotLength))),
    );
    if (slots.every((mark) => mark === undefined))
      throw new Fault("data-damaged", `${path}: both marks are spoiled`, { retry: "never" });
    const best = Math.max(1, ...slots.map((mark) => mark ?? 0));
    // The file holds two copies of the high-water mark for job numbers. If one is corrupt, assume the highest
    // value that it can have had: one block of numbers above the other copy.
    const mark = slots.includes(undefined) ? best + blockSize : best;
    const numbers = new JobNumbers(file, mark, slots[0] === best ? 1 : 0);
    await numbers.raise();
    return numbers;
  }

  /**
   * Skips all job numbers up to `highest`. Needed after a backup is restored, because the restored jobs can
   * have higher numbers than the box's file of allocated numbers knows of.
   */
  async passOver(highest: number): Promise<void> {
    if (highest < this.next) return;
    await this.raising;
    await this.write(highest + 1 + blockSize);
    this.next = highest + 1;
  }

  async take(): Promise<number> {
    // Ignore a failure here; the first job that runs out of numbers gets the fault.
    if (this.durable - this.next < refillThreshold) this.raise().catch(() => {});
    while (this.next >= this.durable) await this.raise();
    assert(this.next <= maxJobNumber, "every job number is used");
    return this.next++;
  }

  /**
   * Gives back the job numbers that were reserved but not used, so that people see no gap in the numbers
   * after a clean stop. To do so it lowers both stored copies of the high-water mark, one after the other. A
   * crash between the two writes is safe, because the next start uses the higher copy. A corrupted copy is
   * safe too: the next start adds one block of numbers to the intact copy, and the two never differ by more
   * than that.
   */
  async close(): Promise<void> {
    await this.raising?.catch(() => {});
    const { next } = this;
    if (next < this.durable)
      await this.write(next)
        .then(() => this.write(next))
        .catch(() => {});
    await close(this.file);
  }

  private raise(): Promise<void> {
    this.raising ??= this.write(this.durable + blockSize).finally(() => {
      this.raising = undefined;
    });
    return this.raising;
  }

  private async write(mark: number): Promise<void> {
    try {
      await writeAll(
        this.file,
        [
          Buffer.from(
            formatMark(mark)
              .padEnd(slotLength - 1)
              .concat("\n"),
          ),
        ],
        this.slot * slotOffset,
      );
      await datasync(this.file);
    } catch (error) {
      throw diskFault(error, "reserving job numbers");
    }
    this.slot = 1 - this.slot;
    this.durable = mark;
  }
}

const formatMark = (mark: number): string => `next ${mark} ${crc32(`next ${mark}`).toString(16)}`;

/**
 * Parses one of the two stored copies of the job ids' high-water mark: 0 if it was never written, undefined
 * if it is corrupt.
 */
function readMark(slot: Buffer): number | undefined {
  if (slot.every((byte) => byte === 0)) return 0;
  const match = /^next (\d{1,10}) [0-9a-f]{1,8} *\n$/.exec(slot.toString("latin1"));
  const mark = Number(match?.[1]);
  return match && slot.toString("latin1").trimEnd() === formatMark(mark) ? mark : undefined;
}
