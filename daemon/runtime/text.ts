// Decodes text as people, their systems and old machines save or send it, whatever its encoding.

const utf8 = new TextDecoder("utf-8", { fatal: true });

/**
 * Decodes a text by its byte-order mark, else by its zero bytes (UTF-16 of PowerShell and Notepad), else as UTF-8; what is no UTF-8 is
 * taken for Windows-1252, in which Excel saves CSV in western Europe. The mark is left out.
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
