// Fuzzes the input from card readers and number pads. After any garbage, the next valid card must be read
// correctly.

import { decodePadKeys } from "#devices/keypads/number-pad/codec.ts";
import { applyKeyReport, endTextOnSilence, nothingTyped } from "#devices/readers/keyboard-wedge/codec.ts";
import { emptyLine, maxLineCharacters, silenceMs, splitReaderLines } from "#devices/transport/text-lines.ts";
import { Chance } from "./chance.ts";
import { mutateBytes } from "./mutate.ts";

const digits = (chance: Chance): string =>
  Array.from({ length: 4 + chance.below(5) }, () => chance.below(10)).join("");

function assertPlausible(texts: readonly (string | undefined)[]): void {
  const strange = texts.find(
    (text) => text !== undefined && (text === "" || text.length > maxLineCharacters || /[^ -~\n]/.test(text)),
  );
  if (strange !== undefined) throw new Error(`no card: ${JSON.stringify(strange)}`);
}

function assertCardRead(read: readonly (string | undefined)[], card: string): void {
  if (read.length !== 1 || read[0] !== card)
    throw new Error(`read ${JSON.stringify(read)} instead of ${card}`);
}

/** Fuzzes the text lines of serial and network card readers. */
export function fuzzCardLines(seed: number, index: number): boolean {
  const chance = new Chance(seed, index);
  const first = digits(chance);
  const next = digits(chance);
  const damaged = splitReaderLines(emptyLine, mutateBytes(Buffer.from(`\x02${first}\r\n`), chance, 4), 0);
  assertPlausible(damaged.lines);
  assertCardRead(splitReaderLines(damaged.line, Buffer.from(`${next}\r`), silenceMs + 1).lines, next);
  return damaged.lines.includes(first);
}

const enter = 0x28;
/** Returns a digit's HID usage. The usages run in the order 1 to 9, then 0. */
const usageOf = (digit: string): number => 0x1e + ((Number(digit) + 9) % 10);
const report = (usage: number): Uint8Array => Uint8Array.of(0, 0, usage, 0, 0, 0, 0, 0);
const toKeyReports = (text: string): Uint8Array[] =>
  [...[...text].map(usageOf), enter].flatMap((usage) => [report(usage), report(0)]);

/** Fuzzes the reports of keyboard-style card readers and number pads. */
export function fuzzKeyReports(seed: number, index: number): boolean {
  const chance = new Chance(seed, index);
  const first = digits(chance);
  const next = digits(chance);
  const read: (string | undefined)[] = [];
  let typing = nothingTyped;
  let { down } = typing;
  const take = (bytes: Uint8Array): void => {
    const decoded = applyKeyReport(typing, bytes, "us");
    ({ typing } = decoded);
    read.push(...decoded.texts);
    ({ down } = decodePadKeys(down, bytes));
  };
  const isWhole = chance.once(2);
  for (const bytes of toKeyReports(first)) take(isWhole ? bytes : mutateBytes(bytes, chance, 4));
  assertPlausible(read);
  const isRead = read.includes(first);
  ({ typing } = endTextOnSilence(typing));
  read.length = 0;
  // Release all keys first, as an idle reader does.
  take(report(0));
  for (const bytes of toKeyReports(next)) take(bytes);
  assertCardRead(read, next);
  return isRead;
}
