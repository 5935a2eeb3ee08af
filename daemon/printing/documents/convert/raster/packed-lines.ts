// Compresses the lines of a picture to zlib format (RFC 1950) in strips, so that the whole picture is never
// in memory uncompressed.
import { constants, deflateRawSync } from "node:zlib";

/** Bytes of pixel data that are compressed at a time. */
const stripBytes = 1024 * 1024;

export class PackedLines {
  readonly #strip: Uint8Array;
  readonly #packed: Uint8Array[] = [Uint8Array.of(0x78, 0x01)];
  readonly #sum = new Adler();
  #filled = 0;

  constructor(lineBytes: number) {
    this.#strip = new Uint8Array(Math.max(stripBytes, lineBytes));
  }

  /** Appends `line`, repeated `times` times. */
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
    // Finish with an empty final block and the Adler-32 checksum.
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

const adlerModulus = 65_521;
/** This many bytes can be summed without overflowing 53 bits before the modulo is taken. */
const bytesPerModulo = 1 << 20;

/**
 * Adler-32, the checksum of the zlib format (RFC 1950 §8.2), optimised for repeated lines: a line is summed
 * once and its repeats are computed from that.
 */
class Adler {
  #a = 1;
  #b = 0;

  /** Adds `bytes` to the checksum, repeated `times` times. */
  add(bytes: Uint8Array, times: number): void {
    let sum = 0;
    // Adler-32's two running sums (a and b) for a single copy of `bytes`, both starting at 0.
    let weighted = 0;
    for (let from = 0; from < bytes.length; from += bytesPerModulo) {
      const end = Math.min(bytes.length, from + bytesPerModulo);
      for (let i = from; i < end; i++) {
        sum += bytes[i] as number;
        weighted += sum;
      }
      sum %= adlerModulus;
      weighted %= adlerModulus;
    }
    const length = bytes.length % adlerModulus;
    for (let i = 0; i < times; i++) {
      this.#b = (this.#b + length * this.#a + weighted) % adlerModulus;
      this.#a = (this.#a + sum) % adlerModulus;
    }
  }

  bytes(): Uint8Array {
    return Uint8Array.of(this.#b >> 8, this.#b & 255, this.#a >> 8, this.#a & 255);
  }
}
