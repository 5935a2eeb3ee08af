// Feeds fuzzed requests directly into the IPP codec, whole and in pieces, and checks that they survive a
// round trip.
import { BadMessage, decode, encode, MessageReader } from "#ipp-protocol/codec.ts";
import { Chance } from "./chance.ts";
import { generateInput } from "./mutate.ts";

type DecodedRequest = ReturnType<typeof decode>;

/**
 * Decodes the bytes; returns undefined if they are cleanly rejected. Throws any error that the codec's
 * callers would not expect.
 */
function tryDecode(bytes: Uint8Array): DecodedRequest | undefined {
  try {
    return decode(bytes, 64 * 1024);
  } catch (error) {
    if (error instanceof BadMessage && error.status >= 0x400 && error.sentence !== "") return undefined;
    throw error;
  }
}

function tryDecodeInPieces(bytes: Uint8Array, chance: Chance): DecodedRequest | undefined {
  const reader = new MessageReader();
  let at = 0;
  try {
    while (at < bytes.length) {
      const end = at + 1 + chance.below(30);
      const decoded = reader.push(bytes.slice(at, end));
      if (decoded)
        return {
          message: decoded.message,
          rest: bytes.slice(Math.min(end, bytes.length) - decoded.rest.length),
        };
      at = end;
    }
    return undefined;
  } catch (error) {
    if (error instanceof BadMessage) return undefined;
    throw error;
  }
}

const isSame = (a: Uint8Array, b: Uint8Array): boolean => Buffer.compare(a, b) === 0;

/** Returns whether the codec accepted the request. Throws if the codec mishandled it. */
export function fuzzRequest(seed: number, index: number): boolean {
  const bytes = generateInput(seed, index);
  const whole = tryDecode(bytes);
  if (whole) {
    const written = encode(whole.message);
    if (
      !isSame(written, bytes.subarray(0, written.length)) ||
      written.length + whole.rest.length !== bytes.length
    )
      throw new Error("written again, it is not what was read");
  }
  if (index % 8 !== 0) return whole !== undefined;
  const pieces = tryDecodeInPieces(bytes, new Chance(seed, -index - 1));
  if ((pieces === undefined) !== (whole === undefined))
    throw new Error("whole it is taken otherwise than in pieces");
  if (
    pieces &&
    whole &&
    !(isSame(encode(pieces.message), encode(whole.message)) && isSame(pieces.rest, whole.rest))
  )
    throw new Error("in pieces it reads otherwise");
  return whole !== undefined;
}
