// ELATEC's Simple Protocol for the TWN4, in ASCII without CRC: a line of hexadecimal digits answers each
// command. PURE.
import { hexOfBits, type Sighting, sightingOfUid } from "#devices/card-debounce.ts";

export const twn4Commands = {
  getVersion: "0004FF",
  getTagTypes: "0503",
  enableAllTagTypes: "0502FFFFFFFFFFFFFFFF",
  /** Searches for a card with an identifier of up to 32 bytes. */
  searchTag: "050020",
  /** Half volume, 2400 Hz, 60 ms, no pause. */
  beep: "04073260093C000000",
} as const;

export const encodeCommand = (command: string): Uint8Array =>
  Uint8Array.from(`${command}\r`, (letter) => letter.charCodeAt(0));

/**
 * Returns a response's result bytes, or undefined if the reader reports an error or the line is not a
 * response.
 */
export const decodeResponse = (line: string | undefined): string | undefined =>
  /^00((?:[0-9A-F]{2})*)$/.exec(line?.toUpperCase() ?? "")?.[1];

/** Says whether a line is a protocol error response, with or without a CRC. */
export const isErrorResponse = (line: string | undefined): boolean =>
  /^0[1-5]([0-9A-F]{4})?$/i.test(line ?? "");

/** Says whether a line answers `getVersion`: a length, then a text that begins with TWN. */
export const isVersionResponse = (line: string | undefined): boolean =>
  /^..54574E/.test(decodeResponse(line) ?? "");

/** Says whether the result of `getTagTypes` has any card type enabled. */
export const hasTagTypes = (results: string): boolean => /[^0]/.test(results);

const iso14443a = "80";
const nfcPeerToPeer = "87";

/**
 * Decodes the result of `searchTag` to a list of one card or none. Returns undefined if the result is
 * malformed.
 */
export function decodeSearch(results: string): readonly Sighting[] | undefined {
  if (results === "00") return [];
  const [, type, bitCount = "", byteCount = "", id = ""] = /^01(..)(..)(..)(.*)$/.exec(results) ?? [];
  const bits = Number.parseInt(bitCount, 16);
  if (type === undefined || id.length !== 2 * Number.parseInt(byteCount, 16) || bits > 4 * id.length)
    return undefined;
  if (type === nfcPeerToPeer) return [{ dropped: "random-number" }];
  if (id === "") return [{ dropped: "no-number" }];
  return [type === iso14443a ? sightingOfUid(id) : { id: withoutPadding(id, bits) }];
}

/**
 * Removes the padding from a card identifier that does not fill whole bytes and is left-aligned, such as the
 * 26 bits of HID Prox. Leaves the identifier unchanged if any padding bit is set.
 */
function withoutPadding(id: string, bits: number): string {
  const padding = 4 * id.length - bits;
  const value = BigInt(`0x${id}`);
  return bits > 0 && BigInt.asUintN(padding, value) === 0n ? hexOfBits(value >> BigInt(padding), bits) : id;
}
