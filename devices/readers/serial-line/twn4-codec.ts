// ELATEC's Simple Protocol for the TWN4, in ASCII without CRC: a line of hexadecimal digits answers each command. PURE.
import { hexOfBits, type Sighting, sightingOfUid } from "../../card-field.ts";

export const commands = {
  getVersion: "0004FF",
  getTagTypes: "0503",
  enableAllTagTypes: "0502FFFFFFFFFFFFFFFF",
  /** Takes identifiers of up to 32 bytes. */
  searchTag: "050020",
  /** Half volume, 2400 Hz, 60 ms, no pause. */
  beep: "04073260093C000000",
} as const;

export const encodeCommand = (command: string): Uint8Array =>
  Uint8Array.from(`${command}\r`, (letter) => letter.charCodeAt(0));

/** Returns the results of a command; undefined: the reader reports an error, or the line is no response. */
export const decodeResponse = (line: string | undefined): string | undefined =>
  /^00((?:[0-9A-F]{2})*)$/.exec(line?.toUpperCase() ?? "")?.[1];

/** Says whether a line is an error of the protocol, with or without a CRC. */
export const isErrorResponse = (line: string | undefined): boolean =>
  /^0[1-5]([0-9A-F]{4})?$/i.test(line ?? "");

/** Says whether a line answers `getVersion`: a length, then a text that begins with TWN. */
export const isVersionResponse = (line: string | undefined): boolean =>
  /^..54574E/.test(decodeResponse(line) ?? "");

/** Says whether the results of `getTagTypes` have any kind of card. */
export const hasTagTypes = (results: string): boolean => /[^0]/.test(results);

const iso14443a = "80";
const nfcPeerToPeer = "87";

/** Reads the results of `searchTag`: the card, or none; undefined: they are no such results. */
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

/** Bits fill the bytes from the left, such as the 26 of HID Prox. No bit that is set is cut off. */
function withoutPadding(id: string, bits: number): string {
  const padding = 4 * id.length - bits;
  const value = BigInt(`0x${id}`);
  return bits > 0 && BigInt.asUintN(padding, value) === 0n ? hexOfBits(value >> BigInt(padding), bits) : id;
}
