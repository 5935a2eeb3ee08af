// Writes files as one tar archive (POSIX.1-1988 ustar).

const blockBytes = 512;

/** Fills the last block of a file of `size` bytes. */
export const tarFill = (size: number): Buffer =>
  Buffer.alloc((blockBytes - (size % blockBytes)) % blockBytes);
export const tarEnd: Buffer = Buffer.alloc(2 * blockBytes);

/** `at`: seconds since 1970. Names of at most 100 bytes. */
export function tarOf(files: Readonly<Record<string, string>>, at: number): Buffer {
  const parts = Object.entries(files).flatMap(([name, text]) => {
    const body = Buffer.from(text);
    return [tarHead(name, body.length, at), body, tarFill(body.length)];
  });
  return Buffer.concat([...parts, tarEnd]);
}

/** Head of a file, which follows it. */
export function tarHead(name: string, size: number, at: number): Buffer {
  const block = Buffer.alloc(blockBytes);
  const octal = (value: number, digits: number): string => `${value.toString(8).padStart(digits, "0")}\0`;
  block.write(name, 0, 100);
  block.write(octal(0o600, 7) + octal(0, 7) + octal(0, 7) + octal(size, 11) + octal(at, 11), 100);
  block.write("        0", 148);
  block.write("ustar\x0000", 257, "latin1");
  block.write(
    octal(
      block.reduce((sum, byte) => sum + byte, 0),
      6,
    ),
    148,
  );
  return block;
}
