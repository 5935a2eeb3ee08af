// Reads and writes ccTalk: frames, events of coin acceptors and bill validators, and the names of coins and notes. PURE.

/** Coin devices end a frame with a sum; many bill validators have a CRC around it. */
export type Check = "sum" | "crc";

export interface Frame {
  readonly to: number;
  /** A command's number; of answers 0 (done), 5 (refused) or 6 (busy). */
  readonly header: number;
  readonly data: Uint8Array;
}

/** Address of the box on the line. */
export const host = 1;
/** Bytes around the data of a frame. */
const around = 5;

/** Encodes a frame with a simple checksum, or with a CRC whose low byte takes the place of the sender. */
export function encode({ to, header, data }: Frame, check: Check, from = host): Uint8Array {
  const frame = Uint8Array.from([to, data.length, from, header, ...data, 0]);
  if (check === "sum") frame[frame.length - 1] = -sumOf(frame) & 0xff;
  else {
    const crc = crcOf(frame);
    frame[2] = crc & 0xff;
    frame[frame.length - 1] = crc >> 8;
  }
  return frame;
}

/** Reads the frame at the beginning of `bytes`. undefined: there is more to come. */
export function decode(
  bytes: Uint8Array,
  check: Check,
): (Frame & { readonly length: number }) | "damaged" | undefined {
  const length = (bytes[1] ?? 0) + around;
  if (bytes.length < around || bytes.length < length) return undefined;
  const frame = bytes.subarray(0, length);
  const crc = (frame[2] ?? 0) | ((frame[length - 1] ?? 0) << 8);
  if (check === "sum" ? sumOf(frame) !== 0 : crcOf(frame) !== crc) return "damaged";
  return { to: frame[0] ?? 0, header: frame[3] ?? 0, data: frame.slice(4, -1), length };
}

const sumOf = (frame: Uint8Array): number => frame.reduce((sum, byte) => (sum + byte) & 0xff, 0);

/** CRC-16-CCITT from 0, over all but the two bytes that hold it. */
function crcOf(frame: Uint8Array): number {
  let crc = 0;
  for (const [place, byte] of frame.entries()) {
    if (place === 2 || place === frame.length - 1) continue;
    crc ^= byte << 8;
    for (let bit = 0; bit < 8; bit++) crc = ((crc & 0x8000 ? (crc << 1) ^ 0x1021 : crc << 1) & 0xffff) >>> 0;
  }
  return crc;
}

/** Two numbers of an event. The first is the coin's or note's place; 0: something else happened, as the second says. */
export type MoneyEvent = readonly [a: number, b: number];

/** Events that a device remembers. */
const remembered = 5;

export interface EventReply {
  /** 0 after a start; then 1 to 255, and again from 1. */
  readonly counter: number;
  /** The last first. */
  readonly events: readonly MoneyEvent[];
}

/** Reads the answer of a coin acceptor or bill validator about its events. undefined: it is none. */
export function eventReply(data: Uint8Array): EventReply | undefined {
  if (data.length !== 1 + 2 * remembered) return undefined;
  const events = Array.from(
    { length: remembered },
    (_, i): MoneyEvent => [data[1 + 2 * i] ?? 0, data[2 + 2 * i] ?? 0],
  );
  return { counter: data[0] ?? 0, events };
}

/** Events after `last`, oldest first. undefined: the device forgot some, or was without power. */
export function eventsSince(
  last: number,
  { counter, events }: EventReply,
): readonly MoneyEvent[] | undefined {
  if (counter === last) return [];
  if (counter === 0) return undefined;
  const fresh = (counter - last + 255) % 255;
  return fresh === 0 || fresh > remembered ? undefined : events.slice(0, fresh).reverse();
}

/** Events in the memory of a device that forgot some, or was without power, oldest first. All are new: a start empties the memory. */
export const eventsLeft = ({ counter, events }: EventReply): readonly MoneyEvent[] =>
  counter === 0 ? [] : events.toReversed();

export const textOf = (data: Uint8Array): string => String.fromCharCode(...data);

/**
 * Reads the name of a coin or note: `EU200A` is 200 cents, `DK2K0A` 2000 øre, `EU0010A` ten times the scaling factor of notes. Undefined: the
 * position is not programmed, or its name has no whole value.
 */
export function parseMoneyName(
  data: Uint8Array,
): { readonly country: string; readonly value: number } | undefined {
  const [, country, digits, thousands, hundreds] =
    /^([A-Z]{2})(?:(\d{3,4})|(\d)K(\d))[A-Z0-9]$/.exec(textOf(data)) ?? [];
  const value = digits === undefined ? Number(thousands) * 1_000 + Number(hundreds) * 100 : Number(digits);
  return country !== undefined && value > 0 ? { country, value } : undefined;
}

/** Bytes that a PIN may stand for. Makers send its four digits as numbers or as characters; `49.50.51.52` names the bytes themselves. */
export function pinEncodings(pin: string): readonly (readonly number[])[] {
  if (pin === "") return [];
  if (pin.includes(".")) return [pin.split(".").map(Number)];
  return [[...pin].map(Number), [...pin].map((digit) => digit.charCodeAt(0))];
}

/** Reads a number, which ccTalk sends with its low byte first. */
export const numberIn = (data: Uint8Array): number => data.reduceRight((sum, byte) => sum * 256 + byte, 0);
