// Decodes the names and titles that clients send by IPP, LPD and FTP. Old programs write them in Latin-1, whatever they declare.

/** Latin-1 with the letters that Windows adds to it: œ, €, curly quotes. */
const westernCharset = "windows-1252";

const strictUtf8 = new TextDecoder("utf-8", { fatal: true });

/** Decodes UTF-8 where the bytes are UTF-8, else `charset`: one for which `isLegacyCharset` holds. */
export function decodeClientText(bytes: Uint8Array, charset: string = westernCharset): string {
  try {
    return strictUtf8.decode(bytes);
  } catch {
    return decodeShortenedUtf8(bytes) ?? new TextDecoder(charset).decode(bytes);
  }
}

/** Clients shorten a title by bytes, also in the middle of a letter. A whole UTF-8 letter before it tells that from Latin-1's "café". */
function decodeShortenedUtf8(bytes: Uint8Array): string | undefined {
  try {
    const text = new TextDecoder("utf-8", { fatal: true }).decode(bytes, { stream: true });
    return /\P{ASCII}/u.test(text) ? text : undefined;
  } catch {
    return undefined;
  }
}

/** Says whether a charset has one byte for each letter, and can be decoded here. */
export function isLegacyCharset(charset: string): boolean {
  if (!/^(iso[-_]?8859-\d{1,2}|latin[1-6]|(windows-|cp)125\d|koi8-[ru]|macintosh)$/i.test(charset))
    return false;
  try {
    return new TextDecoder(charset).encoding !== "";
  } catch {
    return false;
  }
}
