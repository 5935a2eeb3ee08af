// Packs the lines of a picture as zlib does (RFC 1950), some at a time, so that the whole of it is never in memory unpacked.
import { constants, deflateRawSync } from "node:zlib";

/** Pixels that are packed at once. */
const stripBytes = 1024 * 1024;

export class PackedLines {
  readonly #strip: Uint8Array;
  readonly #packed: Uint8Array[] = [Uint8Array.of(0x78, 0x01)];
  readonly #sum = new Adler();
  #filled = 0;

  constructor(lineBytes: number) {
    this.#strip = new Uint8Array(Math.max(stripBytes, lineBytes));
  }

  /** `line`, `times` after each other. */
  add(line: Uint8Array, times = 1): void {
    this.#sum.add(line, times);
    for (let i = 0; i < times; i++) {
      if (this.#filled + line.length > this.#strip.length) this.#pack();
      this.#strip.set(line, this.#filled);
      this.#filled += line.length;
    }
  }

  end(): Uint8Array {
    this.#pack();
    // An empty last block, and the sum of all that was packed.
    return Buffer.concat([...this.#packed, Uint8Array.of(0x03, 0x00), this.#sum.bytes()]);
  }

  #pack(): void {
    this.#packed.push(
      deflateRawSync(this.#strip.subarray(0, this.#filled), {
        level: 1,
        finishFlush: constants.Z_SYNC_FLUSH,
      }),
    );
    this.#filled = 0;
  }
}

const base = 65_521;
/** So many bytes cannot overflow 53 bits before the rest is taken. */
const atOnce = 1 << 20;

/** Checksum at the end of zlib's format (RFC 1950 §8.2) for lines that mostly repeat: one is added up, the others follow from it. */
class Adler {
  #a = 1;
  #b = 0;

  /** `bytes`, `times` after each other. */
  add(bytes: Uint8Array, times: number): void {
    let sum = 0;
    let weighted = 0; // as from 0, 0: a is the sum of the bytes, b that of the sums
    for (let from = 0; from < bytes.length; from += atOnce) {
      const end = Math.min(bytes.length, from + atOnce);
      for (let i = from; i < end; i++) {
        sum += bytes[i] as number;
        weighted += sum;
      }
      sum %= base;
      weighted %= base;
    }
    const length = bytes.length % base;
    for (let i = 0; i < times; i++) {
      this.#b = (this.#b + length * this.#a + weighted) % base;
      this.#a = (this.#a + sum) % base;
    }
  }

  bytes(): Uint8Array {
    return Uint8Array.of(this.#b >> 8, this.#b & 255, this.#a >> 8, this.#a & 255);
  }
}
