// Spoils what card readers and number pads send. Whatever came before, the next card is read as it is.
import { emptyLine, hear, mostCharacters, silenceMs } from "../../devices/transport/text-lines.ts";
import { fallSilent, nothingTyped, type } from "../../devices/readers/keyboard-wedge/codec.ts";
import { keysOf } from "../../devices/keypads/number-pad/codec.ts";
import { Chance } from "./chance.ts";
import { spoilt } from "./mutate.ts";

const digits = (chance: Chance): string =>
  Array.from({ length: 4 + chance.below(5) }, () => chance.below(10)).join("");

function refuseStrange(texts: readonly (string | undefined)[]): void {
  const strange = texts.find(
    (text) => text !== undefined && (text === "" || text.length > mostCharacters || /[^ -~\n]/.test(text)),
  );
  if (strange !== undefined) throw new Error(`no card: ${JSON.stringify(strange)}`);
}

function refuseOther(read: readonly (string | undefined)[], card: string): void {
  if (read.length !== 1 || read[0] !== card)
    throw new Error(`read ${JSON.stringify(read)} instead of ${card}`);
}

/** Lines of serial readers and of those on the network. */
export function takesCardLines(seed: number, index: number): boolean {
  const chance = new Chance(seed, index);
  const first = digits(chance);
  const next = digits(chance);
  const damaged = hear(emptyLine, spoilt(Buffer.from(`\x02${first}\r\n`), chance, 4), 0);
  refuseStrange(damaged.lines);
  refuseOther(hear(damaged.line, Buffer.from(`${next}\r`), silenceMs + 1).lines, next);
  return damaged.lines.includes(first);
}

const enter = 0x28;
/** Usages of the digits' keys begin with 1 and end with 0. */
const usageOf = (digit: string): number => 0x1e + ((Number(digit) + 9) % 10);
const report = (usage: number): Uint8Array => Uint8Array.of(0, 0, usage, 0, 0, 0, 0, 0);
const typed = (text: string): Uint8Array[] =>
  [...[...text].map(usageOf), enter].flatMap((usage) => [report(usage), report(0)]);

/** Reports of readers that type a card's number, and of number pads. */
export function takesKeyReports(seed: number, index: number): boolean {
  const chance = new Chance(seed, index);
  const first = digits(chance);
  const next = digits(chance);
  const read: (string | undefined)[] = [];
  let typing = nothingTyped;
  let { down } = typing;
  const take = (bytes: Uint8Array): void => {
    const heard = type(typing, bytes, "us");
    ({ typing } = heard);
    read.push(...heard.texts);
    ({ down } = keysOf(down, bytes));
  };
  const isWhole = chance.once(2);
  for (const bytes of typed(first)) take(isWhole ? bytes : spoilt(bytes, chance, 4));
  refuseStrange(read);
  const isRead = read.includes(first);
  ({ typing } = fallSilent(typing));
  read.length = 0;
  // The keyboard of a reader at rest has no key down.
  take(report(0));
  for (const bytes of typed(next)) take(bytes);
  refuseOther(read, next);
  return isRead;
}
