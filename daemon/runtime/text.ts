// Decodes text files of unknown encoding, as users and older machines produce them.

const utf8 = new TextDecoder("utf-8", { fatal: true });

/**
 * Decodes UTF-16 if there is a byte-order mark or a leading zero byte, else UTF-8, else Windows-1252 (Excel's
 * western European CSV). The byte-order mark is dropped.
 */
export function decodeText(bytes: Uint8Array): string {
  const [first, second] = bytes;
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0))
    return new TextDecoder("utf-16le").decode(bytes);
  if ((first === 0xfe && second === 0xff) || (first === 0 && second !== 0 && second !== undefined))
    return new TextDecoder("utf-16be").decode(bytes);
  try {
    return utf8.decode(bytes);
  } catch {
    return new TextDecoder("windows-1252").decode(bytes);
  }
}
