// Encodes and decodes the feature reports of rf IDEAS readers (pcProx, WAVE ID): an eight-byte command, then
// an eight-byte response. Pure.
import { hexOfBits, type Sighting } from "#devices/card-debounce.ts";

export const reportBytes = 8;

/** Command codes. `cardBits` gives a result only after `cardData` was read. */
export const pcProxCommands = { flags: 0x80, times: 0x81, cardBits: 0x8e, cardData: 0x8f } as const;

export const encodeCommand = (code: number): Uint8Array => Uint8Array.of(code, 0, 0, 0, 0, 0, 0, 0);

export const isBlank = (response: Uint8Array): boolean => response.every((byte) => byte === 0);

/** Says whether the flags have `bHaltKBSnd` set, so that the reader types nothing and must be polled. */
export const isSdkMode = (flags: Uint8Array): boolean => ((flags[7] ?? 0) & 0x80) !== 0;

export interface PollTimes {
  readonly pauseMs: number;
  readonly awayMs: number;
}

const tickMs = 50;
const maxPauseMs = 250;

/**
 * Derives the polling times from two settings of the reader. The hold time is how long the reader keeps a
 * card's data. The lock-out time is how long it waits before rereading a card that was left on it.
 */
export function decodeTimes(times: Uint8Array): PollTimes {
  const holdMs = (times[2] ?? 0) * tickMs;
  const lockOutMs = (times[3] ?? 0) * tickMs;
  return {
    pauseMs: Math.max(tickMs, Math.min(maxPauseMs, holdMs / 2)),
    awayMs: Math.max(0, lockOutMs - holdMs) + 3 * maxPauseMs,
  };
}

/**
 * Decodes a card's data, which come least significant byte first and without parity bits. A card with more
 * bits than the reader's response can hold is ignored, because its truncated number might equal that of
 * another card.
 */
export function decodeCard(data: Uint8Array, bitCount: Uint8Array): Sighting | undefined {
  const [bits = 0] = bitCount;
  if (bits === 0 || isBlank(data)) return undefined;
  if (bits > 8 * data.length) return { dropped: "unreadable" };
  const value = data.reduceRight((sum, byte) => (sum << 8n) | BigInt(byte), 0n);
  return { id: hexOfBits(value, bits) };
}
