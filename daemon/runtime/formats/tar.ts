// Writes files as one tar archive (POSIX.1-1988 ustar).
import { sumAll } from "#domain/sum.ts";

const blockBytes = 512;

/** Returns the zero padding that fills the last block of a file of `size` bytes. */
export const tarPadding = (size: number): Buffer =>
  Buffer.alloc((blockBytes - (size % blockBytes)) % blockBytes);
export const tarEnd: Buffer = Buffer.alloc(2 * blockBytes);

/**
 * Builds a tar archive of text files. `at` is their modification time in seconds since 1970. Names may have
 * at most 100 bytes.
 */
export function buildTar(files: Readonly<Record<string, string>>, at: number): Buffer {
  const parts = Object.entries(files).flatMap(([name, text]) => {
    const body = Buffer.from(text);
    return [buildTarHeader(name, body.length, at), body, tarPadding(body.length)];
  });
  return Buffer.concat([...parts, tarEnd]);
}

/** Builds the header block that precedes a file's content. */
export function buildTarHeader(name: string, size: number, at: number): Buffer {
  const block = Buffer.alloc(blockBytes);
  const octal = (value: number, digits: number): string => `${value.toString(8).padStart(digits, "0")}\0`;
  block.write(name, 0, 100);
  block.write(octal(0o600, 7) + octal(0, 7) + octal(0, 7) + octal(size, 11) + octal(at, 11), 100);
  block.write("        0", 148);
  block.write("ustar\x0000", 257, "latin1");
  block.write(octal(sumAll(block), 6), 148);
  return block;
}
