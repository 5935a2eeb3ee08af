// Feeds requests straight into the codec: whole and in pieces, read back and written again.
import { BadMessage, decode, encode, MessageReader } from "../../daemon/ipp-protocol/codec.ts";
import { Chance } from "./chance.ts";
import { input } from "./mutate.ts";

type DecodedRequest = ReturnType<typeof decode>;

/** undefined: refused as it should be. Throws what a caller of the codec would not expect. */
function take(bytes: Uint8Array): DecodedRequest | undefined {
  try {
    return decode(bytes, 64 * 1024);
  } catch (error) {
    if (error instanceof BadMessage && error.status >= 0x400 && error.sentence !== "") return undefined;
    throw error;
  }
}

function takeInPieces(bytes: Uint8Array, chance: Chance): DecodedRequest | undefined {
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

const same = (a: Uint8Array, b: Uint8Array): boolean => Buffer.compare(a, b) === 0;

/** Says whether the codec took the request. Throws what is wrong with that. */
export function takesRequest(seed: number, index: number): boolean {
  const bytes = input(seed, index);
  const whole = take(bytes);
  if (whole) {
    const written = encode(whole.message);
    if (
      !same(written, bytes.subarray(0, written.length)) ||
      written.length + whole.rest.length !== bytes.length
    )
      throw new Error("written again, it is not what was read");
  }
  if (index % 8 !== 0) return whole !== undefined;
  const pieces = takeInPieces(bytes, new Chance(seed, -index - 1));
  if ((pieces === undefined) !== (whole === undefined))
    throw new Error("whole it is taken otherwise than in pieces");
  if (
    pieces &&
    whole &&
    !(same(encode(pieces.message), encode(whole.message)) && same(pieces.rest, whole.rest))
  )
    throw new Error("in pieces it reads otherwise");
  return whole !== undefined;
}
