// Finds how a reader writes the number of a card: tries the usual forms until one makes the number that the site knows. PURE.
import { type CardRules, readCard } from "./card-number.ts";

/** Rules that differ from a reader's defaults, without its own prefix and suffix. */
export type CardForm = Partial<
  Pick<
    CardRules,
    "cutStart" | "cutEnd" | "written" | "bits" | "reverse" | "dropParity" | "keepBits" | "write" | "digits"
  >
>;

/** Nothing is changed, and what could be a bank card's number is dropped. */
const plain: CardRules = {
  prefix: "",
  suffix: "",
  cutStart: 0,
  cutEnd: 0,
  written: "text",
  least: 4,
  most: 64,
  magnetic: true,
  reverse: false,
  dropParity: false,
};

/** Fewer digits than this fit by chance, once characters are cut or bits are dropped. */
const leastWhenCut = 6;
const mostCut = 8;
const mostForms = 3;

/** The simplest forms in which the text is a number that `isKnown` accepts; none: no usual one is. */
export function formsOf(text: string, isKnown: (number: string) => boolean): readonly CardForm[] {
  const found: CardForm[] = [];
  const seen = new Map<string, boolean>();
  for (const form of usualForms(text)) {
    const read = readCard(text, { ...plain, written: "hex", ...form });
    if (!("number" in read) || (shortens(form) && read.number.length < leastWhenCut)) continue;
    // A simpler form gave the same number.
    if (seen.has(read.number)) continue;
    seen.set(read.number, isKnown(read.number));
    if (seen.get(read.number)) found.push(form);
    if (found.length === mostForms) break;
  }
  return found;
}

const shortens = ({ cutStart, cutEnd, keepBits }: CardForm): boolean =>
  [cutStart, cutEnd, keepBits].some((cut) => cut !== undefined);

/** Lists the forms to try, from the simplest to the rarest. */
function* usualForms(text: string): Iterable<CardForm> {
  yield { written: "text" };
  yield* numbersIn({});
  const length = text.replace(/[\s:.,-]/g, "").length;
  const most = Math.min(mostCut, length - leastWhenCut);
  for (let cut = 1; cut <= most; cut++)
    for (let start = cut; start >= 0; start--) {
      const cuts = {
        ...(start > 0 ? { cutStart: start } : {}),
        ...(cut > start ? { cutEnd: cut - start } : {}),
      };
      yield { ...cuts, written: "text" };
      yield* numbersIn(cuts);
    }
}

/** Chips have four, five, seven or eight bytes; Wiegand readers send 24, 32 or 35 bits between two of parity. */
const widths = [32, 40, 24, 56, 64] as const;
const wiegand = [26, 34, 37] as const;

function* numbersIn(cuts: CardForm): Iterable<CardForm> {
  for (const reverse of [false, true]) {
    const turned = reverse ? { reverse } : {};
    yield* writtenAs({ ...cuts, written: "hex", ...turned });
    for (const bits of widths) yield* writtenAs({ ...cuts, written: "decimal", bits, ...turned });
  }
  yield* writtenAs({ ...cuts, written: "facility" });
  for (const bits of wiegand) {
    yield* writtenAs({ ...cuts, written: "hex", bits, dropParity: true });
    yield* writtenAs({ ...cuts, written: "decimal", bits, dropParity: true });
  }
  for (const keepBits of [32, 24, 16]) {
    yield* writtenAs({ ...cuts, written: "hex", keepBits });
    yield* writtenAs({ ...cuts, written: "decimal", bits: 64, keepBits });
    yield* writtenAs({ ...cuts, written: "hex", reverse: true, keepBits });
  }
}

function* writtenAs(form: CardForm): Iterable<CardForm> {
  yield { ...form, write: "hex" };
  yield { ...form, write: "decimal" };
  for (const digits of [8, 10]) yield { ...form, write: "decimal", digits };
  yield { ...form, write: "facility" };
}
