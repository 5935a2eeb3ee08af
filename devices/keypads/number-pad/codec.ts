// Decodes the HID reports of USB number pads into key presses. Pure.

import type { PadKey } from "#devices/pad-key.ts";
import { findKeyPresses, type KeyPress, type PressedKeys } from "#devices/transport/keyboard-report.ts";

export interface DecodedKeys {
  readonly down: PressedKeys;
  readonly keys: readonly PadKey[];
}

/**
 * Returns the keypad keys that one HID report newly presses. A pad's 00 key arrives as two presses of 0. Keys
 * with no meaning at a terminal are ignored.
 */
export function decodePadKeys(before: PressedKeys, report: Uint8Array): DecodedKeys {
  const { down, presses } = findKeyPresses(before, report);
  return { down, keys: presses.flatMap((press) => toPadKey(press) ?? []) };
}

const digits = ["1", "2", "3", "4", "5", "6", "7", "8", "9", "0"] as const;

/**
 * HID usages of "enter" (both Enter keys, and # on phone-style pads) and of "back" (Backspace, Escape,
 * Delete, * or the dot).
 */
const enterUsages: ReadonlySet<number> = new Set([0x28, 0x58]);
const backUsages: ReadonlySet<number> = new Set([0x29, 0x2a, 0x4c, 0x55, 0x63]);
const shiftedHash = 0x20;
const shiftedStar = 0x25;

function toPadKey({ usage, shift }: KeyPress): PadKey | undefined {
  if (enterUsages.has(usage) || (shift && usage === shiftedHash)) return "enter";
  if (backUsages.has(usage) || (shift && usage === shiftedStar)) return "back";
  if (usage >= 0x1e && usage <= 0x27) return digits[usage - 0x1e];
  return usage >= 0x59 && usage <= 0x62 ? digits[usage - 0x59] : undefined;
}
